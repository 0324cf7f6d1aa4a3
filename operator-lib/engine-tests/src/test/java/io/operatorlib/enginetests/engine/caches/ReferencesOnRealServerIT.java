package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.enginetests.engine.caches.SecretsWorld.Way;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import testsupport.Await;
import testsupport.Programs;

/** A real API server sends only metadata where the operator asks for that, and Secrets are followed all the same. */
@Timeout(300)
class ReferencesOnRealServerIT {
    /** Generous: what takes longer on a loaded machine is not slow but broken. */
    private static final Duration DEADLINE = Duration.ofSeconds(90);

    private static final KindRef SECRETS = BuiltInKinds.of(V1Secret.class);
    private static final KindRef GREETINGS = KindRef.of(World.GREETING);

    private final Scheduler scheduler = new RealScheduler();

    record Length(int value) {}

    /** Records the events about Secrets. */
    private record Recorder(KubeApi api, List<String> events) implements KubeApi {
        @Override
        public ApiResponse send(ApiRequest request) {
            return api.send(request);
        }

        @Override
        public ApiWatch watch(ApiRequest request) {
            ApiWatch watch = api.watch(request);
            return new ApiWatch() {
                @Override
                public int status() {
                    return watch.status();
                }

                @Override
                public String refusal() {
                    return watch.refusal();
                }

                @Override
                public Next next(Duration atMost) throws InterruptedException {
                    Next next = watch.next(atMost);
                    if (next instanceof Line line && request.path().endsWith("/secrets")) {
                        events.add(line.json());
                    }
                    return next;
                }

                @Override
                public void close() {
                    watch.close();
                }
            };
        }
    }

    @Test
    void aSecretIsFollowedByAReferenceByAPredicateAndByReads() throws Exception {
        var reading = Controller.of(World.GREETING)
                .reads(
                        V1Secret.class,
                        Length.class,
                        _ -> Duration.ofHours(1), // so only the watch can show a change
                        (seen, secrets) -> new Length(secrets.apply(
                                        SecretsWorld.named(seen.resource()).name())
                                .map(secret -> SecretsWorld.password(secret).length())
                                .orElse(0)))
                .reconcile(seen -> Plan.of(new GreetingStatus(seen.externalState(Length.class)
                        .known()
                        .map(Length::value)
                        .orElse(-1))));
        try (var server = new KubeApiServerProcess(Programs.kubernetes())) {
            for (List<String> events : List.of(
                    follow(server.api(), "declared", Way.DECLARED.controller()),
                    follow(server.api(), "read", reading))) {
                assertThat(events)
                        .anyMatch(event -> event.contains("PartialObjectMetadata"))
                        .noneMatch(event -> event.contains("\"data\""));
            }
            assertThat(follow(server.api(), "tested", Way.PREDICATE.controller()))
                    .anyMatch(event -> event.contains("\"data\""));
        }
    }

    private List<String> follow(KubeApi api, String name, Controller<?, ?> controller) throws InterruptedException {
        var client = new KubeClient(api);
        var events = new CopyOnWriteArrayList<String>();
        var key = new ResourceKey("default", name);
        secret(client, key, "1");
        RunningOperator operator = Operator.named("greeter")
                .crd(Crd.hub(World.GREETING))
                .controller(controller)
                .start(OperatorEnvironment.of(new Recorder(api, events), scheduler));
        try {
            await("the operator is ready", operator::ready);
            client.create(
                    GREETINGS,
                    "default",
                    Json.parse("{\"metadata\":{\"name\":\"%1$s\"},\"spec\":{\"text\":\"%1$s\"}}".formatted(name)),
                    "user");
            awaitLength(client, key, 1);
            secret(client, key, "12");
            awaitLength(client, key, 2);
            client.delete(SECRETS, key, DeleteOptions.DEFAULT);
            awaitLength(client, key, 0);
            secret(client, key, "123");
            awaitLength(client, key, 3);
        } finally {
            assertThat(operator.stop(Duration.ofSeconds(10))).isTrue();
        }
        return events;
    }

    private static void secret(KubeClient client, ResourceKey key, String password) {
        String json =
                "{\"metadata\":{\"name\":\"%s\"},\"stringData\":{\"password\":\"%s\"}}".formatted(key.name(), password);
        client.apply(SECRETS, key, Json.parse(json), "user", true);
    }

    private void awaitLength(KubeClient client, ResourceKey key, int length) throws InterruptedException {
        await(key + " shows " + length, () -> Json.number(-1, client.get(GREETINGS, key), "status", "pages") == length);
    }

    private void await(String what, BooleanSupplier so) {
        Await.within(DEADLINE).until(what, so);
    }
}
