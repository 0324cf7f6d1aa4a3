package io.operatorlib.etcd.sim.integrity;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Sampled;

/** Corrupt members on the model of etcd, in which a new member copies the damage of the leader. */
@LargeOnly
class EtcdCorruptionTest {
    private static final CrashSample CRASHES = new CrashSample(97, 11);
    private static final String OFTEN = "{\"corruptionCheck\":{\"intervalSeconds\":20}}";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    @Sampled
    void aCorruptLeaderIsReplacedAfterAFaultAtEachWriteAlthoughTheAlarmNamesAFollower() {
        var report = CRASHES.run("a corrupt leader", 1, sim -> {
            var cluster = running(sim, 3);
            cluster.injectFaultsFromHere();
            var healthy = followers(cluster);
            leader(cluster).dir.damage(1);
            cluster.model().corruption().raiseAlarm(healthy.get(0).id());
            isCured(cluster, healthy);
            cluster.isStable();
        });
        System.out.println(FaultReport.summary(List.of(report)));
        assertThat(report.orThrow().failures()).isEmpty();
    }

    @Test
    void theRegularComparisonReadsEachMemberOnceAndFindsTwoOfFive() {
        play(5, (sim, cluster) -> {
            sim.pass(MINUTE);
            int before = cluster.model().corruption().hashes();
            var healthy = followers(cluster);
            leader(cluster).dir.damage(1);
            healthy.get(0).dir.damage(2);
            sim.pass(Duration.ofMinutes(13));
            assertThat(cluster.model().corruption().hashes()).isEqualTo(before);
            isCured(cluster, healthy.subList(1, 4));
        });
    }

    @Test
    void anEditDoesNotSpreadTheDataOfACorruptLeader() {
        play(3, (_, cluster) -> {
            var healthy = followers(cluster);
            leader(cluster).dir.damage(1);
            cluster.resize(5);
            isCured(cluster, healthy);
        });
    }

    @Test
    void aLostMemberIsNotReplacedWhileTheTwoOthersDisagree() {
        play(3, (sim, cluster) -> {
            leader(cluster).dir.damage(1);
            cluster.faults().losePod(false);
            var left = cluster.state().listed();
            cluster.model().corruption().raiseAlarm(leader(cluster).id());
            sim.pass(MINUTE);
            assertThat(cluster.state().listed()).isEqualTo(left).hasSize(2);
            assertThat(cluster.state().condition("DataConsistent"))
                    .startsWith("False NoMajority")
                    .contains("EtcdRestore");
            assertThat(cluster.state().condition("Ready")).startsWith("False DataDiffers");
            assertThat(corruptMembers(cluster)).isEqualTo(2);
            assertThat(cluster.model().corruption().hasAlarm()).isTrue();
        });
    }

    @Test
    void anAlarmStaysIfAllMembersAgree() {
        play(3, (sim, cluster) -> {
            var members = cluster.state().listed();
            cluster.model().corruption().raiseAlarm(followers(cluster).get(0).id());
            sim.pass(MINUTE);
            assertThat(cluster.state().listed()).isEqualTo(members);
            assertThat(cluster.model().corruption().hasAlarm()).isTrue();
            assertThat(cluster.state().condition("DataConsistent"))
                    .startsWith("False AlarmRaised")
                    .contains("same keys");
        });
    }

    @Test
    void aMemberThatIsOnlyReportedLeavesTheServiceUntilAUserReplacesIt() {
        play(3, (sim, cluster) -> {
            var healthy = followers(cluster).subList(1, 2);
            var corrupt = followers(cluster).get(0);
            corrupt.dir.damage(1);
            cluster.editSpec("maintenance", "{\"corruptionCheck\":{\"replace\":false}}");
            sim.pass(MINUTE);
            assertThat(cluster.state().condition("DataConsistent"))
                    .startsWith("False MemberCorrupt")
                    .contains(corrupt.flags.name());
            assertThat(corruptMembers(cluster)).isEqualTo(1);
            String pod = TestCluster.PODS + "/" + corrupt.flags.name();
            assertThat(Json.object(cluster.kubernetes().get(pod).orElseThrow(), "metadata", "labels")
                            .keySet())
                    .doesNotContain("etcd.database.coreos.com/role");
            cluster.kubernetes().delete(pod);
            isCured(cluster, healthy);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRequestInTheConditionReplacesAMemberThatIsOnlyReported(boolean alarm) {
        play(3, (sim, cluster) -> {
            var healthy = followers(cluster).subList(1, 2);
            var corrupt = followers(cluster).get(0);
            corrupt.dir.damage(1);
            cluster.editSpec("maintenance", "{\"corruptionCheck\":{\"replace\":false}}");
            if (alarm) {
                cluster.model().corruption().raiseAlarm(corrupt.id());
            }
            sim.pass(MINUTE);

            var advice = Pattern.compile("set spec.maintenance.requests.(\\w+) to ([-\\w]+)")
                    .matcher(cluster.state().condition("DataConsistent"));
            assertThat(advice.find()).isTrue();
            cluster.editSpec(
                    "maintenance", "{\"requests\":{\"%s\":\"%s\"}}".formatted(advice.group(1), advice.group(2)));

            isCured(cluster, healthy);
        });
    }

    @Test
    void replacementsEndIfEachNewMemberDiffersToo() {
        play(3, (_, cluster) -> {
            var healthy = followers(cluster);
            cluster.editSpec("maintenance", OFTEN);
            cluster.eventually(TestCluster.CONVERGED, "the operator gives up", () -> {
                cluster.model()
                        .running(process -> !healthy.contains(process))
                        .forEach(process -> process.dir.damage(1));
                return cluster.state().condition("Ready").contains("check the nodes and disks");
            });
            assertThat(cluster.model().running(healthy::contains)).hasSize(2);
        });
    }

    private static void play(int size, BiConsumer<Sim, TestCluster> story) {
        try (var sim = Sim.seeded(1)) {
            story.accept(sim, running(sim, size));
        }
    }

    private static TestCluster running(Sim sim, int size) {
        var cluster = new TestCluster(sim, TestCluster.shippedRole());
        cluster.create(size);
        cluster.converges(size);
        sim.pass(Duration.ofSeconds(5));
        return cluster;
    }

    private static EtcdProcess leader(TestCluster cluster) {
        return cluster.model().running(process -> process.leads).get(0);
    }

    private static List<EtcdProcess> followers(TestCluster cluster) {
        return cluster.model().running(process -> !process.leads);
    }

    private static int corruptMembers(TestCluster cluster) {
        var resource = cluster.kubernetes().get(TestCluster.CLUSTERS + "/" + TestCluster.NAME);
        return Json.object(resource.orElseThrow(), "status")
                .getAsJsonArray("corruptMembers")
                .size();
    }

    private static void isCured(TestCluster cluster, List<EtcdProcess> healthy) {
        var corruption = cluster.model().corruption();
        cluster.eventually(
                TestCluster.CONVERGED,
                "no member is corrupt",
                () -> corruption.damaged().isEmpty()
                        && !corruption.hasAlarm()
                        && cluster.isComplete()
                        && cluster.state().condition("DataConsistent").startsWith("True"));
        assertThat(cluster.model().running(healthy::contains))
                .as("the healthy members stay")
                .isEqualTo(healthy);
    }
}
