package io.operatorlib.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateRunning;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.etcd.internal.reconcile.ClusterReconciler;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The restore of a running cluster of three members with volumes. The simulation plays it to the end. */
final class RestoreStepsTest {
    private static final String SPEC = "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}}";

    private final ClusterFixture cluster = new ClusterFixture(SPEC).formed().known();

    private void request(String spec) {
        cluster.restored(spec);
    }

    private List<Planned> steps() {
        return Planned.steps(cluster.plan(Optional.of("operator:2"))).stream()
                .filter(step -> !(step instanceof Planned.Apply))
                .toList();
    }

    /** Carries out the first patch of the bootstrap record. */
    @SuppressWarnings("unchecked")
    private void patched(Planned step) {
        var metadata = (Map<String, Map<String, String>>)
                Objects.requireNonNull(((Planned.Patch) step).patch().get("metadata"));
        cluster.maps.get(0).getMetadata().getAnnotations().putAll(metadata.get("annotations"));
    }

    @Test
    void theRestoreIsRecordedBeforeItsPodIsCreatedBesideTheOldMembers() {
        request("{'cluster':'db','store':{'type':'S3','path':'backups/etcd'},'snapshot':'a.db'}");
        var first = steps();
        assertThat(first).singleElement().isInstanceOf(Planned.Patch.class);
        patched(first.get(0));
        var created = steps();
        assertThat(created).hasSize(2).allMatch(Planned.Create.class::isInstance);
        var pod = (V1Pod) ((Planned.Create) created.get(1)).object();
        assertThat(pod.getMetadata().getLabels()).as("no Service selects it").doesNotContainKey(Labels.CLUSTER);
        assertThat(pod.getSpec().getInitContainers()).hasSize(3);
        cluster.pods.put(pod.getMetadata().getName(), ClusterFixture.observed(pod));
        assertThat(steps())
                .as("the pod is no member")
                .allMatch(Planned.Create.class::isInstance)
                .hasSize(1);
        cluster.requests.clear();
        assertThat(steps().get(0).toString()).as("the restore is cancelled").contains(Restoration.ANNOTATION + "=null");
    }

    @Test
    void aRecoveryWaitsForAVolumeThatIsStillBeingRead() {
        cluster.pods
                .values()
                .forEach(pod -> pod.getStatus().getConditions().get(0).setStatus("False"));
        cluster.failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        request("{'cluster':'db','bestVolume':true}");
        var running = new V1ContainerState().running(new V1ContainerStateRunning());
        var done = new V1ContainerState()
                .terminated(new V1ContainerStateTerminated().exitCode(0).message("{\"revision\":7}"));
        for (var step : steps()) {
            if (step instanceof Planned.Create create && create.object() instanceof V1Pod reader) {
                String name = reader.getMetadata()
                        .creationTimestamp(cluster.now.atOffset(ZoneOffset.UTC))
                        .getName();
                var status =
                        new V1ContainerStatus().name("fetch-snapshot").state(name.equals("db-a-read") ? done : running);
                cluster.pods.put(
                        name,
                        ClusterFixture.observed(reader).status(new V1PodStatus().addInitContainerStatusesItem(status)));
            }
        }

        cluster.now = ClusterFixture.NOW.plus(Duration.ofMinutes(5));
        assertThat(steps().toString()).contains("db-b is being read").doesNotContain("could not be read");

        cluster.now = ClusterFixture.NOW.plus(Duration.ofMinutes(13));
        assertThat(steps().toString()).contains("the volume db-a (db-b, db-c could not be read)");
    }

    @Test
    void aRecoveryOutlastsTheQuorumOfMembersThatAreBeingDeletedWithTheirData() {
        var leaving = List.of("db-b", "db-c");
        var deleted = ClusterFixture.NOW.plusSeconds(30).atOffset(ZoneOffset.UTC);
        request("{'cluster':'db','bestVolume':true}");
        leaving.forEach(name ->
                Objects.requireNonNull(cluster.pods.get(name)).getMetadata().setDeletionTimestamp(deleted));
        assertThat(steps().toString()).as("they return on their volumes").contains("ClusterHasQuorum");

        leaving.forEach(name ->
                Objects.requireNonNull(cluster.claims.get(name)).getMetadata().setDeletionTimestamp(deleted));
        assertThat(steps().toString()).contains("have stopped").doesNotContain("ClusterHasQuorum", "db-a-read");

        cluster.failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        assertThat(steps().toString()).contains("db-a-read");
    }

    private void recordCorruption(String... members) {
        var corrupt = new CorruptMembers(List.of(members), /* majority= */ members.length == 1, 0);
        patched(Planned.steps(Plan.withoutStatus().patch(cluster.maps.get(0), corrupt.stored()))
                .get(0));
    }

    private void loseQuorum(long index) {
        cluster.pods.values().stream()
                .filter(pod -> ClusterFixture.SEEDS.contains(pod.getMetadata().getName()))
                .forEach(pod -> pod.getStatus().getConditions().get(0).setStatus("False"));
        cluster.failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        cluster.survivors = new Survivors(List.of(new Etcd.Survivor(cluster.url("db-a"), 4, index, 2)));
    }

    /** The ways to name the data of one member. */
    static List<String> namedMembers() {
        return List.of(
                "{'cluster':'db','member':'db-a'}",
                "{'cluster':'db','volume':{'claimName':'db-a'},'file':'data/member/snap/db'}",
                "{'cluster':'db','volume':{'claimName':'db-a','path':'data'},'file':'member/snap/db'}");
    }

    @ParameterizedTest
    @MethodSource("namedMembers")
    void aRecoveryDoesNotReplaceAnIntactCluster(String spec) {
        request(spec);
        assertThat(steps()).singleElement().asString().contains("ClusterHasQuorum", "replaceMember");

        recordCorruption("db-removed");
        assertThat(steps().toString()).contains("ClusterHasQuorum").doesNotContain(Restoration.ANNOTATION + "=");

        cluster.edited(SPEC.replace("'size':3", "'size':3,'maintenance':{'corruptionCheck':{'enabled':false}}"));
        assertThat(steps().toString()).contains("ClusterHasQuorum", "corruptionCheck.enabled");
    }

    @ParameterizedTest
    @MethodSource("namedMembers")
    void aRecoveryReplacesACorruptClusterThatHasAQuorum(String spec) {
        request(spec);
        cluster.alarms = List.of("memberID:1 alarm:CORRUPT ");
        cluster.known();
        assertThat(steps().toString()).contains("recovery-start=quorum", Restoration.ANNOTATION + "=");

        cluster.alarms = List.of();
        cluster.known();
        recordCorruption("db-a", "db-b", "db-c");
        assertThat(steps().toString()).contains("recovery-start=quorum", Restoration.ANNOTATION + "=");
    }

    /** A change of users, roles or leases raises the index, and not the revision. */
    @ParameterizedTest
    @MethodSource("namedMembers")
    void aRecoveryBeginsAgainIfAMemberHasCommittedAnEntryMeanwhile(String spec) {
        loseQuorum(9);
        request(spec);
        var begun = steps();
        noted(begun.get(0));
        patched(begun.get(1));
        assertThat(steps()).isNotEmpty().allMatch(Planned.Create.class::isInstance);

        loseQuorum(13);

        assertThat(steps().toString()).contains("recovery-index=13", Restoration.ANNOTATION + "=null");
    }

    /** Carries out a patch of the request. */
    @SuppressWarnings("unchecked")
    private void noted(Planned step) {
        var metadata = (Map<String, Map<String, String>>)
                Objects.requireNonNull(((Planned.Patch) step).patch().get("metadata"));
        var old = cluster.requests.removeFirst();
        cluster.requests.add(new RestoreRequest(
                old.namespace(),
                old.name(),
                old.uid(),
                old.restore(),
                old.restoreUid(),
                old.cluster(),
                old.clusterUid(),
                old.spec(),
                old.declaredAt(),
                false,
                metadata.get("annotations"),
                null,
                null,
                null));
    }

    @Test
    void aRestoreThatHasEndedIsNotRepeated() {
        request("{'cluster':'db','member':'db-a'}");
        cluster.maps
                .get(0)
                .getMetadata()
                .putAnnotationsItem("etcd.database.coreos.com/finished-restores", "restore-uid");
        assertThat(steps())
                .as("the claims get a copy")
                .hasSize(3)
                .allSatisfy(step ->
                        assertThat(step.toString()).contains("PersistentVolumeClaim", "finished-restores=restore-uid"));
        cluster.claims
                .values()
                .forEach(claim -> claim.getMetadata()
                        .putAnnotationsItem("etcd.database.coreos.com/finished-restores", "restore-uid"));
        assertThat(steps()).isEmpty();
    }

    @Test
    void theVolumeOfAReplacedMemberIsDeletedWhenItsTimeIsOver() {
        var old = Objects.requireNonNull(cluster.claims.get("db-a")).getMetadata();
        var meta = new V1ObjectMeta()
                .namespace("ns")
                .name("db-old")
                .uid("uid-old")
                .labels(new TreeMap<>(old.getLabels()))
                .putLabelsItem(Labels.RETIRED, "a restore");
        cluster.claims.put("db-old", new V1PersistentVolumeClaim().metadata(meta));
        String key = "etcd.database.coreos.com/keep-until";
        var now = cluster.seen().now();

        for (String kept : List.of(now.plusSeconds(1).toString(), "for good")) {
            meta.putAnnotationsItem(key, kept);
            assertThat(steps()).noneMatch(Planned.Delete.class::isInstance);
        }

        meta.putAnnotationsItem(key, now.toString());
        assertThat(steps())
                .filteredOn(Planned.Delete.class::isInstance)
                .singleElement()
                .asString()
                .contains("db-old");

        cluster.edited(SPEC.replace("'1Gi'", "'1Gi','retention':'Retain'"));
        assertThat(steps()).as("a later Retain keeps it").noneMatch(Planned.Delete.class::isInstance);
    }

    @Test
    void theRevisionRisesAlsoIfTheClockHasGoneBack() {
        long ahead = 5_000_000_000_000_000L;
        cluster.maps.get(0).getMetadata().putAnnotationsItem("etcd.database.coreos.com/restored-revision", "" + ahead);
        request("{'cluster':'db','store':{'type':'S3','path':'backups/etcd'},'snapshot':'a.db'}");
        patched(steps().get(0));

        var pod = (V1Pod) ((Planned.Create) steps().get(1)).object();

        assertThat(pod.getSpec().getInitContainers().get(2).getArgs())
                .containsSequence("--revision", "" + (ahead + 1_000_000_000));
    }

    @Test
    void aPausedClusterIsNotRestored() {
        request("{'cluster':'db','member':'db-a'}");
        cluster.edited(SPEC.replace("'size':3", "'size':3,'paused':true"));
        assertThat(steps()).isEmpty();
    }

    @Test
    void aLostQuorumIsReportedWithTheMemberThatKnowsMostAndTheDeclarationThatRecovers() {
        cluster.claims.remove("db-a");
        cluster.claims.remove("db-b");
        cluster.pods.remove("db-a");
        cluster.pods.remove("db-b");
        cluster.failsWith(EtcdException.Reason.NO_LEADER, EtcdException.NO_LEADER);
        cluster.survivors = new Survivors(List.of(new Etcd.Survivor(cluster.url("db-c"), 4, 120, 99)));
        var ready = ClusterReconciler.plan(cluster.seen()).conditions().stream()
                .filter(condition -> condition.type().equals("Ready"))
                .findFirst()
                .orElseThrow();
        assertThat(ready.reason()).isEqualTo("QuorumLost");
        assertThat(ready.message())
                .contains("kubectl get etcdbackups", "db-c (index 120, revision 99)")
                .endsWith("{apiVersion: etcd.database.coreos.com/v1, kind: EtcdRestore, metadata: {name: recover-db-c,"
                        + " namespace: ns}, spec: {cluster: db, clusterId: \""
                        + Long.toHexString(cluster.record().clusterId()) + "\", member: db-c}}");
        assertThat(BootstrapRecord.find(cluster.seen())).isPresent();
    }

    @Test
    void aMemberIsAskedForItsDataWithTheUserOfTheCluster() {
        cluster.edited(SPEC.replace("'size':3", "'size':3,'userSecret':'etcd-root'"));
        recordCorruption("db-a", "db-b", "db-c");
        request("{'cluster':'db','member':'db-a'}");
        patched(steps().get(1)); // after the note on the request
        var pod = (V1Pod) ((Planned.Create) steps().get(1)).object();
        assertThat(pod.getSpec().getInitContainers().get(0).getEnv())
                .filteredOn(variable -> variable.getValueFrom() != null)
                .map(variable -> variable.getName() + " "
                        + variable.getValueFrom().getSecretKeyRef().getName())
                .containsExactly("ETCDCTL_USER etcd-root", "ETCDCTL_PASSWORD etcd-root");
    }

    @Test
    void longRevisionsAreReported() {
        var record = cluster.maps.get(0).getMetadata();
        record.putAnnotationsItem(BootstrapRecord.RESTORED_REVISION, "1562345678051");
        assertThat(LongRevisions.warning(cluster.view(), "SettingsSafe")).isEmpty();
        record.putAnnotationsItem(BootstrapRecord.RESTORED_REVISION, "1798412345678051");
        assertThat(ClusterReconciler.plan(cluster.seen()).conditions())
                .anyMatch(
                        any -> any.type().equals("SettingsSafe") && any.reason().equals("LongRevisions"));
    }

    @Test
    void aRestoreThatCannotBeginRecordsWhatHoldsIt() {
        request("{'cluster':'db','member':'db-a'}");
        cluster.edited(SPEC.replace("'size':3,", ""));
        assertThat(steps().toString()).contains("r-restore", "spec.size is missing");
    }

    @Test
    void aRestoreIsFinishedWhoseRecordHasOnlyTheFieldsOfAnEarlierRelease() {
        request("{'cluster':'db','member':'db-old'}");
        cluster.maps.get(0).getMetadata().putAnnotationsItem(Restoration.ANNOTATION, """
                {"request":"uid-r","restore":"r","restoreUid":"restore-uid","seed":"db-a","token":"t","template":"{}",
                 "how":"{}","keepVolumes":false,"replaced":["db-old"],"source":"a.db","decision":"d",
                 "undo":{"advice":"the way back","keepUntil":"2040-01-01T00:00:00Z"}}""");
        var labels = new TreeMap<>(Labels.of(cluster.seen().meta()));
        var old =
                new V1ObjectMeta().namespace("ns").name("db-old").uid("uid-old").labels(labels);
        cluster.claims.put("db-old", new V1PersistentVolumeClaim().metadata(old));
        assertThat(steps().toString()).contains("retired=uid-r");

        old.putLabelsItem(Labels.RETIRED, "uid-r");

        assertThat(steps().toString())
                .contains("keep-until=2040", "undo=the way back", Restoration.ANNOTATION + "=null");
    }

    /** Begins a restore, and returns the pod of its new member. */
    private V1Pod beginWith(V1ContainerStatus fetch) {
        request("{'cluster':'db','store':{'type':'S3','path':'backups/etcd'},'snapshot':'a.db'}");
        patched(steps().get(0));
        var pod = ClusterFixture.observed((V1Pod) ((Planned.Create) steps().get(1)).object());
        cluster.pods.put(pod.getMetadata().getName(), pod);
        return pod.status(new V1PodStatus().addInitContainerStatusesItem(fetch.name(InitialData.FETCH)));
    }

    private static V1ContainerStatus running() {
        return new V1ContainerStatus().state(new V1ContainerState().running(new V1ContainerStateRunning()));
    }

    private static V1ContainerState endedAt(int minute, int exitCode) {
        return new V1ContainerState()
                .terminated(new V1ContainerStateTerminated()
                        .exitCode(exitCode)
                        .message("the log")
                        .finishedAt(ClusterFixture.NOW.atOffset(ZoneOffset.UTC).plusMinutes(minute)));
    }

    private String stepsAt(int minute) {
        cluster.now = ClusterFixture.NOW.plus(Duration.ofMinutes(minute));
        return steps().toString();
    }

    @Test
    void aRestoreThatStillWorksGoesOnForTwelveHours() {
        beginWith(running());
        assertThat(stepsAt(80)).doesNotContain("r-restore");
        assertThat(stepsAt(719)).doesNotContain("r-restore");
        assertThat(cluster.plan().requeueAfter()).contains(RestoreRequest.LOOK_AT_THE_CLOCK);
        assertThat(stepsAt(720)).contains("Expired");
    }

    @Test
    void aSlowRestoreReplacesTheClusterOnlyWithinAnHourOfItsLastStep() {
        var pod = beginWith(new V1ContainerStatus().state(endedAt(240, 0)));
        pod.getStatus()
                .podIP("10.0.0.9")
                .addConditionsItem(new V1PodCondition().type("Ready").status("True"));
        assertThat(stepsAt(245)).contains("restore-checked");
        assertThat(stepsAt(300)).contains("Expired").doesNotContain("restore-checked");
    }

    @Test
    void aFetchThatWasRepeatedInTimeMayFinishButNotFailAgain() {
        var fetch = running().lastState(endedAt(2, 1));
        beginWith(fetch);
        assertThat(stepsAt(20)).doesNotContain("r-restore");
        fetch.lastState(endedAt(21, 1));
        assertThat(stepsAt(22)).contains("Expired");
    }

    @Test
    void aSuspendedRestoreSaysSoAndWhatToDo() {
        beginWith(new V1ContainerStatus());
        assertThat(stepsAt(74)).doesNotContain("r-restore");
        assertThat(stepsAt(75)).contains("held=the restore is suspended", "kubectl -n ns describe pod db-");
        assertThat(stepsAt(195)).contains("Expired");
    }
}
