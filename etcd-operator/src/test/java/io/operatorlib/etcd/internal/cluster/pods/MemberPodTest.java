package io.operatorlib.etcd.internal.cluster.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1LocalObjectReference;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodAffinityTerm;
import io.kubernetes.client.openapi.models.V1PodAntiAffinity;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.spec.PodSettings;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The rendered pods of members. Numbers such as I14 are those of docs/contributing/etcd-invariants.md. */
final class MemberPodTest {
    private final ClusterFixture cluster = new ClusterFixture("{'size':3,'version':'3.6.18'}");

    @Test
    void onlySeedMembersStartANewCluster() {
        assertThat(arguments(pod().seed("db-a"))).contains("--initial-cluster-state=new");
        assertThat(arguments(pod().candidate("db-d", List.of(cluster.url("db-a")))))
                .contains("--initial-cluster-state=existing")
                .contains("--initial-cluster=db-a=" + cluster.url("db-a") + ",db-d=" + cluster.url("db-d"));
    }

    @Test
    void aRecreatedMemberCannotStartANewClusterOnAnEmptyVolume() {
        var formed = cluster.record().asFormed(Map.of("db-a", "1"), List.of("db-a", "db-b", "db-c"));
        assertThat(arguments(new MemberPod(cluster.seen(), formed, ClusterFixture.INITIAL_DATA).restored("db-a")))
                .contains("--initial-cluster-state=existing")
                .contains("--initial-cluster=db-a=" + cluster.url("db-a"));
    }

    @Test
    void newPodsHaveASchedulingGate() {
        assertThat(PodView.of(pod().seed("db-a")).gated()).isTrue();
        assertThat(PodView.of(pod().candidate("db-d", List.of())).gated()).isTrue();
    }

    @Test
    void i23TheGracePeriodIsLongEnoughForALeadershipTransfer() {
        assertThat(pod().seed("db-a").getSpec().getTerminationGracePeriodSeconds())
                .isGreaterThanOrEqualTo(30);
    }

    @Test
    void i24LivenessNeedsNoQuorumAndReadinessDoes() {
        var today = container(pod().seed("db-a"));
        assertThat(today.getLivenessProbe().getHttpGet().getPath())
                .as("a defragmentation blocks reads")
                .isEqualTo("/livez?exclude=serializable_read");
        assertThat(today.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/readyz");
        var old = container(
                new ClusterFixture("{'size':3,'version':'3.4.23'}").pod().seed("db-a"));
        assertThat(old.getLivenessProbe().getHttpGet()).isNull();
        assertThat(old.getLivenessProbe().getTcpSocket()).isNotNull();
        assertThat(old.getReadinessProbe().getHttpGet().getPath())
                .as("a member without space serves reads, and the commands that free space")
                .isEqualTo("/health?exclude=NOSPACE");
    }

    @Test
    void aMemberMayLoadItsDataForHours() {
        for (String version : List.of("3.4.23", "3.6.18")) {
            var cluster = new ClusterFixture("{'size':3,'version':'" + version + "'}");
            var startup = container(cluster.pod().seed("db-a")).getStartupProbe();
            assertThat(startup.getPeriodSeconds() * startup.getFailureThreshold())
                    .isGreaterThan(3600);
        }
    }

    /** It would need brackets for IPv6, which etcd 3.6 refuses for IPv4; and port-forward connects to loopback. */
    @Test
    void noFlagDependsOnTheAddressOfThePod() {
        assertThat(arguments(pod().seed("db-a")))
                .contains("--listen-client-urls=http://0.0.0.0:2379", "--listen-peer-urls=http://0.0.0.0:2380")
                .noneMatch(argument -> argument.contains("POD_IP"));
    }

    @Test
    void membersAvoidEachOthersNodesAndZones() {
        assertThat(avoided("{'size':3,'version':'3.6.18'}"))
                .containsExactly("topology.kubernetes.io/zone", "kubernetes.io/hostname");
        assertThat(avoided("{'size':3,'version':'3.6.18','scheduling':{'antiAffinity':'Required'}}"))
                .containsExactly("topology.kubernetes.io/zone");
        assertThat(apart("{'size':3,'version':'3.6.18','scheduling':{'antiAffinity':'Required'}}")
                        .getRequiredDuringSchedulingIgnoredDuringExecution())
                .extracting(V1PodAffinityTerm::getTopologyKey)
                .containsExactly("kubernetes.io/hostname");
    }

    private static List<String> avoided(String spec) {
        return apart(spec).getPreferredDuringSchedulingIgnoredDuringExecution().stream()
                .map(term -> term.getPodAffinityTerm().getTopologyKey())
                .toList();
    }

    private static V1PodAntiAffinity apart(String spec) {
        return new ClusterFixture(spec)
                .pod()
                .seed("db-a")
                .getSpec()
                .getAffinity()
                .getPodAntiAffinity();
    }

    @Test
    void podsHaveTheLabelsAnnotationsAndPullSecretsOfTheSpecBesideTheOperatorsOwn() {
        var pod = new ClusterFixture("{'size':3,'version':'3.6.18','pod':{'labels':{'team':'a','app':'b'},"
                        + "'annotations':{'sidecar':'no'},'imagePullSecrets':[{'name':'registry'}]}}")
                .pod()
                .seed("db-a");
        assertThat(pod.getMetadata().getLabels()).containsEntry("team", "a").containsEntry("app", "etcd");
        assertThat(pod.getMetadata().getAnnotations()).containsEntry("sidecar", "no");
        assertThat(pod.getSpec().getImagePullSecrets())
                .extracting(V1LocalObjectReference::getName)
                .containsExactly("registry");
    }

    @Test
    void podsHaveTheRecommendedLabelsUnlessTheSpecHasOtherValues() {
        assertThat(pod().seed("db-a").getMetadata().getLabels())
                .containsEntry("app.kubernetes.io/name", "etcd")
                .containsEntry("app.kubernetes.io/instance", "db")
                .containsEntry("app.kubernetes.io/component", "member");
        var own = new ClusterFixture("{'size':3,'version':'3.6.18','pod':{'labels':{'app.kubernetes.io/name':'a'}}}");
        assertThat(own.pod().seed("db-a").getMetadata().getLabels()).containsEntry("app.kubernetes.io/name", "a");
    }

    @Test
    void labelsAndAnnotationsOfACoreOsManifestAreTaken() {
        var pod = new ClusterFixture("{'size':3,'version':'3.6.18','legacy':{'pod':{'labels':{'team':'a'},"
                        + "'annotations':{'sidecar':'no'}}}}")
                .pod()
                .seed("db-a");
        assertThat(pod.getMetadata().getLabels()).containsEntry("team", "a");
        assertThat(pod.getMetadata().getAnnotations()).containsEntry("sidecar", "no");
    }

    @Test
    void sizesInOptionsAreQuantities() {
        for (String size : List.of("'4Gi'", "4294967296", "'4294967296'")) {
            var options = "{'size':3,'version':'3.6.18','options':{'quotaBackendBytes':" + size + "}}";
            assertThat(arguments(new ClusterFixture(options).pod().seed("db-a")))
                    .contains("--quota-backend-bytes=4294967296");
        }
    }

    @Test
    void i8EtcdChecksMembershipChangesToo() {
        assertThat(arguments(pod().seed("db-a"))).contains("--strict-reconfig-check=true");
    }

    @Test
    void namesAreShortEnoughForTheLongestCluster() {
        var name = MemberNames.draw("c".repeat(EtcdCluster.LONGEST_NAME), 7, 1, List.of())
                .get(0);
        assertThat(name).hasSizeLessThanOrEqualTo(63);
        assertThat(("c".repeat(EtcdCluster.LONGEST_NAME) + "-client")).hasSizeLessThanOrEqualTo(63);
    }

    private MemberPod pod() {
        return cluster.pod();
    }

    private static List<String> arguments(V1Pod pod) {
        return ClusterFixture.arguments(pod);
    }

    private static V1Container container(V1Pod pod) {
        return pod.getSpec().getContainers().get(0);
    }

    @Test
    void onlyEtcd34GetsTheVariableWithoutWhichItExitsOnArm64() {
        for (String version : List.of("3.4.37", "3.5.30")) {
            var pod = new ClusterFixture("{'size':3,'version':'" + version + "'}")
                    .formed()
                    .pod()
                    .seed("db-a");
            var variables =
                    Objects.requireNonNull(pod.getSpec()).getContainers().get(0).getEnv();
            assertThat(variables)
                    .filteredOn(new V1EnvVar().name("ETCD_UNSUPPORTED_ARCH").value("arm64")::equals)
                    .hasSize(version.startsWith("3.4") ? 1 : 0);
        }
    }

    @Test
    void eitherOfLinkerdsAnnotationsTurnsBothOff() {
        var keys = List.of(
                "config.linkerd.io/proxy-enable-native-sidecar", "config.alpha.linkerd.io/proxy-enable-native-sidecar");
        for (String key : keys) {
            var meta = new V1ObjectMeta().annotations(PodOverrides.NATIVE_SIDECAR);
            PodOverrides.applied(
                    new V1PodTemplateSpec().metadata(meta).spec(new V1PodSpec()),
                    new PodSettings(Map.of(), Map.of(key, "false"), List.of(), null, null));
            assertThat(meta.getAnnotations())
                    .containsEntry(keys.get(0), "false")
                    .containsEntry(keys.get(1), "false");
        }
    }
}
