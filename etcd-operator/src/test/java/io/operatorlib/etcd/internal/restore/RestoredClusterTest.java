package io.operatorlib.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.etcd.internal.restore.seed.RestoreAttempt;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The bootstrap of a cluster with the data of a snapshot. */
final class RestoredClusterTest {
    private static final String FROM =
            "'restoreFrom':{'to':{'latest':true},'store':{'type':'S3','path':'backups/etcd','secret':'s3'}}";
    private static final String SPEC = "{'size':3,'version':'3.6.18'," + FROM + "}";
    private static final Optional<String> IMAGE = Optional.of("operator:2");

    private final ClusterFixture cluster = new ClusterFixture(SPEC);

    private Plan<ClusterStatus> plan() {
        return cluster.plan(IMAGE);
    }

    private <T> List<T> created(Class<T> type) {
        return Planned.steps(plan()).stream()
                .filter(Planned.Create.class::isInstance)
                .map(step -> ((Planned.Create) step).object())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private String message(String type) {
        return plan().conditions().stream()
                .filter(condition -> condition.type().equals(type))
                .map(condition -> condition.reason() + ": " + condition.message())
                .findFirst()
                .orElse("none");
    }

    /** Stores the record and the pod of the first plan, and arms the record. */
    private V1Pod started() {
        var map = created(V1ConfigMap.class).get(0);
        var pod = created(V1Pod.class).get(0);
        String name = pod.getMetadata().getName();
        var uids = new TreeMap<>(Map.of(name, "uid-" + name));
        map.getMetadata().uid("uid-map").resourceVersion("1");
        map.getMetadata().putAnnotationsItem(BootstrapRecord.ARMED, "{\"" + name + "\":\"" + uids.get(name) + "\"}");
        cluster.maps.add(map);
        cluster.pods.put(name, ClusterFixture.running(pod));
        return pod;
    }

    @Test
    void oneMemberRestoresTheSnapshotAndTheOthersJoinIt() {
        assertThat(created(V1Pod.class)).hasSize(1);
        var pod = created(V1Pod.class).get(0).getSpec();
        assertThat(pod.getInitContainers())
                .extracting(V1Container::getName)
                .containsExactly(InitialData.FETCH, InitialData.RESTORE, InitialData.FINISH);
        assertThat(pod.getInitContainers().get(0).getArgs())
                .containsSequence("--from", "s3://backups/etcd", "--cluster", "ns/db", "--max-version", "3.6");
        assertThat(pod.getInitContainers().get(1).getImage()).endsWith("etcd:v3.6.18");
    }

    @Test
    void theSeedHasTheLabelForTheWorkloadIdentityOfAzure() {
        cluster.edited(SPEC.replace("'S3'", "'ABS','workloadIdentity':true"));
        assertThat(started().getMetadata().getLabels()).containsEntry("azure.workload.identity/use", "true");
    }

    @Test
    void aRestoreFromGoogleThatAnEarlierReleaseHasRecordedKeepsTheArgumentsThatItsImageKnows() {
        var access = SeedRestore.parse("{'image':'operator:1','source':{'store':{'type':'GCS','path':'a/b'}}}")
                .access();
        assertThat(access.url()).isEqualTo("s3://a/b");
        assertThat(access.options()).containsExactly("--s3-endpoint", "https://storage.googleapis.com");
    }

    @Test
    void theFirstMemberStaysIfAnEarlierReleaseHasRecordedTheRestore() {
        var formed =
                new ClusterFixture("{'size':3,'version':'3.6.18','scheduling':{'antiAffinity':'Required'}}").formed();
        Objects.requireNonNull(formed.pods.get("db-a"))
                .getMetadata()
                .putAnnotationsItem(Annotations.HAS_SOURCE, "true");
        String earlier = "{'image':'operator:1','source':{'store':{'type':'S3','path':'a/b'}}}";

        formed.maps.get(0).putDataItem(BootstrapRecord.RESTORE, earlier);
        assertThat(planAfterBudget(formed)).isEmpty();

        formed.maps.get(0).putDataItem(BootstrapRecord.RESTORE, earlier.replaceFirst("[{]", "{'removesSeed':true,"));
        assertThat(planAfterBudget(formed)).singleElement().asString().startsWith("Remove");
    }

    /** A member is removed only when the disruption budget for that has been stored. */
    private static List<String> planAfterBudget(ClusterFixture cluster) {
        var budgets = cluster.known().plan().applied(V1PodDisruptionBudget.class);
        cluster.budgets.clear();
        cluster.budgets.addAll(budgets);
        return cluster.steps();
    }

    @Test
    void withoutTheRestoredDataTheMemberStartsNoEmptyCluster() {
        assertThat(ClusterFixture.arguments(created(V1Pod.class).get(0))).contains("--initial-cluster-state=existing");
    }

    @Test
    void theRestoreIsRecordedBeforeThePodAndEndsWhenTheClusterHasFormed() {
        var map = created(V1ConfigMap.class).get(0);
        var record = BootstrapRecord.read(map);
        String seed = record.seeds().get(0);
        assertThat(record.restores(seed)).isTrue();
        assertThat(new MemberPod(cluster.seen(), record, ClusterFixture.INITIAL_DATA)
                        .restored(seed)
                        .getSpec()
                        .getInitContainers())
                .as("a new pod before the cluster has formed")
                .hasSize(3);
        var formed = record.asFormed(Map.of(), List.of(seed));
        assertThat(new MemberPod(cluster.seen(), formed, ClusterFixture.INITIAL_DATA)
                        .restored(seed)
                        .getSpec()
                        .getInitContainers())
                .isNullOrEmpty();
    }

    @Test
    void aSnapshotCanBeChosenAndThatOfAnotherClusterToo() {
        String withoutState = SPEC.replace("'to':{'latest':true},", "");
        cluster.edited(withoutState.replace("}}}", "},'cluster':'shop/old','snapshot':'20300101T000000.000Z.db'}}"));
        assertThat(fetch()).containsSequence("--from", "s3://backups/etcd/shop/old/20300101T000000.000Z.db");
        cluster.edited(withoutState.replace("}}}", "},'file':'by-hand.db'}}"));
        assertThat(fetch()).containsSequence("--from", "s3://backups/etcd/by-hand.db", "--without-manifest");
    }

    private List<String> fetch() {
        return created(V1Pod.class).get(0).getSpec().getInitContainers().get(0).getArgs();
    }

    @Test
    void aFailedRestoreIsReportedAndACorrectedSpecRepeatsIt() {
        var pod = started();
        pod.status(new V1PodStatus()
                .phase("Pending")
                .addInitContainerStatusesItem(
                        new V1ContainerStatus()
                                .name(InitialData.FETCH)
                                .state(new V1ContainerState()
                                        .waiting(new V1ContainerStateWaiting().reason("CrashLoopBackOff")))
                                .lastState(
                                        new V1ContainerState()
                                                .terminated(
                                                        new V1ContainerStateTerminated()
                                                                .exitCode(1)
                                                                .message(
                                                                        "{\"reason\":\"SnapshotMissing\",\"message\":\"there is no snapshot\"}"))))
                .addContainerStatusesItem(new V1ContainerStatus()
                        .name("etcd")
                        .name("etcd")
                        .restartCount(0)
                        .state(new V1ContainerState()
                                .waiting(new V1ContainerStateWaiting().reason("PodInitializing")))));
        assertThat(message("Ready")).contains("fetch-snapshot: there is no snapshot", "correct the spec");
        cluster.edited(SPEC.replace("backups/etcd", "backups/other"));
        assertThat(Planned.steps(plan())).anyMatch(step -> step.toString().contains(BootstrapRecord.WIPING));
    }

    @Test
    void aMissingKeyForTheUndoSnapshotIsTracedToTheBackup() {
        var ended = new V1ContainerStateTerminated()
                .exitCode(1)
                .message("{\"reason\":\"KeyMissing\",\"message\":\"there is no key\"}");
        var pod = started()
                .status(new V1PodStatus()
                        .phase("Pending")
                        .addInitContainerStatusesItem(new V1ContainerStatus()
                                .name(InitialData.FINISH)
                                .state(new V1ContainerState().terminated(ended))));

        assertThat(new RestoreAttempt(PodView.of(pod)).refusal().orElseThrow().message())
                .contains("EtcdBackup", "KeysAvailable", "spec.encryption");
    }

    @Test
    void changesOfTheSourceHaveNoEffectOnceMembersHaveRun() {
        started();
        cluster.edited("{'size':3,'version':'3.6.18'}");
        assertThat(Planned.steps(plan())).noneMatch(step -> step.toString().contains(BootstrapRecord.WIPING));
    }

    @Test
    void whatCannotBeRestoredIsRefusedBeforeAnythingIsCreated() {
        cluster.edited(SPEC.replace("3.6.18", "3.4.30"));
        assertThat(message("SpecAccepted")).contains("cannot restore snapshots: choose 3.5.10 or later");
        assertThat(Planned.steps(plan())).isEmpty();
        cluster.edited(SPEC.replace("'S3'", "'S3','proxy':'socks://a'"));
        assertThat(message("SpecAccepted")).contains("spec.restoreFrom.store.proxy is no URL");
    }
}
