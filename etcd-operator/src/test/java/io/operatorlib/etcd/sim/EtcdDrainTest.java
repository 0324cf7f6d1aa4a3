package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Slow;

/** A node is drained a few milliseconds after the cluster was told to shrink. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class EtcdDrainTest {
    /** After this time at the latest, a member has been removed while its pod still counts for the budget. */
    private static final int MILLIS = 12;

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @Test
    void aNodeDrainNeverEvictsOneOfTwoMembersWithoutVolumes() {
        for (int millis = 0; millis <= MILLIS; millis += 3) {
            int after = millis;
            drained((sim, cluster) -> {
                cluster.resize(1);
                sim.pass(Duration.ofMillis(after));
                boolean _ = evict(cluster, after % 2 == 0 ? 0 : 2);
            });
        }
        drained((_, cluster) -> {
            assertThat(evict(cluster, 0)).isTrue();
            cluster.resize(1);
        });
    }

    private void drained(BiConsumer<Sim, TestCluster> scenario) {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, role).withBudgets();
            cluster.create(3);
            cluster.converges(3);
            sim.pass(Duration.ofMinutes(1));
            scenario.accept(sim, cluster);
            cluster.converges(1);
        }
    }

    private static boolean evict(TestCluster cluster, int pod) {
        var name = TestCluster.name(cluster.kubernetes().list(TestCluster.PODS).get(pod));
        return cluster.kubernetes().evict(TestCluster.PODS + "/" + name);
    }
}
