package com.example.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.KubeApis;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.MinLength;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Copies a password from the cluster of a kubeconfig into a Secret beside each RemoteLogin. */
final class RemoteLoginOperator {
    /** @param cluster the name of a Secret with the key {@code kubeconfig} */
    record RemoteLoginSpec(
            @MinLength(1) String cluster,
            @MinLength(1) String sourceNamespace,
            @MinLength(1) String sourceSecret) {}

    /** @param secret the name of the copy; empty if there is none */
    record RemoteLoginStatus(String secret) {}

    /** Empty if the other cluster has no such Secret or key. It holds no array, because polled values are compared with equals. */
    record Password(Optional<String> base64) {
        @Override
        public String toString() {
            return "a password";
        }
    }

    static final Kind<RemoteLoginSpec, RemoteLoginStatus> LOGIN =
            Kind.of("example.com", "v1", "RemoteLogin", RemoteLoginSpec.class, RemoteLoginStatus.class);

    private RemoteLoginOperator() {}

    static Operator operator(Function<String, KubeApi> connect) {
        // region remote-pull
        var controller = Controller.of(LOGIN)
                .owns(V1Secret.class)
                .referencesLocal(V1Secret.class, login -> Set.of(login.spec().cluster()))
                .polls(Password.class, Duration.ofMinutes(1), seen -> {
                    var source = new ResourceKey(
                            seen.spec().sourceNamespace(), seen.spec().sourceSecret());
                    return new Password(KubeApis.client(connect.apply(kubeconfig(seen)), Duration.ofSeconds(4))
                            .get(V1Secret.class, source)
                            .flatMap(secret -> read(secret, "password"))
                            .map(Base64.getEncoder()::encodeToString));
                })
                .reconcile(RemoteLoginOperator::reconcile);
        // endregion
        return Operator.named("remote-login-operator").crd(Crd.hub(LOGIN)).controller(controller);
    }

    static Plan<RemoteLoginStatus> reconcile(Observed<RemoteLoginSpec, RemoteLoginStatus> seen) {
        Optional<Password> password = seen.externalState(Password.class).known();
        if (password.isEmpty()) {
            return Plan.withoutStatus(); // no pruning, so the copy stays during an outage
        }
        Optional<byte[]> bytes = password.get().base64().map(Base64.getDecoder()::decode);
        if (bytes.isEmpty()) {
            return Plan.of(new RemoteLoginStatus(""))
                    .prune()
                    .condition(Condition.ready(false, "NoPassword", "the other cluster has no such password"));
        }
        var copy = new V1Secret().metadata(seen.childMeta("login")).data(Map.of("password", bytes.get()));
        return Plan.of(new RemoteLoginStatus(
                        Objects.requireNonNull(copy.getMetadata().getName())))
                .apply(copy)
                .condition(Condition.ready(true, "Copied", "the password is copied"));
    }

    private static String kubeconfig(Observed<RemoteLoginSpec, RemoteLoginStatus> seen) {
        return seen.watched(V1Secret.class).stream()
                .findFirst()
                .flatMap(secret -> read(secret, "kubeconfig"))
                .map(bytes -> new String(bytes, UTF_8))
                .orElseThrow(() -> new ActionRejectedException(
                        "NoKubeconfig", "create the Secret " + seen.spec().cluster() + " with the key kubeconfig"));
    }

    private static Optional<byte[]> read(V1Secret secret, String key) {
        return Optional.ofNullable(secret.getData()).map(data -> data.get(key));
    }
}
