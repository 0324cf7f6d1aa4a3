package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateRunning;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.ExternalState;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.maintenance.Databases;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** An edit meets a member that does not work, or other work that is under way. The leader is db-c. */
final class OverlappingChangesTest {
    private static final String VOLUMES = ",'storage':{'persistent':{'size':'1Gi'}}";
    private static final String MEMORY = ",'resources':{'limits':{'memory':'1Gi'}}";

    private static String spec(int size, String more) {
        return "{'size':" + size + ",'version':'3.6.18'" + more + "}";
    }

    private static ClusterFixture running(String more) {
        var cluster = new ClusterFixture(spec(3, more)).formed().known();
        cluster.claims
                .values()
                .forEach(claim -> claim.status(new V1PersistentVolumeClaimStatus()
                        .phase("Bound")
                        .putCapacityItem("storage", Quantity.fromString("1Gi"))));
        return cluster;
    }

    /** Gives a member a pod with the present spec. */
    private static void update(ClusterFixture cluster, String member) {
        var pod = new MemberPod(
                        cluster.seen(),
                        cluster.record(),
                        MemberTemplate.of(cluster.seen()),
                        ClusterFixture.INITIAL_DATA)
                .restored(member);
        cluster.pods.put(member, ClusterFixture.running(pod));
    }

    /** From now on, the member does not answer, and its pod is not ready. */
    private static V1PodStatus silence(ClusterFixture cluster, String member, boolean learner) {
        var known = cluster.membership.known().orElseThrow();
        var members = new ArrayList<>(known.members());
        members.removeIf(any -> any.name().equals(member));
        members.add(new Membership.Member(
                member.hashCode(), member, cluster.url(member), true, learner, new Membership.Silent("no answer")));
        cluster.membership = ExternalState.known(new Membership(known.clusterId(), known.leader(), members));
        var status = Objects.requireNonNull(cluster.notReady(member).pods.get(member))
                .getStatus();
        status.getConditions().get(0).lastTransitionTime(cluster.now.atOffset(ZoneOffset.UTC));
        return status;
    }

    private static void crash(ClusterFixture cluster, String member) {
        silence(cluster, member, false)
                .addContainerStatusesItem(new V1ContainerStatus()
                        .name("etcd")
                        .state(new V1ContainerState()
                                .waiting(new V1ContainerStateWaiting().reason("CrashLoopBackOff"))));
    }

    /** The steps after the planned disruption budget has been stored. */
    private static List<String> stepsWithBudget(ClusterFixture cluster) {
        for (var step : Planned.steps(cluster.plan())) {
            if (step instanceof Planned.Apply apply && apply.object() instanceof V1PodDisruptionBudget budget) {
                cluster.budgets.clear();
                cluster.budgets.add(budget);
            }
        }
        return cluster.steps();
    }

    @Test
    void noHealthyMemberIsRemovedBeforeTheComparisonHasEnded() {
        var cluster = running("").edited(spec(1, ""));
        assertThat(stepsWithBudget(cluster)).singleElement().asString().startsWith("Remove");
        cluster.comparison = ExternalState.pending("the members are being compared");
        assertThat(stepsWithBudget(cluster)).isEmpty();
        assertThat(cluster.message("Ready")).startsWith("checking the data");
    }

    @Test
    void aSilentSuccessorIsRemovedOnlyAfterTwoMinutes() {
        var cluster = running("").edited(spec(3, MEMORY));
        update(cluster, "db-d");
        silence(cluster, "db-d", false);
        cluster.maps.get(0).getMetadata().putAnnotationsItem(BootstrapRecord.FORMED, "db-a db-b db-c db-d");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.message("Progressing")).startsWith("since 2030-01-01T00:00:00Z: db-d does not answer");
        cluster.now = cluster.now.plusSeconds(120);
        assertThat(cluster.steps()).singleElement().asString().startsWith("Remove[db-d");
    }

    @Test
    void aLearnerThatDoesNotJoinDelaysNoExpansionAndIsPolledLessOften() {
        var cluster = running(VOLUMES).edited(spec(4, VOLUMES.replace("1Gi", "2Gi")));
        update(cluster, "db-d");
        cluster.claims.put(
                "db-d",
                MemberVolume.claim(cluster.seen(), cluster.record(), MemberTemplate.of(cluster.seen()), "db-d"));
        silence(cluster, "db-d", true);
        assertThat(cluster.reason("Ready")).isEqualTo("False LearnerStarting");
        assertThat(cluster.steps())
                .filteredOn(step -> step.contains("storage=2Gi"))
                .hasSize(3);
        cluster.now = cluster.now.plusSeconds(120);
        assertThat(MembershipObserver.interval(cluster.seen())).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void anUpgradeThatWaitsForItsSnapshotDoesNotDelayTheRepairOfAnAlarm() {
        var cluster = running("").edited(spec(3, ",'upgradeBackup':'nightly'").replace("3.6.18", "3.7.5"));
        cluster.alarms = List.of("memberID:1 alarm:NOSPACE ");
        cluster.databases = new Databases(cluster.known().membership.known().orElseThrow().members().stream()
                .map(member -> new Etcd.Database(member.id(), 2L << 30, 1 << 20, 7, true))
                .toList());
        assertThat(cluster.steps()).contains("create ConfigMap").anyMatch(step -> step.contains("\"preparing\":true"));
    }

    @Test
    void aSpecWithWhichOneMemberIsStuckReachesNoEvictedOne() {
        var cluster = running(VOLUMES).edited(spec(3, VOLUMES + MEMORY));
        update(cluster, "db-a");
        crash(cluster, "db-a");
        cluster.pods.remove("db-b");
        cluster.failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        assertThat(Planned.steps(cluster.plan()))
                .filteredOn(Planned.Create.class::isInstance)
                .singleElement()
                .satisfies(step -> assertThat(((V1Pod) ((Planned.Create) step).object())
                                .getMetadata()
                                .getAnnotations()
                                .get(Annotations.TEMPLATE))
                        .doesNotContain("resources"));
    }

    @Test
    void aSpecWithWhichOneMemberIsStuckReachesACrashingOneOnlyAfterFiveMinutes() {
        var cluster = running(VOLUMES).edited(spec(3, VOLUMES + MEMORY));
        update(cluster, "db-a");
        crash(cluster, "db-a");
        crash(cluster, "db-b");
        cluster.failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        assertThat(cluster.steps()).isEmpty();
        cluster.now = cluster.now.plusSeconds(300);
        assertThat(cluster.steps())
                .startsWith("try db-b")
                .endsWith("delete db-b")
                .hasSize(3);
    }

    @Test
    void anOutdatedPodThatIsNotReadyIsCorrectedWhileARemovalWaitsForIt() {
        var cluster = running(VOLUMES).edited(spec(3, VOLUMES + MEMORY));
        update(cluster, "db-a");
        cluster.notReady("db-a").edited(spec(2, VOLUMES + ",'maintenance':{'requests':{'replaceMember':'db-b'}}"));
        cluster.maps
                .get(0)
                .getMetadata()
                .putAnnotationsItem(
                        "etcd.database.coreos.com/requests",
                        "{accepted: {replaceMember: {value: db-b, subjects: [db-b]}}}");
        assertThat(stepsWithBudget(cluster))
                .startsWith("try db-a")
                .contains("delete db-a")
                .noneMatch(step -> step.startsWith("Remove"));
    }

    @Test
    void aMemberWithoutAVolumeOrAQuorumGetsBackTheOfficialImageOfAnOldVersion() {
        var cluster = new ClusterFixture("{'size':3,'version':'3.5.37','repository':'typo/etcd'}")
                .formed()
                .known();
        crash(cluster, "db-a");
        cluster.edited("{'size':3,'version':'3.5.37'}")
                .failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        assertThat(Planned.steps(cluster.plan()))
                .anyMatch(step -> step.toString().contains("quay.io/coreos/etcd:v3.5.37"));
    }

    @Test
    void aClusterOfThreeWithASilentMemberToleratesNoFailure() {
        var cluster = running("");
        cluster.pods.forEach((name, pod) -> pod.getSpec().nodeName(name));
        assertThat(cluster.reason("FaultTolerant")).isEqualTo("True OddSize");
        silence(cluster, "db-a", false);
        assertThat(cluster.reason("FaultTolerant")).isEqualTo("False TooFewHealthy");
    }

    @Test
    void theQuorumStaysLostWhileMembersWithoutDataRestart() {
        var cluster = running(VOLUMES);
        for (String member : List.of("db-a", "db-b")) {
            silence(cluster, member, false)
                    .addContainerStatusesItem(new V1ContainerStatus()
                            .name("etcd")
                            .state(new V1ContainerState()
                                    .running(new V1ContainerStateRunning()
                                            .startedAt(
                                                    cluster.now.plusSeconds(20).atOffset(ZoneOffset.UTC))))
                            .lastState(new V1ContainerState()
                                    .terminated(new V1ContainerStateTerminated()
                                            .exitCode(1)
                                            .message("cannot fetch cluster info from peer urls"))));
        }
        cluster.notReady("db-c").failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        assertThat(cluster.reason("Ready")).isEqualTo("False QuorumLost");

        var since = cluster.now.atOffset(ZoneOffset.UTC);
        cluster.pods
                .values()
                .forEach(pod ->
                        pod.getStatus().startTime(since).getConditions().get(0).lastTransitionTime(since));
        assertThat(cluster.reason("Ready"))
                .as("new members exit like that before they join")
                .isNotEqualTo("False QuorumLost");
    }

    @Test
    void aRolloutThatWaitsForTheAlarmCorruptLeavesNodeDrainsPossible() {
        var cluster = running(VOLUMES).edited(spec(3, VOLUMES + MEMORY));
        cluster.alarms = List.of("memberID:1 alarm:CORRUPT ");
        assertThat(stepsWithBudget(cluster.known())).isEmpty();
        assertThat(cluster.budgets.get(0).getSpec().getMinAvailable().getIntValue())
                .isEqualTo(2);
    }
}
