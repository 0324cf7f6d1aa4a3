package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.ExternalState;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.MemberIds;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.placement.NodeView;
import io.operatorlib.etcd.internal.cluster.pods.PodStart;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberReportTest {
    private final ClusterFixture cluster = new ClusterFixture(
                    "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}")
            .formed()
            .known();

    /** Makes db-a silent, with this status of its pod, in which %s is the present time. */
    private V1Pod silence(String status) {
        var pod = Objects.requireNonNull(cluster.pods.remove("db-a"));
        cluster.known().pods.put("db-a", pod);
        return pod.status(
                Codec.SHARED.decode(V1PodStatus.class, Json.parse(status.replace("%s", "'" + cluster.now + "'"))));
    }

    private void cutNode() {
        silence(
                        "{phase: Running, conditions: [{type: Ready, status: 'False', lastTransitionTime: %s}, {type: ContainersReady, status: 'True'}]}")
                .getSpec()
                .setNodeName("node2");
    }

    private void waitFor(String reason) {
        silence("{phase: Pending, conditions: [{type: Ready, status: 'False', lastTransitionTime: %s}],"
                + " containerStatuses: [{name: etcd, restartCount: 0, state: {waiting: {reason: " + reason + "}}}]}");
    }

    private ClusterStatus status() {
        return Objects.requireNonNull(cluster.plan().status());
    }

    @Test
    void healthyMembersHaveANodeAndASizeAndNoDiagnosis() {
        cluster.databases = new Databases(
                List.of(new Etcd.Database(MemberIds.member(cluster.url("db-a"), "token"), 5 << 20, 1, 0, false)));

        assertThat(status().reason()).isEqualTo("AllServing");
        assertThat(status().members())
                .hasSize(3)
                .allMatch(member -> "node".equals(member.node()) && member.message() == null);
        assertThat(status().members().get(0).sizeBytes()).isEqualTo(5 << 20);
        assertThat(status().recovery()).isNull();
    }

    @Test
    void aSilentMemberIsNamedWithItsNodeBeforeKubernetesNotices() {
        silence("{phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: %s}]}")
                .getSpec()
                .setNodeName("node2");
        assertThat(status().reason()).as("before etcd is asked again").isEqualTo("Changing");

        cluster.now = cluster.now.plus(cluster.plan().requeueAfter().orElseThrow());

        assertThat(status().reason()).isEqualTo("MemberUnreachable");
        assertThat(cluster.message("Ready")).contains("node2 may be down").doesNotContain("CPU");
    }

    @Test
    void aLostNodeIsNamedWithTheTimeOfTheReplacement() {
        cutNode();

        assertThat(status().reason()).isEqualTo("NodeUnreachable");
        assertThat(status().members().get(0).message())
                .contains("node2 does not answer", "replaced after 2030-01-01T00:05:00Z");
        assertThat(cluster.message("Ready")).startsWith("db-a: its node node2");
        assertThat(cluster.plan().events()).anyMatch(event -> event.reason().equals("NodeUnreachable"));
    }

    @Test
    void withoutAQuorumALostNodeIsNamedAndNoReplacementIsPromised() {
        cutNode();
        cluster.notReady("db-b").failsWith(EtcdException.Reason.NO_QUORUM, "no quorum");

        assertThat(status().reason()).isEqualTo("NodeUnreachable");
        assertThat(status().members().get(0).message()).isEqualTo("its node node2 does not answer");
    }

    @Test
    void aDrainIsToldFromAFullCluster() {
        silence(
                        "{phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: %s}]}")
                .getSpec()
                .setNodeName(null);
        assertThat(status().reason()).isEqualTo("Unschedulable");

        cluster.nodes.add(new NodeView("node2", Map.of(), false, List.of("node.kubernetes.io/unschedulable")));

        assertThat(status().reason()).isEqualTo("NodeDrained");
        assertThat(status().members().get(0).message()).contains("kubectl uncordon node2", "replaced after");
    }

    @Test
    void aWrongImageIsTheReason() {
        waitFor("ImagePullBackOff");
        assertThat(status().reason()).isEqualTo("ImagePullFailed");
    }

    @Test
    void aRestartIsAChangeUntilItTakesTooLong() {
        waitFor("ContainerCreating");
        assertThat(status().phase()).isEqualTo("Changing");
        assertThat(cluster.reason("Ready")).isEqualTo("False Changing");

        cluster.now = cluster.now.plus(PodStart.PATIENCE);

        assertThat(status().phase()).isEqualTo("Degraded");
        assertThat(status().reason()).isEqualTo("PodNotRunning");
    }

    @Test
    void aSecondVoterThatHasJustBeenPromotedIsAChangeUntilItStaysSilent() {
        cluster.edited("{'size':1,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}");
        silence("{phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: %s}]}");
        cluster.pods.remove("db-b");
        cluster.claims.remove("db-b");
        var three = cluster.membership.known().orElseThrow();
        cluster.membership = ExternalState.known(new Membership(
                three.clusterId(),
                three.leader(),
                three.members().stream()
                        .filter(member -> !member.name().equals("db-b"))
                        .toList()));

        assertThat(cluster.message("Ready")).isEqualTo("waiting for the start of db-a");
        assertThat(status().phase()).isEqualTo("Changing");

        cluster.now = cluster.now.plus(cluster.plan().requeueAfter().orElseThrow());
        assertThat(cluster.reason("Ready")).isEqualTo("False TooFewHealthy");
    }

    @ParameterizedTest
    @CsvSource({"NOSPACE, NoSpace", "CORRUPT, MemberCorrupt"})
    void anAlarmIsTheReason(String alarm, String reason) {
        cluster.alarms = List.of("memberID:1 alarm:" + alarm);
        cluster.known();
        assertThat(status().reason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NOSPACE", "CORRUPT"})
    void anAlarmIsNamedOnceAndNotInEtcdsFormat(String alarm) {
        cluster.alarms = List.of("memberID:1 alarm:" + alarm, "memberID:2 alarm:" + alarm);
        cluster.known();
        assertThat(cluster.message("Ready")).containsOnlyOnce(alarm).doesNotContain("memberID");
        assertThat(status().members()).allMatch(member -> member.message() == null);

        cluster.alarms = List.of("memberID:1 alarm:" + alarm, "etcdserver: no leader");
        cluster.known();
        assertThat(status().members()).allMatch(member -> "etcdserver: no leader".equals(member.message()));
    }

    @Test
    void membersWithoutAQuorumAreNotSaidToTolerateAnything() {
        cluster.pods.forEach((name, pod) -> pod.getSpec().setNodeName(name));
        cluster.notReady("db-a").notReady("db-b").failsWith(EtcdException.Reason.NO_QUORUM, "no quorum");
        assertThat(cluster.message("FaultTolerant")).endsWith("which is no quorum");
    }

    @Test
    void theSpecIsNotSuspectedWhileARestoredMemberWaitsForANewPod() {
        silence(
                "{phase: Pending, conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, lastTransitionTime: %s}]}");
        Objects.requireNonNull(cluster.pods.get("db-b"))
                .getMetadata()
                .putAnnotationsItem(Annotations.HAS_SOURCE, "true");
        assertThat(cluster.message("Ready")).doesNotContain("rolled out");
    }

    @Test
    void aRefusedEditIsTheReasonOfAReadyCluster() {
        cluster.edited("{'size':3,'version':'3.9.0','storage':{'persistent':{'size':'1Gi'}}}");
        assertThat(status().reason()).isEqualTo("EditRefused");
    }

    @Test
    void aLostMemberDoesNotCountAsReplacedWithoutAQuorum() {
        cluster.edited(
                "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}},'maintenance':{'requests':{'replaceMember':'db-a'}}}");
        cluster.pods.remove("db-a");
        cluster.claims.remove("db-a");
        cluster.notReady("db-c").failsWith(EtcdException.Reason.NO_QUORUM, "no quorum");

        assertThat(cluster.reason("RequestsCompleted")).isEqualTo("False InProgress");
    }

    @Test
    void aLostQuorumHasItsCauseAndARecoveryThatIsBoundToTheCluster() {
        cluster.pods.keySet().retainAll(Set.of("db-c"));
        cluster.claims.keySet().retainAll(Set.of("db-c"));
        cluster.notReady("db-c").failsWith(EtcdException.Reason.NO_QUORUM, "no quorum");

        assertThat(status().phase()).isEqualTo("QuorumLost");
        assertThat(status().reason()).isEqualTo("MemberDataLost");
        assertThat(status().members()).hasSize(3);
        assertThat(cluster.message("Available")).contains("lost: db-a, db-b").doesNotContain("EtcdRestore");
        assertThat(cluster.message("Ready"))
                .startsWith(cluster.message("Available"))
                .endsWith("}}");
        var restore = Json.parse(Objects.requireNonNull(status().recovery()).manifest());
        assertThat(Json.object(restore, "spec").get("bestVolume").getAsBoolean())
                .isTrue();
        assertThat(Json.text(restore, "spec", "clusterId")).isEqualTo(status().clusterId());
    }
}
