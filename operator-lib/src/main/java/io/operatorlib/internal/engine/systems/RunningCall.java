package io.operatorlib.internal.engine.systems;

import com.google.common.base.Throwables;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.CustomObject;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.RetryAfterException;
import io.operatorlib.internal.declarations.NeededSecret;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.leader.LeadershipLostException;
import io.operatorlib.spi.Scheduler;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One call of a client. Its first request waits for its turn before the client is called. */
final class RunningCall implements ExternalCall {
    static final String PAUSED = "the system has asked for a pause";

    private static final String MISSING = "CredentialsMissing";

    private final String owner;
    private final Observed<?, ?> seen;
    private final Optional<Kind<?, ?>> hosts;
    private final Optional<NeededSecret> credentials;
    private final Optional<String> password;
    private final CallPacer pacer;
    private final Scheduler scheduler;
    private final String server;
    private final Supplier<Duration> remaining;
    private final Consumer<Duration> queued;
    private int requests;
    private long lastRequestAt;
    private Duration lastTimeout = Duration.ZERO;

    /** @param remaining throws if no request may begin */
    RunningCall(
            String owner,
            Observed<?, ?> seen,
            Optional<Kind<?, ?>> hosts,
            Optional<NeededSecret> credentials,
            Optional<String> password,
            CallPacer pacer,
            Scheduler scheduler,
            String server,
            Supplier<Duration> remaining,
            Consumer<Duration> queued) {
        this.queued = queued;
        this.owner = owner;
        this.seen = seen;
        this.hosts = hosts;
        this.credentials = credentials;
        this.password = password;
        this.pacer = pacer;
        this.scheduler = scheduler;
        this.server = server;
        this.remaining = remaining;
    }

    @Override
    public String owner() {
        return owner;
    }

    @Override
    public <S> S spec(Class<S> type) {
        return type.cast(seen.spec());
    }

    @Override
    public Meta meta() {
        return seen.meta();
    }

    @Override
    public <H, U> CustomObject<H, U> host(Kind<H, U> kind) {
        if (!requireHosts().equals(kind)) {
            throw new IllegalStateException("the system is hosted by " + requireHosts() + ", not by " + kind);
        }
        return seen.watched(kind).get(0);
    }

    @Override
    public List<V1Pod> hostPods() {
        var _ = requireHosts();
        return seen.watched(V1Pod.class);
    }

    private Kind<?, ?> requireHosts() {
        return hosts.orElseThrow(
                () -> new IllegalStateException("the system has no host: add ExternalSystem.hostedBy(...)"));
    }

    @Override
    public String credential(String key) {
        NeededSecret secret = credentials.orElseThrow(
                () -> refuse("the resource has no Secret with credentials: see ExternalSystem.credentials"));
        return secret.read(key)
                .orElseThrow(() -> refuse("the Secret " + secret.name() + " has no key " + key + ": add it"));
    }

    /** Takes note of what the client has thrown, and returns it. */
    Exception fail(Exception e) {
        if (e instanceof RetryAfterException asked) {
            pacer.pause(server, asked.retryAfter());
        }
        return e;
    }

    /** Tells whether a write has failed for a reason that would fail each other write too, or forbids it. */
    static boolean stopsOthers(Exception e) {
        return e instanceof InterruptedException
                || e instanceof StaleObservationException
                || e instanceof LeadershipLostException
                || (e instanceof ActionRejectedException rejected
                        && Set.of(MISSING, "TooManyRequests").contains(rejected.reason()));
    }

    static ActionRejectedException refuse(String message) {
        return new ActionRejectedException(MISSING, message);
    }

    @Override
    public String password() {
        return password.orElseThrow(() -> new IllegalStateException(
                "only create, update and setPassword have a password, and only with Plan.applyWithPassword"));
    }

    @Override
    public Duration beginRequest() throws InterruptedException {
        if (requests++ > 0) {
            awaitTurn();
        }
        lastRequestAt = scheduler.nanoTime();
        lastTimeout = remaining.get();
        return lastTimeout;
    }

    /** Tells whether the last request has taken its whole timeout, but for a tenth: many clients round it down to seconds. */
    boolean hasUsedUpTimeout() {
        Duration left = lastTimeout.minusNanos(scheduler.nanoTime() - lastRequestAt);
        return requests > 0 && left.compareTo(lastTimeout.dividedBy(10)) <= 0;
    }

    /** Tells whether the client has failed for lack of an answer: at the deadline, or by a shorter timeout of its own. */
    boolean hasTimedOut(Exception e) {
        return hasUsedUpTimeout()
                || Throwables.getCausalChain(e).stream()
                        .anyMatch(cause -> cause instanceof TimeoutException
                                || cause instanceof SocketTimeoutException
                                || cause instanceof InterruptedException);
    }

    void awaitTurn() throws InterruptedException {
        if (!pacer.awaitTurn(server, queued)) {
            throw new RetryAfterException(Duration.ZERO, PAUSED);
        }
    }

    int requests() {
        return Math.max(1, requests);
    }
}
