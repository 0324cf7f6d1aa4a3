package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Fault;
import io.operatorlib.testing.chaos.Fault.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** The real operator and the real instances on the model of PostgreSQL, under their shipped roles, with seeded faults. */
@LargeOnly
@Sampled
class PostgresChaosTest {
    private final InstallManifestRbac role = TestCluster.shippedRole();

    @Test
    void underAnyFaultsThereIsOnePrimaryNoGuardedWriteIsLostAndTheClusterRecovers() {
        var chaos = Chaos.of(Samples.size(Chaos.SEEDS, 1, 4)).over(Duration.ofMinutes(2));
        var report = chaos.play(scenario());
        System.out.println(report.line());
        assertThat(report.times()).isNotEmpty();
    }

    /**
     * No fault removes a pod here, so no synchronous commit may be lost. No operator can heed a deletion that it has not seen yet, so
     * the user edits only once the status names the claims.
     */
    @Test
    void aClusterWhoseClaimsAreDeletedLosesNoWrite() {
        var scenario = ChaosScenario.ofFixture(
                        "postgres-deleted-claims", sim -> new TestCluster(sim, role), TestCluster::cluster)
                .setup((sim, cluster, _) -> {
                    cluster.createOnVolumes(sim.seed() % 2 == 0 ? 1 : 3);
                    cluster.converges();
                    cluster.deleteAllClaims();
                })
                .destructiveEdit("2 GiB of memory", onceWarned(cluster -> cluster.changePods("2Gi")))
                .destructiveEdit("image 15.9", onceWarned(cluster -> cluster.changeImage("postgres:15.9")))
                .fault(edit("somebody deletes all claims", cluster -> {
                    if (cluster.isWhole()) {
                        cluster.deleteAllClaims();
                    }
                }))
                .fault(destructive(
                        "an instance's processes die",
                        (_, cluster, choice) -> any(cluster, choice).ifPresent(ModelInstances.Running::kill)))
                .eventually(
                        "all instances serve on new claims",
                        cluster ->
                                cluster.isWhole() && cluster.terminatingClaims().isEmpty());

        var chaos = Chaos.of(Samples.size(Chaos.SEEDS, 1, 4)).over(Duration.ofMinutes(1));
        System.out.println(chaos.play(scenario).line());
    }

    private static Consumer<TestCluster> onceWarned(Consumer<TestCluster> edit) {
        return cluster -> {
            if (cluster.terminatingClaims().stream().allMatch(cluster.condition("ClaimsIntact")::contains)) {
                edit.accept(cluster);
            }
        };
    }

    /**
     * Who is the primary in the end, and on which timeline, is up to what happened: most that happens here takes that away
     * for good, edits among it. With an even seed commits wait for a replica. The cluster itself sees to it that never two let
     * clients write, and that none is lost that must not be.
     */
    private ChaosScenario<TestCluster> scenario() {
        return ChaosScenario.ofFixture("postgres", sim -> new TestCluster(sim, role), TestCluster::cluster)
                .setup((sim, cluster, _) -> cluster.create(3, sim.seed() % 2 == 0))
                .edit("a smaller lag", cluster -> cluster.edit("{\"failover\":{\"maximumLagBytes\":8388608}}"))
                .destructiveEdit("image 15.8", cluster -> cluster.changeImage("postgres:15.8"))
                .destructiveEdit("image 15.9", cluster -> cluster.changeImage("postgres:15.9"))
                .destructiveEdit("2 GiB of memory", cluster -> cluster.changePods("2Gi"))
                .fault(edit("size 2", cluster -> cluster.resize(2)))
                .fault(edit("size 3", cluster -> cluster.resize(3)))
                .fault(edit("size 4", cluster -> cluster.resize(4)))
                .fault(edit("another primary", TestCluster::switchOver))
                .fault(edit("restart for 64MB", cluster -> cluster.setParameter(ModelServer.NEEDS_RESTART, "64MB")))
                .fault(edit("restart for 96MB", cluster -> cluster.setParameter(ModelServer.NEEDS_RESTART, "96MB")))
                .fault(destructive(
                        "an instance's processes die",
                        (_, cluster, choice) -> any(cluster, choice).ifPresent(ModelInstances.Running::kill)))
                .fault(destructive("an instance and its data are lost", PostgresChaosTest::lose))
                .fault(destructive(
                        "no data can be rewound",
                        (_, cluster, _) -> cluster.world().forbidRewinding()))
                .fault(Fault.lasting("an instance stands still", Kind.PODS, PostgresChaosTest::still)
                        .destructive())
                .fault(Fault.lasting("an instance is cut off", Kind.NETWORK, PostgresChaosTest::cutOff)
                        .destructive())
                .fault(Fault.lasting("two instances are kept apart", Kind.NETWORK, PostgresChaosTest::cut)
                        .destructive())
                .eventually("as many instances as desired serve, and clients can write", TestCluster::isWhole);
    }

    private static Fault<TestCluster> edit(String what, Consumer<TestCluster> edit) {
        return Fault.<TestCluster>once(what, Kind.CONFIGURATION, (_, cluster, _) -> edit.accept(cluster))
                .destructive();
    }

    private static Fault<TestCluster> destructive(String what, Fault.Act<TestCluster> act) {
        return Fault.<TestCluster>once(what, Kind.PODS, act).destructive();
    }

    private static Optional<ModelInstances.Running> any(TestCluster cluster, RandomGenerator choice) {
        List<ModelInstances.Running> all = cluster.running();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(choice.nextInt(all.size())));
    }

    // only where the cluster is whole: else the loss would be nobody's fault but this test's
    private static void lose(Sim sim, TestCluster cluster, RandomGenerator choice) {
        if (cluster.isWhole() && cluster.running().size() > 1) {
            any(cluster, choice).ifPresent(cluster::lose);
        }
    }

    private static Runnable still(Sim sim, TestCluster cluster, RandomGenerator choice) {
        var victim = any(cluster, choice);
        victim.ifPresent(instance -> cluster.still(instance, true));
        return () -> victim.ifPresent(instance -> cluster.still(instance, false));
    }

    private static Runnable cutOff(Sim sim, TestCluster cluster, RandomGenerator choice) {
        var victim = any(cluster, choice);
        var fault = new ApiFault.Partition();
        victim.ifPresent(instance -> instance.life().begin(fault));
        return () -> victim.ifPresent(instance -> instance.life().end(fault));
    }

    private static Runnable cut(Sim sim, TestCluster cluster, RandomGenerator choice) {
        any(cluster, choice)
                .ifPresent(one -> any(cluster, choice)
                        .ifPresent(other -> cluster.world().cut(one.server().name, other.server().name)));
        return cluster.world()::heal;
    }
}
