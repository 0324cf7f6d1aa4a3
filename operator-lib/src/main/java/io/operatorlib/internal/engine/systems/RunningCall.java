package io.operatorlib.internal.engine.systems;

import io.operatorlib.ActionRejectedException;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.RetryAfterException;
import io.operatorlib.internal.engine.observe.NeededSecret;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** One call of a client, whose first request has waited for its turn already. */
final class RunningCall implements ExternalCall {
    static final String PAUSED = "the system has asked for a pause";

    private final String owner;
    private final Optional<NeededSecret> credentials;
    private final Optional<String> password;
    private final CallPacer pacer;
    private final Supplier<Duration> remaining;
    private int requests;

    /** @param remaining throws if no request may begin */
    RunningCall(
            String owner,
            Optional<NeededSecret> credentials,
            Optional<String> password,
            CallPacer pacer,
            Supplier<Duration> remaining) {
        this.owner = owner;
        this.credentials = credentials;
        this.password = password;
        this.pacer = pacer;
        this.remaining = remaining;
    }

    @Override
    public String owner() {
        return owner;
    }

    @Override
    public String credential(String key) {
        NeededSecret secret = credentials.orElseThrow(
                () -> new IllegalStateException("the system has no Secret: add ExternalSystem.credentials(...)"));
        return secret.read(key)
                .orElseThrow(() -> refuse("the Secret " + secret.name() + " has no key " + key + ": add it"));
    }

    static ActionRejectedException refuse(String message) {
        return new ActionRejectedException("CredentialsMissing", message);
    }

    @Override
    public String password() {
        return password.orElseThrow(() -> new IllegalStateException(
                "only create and setPassword have a password, and only with Plan.applyWithPassword"));
    }

    @Override
    public Duration beginRequest() throws InterruptedException {
        if (requests++ > 0) {
            awaitTurn(pacer);
        }
        return remaining.get();
    }

    static void awaitTurn(CallPacer pacer) throws InterruptedException {
        if (!pacer.awaitTurn()) {
            throw new RetryAfterException(Duration.ZERO, PAUSED);
        }
    }

    int requests() {
        return Math.max(1, requests);
    }
}
