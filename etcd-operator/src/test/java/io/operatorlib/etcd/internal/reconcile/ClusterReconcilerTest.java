package io.operatorlib.etcd.internal.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.custom.IntOrString;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudgetStatus;
import io.operatorlib.ExternalState;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.coreos.CoreOsOperator;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The steps that follow from what was observed. */
final class ClusterReconcilerTest {
    private static final String THREE = "{'size':3,'version':'3.6.18'}";
    private static final String PERSISTENT = "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}";

    @Test
    void theBootstrapRecordIsCreatedBeforeTheFirstPod() {
        assertThat(new ClusterFixture(THREE).steps())
                .containsExactly("create ConfigMap", "create Pod", "create Pod", "create Pod");
    }

    @Test
    void theRecordIsArmedWhenAllSeedPodsExistAndBeforeTheFirstOfThemStarts() {
        var cluster = new ClusterFixture(THREE).formed();
        cluster.maps.clear();
        var record = cluster.record().configMap(cluster.seen());
        record.getMetadata().uid("u").resourceVersion("1");
        cluster.maps.add(record);
        ClusterFixture.SEEDS.forEach(seed ->
                cluster.pods.put(seed, ClusterFixture.observed(cluster.pod().seed(seed))));
        assertThat(cluster.steps()).hasSize(4);
        assertThat(cluster.steps().get(0)).startsWith("patch db-latch").contains("armed", "uid-db-a");
        assertThat(cluster.steps().get(1)).isEqualTo("patch db-a {spec={schedulingGates=null}}");

        cluster.pods.remove("db-b");
        assertThat(cluster.steps()).containsExactly("create Pod");
    }

    @Test
    void aClusterInItsDesiredStateNeedsNoSteps() {
        var cluster = new ClusterFixture(THREE).formed().known();
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        assertThat(cluster.plan().requeueAfter()).isEmpty();
    }

    @Test
    void aMissingSizeNeverRemovesMembers() {
        var cluster = new ClusterFixture(THREE).formed().known().edited("{'version':'3.6.18'}");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False SpecInvalid");
        assertThat(cluster.reason("SpecAccepted")).startsWith("False ");
        assertThat(new ClusterFixture(THREE).edited("{'version':'3.6.18'}").steps())
                .isEmpty();
    }

    @Test
    void nothingChangesWhileTheCoreOsOperatorRenewsItsLock() {
        var cluster = new ClusterFixture(THREE);
        cluster.coreOsOperators.add(lock("ns", "2029-12-31T23:59:40Z"));
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False OldOperatorRuns");
        assertThat(cluster.plan().requeueAfter()).contains(Duration.ofSeconds(10));

        cluster.coreOsOperators.set(0, lock("ns", "2029-12-31T23:59:29Z"));
        assertThat(cluster.steps()).isNotEmpty();
        cluster.coreOsOperators.set(0, lock("elsewhere", "2029-12-31T23:59:59Z"));
        assertThat(cluster.steps()).isNotEmpty();
        cluster.coreOsOperators.set(0, new CoreOsOperator("ns", "no lock"));
        assertThat(cluster.steps()).isNotEmpty();
    }

    @Test
    void membersOfTheCoreOsOperatorAreLeftAloneAndNoClusterStartsBesideThem() {
        var cluster = new ClusterFixture(THREE);
        var old = ClusterFixture.observed(cluster.pod().seed("db-0abc"));
        old.getMetadata().getLabels().remove(Labels.CLUSTER_UID);
        cluster.pods.put("db-0abc", old);
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False OldMembers");
    }

    private static CoreOsOperator lock(String namespace, String renewed) {
        return new CoreOsOperator(
                namespace,
                "{\"holderIdentity\":\"old\",\"leaseDurationSeconds\":15,\"renewTime\":\"" + renewed + "\"}");
    }

    @Test
    void allProblemsOfASpecAreReportedTogether() {
        var cluster = new ClusterFixture(THREE).edited("{'version':'3.2.13','legacy':{'TLS':{'static':{}}}}");
        assertThat(SpecCheck.problem(cluster.seen().meta(), cluster.seen().spec()))
                .hasValueSatisfying(problem -> assertThat(problem)
                        .contains("spec.legacy contains TLS")
                        .contains("spec.size is missing")
                        .contains("spec.version is 3.2.13")
                        .contains("from 3.4.0 on"));
    }

    @Test
    void aClusterIsReadyWhileAFormerMembersPodTerminatesOnALostNode() {
        var cluster = new ClusterFixture(THREE).formed().known();
        var former = ClusterFixture.observed(cluster.pod().seed("db-z"));
        former.getMetadata().deletionTimestamp(OffsetDateTime.parse("2026-01-01T00:00:00Z"));
        cluster.pods.put("db-z", former);
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("True PodLeaving");
        assertThat(cluster.reason("Progressing")).isEqualTo("True PodLeaving");
    }

    @Test
    void aMemberWhoseDataIsLostIsRemoved() {
        var cluster = new ClusterFixture(THREE).formed();
        cluster.pods.remove("db-a");
        assertThat(cluster.known().steps())
                .singleElement()
                .asString()
                .startsWith("Remove[db-a")
                .contains("lost");
    }

    @Test
    void theDisruptionBudgetProtectsAllMembersBeforeTheClusterShrinks() {
        var cluster = new ClusterFixture(THREE).formed().known().edited("{'size':1,'version':'3.6.18'}");
        assertThat(cluster.steps()).as("the budget first").isEmpty();
        var budget = budget(cluster);
        assertThat(Objects.requireNonNull(budget.getSpec()).getMinAvailable()).isEqualTo(new IntOrString(3));
        cluster.budgets.add(budget);
        budget.setStatus(new V1PodDisruptionBudgetStatus().putDisruptedPodsItem("db-a", OffsetDateTime.MAX));
        assertThat(cluster.steps()).as("an eviction was allowed just before").isEmpty();
        budget.setStatus(new V1PodDisruptionBudgetStatus().putDisruptedPodsItem("db-x", OffsetDateTime.MAX));
        assertThat(cluster.steps()).singleElement().asString().startsWith("Remove[db-b");
        budget.getSpec().setMinAvailable(new IntOrString(2));
        assertThat(cluster.steps()).as("the budget was edited").isEmpty();
    }

    private static V1PodDisruptionBudget budget(ClusterFixture cluster) {
        return cluster.plan().applied(V1PodDisruptionBudget.class).stream()
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aMemberWithAVolumeGetsItsPodBackEvenWhileEtcdDoesNotAnswer() {
        var cluster = new ClusterFixture(PERSISTENT).formed();
        cluster.pods.remove("db-a");
        assertThat(cluster.steps()).containsExactly("create Pod");
        assertThat(cluster.known().steps()).containsExactly("create Pod");
    }

    @Test
    void membersWithoutVolumesAreNotRecreatedWhileEtcdDoesNotAnswer() {
        var cluster = new ClusterFixture(THREE).formed();
        cluster.pods.remove("db-a");
        cluster.notReady("db-b").notReady("db-c");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False EtcdUnreachable");
        assertThat(cluster.reason("Available")).isEqualTo("Unknown EtcdUnreachable");
        cluster.pods.remove("db-b");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False QuorumLost");
        cluster.pods.remove("db-c");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False DataLost");
    }

    @Test
    void nothingIsReportedOrDoneBeforeEtcdWasObserved() {
        var cluster = new ClusterFixture(PERSISTENT).formed();
        cluster.pods.remove("db-a");
        cluster.membership = ExternalState.pending("not polled since the last action");
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.plan().conditions()).isEmpty();
        assertThat(cluster.plan().status()).isNull();
    }

    @Test
    void aDeletedBootstrapRecordIsRecreatedAsThatOfAFormedCluster() {
        var cluster = new ClusterFixture(THREE).formed().known();
        var before = BootstrapRecord.read(cluster.maps.get(0));
        cluster.maps.clear();
        assertThat(cluster.steps()).containsExactly("create ConfigMap");
        var step = (Planned.Create) Planned.steps(cluster.plan()).get(0);
        var after = BootstrapRecord.read((V1ConfigMap) step.object());
        assertThat(after.clusterId()).isEqualTo(before.clusterId());
        assertThat(after.token()).isEqualTo(before.token());
        assertThat(after.hasFormed()).isTrue();
        assertThat(after.template()).isEqualTo(before.template());
    }

    @Test
    void aNewMembersPodIsCreatedBeforeItsClaimAndBothStepsCanBeResumed() {
        var five = PERSISTENT.replace("'size':3", "'size':5");
        var cluster = new ClusterFixture(PERSISTENT).formed().known().edited(five);
        assertThat(cluster.steps()).containsExactly("create Pod", "create PersistentVolumeClaim");
        var created = (Planned.Create) Planned.steps(cluster.plan()).stream()
                .filter(step -> step instanceof Planned.Create create && create.object() instanceof V1Pod)
                .findFirst()
                .orElseThrow();
        var pod = ClusterFixture.observed((V1Pod) created.object());
        cluster.pods.put(pod.getMetadata().getName(), pod);
        assertThat(cluster.steps().get(0)).isEqualTo("create PersistentVolumeClaim");
        assertThat(cluster.steps().get(1)).contains(pod.getMetadata().getName());
    }

    @Test
    void removedPodLabelsAreRestoredEvenWithoutAQuorum() {
        var cluster = new ClusterFixture(THREE).formed().known();
        Objects.requireNonNull(cluster.pods.get("db-a"))
                .getMetadata()
                .getLabels()
                .remove(Labels.CLUSTER);
        var back = "patch db-a {metadata={labels={etcd_cluster=db}}}";
        assertThat(cluster.steps()).containsExactly(back);
        cluster.membership = ExternalState.unknown("no quorum");
        assertThat(cluster.steps()).containsExactly(back);
    }

    @Test
    void aPausedClusterIsObservedAndNotChanged() {
        var cluster = new ClusterFixture(THREE).formed();
        cluster.pods.remove("db-a");
        cluster.known().edited("{'size':3,'version':'3.6.18','paused':true}");
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("False Paused");
        assertThat(Objects.requireNonNull(cluster.plan().status()).members()).hasSize(3);
    }

    @Test
    void sizeZeroWithoutVolumesIsRefused() {
        var cluster = new ClusterFixture(THREE).formed().known().edited("{'size':0,'version':'3.6.18'}");
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False SpecInvalid");
    }

    @Test
    void unsupportedLegacyFieldsBlockTheClusterAndObsoleteOnesDoNot() {
        var cluster = new ClusterFixture(THREE)
                .formed()
                .known()
                .edited("{'size':3,'version':'3.6.18','legacy':{'TLS':{'static':{'operatorSecret':'s'}}}}");
        assertThat(Planned.steps(cluster.plan())).isEmpty();
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False SpecInvalid");
        assertThat(cluster.plan().conditions().toString()).contains("spec.legacy contains TLS");
        cluster.edited("{'size':3,'version':'3.6.18','legacy':{'pod':{'busyboxImage':'busybox'}}}");
        assertThat(cluster.reason("SpecAccepted")).startsWith("True");
    }

    @Test
    void hibernationIsRecordedBeforeTheFirstPodIsDeleted() {
        var zero = "{'size':0,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}";
        var cluster = new ClusterFixture(PERSISTENT).formed().known().edited(zero);
        assertThat(cluster.steps())
                .singleElement()
                .asString()
                .startsWith("patch db-latch")
                .contains("hibernating");
        cluster.maps.get(0).getMetadata().putAnnotationsItem(BootstrapRecord.HIBERNATING, "true");
        assertThat(cluster.steps()).containsExactly("delete db-a", "delete db-b", "delete db-c");
        cluster.pods.clear();
        cluster.membership = ExternalState.unknown("no member's pod has an address");
        assertThat(cluster.steps()).isEmpty();
        cluster.edited(PERSISTENT);
        assertThat(cluster.steps()).containsExactly("create Pod", "create Pod", "create Pod");
    }

    @Test
    void anAlarmIsReportedAlthoughAllMembersServe() {
        var cluster = new ClusterFixture(THREE).formed();
        cluster.alarms = List.of("memberID:1 alarm:NOSPACE");
        assertThat(cluster.known().reason("Ready")).isEqualTo("False MemberComplains");
        assertThat(cluster.reason("Available")).isEqualTo("False NoSpace");
        assertThat(cluster.message("Ready")).containsOnlyOnce("NOSPACE");
        assertThat(cluster.steps()).isEmpty();
    }

    @Test
    void servicesAndTheDisruptionBudgetStayDuringHibernation() {
        var cluster = new ClusterFixture(PERSISTENT)
                .formed()
                .known()
                .edited("{'size':0,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}");
        cluster.maps.get(0).getMetadata().putAnnotationsItem(BootstrapRecord.HIBERNATING, "true");
        assertThat(Planned.steps(cluster.plan()))
                .filteredOn(Planned.Apply.class::isInstance)
                .extracting(
                        step -> ((Planned.Apply) step).object().getMetadata().getName())
                .containsExactlyInAnyOrder("db", "db-client", "db");
    }

    @Test
    void aMissingImageIsReportedAndACorrectedSpecRepeatsTheBootstrap() {
        var cluster = new ClusterFixture(THREE).formed();
        cluster.maps.get(0).getMetadata().getAnnotations().remove(BootstrapRecord.FORMED);
        cluster.pods.values().forEach(ClusterReconcilerTest::failToPull);
        assertThat(cluster.reason("Ready")).isEqualTo("False PodNotRunning");
        assertThat(cluster.plan().conditions().toString())
                .contains("db-a, db-b, db-c: ImagePullBackOff: no such image");
        assertThat(cluster.steps()).isEmpty();

        cluster.edited("{'size':3,'version':'3.6.15'}");
        assertThat(cluster.steps()).singleElement().asString().contains("wiping");
        cluster.maps.get(0).getMetadata().putAnnotationsItem(BootstrapRecord.WIPING, "true");
        assertThat(cluster.steps()).containsExactly("delete db-a", "delete db-b", "delete db-c");
        cluster.pods.clear();
        assertThat(cluster.steps()).containsExactly("delete db-latch");
    }

    @Test
    void aBootstrapThatMayHaveFormedAClusterIsNeverWiped() {
        var cluster = new ClusterFixture(THREE).formed().edited("{'size':3,'version':'3.6.15'}");
        cluster.maps.get(0).getMetadata().getAnnotations().remove(BootstrapRecord.FORMED);
        assertThat(cluster.steps()).isEmpty();
        cluster.pods.values().forEach(ClusterReconcilerTest::failToPull);
        cluster.pods.remove("db-a");
        assertThat(cluster.steps()).as("a seed that is gone may have run").isEmpty();
    }

    @Test
    void aTemplateIsReadBackAsItWasStored() {
        assertThat(MemberTemplate.parse(
                        new ClusterFixture(PERSISTENT).record().template().json()))
                .isEqualTo(new ClusterFixture(PERSISTENT).record().template());
    }

    private static void failToPull(V1Pod pod) {
        pod.getStatus()
                .phase("Pending")
                .containerStatuses(List.of(new V1ContainerStatus()
                        .name("etcd")
                        .restartCount(0)
                        .state(new V1ContainerState()
                                .waiting(new V1ContainerStateWaiting()
                                        .reason("ImagePullBackOff")
                                        .message("no such image")))));
    }
}
