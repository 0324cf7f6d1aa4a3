package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.cluster.kubelet.AddressPool;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.LargeOnly;

/** Members' pods with a kubelet: their addresses and their probes. */
@Execution(ExecutionMode.CONCURRENT)
@LargeOnly
class MemberPodsTest {
    /** Longer than the liveness probe tolerates a process that does not answer at all. */
    private static final Duration LONG = Duration.ofMinutes(5);

    /** The number of entries that are written in forty seconds. */
    private static final int LOST_ENTRIES = 20;

    private static final Duration A_WHILE = Duration.ofMinutes(3);

    @Test
    void aClusterWithIpv6AddressesFormsHealsAndResizes() {
        try (var sim = Sim.seeded(1)) {
            var ipv6 = TestCluster.NODE.pool(AddressPool.Range.parse("fd00:10:244::/112"));
            var cluster = new TestCluster(sim, TestCluster.shippedRole(), ipv6);
            cluster.create(3);
            cluster.converges(3);
            assertThat(cluster.model().running(_ -> true))
                    .extracting(process -> process.address)
                    .allMatch(address -> address.startsWith("fd00:10:244::"));
            cluster.faults().losePod(true);
            cluster.converges(3);
            cluster.resize(5);
            cluster.converges(5);
            cluster.resize(1);
            cluster.converges(1);
            cluster.isStable();
        }
    }

    @Test
    void aMemberThatLoadsItsDataForLongIsNotRestarted() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim);
            var member = member(cluster);
            cluster.model().slowStarts(LONG);
            cluster.model().kill(member);
            cluster.converges(3);
            assertThat(restarts(cluster, member)).as("it was killed once").isEqualTo(1);
        }
    }

    @Test
    void aMemberThatDefragmentsForLongIsNotRestarted() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim);
            var member = member(cluster);
            cluster.model().defragments(member, true);
            sim.pass(LONG);
            assertThat(cluster.isComplete()).as("it serves no reads").isFalse();
            cluster.model().defragments(member, false);
            cluster.converges(3);
            assertThat(restarts(cluster, member)).isZero();
        }
    }

    // ---- a volume reverts to an older copy ----

    @Test
    void aFollowerOnAnOlderVolumeFailsAndIsReplaced() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim);
            sim.pass(A_WHILE);
            var member = cluster.faults().setBack(false, LOST_ENTRIES);
            sim.pass(A_WHILE);
            cluster.converges(3);
            assertThat(cluster.kubernetes().get(TestCluster.CLAIMS + "/" + member))
                    .isEmpty();
            cluster.isStable();
        }
    }

    @Test
    void aFormerLeaderOnAnOlderVolumeCatchesUpWithTheNewLeader() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim);
            sim.pass(A_WHILE);
            var member = cluster.faults().setBack(true, LOST_ENTRIES);
            cluster.converges(3);
            assertThat(cluster.kubernetes().get(TestCluster.CLAIMS + "/" + member))
                    .isPresent();
            cluster.isStable();
        }
    }

    private static TestCluster running(Sim sim) {
        var cluster = new TestCluster(sim, TestCluster.shippedRole()).withStorage();
        cluster.createOnVolumes(3);
        cluster.converges(3);
        return cluster;
    }

    private static EtcdProcess member(TestCluster cluster) {
        return cluster.model().running(process -> !process.leads).get(0);
    }

    private static int restarts(TestCluster cluster, EtcdProcess member) {
        return cluster.kubernetes()
                .get(TestCluster.PODS + "/" + member.flags.name())
                .orElseThrow()
                .getAsJsonObject("status")
                .getAsJsonArray("containerStatuses")
                .get(0)
                .getAsJsonObject()
                .get("restartCount")
                .getAsInt();
    }
}
