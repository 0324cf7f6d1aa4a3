package io.operatorlib.enginetests.engine.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ActionClient;
import io.operatorlib.ActionHandler;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.KubeApiException;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The Kubernetes client of external actions. */
class ActionClientTest {
    private static final ResourceKey TOKEN = new ResourceKey("default", "hello-token");

    record Issue() implements ExternalAction {}

    private final List<ActionClient> completed = new ArrayList<>();
    private final World world = new World();

    @AfterEach
    void end() {
        world.close();
    }

    /** An operator that runs the action while the greeting owns no ConfigMap. */
    private Operator operator(ActionHandler<Issue, World.GreetingSpec, World.GreetingStatus> handler) {
        world.greet("hello", "a");
        return Operator.named("greeter")
                .controller(Controller.of(World.GREETING)
                        .owns(V1ConfigMap.class)
                        .handles(Issue.class, Duration.ofHours(1), (action, seen, context) -> {
                            handler.handle(action, seen, context);
                            completed.add(context.client());
                        })
                        .reconcile(seen -> {
                            var plan = Plan.of(new World.GreetingStatus(1));
                            return seen.owned(V1ConfigMap.class).isEmpty() ? plan.run(new Issue()) : plan;
                        }));
    }

    private static V1ConfigMap token(Observed<?, ?> seen) {
        return new V1ConfigMap().metadata(seen.childMeta("token").putLabelsItem("use", "token"));
    }

    @Test
    void itReadsAndWritesTypedObjectsWithPreconditions() {
        world.start(operator((_, seen, context) -> {
            ActionClient client = context.client();
            assertThat(client.get(V1ConfigMap.class, TOKEN)).isEmpty();
            V1ConfigMap first = client.create(token(seen));
            assertThat(client.patch(first, Map.of("data", Map.of("a", "b"))).getData())
                    .containsEntry("a", "b");
            assertThatExceptionOfType(KubeApiException.class)
                    .isThrownBy(() -> client.patch(first, Map.of("data", Map.of("a", "c"))))
                    .matches(e -> e.code() == 409 && e.reason().equals("Conflict"));
            client.delete(first);
            V1ConfigMap second = client.create(token(seen));
            client.delete(first);
            assertThat(client.list(Selection.of(V1ConfigMap.class).withLabel("use", "token"), "default"))
                    .containsExactly(second);
            assertThatThrownBy(() -> client.delete(token(seen))).hasMessageContaining("read it");
            assertThatThrownBy(() -> client.create(new V1ConfigMap()))
                    .hasMessageContaining("needs a name and a namespace");

            var greeting = client.get(World.GREETING, seen.meta().key()).orElseThrow();
            assertThat(client.patch(greeting, Map.of("spec", Map.of("text", "b")))
                            .spec()
                            .text())
                    .isEqualTo("b");
        }));
        world.settle("hello");
        assertThat(completed).hasSize(1);
        assertThatThrownBy(() -> completed.get(0).get(V1ConfigMap.class, TOKEN))
                .hasMessageContaining("the action has ended");
    }

    @Test
    void theNextObservationShowsItsWritesAlthoughWatchesAreFrozenAndTheActionFailed() {
        var runs = new AtomicInteger();
        var frozen = new ApiFault.FreezeWatches();
        world.start(operator((_, seen, context) -> {
            runs.incrementAndGet();
            world.schedulerOfOperator().sleep(Duration.ofSeconds(10));
            context.client().create(token(seen));
            throw new IOException("the rest of the action has failed");
        }));
        world.sim.eventually(World.SOON, "the action runs", () -> runs.get() == 1);
        // without a status write, only the write of the client holds the next reconcile back
        var noStatus =
                new ApiFault.Refuse(request -> request.path().endsWith("/status"), 403, "Forbidden", Duration.ZERO);
        List.of(frozen, noStatus).forEach(world.sim::begin);
        world.sim.pass(Duration.ofSeconds(20));
        List.of(frozen, noStatus).forEach(world.sim::end);
        world.settle("hello");
        assertThat(runs).hasValue(1);
    }

    @Test
    void aRefusalShowsInTheConditionWithTheReasonOfTheApiServer() {
        world.sim.begin(new ApiFault.Refuse(
                request -> request.method().mutating() && request.path().contains("configmaps"),
                403,
                "Forbidden",
                Duration.ZERO));
        world.start(operator((_, seen, context) -> context.client().create(token(seen))));
        world.sim.pass(World.SOON);
        assertThat(world.condition("hello", "Reconciled")).isEqualTo("False Forbidden");
    }

    @Test
    void aFormerLeaderCannotWriteEvenIfItIgnoresTheInterrupt() {
        var refusals = new ArrayList<RuntimeException>();
        world.start(operator((_, seen, context) -> {
                    try {
                        world.schedulerOfOperator().sleep(Duration.ofMinutes(30));
                    } catch (InterruptedException _) {
                        try {
                            context.client().create(token(seen));
                        } catch (RuntimeException e) {
                            refusals.add(e);
                        }
                    }
                })
                .leaderElection(LeaderElection.lease("greeter").identity("a")));
        world.sim.pass(World.SOON);
        world.sim.begin(new ApiFault.Refuse(
                request -> request.path().contains("leases"), 503, "ServiceUnavailable", Duration.ZERO));
        world.sim.pass(Duration.ofMinutes(2));
        assertThat(refusals).singleElement().asString().contains("may not write");
        assertThat(world.map(TOKEN.name())).isEmpty();
    }

    @Test
    void declaredVerbsAreInTheRoles() {
        var options = ControllerOptions.of(World.GREETING);
        assertThat(operator((_, _, _) -> {})
                        .options(options.actionsMay(V1Secret.class, "get", "create"))
                        .rbacManifests())
                .contains("resources: [secrets]\n  verbs: [get, create]");
        assertThatThrownBy(() -> options.actionsMay(V1Secret.class, "read")).hasMessageContaining("[get, list,");
    }
}
