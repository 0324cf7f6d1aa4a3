package io.operatorlib.etcd.sim.availability;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Members lose their data or their nodes, one or a majority at a time. */
@LargeOnly
class QuorumLossTest {
    private static final String RESTORES = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdrestores";
    private static final Duration A_WHILE = Duration.ofSeconds(20);

    private static TestCluster running(Sim sim, int size) {
        var cluster = TestCluster.converting(sim, TestCluster.shippedRole()).withStorage();
        cluster.createOnVolumes(size);
        cluster.converges(size);
        sim.pass(A_WHILE);
        return cluster;
    }

    private static List<EtcdProcess> members(TestCluster cluster) {
        return cluster.model().running(_ -> true);
    }

    private static String ready(TestCluster cluster) {
        return cluster.state().condition("Ready");
    }

    private static void isReplaced(TestCluster cluster, String member) {
        cluster.eventually(
                TestCluster.CONVERGED,
                member + " is replaced",
                () -> !cluster.state().listed().contains(member) && cluster.isComplete());
    }

    /** Waits for the advice, and applies its manifest. */
    private static String followAdvice(Sim sim, TestCluster cluster) {
        cluster.eventually(
                TestCluster.CONVERGED,
                "the loss is reported",
                () -> ready(cluster).startsWith("False QuorumLost"));
        sim.pass(A_WHILE);
        String advice = ready(cluster);
        String ofStatus =
                Json.text(cluster.kubernetes().list(TestCluster.CLUSTERS).get(0), "status", "recovery", "manifest");
        assertThat(cluster.applyAdvice(advice)).isEqualTo(Json.parse(ofStatus));
        cluster.eventually(
                TestCluster.CONVERGED,
                "it is restored",
                () -> SimCluster.holds(cluster.kubernetes().list(RESTORES).get(0), "Ready"));
        cluster.eventually(
                TestCluster.CONVERGED,
                "three members serve",
                () -> ready(cluster).startsWith("True") && members(cluster).size() == 3);
        return advice;
    }

    private static void hasKeys(TestCluster cluster, Map<String, String> keys) {
        assertThat(keys).isNotEmpty();
        var clusters = cluster.model().clusters();
        assertThat(cluster.model().agreed(clusters.get(clusters.size() - 1)).keys())
                .containsAllEntriesOf(keys);
    }

    @Test
    void aSeedMemberAndALaterOneAreReplacedWhenTheirVolumesAreEmptied() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            var seeds = cluster.state().listed();
            var seed = members(cluster).get(0);
            cluster.faults().emptyVolume(seed);
            isReplaced(cluster, seed.flags.name());
            var later = cluster.model()
                    .running(process -> !seeds.contains(process.flags.name()))
                    .get(0);
            cluster.faults().emptyVolume(later);
            isReplaced(cluster, later.flags.name());
            cluster.isStable();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noEmptyClusterStartsWhenAllVolumesAreEmptied(int size) {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, size);
            members(cluster).forEach(cluster.faults()::emptyVolume);
            sim.pass(Duration.ofMinutes(1));
            assertThat(members(cluster)).isEmpty();
            assertThat(ready(cluster)).startsWith("False DataLost").contains("kind: EtcdRestore");
        }
    }

    @Test
    void afterTwoVolumesWereEmptiedTheAdviceBringsTheDataBack() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            var members = members(cluster);
            members.subList(0, 2).forEach(cluster.faults()::emptyVolume);
            var keys = members.get(2).applied().keys();
            assertThat(followAdvice(sim, cluster))
                    .contains(
                            "1 of 3 members have their data",
                            "member: " + members.get(2).flags.name());
            hasKeys(cluster, keys);
        }
    }

    @Test
    void afterANodeHasDiedWithTwoMembersTheClusterIsRecoveredAndUpgradedWhileTheirPodsHang() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            var members = members(cluster);
            members.subList(0, 2).forEach(cluster.faults()::loseNode);
            var keys = members.get(2).applied().keys();
            sim.pass(Duration.ofMinutes(1));
            assertThat(ready(cluster)).doesNotContain("QuorumLost");
            assertThat(followAdvice(sim, cluster))
                    .contains(
                            members.get(0).flags.name() + ": its node node does not answer",
                            "member: " + members.get(2).flags.name());
            hasKeys(cluster, keys);

            cluster.version("3.7.5");
            cluster.eventually(
                    TestCluster.CONVERGED,
                    "three members run the new version",
                    () -> ready(cluster).startsWith("True PodLeaving")
                            && Json.text(
                                            cluster.kubernetes()
                                                    .list(TestCluster.CLUSTERS)
                                                    .get(0),
                                            "status",
                                            "version")
                                    .equals("3.7.5"));
            assertThat(cluster.kubernetes().list(TestCluster.PODS)).hasSize(5);
        }
    }

    @Test
    void membersThatDoNotReachEachOtherAreReportedAndRecoverByThemselves() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            var members = members(cluster);
            for (int i = 0; i < 3; i++) {
                cluster.model().cut(members.get(i).address, members.get((i + 1) % 3).address);
            }
            sim.pass(Duration.ofMinutes(3));
            assertThat(ready(cluster)).startsWith("False QuorumLost").contains("do not reach each other");
            cluster.model().heal();
            cluster.converges(3);
        }
    }

    @Test
    @Slow
    void aSlowRestartAndASlowWakeUpRaiseNoAlarmAndVolumesLostInHibernationDo() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            var expected = new AtomicBoolean();
            sim.always(
                    "no false alarm",
                    () -> assertThat(expected.get() || !ready(cluster).contains("Lost"))
                            .as(ready(cluster))
                            .isTrue());
            cluster.model().slowStarts(Duration.ofMinutes(4));
            members(cluster).forEach(cluster.model()::kill);
            sim.pass(A_WHILE);
            cluster.converges(3);
            hibernate(cluster);
            sim.pass(Duration.ofMinutes(15));
            cluster.resize(3);
            cluster.converges(3);

            cluster.model().slowStarts(Duration.ZERO);
            var lost = cluster.state().listed().stream().limit(2).toList();
            hibernate(cluster);
            lost.forEach(member -> cluster.kubernetes().delete(TestCluster.CLAIMS + "/" + member));
            expected.set(true);
            cluster.resize(3);
            assertThat(followAdvice(sim, cluster)).contains("1 of 3 members have their data");
        }
    }

    private static void hibernate(TestCluster cluster) {
        cluster.resize(0);
        cluster.eventually(TestCluster.CONVERGED, "it hibernates", cluster::isComplete);
    }

    @Test
    void aSilentMemberIsReplacedWhenOnlyItsClaimIsDeleted() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            var member = members(cluster).get(0);
            cluster.model().fails(member.flags.name());
            cluster.model().kill(member);
            sim.pass(Duration.ofMinutes(6));
            assertThat(cluster.state().listed())
                    .as("another failure costs no data")
                    .contains(member.flags.name());
            cluster.kubernetes().delete(TestCluster.CLAIMS + "/" + member.flags.name());
            isReplaced(cluster, member.flags.name());
        }
    }

    @Test
    void podsThatAShutdownOfAllNodesHasLeftCompletedAreRecreated() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            var listed = cluster.state().listed();
            var pods = cluster.kubernetes().list(TestCluster.PODS).stream()
                    .map(Json::uid)
                    .toList();
            for (var member : members(cluster)) {
                cluster.runtime().vanishes(member);
                cluster.kubernetes()
                        .patch(
                                TestCluster.PODS + "/" + member.flags.name() + "/status",
                                "{\"status\": {\"phase\": \"Succeeded\", \"reason\": \"Terminated\"}}");
            }
            sim.pass(A_WHILE);
            listed.forEach(cluster.runtime()::returns);
            cluster.converges(3);
            assertThat(cluster.state().listed()).isEqualTo(listed);
            assertThat(cluster.kubernetes().list(TestCluster.PODS))
                    .map(Json::uid)
                    .doesNotContainAnyElementsOf(pods);
        }
    }
}
