package io.operatorlib.etcd.internal.cluster.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimCondition;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimStatus;
import io.operatorlib.Outcome;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.steps.StepName;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first steps after an edit of {@code spec.storage}. */
final class StorageEditsTest {
    private static final String ONE = "{'persistent':{'size':'1Gi'}}";
    private static final String TWO = "{'persistent':{'size':'2Gi'}}";

    private static String spec(String storage) {
        return "{'size':3,'version':'3.6.18','storage':" + storage + "}";
    }

    /** Its claims are bound, and have got the class {@code standard} if they named none. */
    private static ClusterFixture running(String storage) {
        var cluster = new ClusterFixture(spec(storage)).formed().known();
        cluster.claims.values().forEach(claim -> {
            if (claim.getSpec().getStorageClassName() == null) {
                claim.getSpec().setStorageClassName("standard");
            }
            claim.status(new V1PersistentVolumeClaimStatus()
                    .phase("Bound")
                    .capacity(claim.getSpec().getResources().getRequests()));
        });
        return withDatabase(cluster, 400);
    }

    private static ClusterFixture withDatabase(ClusterFixture cluster, long mebibytes) {
        cluster.databases = new Databases(List.of(new Etcd.Database(1, mebibytes << 20, 1, 0, false)));
        return cluster;
    }

    /** Claims lose their owner first if the spec has no volumes any more. */
    private static ClusterFixture withoutOwners(ClusterFixture cluster) {
        cluster.claims.values().forEach(claim -> claim.getMetadata().setOwnerReferences(null));
        return cluster;
    }

    private static void request(ClusterFixture cluster, String size) {
        cluster.claims
                .values()
                .forEach(claim ->
                        claim.getSpec().getResources().setRequests(Map.of("storage", Quantity.fromString(size))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'persistent':{'size':'1Gi'}}    | {'persistent':{'size':'1G'}}                            | true
            {'persistent':{'size':'1Gi'}}    | {'persistent':{'size':'2Gi','storageClassName':'fast'}} | true
            {'persistent':{'size':'1Gi'}}    | {'persistent':{'size':'1Gi','storageClassName':''}}     | true
            {'persistent':{'size':'1Gi'}}    | {'emptyDir':{}}                                         | false
            {'persistent':{'size':'1Gi'}}    | null                                                    | false
            null                             | {'persistent':{'size':'1Gi'}}                           | true
            {'emptyDir':{'sizeLimit':'1Gi'}} | {'emptyDir':{'sizeLimit':'2Gi'}}                        | false
            """)
    void anotherStorageBeginsWithANewMember(String before, String after, boolean volume) {
        var cluster = running(before).edited(spec(after));
        assertThat(String.join(", ", withoutOwners(cluster).steps()))
                .isEqualTo(volume ? "create Pod, create PersistentVolumeClaim" : "create Pod");
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("True Accepted");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'persistent':{'size':'1024Mi'}}
            {'persistent':{'size':'1Gi','storageClassName':'standard'}}
            """)
    void theSameVolumesInOtherWordsChangeNothing(String storage) {
        var cluster = running(ONE).edited(spec(storage));
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("VolumesExpanded")).isEqualTo("True LargeEnough");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'persistent':{'size':'1Gi'}} | {'persistent':{'size':'500Mi'}}
            {'persistent':{'size':'1Gi'}} | {'emptyDir':{'sizeLimit':'500Mi'}}
            null                          | {'persistent':{'size':'100Mi'}}
            """)
    void aStorageThatIsSmallerThanTheDataIsRefused(String before, String after) {
        var cluster = withoutOwners(running(before).edited(spec(after)));
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False EditRefused");
        assertThat(cluster.message("SpecAccepted")).contains("the database has 400Mi", "at least 784Mi");
        cluster.databases = Databases.NONE;
        assertThat(cluster.steps()).as("while the size is not known").isEmpty();
    }

    @Test
    void aStorageWithoutRoomForTheWholeLogIsRefusedUnlessMembersHaveNoMore() {
        String small = "{'emptyDir':{'sizeLimit':'600Mi'}}";
        assertThat(running("null").edited(spec(small)).reason("SpecAccepted")).isEqualTo("False EditRefused");
        assertThat(running(small)
                        .edited(spec("{'emptyDir':{'sizeLimit':'700Mi'}}"))
                        .reason("SpecAccepted"))
                .startsWith("True");
    }

    @Test
    void volumesGrowAlsoWithoutAQuorum() {
        var cluster = running(ONE).edited(spec(TWO));
        assertThat(cluster.steps()).hasSize(3).allMatch(step -> step.contains("requests={storage=2Gi}"));
        assertThat(cluster.reason("VolumesExpanded")).isEqualTo("False Expanding");
        cluster.failsWith(EtcdException.Reason.NO_QUORUM, "the disks are full");
        assertThat(cluster.steps()).hasSize(3).allMatch(step -> step.contains("requests={storage=2Gi}"));
    }

    @Test
    void aClaimThatAnAutoscalerHasExpandedIsNeitherReplacedNorLowered() {
        var cluster = running(ONE);
        request(cluster, "3Gi");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.edited(spec(TWO)).steps()).hasSize(3).noneMatch(step -> step.contains("requests="));
    }

    @Test
    void noVolumeGrowsWithAnEditThatIsRefusedOrWhileTheClusterIsPaused() {
        assertThat(running(ONE).edited(spec(TWO).replace("3.6.18", "3.9.0")).steps())
                .isEmpty();
        assertThat(running(ONE).edited(spec(TWO + ",'paused':true")).steps()).isEmpty();
    }

    /** The volume of db-a has just grown, but not its file system. */
    private static ClusterFixture awaitingMount() {
        var cluster = running(TWO);
        var since = ClusterFixture.NOW.atOffset(ZoneOffset.UTC);
        cluster.pods.values().forEach(pod -> pod.getMetadata().setCreationTimestamp(since.minusHours(1)));
        Objects.requireNonNull(cluster.claims.get("db-a"))
                .getStatus()
                .capacity(Map.of("storage", Quantity.fromString("1Gi")))
                .addConditionsItem(new V1PersistentVolumeClaimCondition()
                        .type("FileSystemResizePending")
                        .status("True")
                        .lastTransitionTime(since));
        return cluster;
    }

    @Test
    void aFileSystemThatGrowsOnlyAtAMountGetsANewPodAfterFiveMinutes() {
        var cluster = awaitingMount();
        var since = ClusterFixture.NOW.atOffset(ZoneOffset.UTC);
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        assertThat(cluster.message("VolumesExpanded")).contains("db-a has 1Gi (FileSystemResizePending)");
        assertThat(cluster.plan().requeueAfter()).isPresent();
        cluster.now = ClusterFixture.NOW.plusSeconds(301);
        assertThat(cluster.message("Ready")).contains("before changing db-a");
        Objects.requireNonNull(cluster.pods.get("db-a")).getMetadata().setCreationTimestamp(since.plusSeconds(301));
        assertThat(cluster.reason("Ready")).as("once is enough").isEqualTo("True AllServing");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soDoesOneThatIsTooFullForItsMemberToStart(boolean quorum) {
        var cluster = awaitingMount();
        var pod = Objects.requireNonNull(cluster.pods.remove("db-a"));
        cluster.known().pods.put("db-a", pod);
        if (!quorum) {
            cluster.failsWith(EtcdException.Reason.NO_QUORUM, "the disks are full");
        }
        var late = ClusterFixture.NOW.plusSeconds(301);
        cluster.now = late;
        assertThat(cluster.steps()).as("while etcd runs").isEmpty();

        var waiting = new V1ContainerState().waiting(new V1ContainerStateWaiting().reason("CrashLoopBackOff"));
        var crashing = new V1ContainerStatus().name("sidecar").ready(false).restartCount(5);
        pod.getStatus().addContainerStatusesItem(crashing.state(waiting));
        pod.getStatus().getConditions().get(0).setStatus("False");
        assertThat(cluster.steps()).as("while only a sidecar crashes").isEmpty();
        crashing.setName("etcd");
        cluster.now = ClusterFixture.NOW;
        assertThat(cluster.steps()).as("while it may grow without a mount").isEmpty();
        cluster.now = late;
        assertThat(cluster.edited(spec(TWO + ",'paused':true")).steps()).isEmpty();
        assertThat(cluster.edited(spec(TWO)).steps()).containsExactly("delete db-a");

        pod.getMetadata().setCreationTimestamp(late.atOffset(ZoneOffset.UTC));
        assertThat(cluster.steps()).as("once is enough").isEmpty();
    }

    @Test
    void aVolumeThatAwaitsAMountGetsItsMissingPodAtOnce() {
        var cluster = awaitingMount();
        cluster.pods.remove("db-a");
        assertThat(cluster.known().steps()).containsExactly("create Pod");
    }

    @Test
    void membersWithoutVolumesDoNotHibernate() {
        var cluster = running("null").edited(spec(ONE).replace("'size':3", "'size':0"));
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.message("SpecAccepted")).contains("would lose their data");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'persistent':{'size':'2Gi'}}
            {'persistent':{'size':'1Gi','storageClassName':'fast'}}
            null
            """)
    void anEditThatAnEarlierReleaseHasRefusedWaitsForAnotherOne(String storage) {
        var cluster = withoutOwners(running(ONE).edited(spec(storage)));
        var map = cluster.maps.get(0);
        map.putDataItem("format", "2");
        assertThat(cluster.steps()).singleElement().asString().contains("refused-generation=1", "storage-edits=true");
        map.getMetadata()
                .putAnnotationsItem(BootstrapRecord.REFUSED, "1")
                .putAnnotationsItem(BootstrapRecord.STORAGE_EDITS, "true");
        assertThat(cluster.steps()).isEmpty();
        assertThat(cluster.message("SpecAccepted")).contains("an earlier release", "spec.storage");
        cluster.generation = 2;
        assertThat(cluster.steps()).isNotEmpty();
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("True Accepted");
    }

    @Test
    void aRefusedExpansionQuotesTheApiServerAndNoStepsOfThePlan() {
        var cluster = running(ONE).edited(spec(TWO));
        var failure = Failure.first(ClusterFixture.SEEDS.stream()
                .map(name -> Failure.of(
                        new StepName(StepName.Type.PATCH, "PersistentVolumeClaim", name),
                        Outcome.Cause.FORBIDDEN,
                        "Forbidden",
                        "no resize"))
                .toList());
        cluster.lastOutcome = failure.toOutcome(cluster.now, 1);

        assertThat(cluster.reason("VolumesExpanded")).isEqualTo("False ExpansionRefused");
        assertThat(cluster.message("VolumesExpanded")).contains("size: no resize. Set allowVolumeExpansion");
    }
}
