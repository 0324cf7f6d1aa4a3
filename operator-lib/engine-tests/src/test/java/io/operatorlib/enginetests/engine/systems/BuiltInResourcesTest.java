package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimulatedKind;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Each key of a ConfigMap asks for a queue. An edit of a ConfigMap changes no generation. */
class BuiltInResourcesTest {
    private static final Kind<V1ConfigMap, Void> MAP = Kind.builtIn(V1ConfigMap.class);
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String DATA = "\"data\":{\"x\":\"\",\"y\":\"\",\"z\":\"\"}";

    private static Plan<Void> reconcile(Observed<V1ConfigMap, Void> seen) {
        Plan<Void> plan = Plan.withoutStatus();
        for (String name : Objects.requireNonNullElse(seen.spec().getData(), Map.<String, String>of())
                .keySet()) {
            plan = plan.apply(QUEUE, name, new Queue(1));
        }
        return plan.prune(QUEUE);
    }

    @Test
    void aRevertStopsTheDeletions() {
        try (var sim = Sim.seeded(1)) {
            sim.allowRepeatedEffects();
            var queues = new InMemoryObjects<Queue>();
            var simulated = SimulatedKind.of(sim, QUEUE, queues);
            var cluster = SimCluster.running(
                    sim,
                    ports -> Operator.named("queues")
                            .controller(Controller.of(MAP)
                                    .manages(ExternalSystem.withUniqueKeys(
                                                    MAP, "example.com/broker", meta -> "east/" + meta.key())
                                            .kind(QUEUE, simulated.client(ports))
                                            .callsPerSecond(1))
                                    .reconcile(BuiltInResourcesTest::reconcile)));
            cluster.create(MAPS, "{\"metadata\":{\"name\":\"a\"}," + DATA + "}");
            sim.pass(Duration.ofMinutes(3));
            cluster.patch(MAPS + "/a", "{\"data\":null}");
            sim.eventually(
                    Duration.ofMinutes(1),
                    "a queue is gone",
                    () -> queues.objects().size() == 2);

            cluster.patch(MAPS + "/a", "{" + DATA + "}");
            sim.pass(Duration.ofMinutes(3));

            assertThat(sim.effects())
                    .filteredOn(effect -> effect.contains("delete queue"))
                    .hasSize(1);
            assertThat(queues.objects()).containsOnlyKeys("x", "y", "z");
        }
    }
}
