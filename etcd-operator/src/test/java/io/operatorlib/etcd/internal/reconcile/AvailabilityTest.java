package io.operatorlib.etcd.internal.reconcile;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateRunning;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.operatorlib.ExternalState;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.placement.NodeView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.DisruptionBudget;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is reported and done when members do not answer, share a node, or are drained. */
final class AvailabilityTest {
    private static final String PERSISTENT = "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}";

    private static String with(String fields) {
        return PERSISTENT.replace("{'size':3,", "{'size':3," + fields + ",");
    }

    private static V1Pod pod(ClusterFixture cluster, String member) {
        return Objects.requireNonNull(cluster.pods.get(member));
    }

    private static void unready(ClusterFixture cluster, String member, int minutes) {
        cluster.notReady(member);
        pod(cluster, member)
                .getStatus()
                .getConditions()
                .get(0)
                .lastTransitionTime(
                        cluster.now.minus(Duration.ofMinutes(minutes)).atOffset(ZoneOffset.UTC));
    }

    private static ClusterFixture silent(ClusterFixture cluster, String member) {
        var known = cluster.known().membership.known().orElseThrow();
        var members = known.members().stream()
                .map(any -> any.name().equals(member)
                        ? new Membership.Member(
                                any.id(), member, any.peerUrl(), true, false, new Membership.Silent("no answer"))
                        : any)
                .toList();
        cluster.membership = ExternalState.known(new Membership(known.clusterId(), known.leader(), members));
        return cluster;
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_QUORUM", "NO_ANSWER", "NO_LEADER"})
    void whilePodsAreReadyAFailedObservationIsUnknownAndNotBroken(EtcdException.Reason reason) {
        var cluster = new ClusterFixture(PERSISTENT).formed();
        cluster.failsWith(reason, "no answer in time");
        assertThat(cluster.reason("Ready")).isEqualTo("Unknown NotObserved");
        assertThat(cluster.reason("Available")).isEqualTo("Unknown NotObserved");
        assertThat(cluster.plan().events()).isEmpty();
    }

    @Test
    void aMemberIsSilentOnlyIfItsKubeletAgrees() {
        var cluster = silent(new ClusterFixture(PERSISTENT).formed(), "db-a");
        assertThat(cluster.reason("Ready")).isEqualTo("Unknown NotObserved");
        assertThat(cluster.notReady("db-a").reason("Ready")).isEqualTo("False MemberSilent");
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMEOUT", "REQUEST_FAILED"})
    void aSecretThatCouldNotBeReadIsNotInvalid(ExternalState.Cause.Type cause) {
        String spec = with("'userSecret':'root'");
        var running = new ClusterFixture(spec).formed();
        running.failsWith(EtcdException.Reason.AUTHENTICATION, EtcdException.AUTHENTICATION);
        for (var cluster : List.of(new ClusterFixture(spec), running)) {
            assertThat(cluster.reason("SecretsValid")).as("forbidden").isEqualTo("False SecretInvalid");
            cluster.whyNoSecrets = ExternalState.Cause.of(cause);
            assertThat(cluster.reason("SecretsValid")).isEqualTo("Unknown NotRead");
            assertThat(requireNonNull(cluster.plan().status()).phase()).isNotEqualTo("Failed");
        }
        assertThat(running.reason("Ready")).isEqualTo("Unknown NotObserved");
    }

    @Test
    void theQuorumIsLostWhenTheLastPodHasNotBeenReadyForLong() {
        var cluster = new ClusterFixture(PERSISTENT).formed();
        unready(cluster, "db-a", 600);
        unready(cluster, "db-b", 1);
        unready(cluster, "db-c", 1);
        assertThat(cluster.reason("Ready")).isEqualTo("False EtcdUnreachable");
        assertThat(cluster.plan().requeueAfter()).contains(Duration.ofSeconds(61));
        cluster.now = cluster.now.plusSeconds(61);
        assertThat(cluster.reason("Ready")).isEqualTo("False QuorumLost");
    }

    @Test
    void theAdviceNamesNoVolumeOnADeadNode() {
        var cluster = new ClusterFixture(PERSISTENT).formed();
        ClusterFixture.SEEDS.forEach(member -> unready(cluster, member, 3));
        for (String member : List.of("db-a", "db-b")) {
            pod(cluster, member)
                    .getStatus()
                    .addConditionsItem(
                            new V1PodCondition().type("ContainersReady").status("True"));
        }
        assertThat(cluster.message("Ready")).contains("db-a: its node node does not answer", "bestVolume: true");
        assertThat(Objects.requireNonNull(cluster.plan().status()).recovery())
                .extracting(ClusterStatus.Recovery::member)
                .isEqualTo("db-c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | {"level":"fatal","msg":"discovery failed","error":"member 8e9e05c52164694d has already been bootstrapped"}
            true  | {"level":"fatal","msg":"discovery failed","error":"cannot fetch cluster info from peer urls: could not"}
            true  | {"level":"fatal","msg":"discovery failed","error":"error validating peerURLs {}: member count is unequal"}
            true  | panic: tocommit(7) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?
            true  | go.etcd.io/raft/v3.(*raftLog).commitTo(0xc000, 0x7)
            false | {"level":"warn","msg":"a key","key":"has already been bootstrapped"}
            false | {"level":"fatal","msg":"failed to save","error":"no space left on device"}
            false | flag provided but not defined
            """)
    void aMemberIsReplacedOnlyIfItIsDownForLackOfItsData(boolean replaced, String log) {
        var cluster = silent(new ClusterFixture(PERSISTENT).formed(), "db-a").notReady("db-a");
        var etcd = new V1ContainerStatus()
                .name("etcd")
                .state(new V1ContainerState().waiting(new V1ContainerStateWaiting().reason("CrashLoopBackOff")))
                .lastState(new V1ContainerState()
                        .terminated(new V1ContainerStateTerminated().exitCode(1).message(log)));
        pod(cluster, "db-a").getStatus().addContainerStatusesItem(etcd);
        assertThat(cluster.steps().toString().contains("Remove[db-a")).isEqualTo(replaced);
        etcd.state(new V1ContainerState().running(new V1ContainerStateRunning()));
        assertThat(cluster.steps()).as("it has started since").isEmpty();
    }

    /** A learner is silent while it loads a large database, and the kubelet reports its second start only seconds later. */
    @ParameterizedTest
    @CsvSource({"false, cannot fetch cluster info from peer urls", "true, panic: tocommit(7) is out of range"})
    void aLearnerIsNotReplacedBecauseItsFirstStartFoundNoPeer(boolean replaced, String log) {
        var cluster = new ClusterFixture(PERSISTENT).formed().known().notReady("db-a");
        var known = ((ExternalState.Known<Membership>) cluster.membership).value();
        var members = new ArrayList<>(known.members());
        members.set(
                0,
                new Membership.Member(
                        members.get(0).id(), "db-a", cluster.url("db-a"), true, true, new Membership.Silent("busy")));
        cluster.membership = ExternalState.known(new Membership(known.clusterId(), known.leader(), members));
        pod(cluster, "db-a").getMetadata().putAnnotationsItem(Annotations.JOIN_MEMBERS, "db-a=a,db-b=b,db-c=c");
        var exit = new V1ContainerState()
                .terminated(new V1ContainerStateTerminated().exitCode(1).message(log));
        pod(cluster, "db-a")
                .getStatus()
                .addContainerStatusesItem(new V1ContainerStatus().name("etcd").state(exit));

        assertThat(cluster.steps().toString().contains("Remove[db-a")).isEqualTo(replaced);
    }

    private static ClusterFixture onOneOfTwoNodes(String spec) {
        var cluster = new ClusterFixture(spec).formed().known();
        cluster.nodes.add(new NodeView("node", Map.of(), true, List.of()));
        cluster.nodes.add(new NodeView("free", Map.of(), true, List.of()));
        return cluster;
    }

    @Test
    void anUpgradeOfTheOperatorMovesNoMember() {
        var cluster = onOneOfTwoNodes(PERSISTENT);
        assertThat(cluster.steps()).singleElement().asString().contains("relocation");
        cluster.pods.values().forEach(pod -> pod.getMetadata().getAnnotations().remove(Annotations.JOIN_STATE));
        assertThat(cluster.steps().toString()).doesNotContain("relocation");
        assertThat(cluster.message("FaultTolerant")).contains("on the node node", "delete one of these pods");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'scheduling':{'antiAffinity':'None'}",
                "'scheduling':{'nodeSelector':{'disk':'ssd'}}",
                "'scheduling':{'affinity':{'podAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':[{'topologyKey':'a'}]}}}",
                "'paused':true"
            })
    void noMemberIsMovedAgainstTheSpec(String field) {
        var cluster = onOneOfTwoNodes(with(field));
        assertThat(cluster.reason("FaultTolerant")).isEqualTo("False SharedNode");
        assertThat(cluster.steps()).isEmpty();
    }

    @Test
    void aNodeWithATaintIsNoPlaceForAMember() {
        var cluster = onOneOfTwoNodes(PERSISTENT);
        cluster.nodes.set(1, new NodeView("free", Map.of(), true, List.of("control-plane")));
        assertThat(cluster.steps()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            1, true,  1, 0, true
            1, false, 1, 1, false
            2, true,  1, 1, true
            2, true,  2, 2, false
            3, true,  0, 3, true
            3, true,  2, 2, false
            5, false, 1, 4, true
            5, false, 2, 3, true
            """)
    void aBudgetNeverGivesUpDataOrAQuorumThatCouldBeKept(
            int size, boolean volumes, int declared, int kept, boolean valid) {
        var spec = new ClusterFixture("{'size':" + size + ",'version':'3.6.18','disruptionBudget':{'maxUnavailable':"
                        + declared + "}" + (volumes ? ",'storage':{'persistent':{'size':'1Gi'}}}" : "}"))
                .seen()
                .spec();
        assertThat(DisruptionBudget.minAvailable(spec, size)).isEqualTo(kept);
        assertThat(DisruptionBudget.problem(spec).isEmpty()).isEqualTo(valid);
    }

    @Test
    void anUnsafeBudgetIsRefusedByNameAndTheClusterIsStillRepaired() {
        var cluster = new ClusterFixture(with("'disruptionBudget':{'maxUnavailable':2}")).formed();
        cluster.pods.remove("db-a");
        assertThat(cluster.known().steps()).containsExactly("create Pod");
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False EditRefused");
        assertThat(cluster.message("SpecAccepted")).contains("spec.disruptionBudget.maxUnavailable", "at most 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'options':{'maxTxnOps':256}                             | options: 0/3
            'options':{'maxTxnOps':256},'resources':{'limits':{'cpu':'1'}} | options,resources: 0/3
            """)
    void theProgressNamesWhatChanges(String edit, String progress) {
        var cluster = new ClusterFixture(PERSISTENT).formed().known().edited(with(edit));
        assertThat(requireNonNull(requireNonNull(cluster.plan().status()).rollout())
                        .progress())
                .isEqualTo(progress);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'repository':''",
                "'image':''",
                "'userSecret':'','upgradeBackup':''",
                "'scheduling':{'affinity':{},'priorityClassName':'','nodeSelector':{},'tolerations':[]}",
                "'scheduling':{'affinity':{'nodeAffinity':{},'podAntiAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':[]}}}",
                "'options':{'autoCompactionRetention':''}"
            })
    void anEmptyValueIsNotSet(String field) {
        assertThat(new ClusterFixture(with(field)).pod().seed("db-a"))
                .isEqualTo(new ClusterFixture(PERSISTENT).pod().seed("db-a"));
        var running = new ClusterFixture(PERSISTENT).formed().known().edited(with(field));
        assertThat(running.reason("Ready")).isEqualTo("True AllServing");
        assertThat(running.steps()).isEmpty();
    }
}
