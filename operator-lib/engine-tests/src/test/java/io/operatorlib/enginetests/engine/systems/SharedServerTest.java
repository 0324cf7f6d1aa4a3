package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.testing.InMemoryObjects;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** One operator runs in several Kubernetes clusters that use the same broker, and each has the Tenant {@code default/a}. */
class SharedServerTest {
    private static final Duration SETTLED = Duration.ofMinutes(3);
    private static final ExternalSystem<Spec, Status> BY_CLUSTER =
            ExternalSystem.of(TENANT, "example.com/broker", (cluster, meta) -> cluster + "/" + meta.key());

    private final InMemoryObjects<Queue> queues = new InMemoryObjects<>();

    private Operator build(ExternalSystem<Spec, Status> system) {
        var complete =
                system.kind(Broker.QUEUE.holdsData().withoutIds(), queues).keptIf(_ -> false);
        return Operator.named("tenants")
                .crd(Crd.hub(TENANT))
                .controller(Controller.of(TENANT).manages(complete).reconcile(Broker::planQueues));
    }

    /** Runs a new cluster in which the Tenant has one queue. */
    private void run(ExternalSystem<Spec, Status> system, String clusterName, String queue, Consumer<SimCluster> then) {
        try (Sim sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.operator(ports -> build(system).start(ports.environment().clusterName(clusterName)));
            sim.pass(SETTLED);
            cluster.create(TENANT, "a", new Spec("", List.of(queue), 1));
            sim.pass(SETTLED);
            assertThat(cluster.isReady(TENANT, "a")).isTrue();
            then.accept(cluster);
            sim.pass(SETTLED);
        }
    }

    @Test
    void aDeletionInStagingSparesTheObjectsOfProduction() {
        run(BY_CLUSTER, "production", "orders", _ -> {});

        run(BY_CLUSTER, "staging", "drafts", cluster -> cluster.delete(TENANT, "a"));

        assertThat(queues.objects()).containsOnlyKeys("orders");
    }

    @Test
    void aRebuiltClusterWithTheSameNameFindsItsObjects() {
        run(BY_CLUSTER, "production", "orders", _ -> {});

        run(BY_CLUSTER, "production", "orders", cluster -> cluster.delete(TENANT, "a"));

        assertThat(queues.objects()).isEmpty();
    }

    @Test
    void uniqueKeysNeedNoNameAndStayAsTheyAre() {
        run(BY_CLUSTER, "east", "orders", _ -> {});
        var unique = ExternalSystem.withUniqueKeys(TENANT, "example.com/broker", meta -> "east/" + meta.key());

        run(unique, "", "orders", cluster -> cluster.delete(TENANT, "a"));

        assertThat(queues.objects()).isEmpty();
    }

    @Test
    void aKeyThatIgnoresTheClusterIsRefusedWithBothChoices() {
        var careless = ExternalSystem.of(TENANT, "example.com/broker", (_, meta) -> meta.key() + "_");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> build(careless))
                .withMessageContainingAll(
                        "(cluster, meta) -> cluster + \"/tenants/\" + meta.key()", "ExternalSystem.withUniqueKeys(");
    }

    private static OperatorEnvironment captureEnvironment(Sim sim) {
        var captured = new ArrayList<OperatorEnvironment>();
        SimCluster.in(sim, SimCluster.OPERATOR).operator(ports -> {
            captured.add(ports.environment());
            Operator.named("idle").start(ports.environment());
        });
        sim.pass(SETTLED);
        return captured.get(0);
    }

    @Test
    void nothingStartsWithoutTheNameOfTheCluster() {
        try (Sim sim = Sim.seeded(1)) {
            OperatorEnvironment unnamed = captureEnvironment(sim).clusterName("");
            Operator operator = build(BY_CLUSTER);

            for (ThrowingCallable start : List.<ThrowingCallable>of(
                    () -> operator.start(unnamed),
                    () -> operator.serve(unnamed),
                    () -> operator.dryRun(unnamed, SETTLED))) {
                assertThatIllegalStateException()
                        .isThrownBy(start)
                        .withMessageContainingAll(
                                "example.com/broker", "OPERATORLIB_CLUSTER=", "environment.clusterName(");
            }
        }
    }

    @Test
    void aNameCannotContainTheSeparatorOfAKey() {
        try (Sim sim = Sim.seeded(1)) {
            OperatorEnvironment environment = captureEnvironment(sim);

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> environment.clusterName("east_default"))
                    .withMessageContaining("east_default");
        }
    }

    @Test
    void theManifestNeedsNoName() {
        assertThat(build(BY_CLUSTER).installManifest("--image", "localhost/tenants:1"))
                .doesNotContain("OPERATORLIB_CLUSTER");
    }
}
