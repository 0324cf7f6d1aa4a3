package io.operatorlib.etcd.internal.maintenance;

import static io.operatorlib.etcd.internal.maintenance.Space.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ExternalState;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.steps.MembershipSteps;
import io.operatorlib.etcd.internal.integrity.Comparison;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions of maintenance, and what they tell the user. The leader is db-c. */
final class MaintenanceStepsTest {
    private static final String SMALL = ",'options':{'quotaBackendBytes':'16Mi'}";
    private static final String COMPACT = ",'maintenance':{'compactWhenFull':true}";
    private static final String NOSPACE = "memberID:1 alarm:NOSPACE ";

    private static String spec(String more) {
        return "{'size':3,'version':'3.6.18'" + more + "}";
    }

    private static ClusterFixture cluster(String more, long size, long inUse, String... alarms) {
        var cluster = new ClusterFixture(spec(more)).formed();
        cluster.alarms = List.of(alarms);
        return sized(cluster.known(), size, inUse);
    }

    private static ClusterFixture sized(ClusterFixture cluster, long size, long inUse) {
        cluster.databases = new Databases(cluster.membership.known().orElseThrow().members().stream()
                .map(member -> new Etcd.Database(member.id(), size * MIB, inUse * MIB, 7, !cluster.alarms.isEmpty()))
                .toList());
        return cluster;
    }

    /** Carries out the writes of plans until one has an action, and returns that; empty if none does. */
    private static String action(ClusterFixture cluster) {
        for (int i = 0; i < 5; i++) {
            var steps = cluster.steps();
            apply(cluster, cluster.plan());
            var action =
                    steps.stream().filter(step -> !step.startsWith("patch")).findFirst();
            if (action.isPresent()) {
                return action.get();
            }
        }
        return "";
    }

    private static void apply(ClusterFixture cluster, Plan<?> plan) {
        for (Planned step : Planned.steps(plan)) {
            if (step instanceof Planned.Apply apply && apply.object() instanceof V1PodDisruptionBudget budget) {
                cluster.budgets.clear();
                cluster.budgets.add(budget);
            } else if (step instanceof Planned.Patch patch) {
                new Gson()
                        .toJsonTree(patch.patch())
                        .getAsJsonObject()
                        .getAsJsonObject("metadata")
                        .getAsJsonObject("annotations")
                        .asMap()
                        .forEach((key, value) ->
                                cluster.maps.get(0).getMetadata().putAnnotationsItem(key, value.getAsString()));
            }
        }
    }

    private static List<String> warnings(ClusterFixture cluster) {
        return cluster.plan().events().stream()
                .filter(Plan.Note::warning)
                .map(Plan.Note::message)
                .toList();
    }

    @Test
    void aFollowerBeginsWhileTheClusterStaysReady() {
        var cluster = cluster("", 900, 100);
        assertThat(cluster.reason("Ready")).isEqualTo("True Defragmenting");
        assertThat(action(cluster)).isEqualTo("Defragment[db-a]");
    }

    @Test
    void aFailureThatAWrongClockHasPutIntoTheFutureCausesNoPause() {
        var cluster = cluster(SMALL, 16, 1, NOSPACE);
        var right = cluster.now;
        cluster.now = right.plus(Duration.ofMinutes(30));
        assertThat(action(cluster)).isEqualTo("Defragment[db-a]");
        assertThat(action(cluster)).as("the database has not shrunk").isEmpty();

        cluster.now = right;
        assertThat(action(cluster)).isEqualTo("Defragment[db-a]");
    }

    @ParameterizedTest
    @CsvSource({"3.6.4, 900, ''", "3.6.4, 1800, Defragment[db-a]", "3.6.5, 900, Defragment[db-a]"})
    void aReleaseThatADefragmentationCanCorruptIsDefragmentedOnlyNearItsQuota(
            String version, long size, String action) {
        var cluster = new ClusterFixture("{'size':3,'version':'" + version + "'}").formed();
        assertThat(action(sized(cluster.known(), size, 100))).isEqualTo(action);
    }

    @Test
    void nothingBeginsWhileAnythingElseIsWrong() {
        var unready = cluster("", 900, 100);
        pod(unready, "db-b").getStatus().getConditions().get(0).setStatus("False");
        assertThat(List.of(
                        unready,
                        cluster(",'paused':true", 900, 100),
                        cluster("", 900, 100, "memberID:1 alarm:CORRUPT "),
                        cluster(SMALL, 16, 1, NOSPACE, "memberID:1 alarm:CORRUPT "),
                        cluster(SMALL, 1, 1, NOSPACE, "memberID:1 alarm:CORRUPT ")))
                .allSatisfy(cluster -> assertThat(action(cluster)).doesNotContain("Defragment", "Disarm", "Compact"));
    }

    @Test
    void nothingBeginsWhileTheMembersAreComparedOrARestoreReadsThem() {
        var compared = cluster("", 900, 100);
        compared.comparison = ExternalState.pending("the members are being compared");
        assertThat(action(compared)).isEmpty();
        compared.comparison = ExternalState.known(new Comparison(
                ClusterFixture.SEEDS,
                1,
                false,
                Comparison.Verdict.SAME,
                List.of(),
                "",
                List.of("uid-db-a 0", "uid-db-b 0", "uid-db-c 0"),
                compared.now.plusSeconds(900)));
        compared.now = compared.now.plusSeconds(901);
        assertThat(action(compared)).as("during the periodic comparison").isEmpty();
        compared.now = ClusterFixture.NOW;
        assertThat(action(compared)).isEqualTo("Defragment[db-a]");

        var restored = cluster("", 900, 100);
        restored.restored("{'cluster':'db','store':{'type':'S3','path':'backups/etcd'},'snapshot':'a.db'}");
        apply(restored, restored.plan(Optional.of("operator")));
        apply(restored, restored.plan());
        assertThat(restored.steps()).containsExactly("create Pod");
    }

    private static V1Pod pod(ClusterFixture cluster, String name) {
        return Objects.requireNonNull(cluster.pods.get(name));
    }

    private static ClusterFixture withOldProbes(ClusterFixture cluster) {
        for (V1Pod pod : cluster.pods.values()) {
            pod.getSpec().getContainers().get(0).getLivenessProbe().getHttpGet().setPath("/livez");
        }
        return cluster;
    }

    @Test
    void theProbeOfAnEarlierReleaseAllowsOnlyShortDefragmentations() {
        for (long inUse : List.of(100L, 1000L)) {
            var cluster = withOldProbes(cluster("", 1900, inUse));
            assertThat(action(cluster)).isEqualTo(inUse == 100 ? "Defragment[db-a]" : "");
            assertThat(warnings(cluster).toString().contains("restartAt")).isEqualTo(inUse != 100);
        }
        assertThat(action(cluster("", 1900, 1000))).isEqualTo("Defragment[db-a]");
    }

    @Test
    void historyThatAnOldProbeLeavesNoTimeToCopyIsDeletedFirstIfTheSpecAllowsIt() {
        assertThat(action(cluster(COMPACT, 2048, 1000, NOSPACE))).isEqualTo("Defragment[db-a]");
        assertThat(action(withOldProbes(cluster(COMPACT, 2048, 850, NOSPACE)))).isEqualTo("Defragment[db-a]");

        var cluster = withOldProbes(cluster("", 2048, 1000, NOSPACE));
        assertThat(action(cluster)).isEmpty();
        assertThat(cluster.message("Ready")).contains("restartAt");
        assertThat(action(cluster.edited(spec(COMPACT)))).isEqualTo("Compact[to 7]");
        assertThat(action(cluster)).as("while the copy is still too large").isEmpty();
        assertThat(cluster.message("Ready")).contains("restartAt");
        assertThat(action(sized(cluster, 2048, 100))).isEqualTo("Defragment[db-a]");
    }

    /** etcd can crash if the copy exhausts its memory, or a disk whose free space the operator does not know. */
    @ParameterizedTest
    @CsvSource({"true, 16, true", "false, 16, false", "true, 2, false"})
    void historyThatFillsTheQuotaIsDeletedAfterItsCopyHasFailedTwice(boolean allowed, long inUse, boolean deleted) {
        var cluster = cluster(SMALL + (allowed ? COMPACT : ""), 16, inUse, NOSPACE);
        for (int crashes = 1; crashes <= 2; crashes++) {
            assertThat(action(cluster)).isEqualTo("Defragment[db-a]");
            var restarted = new V1ContainerStatus().name("etcd").ready(true).restartCount(crashes);
            pod(cluster, "db-a").getStatus().setContainerStatuses(List.of(restarted));
            assertThat(action(cluster)).isEqualTo(deleted && crashes == 2 ? "Compact[to 7]" : "");
            assertThat(action(cluster)).as("during the pause").isEmpty();
            cluster.now = cluster.now.plusSeconds(30);
        }
        assertThat(action(cluster)).as("a compaction shortens the pause").isEqualTo(deleted ? "Defragment[db-a]" : "");
    }

    @Test
    void aMemberIsNotRemovedForTheSilenceOfItsDefragmentation() {
        var cluster = cluster("", 900, 100);
        assertThat(action(cluster)).isEqualTo("Defragment[db-a]");
        var all = cluster.membership.known().orElseThrow();
        var members = new ArrayList<>(all.members());
        var first = members.get(0);
        members.set(
                0,
                new Membership.Member(
                        first.id(), first.name(), first.peerUrl(), true, false, new Membership.Silent("no answer")));
        cluster.membership = ExternalState.known(new Membership(all.clusterId(), all.leader(), members));

        cluster.edited(spec("").replace("'size':3", "'size':2"));
        assertThat(action(cluster)).isEmpty();
        assertThat(cluster.message("Ready")).contains("db-a is being defragmented");

        cluster.now = cluster.now.plusSeconds(600);
        assertThat(action(cluster)).as("after the deadline").startsWith("Remove");
    }

    @Test
    void aVolumeNeedsRoomForASecondCopy() {
        var cluster = cluster(",'storage':{'emptyDir':{'sizeLimit':'1Gi'}}", 700, 300);
        assertThat(action(cluster)).isEmpty();
        assertThat(warnings(cluster)).anyMatch(text -> text.endsWith("raise spec.storage.emptyDir.sizeLimit to 3Gi"));
        assertThat(action(sized(cluster, 700, 100)))
                .as("the log needs room, too")
                .isEmpty();
        assertThat(action(sized(cluster, 500, 100))).isEqualTo("Defragment[db-a]");
    }

    @Test
    void historyIsKeptUnlessTheSpecAllowsItsDeletion() {
        var cluster = cluster(SMALL, 16, 16, NOSPACE);
        assertThat(action(cluster)).as("the size in use may be stale").isEqualTo("Defragment[db-a]");
        assertThat(action(cluster)).isEmpty();
        assertThat(cluster.reason("Progressing")).isEqualTo("False MemberComplains");
        assertThat(cluster.message("Ready"))
                .isEqualTo(
                        "etcd refuses writes with the alarm NOSPACE: the database has 16Mi, of which 16Mi are in use, and"
                                + " the quota is 16Mi. To delete all history and keep the present values, set"
                                + " spec.maintenance.compactWhenFull: true; or set spec.options.quotaBackendBytes: 32Mi. If no client"
                                + " compacts the history, set spec.options.autoCompactionMode: periodic and"
                                + " autoCompactionRetention: 1h");

        cluster.edited(spec(SMALL + COMPACT));
        assertThat(action(cluster)).isEqualTo("Compact[to 7]");
        assertThat(action(cluster)).isEqualTo("Defragment[db-a]");
        assertThat(action(cluster)).isEmpty();
        assertThat(cluster.message("WithinQuota")).contains("the present values are too large: delete keys");
        assertThat(action(sized(cluster, 2, 2))).isEqualTo("Disarm[NOSPACE]");
    }

    @ParameterizedTest
    @CsvSource({"db-a, true, Remove[db-a", "db-b, true, ''", "db-a, false, ''"})
    void aCorruptMemberThatIsOnlyReportedLeavesOnRequest(String requested, boolean majority, String action) {
        String settings = "'corruptionCheck':{'replace':false},'requests':{'replaceMember':'" + requested + "'}";
        var cluster = cluster(",'maintenance':{" + settings + "}", 1, 1);
        var corrupt = new CorruptMembers(majority ? List.of("db-a") : ClusterFixture.SEEDS, majority, 0);
        apply(cluster, Plan.withoutStatus().patch(cluster.maps.get(0), corrupt.stored()));
        if (majority) {
            pod(cluster, "db-a").getMetadata().getLabels().remove(Labels.ROLE);
        }

        assertThat(action(cluster).replaceAll(" [0-9a-f]+.*", "")).isEqualTo(action);
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void anOutdatedMemberThatCannotStartIsRemovedOnlyIfNoDataDiffers(boolean differs, boolean removed) {
        var cluster = cluster("", 1, 1);
        if (differs) {
            var corrupt = new CorruptMembers(ClusterFixture.SEEDS, false, 0);
            apply(cluster, Plan.withoutStatus().patch(cluster.maps.get(0), corrupt.stored()));
        }
        V1Pod stuck = cluster.pods.remove("db-a");
        cluster.known().edited(spec(SMALL)).pods.put("db-a", stuck);
        var waiting = new V1ContainerState().waiting(new V1ContainerStateWaiting().reason("CrashLoopBackOff"));
        pod(cluster, "db-a")
                .getStatus()
                .containerStatuses(List.of(new V1ContainerStatus()
                        .name("etcd")
                        .ready(false)
                        .restartCount(5)
                        .state(waiting)));

        assertThat(action(cluster).startsWith("Remove")).as(action(cluster)).isEqualTo(removed);
    }

    @Test
    void aScheduledRequestLooksAtTheClockEveryFiveMinutes() {
        var cluster = cluster(",'maintenance':{'requests':{'moveLeaderAt':'2030-01-02T00:00:00Z'}}", 1, 1);
        assertThat(cluster.plan().requeueAfter()).contains(Duration.ofSeconds(301));
    }

    @Test
    void theAlarmIgnoresTheWindowButNotTheSwitch() {
        String closed = ",'maintenance':{'defragmentation':{'window':{'start':'05:00','end':'06:00'}}}";
        assertThat(action(cluster(SMALL + closed, 15, 2))).isEmpty();
        assertThat(action(cluster(SMALL + closed, 16, 2, NOSPACE))).isEqualTo("Defragment[db-a]");
        var off = cluster(SMALL + ",'maintenance':{'defragmentation':{'automatic':false}}", 16, 2, NOSPACE);
        assertThat(action(off)).isEmpty();
        assertThat(off.message("Ready")).contains("automatic: true", "defragmentAt");
    }

    @Test
    void theStatusWarnsAtFourFifthsOfTheQuotaAndIgnoresSmallChanges() {
        var cluster = cluster("", 1600, 1590);
        assertThat(cluster.reason("WithinQuota")).isEqualTo("True EnoughSpace");
        cluster.status = cluster.plan().status();
        assertThat(sized(cluster, 1630, 1570).plan().status()).isEqualTo(cluster.status);
        assertThat(sized(cluster, 1640, 1640).reason("WithinQuota")).isEqualTo("False NearlyFull");
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
        assertThat(warnings(cluster)).singleElement().asString().contains("quota of 2Gi", "autoCompactionMode");
    }

    /** The cluster was created a minute before 2030. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'defragmentAt':'2030-01-01T00:00:00Z'                       | Defragment[db-a] | False InProgress
            'defragmentAt':'2030-01-01T01:00:00+01:00'                  | Defragment[db-a] | False InProgress
            'defragmentAt':'2030-01-01T00:00:01Z'                       | ""               | False Scheduled
            'defragmentAt':'2029-12-31T23:59:00Z'                       | ""               | True Completed
            'defragmentAt':'2030-02-30T00:00:00Z'                       | ""               | False Refused
            'defragmentAt':''                                           | ""               | none
            'moveLeaderAt':'2030-01-01T00:00:00Z'                       | MoveLeader[to db-a | False InProgress
            'moveLeaderAt':'2030-01-01T00:00:00Z','moveLeaderTo':'db-b' | MoveLeader[to db-b | False InProgress
            'moveLeaderAt':'2030-01-01T00:00:00Z','moveLeaderTo':'db-c' | ""               | True Completed
            'moveLeaderAt':'2030-01-01T00:00:00Z','moveLeaderTo':'db-x' | ""               | False Refused
            'restartAt':'2030-01-01T00:00:00Z'                          | create Pod       | False InProgress
            'replaceMember':'db-b'                                      | create Pod       | False InProgress
            """)
    void aRequestIsCarriedOutOrAnswered(String requests, String action, String condition) {
        var cluster = cluster(",'maintenance':{'requests':{" + requests + "}}", 1, 1);
        assertThat(action(cluster).replaceAll(" [0-9a-f]+]", "")).isEqualTo(action);
        assertThat(cluster.reason("RequestsCompleted")).isEqualTo(condition);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedDefragmentationQuotesEtcd(boolean pollIsPending) {
        var cluster = cluster(",'maintenance':{'requests':{'defragmentAt':'2030-01-01T00:00:00Z'}}", 1, 1);
        assertThat(action(cluster)).isEqualTo("Defragment[db-a]");
        cluster.maps
                .get(0)
                .getMetadata()
                .getAnnotations()
                .compute(
                        DefragmentationRecord.ANNOTATION, (_, json) -> json.replace("\"sent\":true", "\"sent\":false"));
        var step = Plan.withoutStatus().run(new MaintenanceAction.Defragment(0, List.of(), 0, "db-a", 0));
        cluster.lastOutcome = Outcome.Failed.of(step, Outcome.Cause.ACTION_FAILED, "EtcdRefused", "no space left");
        if (pollIsPending) {
            var known = cluster.membership;
            cluster.membership = ExternalState.pending("polling");
            apply(cluster, cluster.plan());
            cluster.membership = known;
            cluster.lastOutcome = new Outcome.Done();
        }

        assertThat(warnings(cluster)).singleElement().asString().endsWith("no space left");
        assertThat(action(cluster)).isEmpty();
        assertThat(cluster.message("RequestsCompleted")).contains("no space left");
    }

    private static String replace(ClusterFixture cluster, String member) {
        cluster.edited(spec(",'maintenance':{'requests':{'replaceMember':'" + member + "'}}")).generation++;
        assertThat(action(cluster)).isEmpty();
        return cluster.reason("RequestsCompleted");
    }

    @Test
    void aMistypedMemberIsRefusedWithTheNamesToChooseFrom() {
        var cluster = cluster("", 1, 1);

        assertThat(replace(cluster, "db-x")).isEqualTo("False Refused");
        assertThat(cluster.message("RequestsCompleted")).contains("db-a, db-b, db-c");
        assertThat(cluster.steps()).isEmpty();
        assertThat(warnings(cluster)).as("the Event is not repeated").isEmpty();

        cluster.generation = 1;
        assertThat(cluster.reason("RequestsCompleted"))
                .as("after a restore by Velero")
                .isEqualTo("False Refused");
    }

    @Test
    void aReplacementThatHasEndedStaysCompletedAlsoAfterAMistakeIsReverted() {
        var cluster = cluster("", 1, 1);
        cluster.maps
                .get(0)
                .getMetadata()
                .putAnnotationsItem(
                        RequestRecord.ANNOTATION, "{accepted: {replaceMember: {value: db-gone, subjects: []}}}");

        assertThat(replace(cluster, "db-gone")).isEqualTo("True Completed");
        assertThat(replace(cluster, "db-x")).isEqualTo("False Refused");
        assertThat(replace(cluster, "db-gone")).isEqualTo("True Completed");
    }

    @Test
    void aReplacementInTheManifestOfARecreatedClusterStaysCompleted() {
        var cluster = cluster(",'maintenance':{'requests':{'replaceMember':'db-gone'}}", 1, 1);

        assertThat(action(cluster)).isEmpty();
        assertThat(cluster.reason("RequestsCompleted")).isEqualTo("True Completed");
        assertThat(replace(cluster, "db-gone")).as("after an edit").isEqualTo("True Completed");
    }

    @Test
    void theLeaderMovesLastAlsoBesideARefusedRequest() {
        String requests =
                "'replaceMember':'db-x','restartAt':'%1$s','moveLeaderAt':'%1$s'".formatted("2030-01-01T00:00:00Z");
        var cluster = cluster(",'maintenance':{'requests':{" + requests + "}}", 1, 1);
        cluster.generation++;

        assertThat(cluster.message("RequestsCompleted")).contains("moveLeaderAt 2030-01-01T00:00:00Z waits");
    }

    @ParameterizedTest
    @CsvSource({"2029-01-01T01:00:00+01:00, db-b", "2030-02-30T00:00:00Z, db-b", "2030-01-01T00:00:00Z, db-x"})
    void aRefusedRequestIsRecordedAsWrittenUntilItIsCorrected(String time, String member) {
        String request = ",'maintenance':{'requests':{'moveLeaderAt':'%s','moveLeaderTo':'%s'}}";
        var cluster = cluster(request.formatted(time, member), 1, 1);
        var record = cluster.maps.get(0).getMetadata();

        assertThat(action(cluster)).isEmpty();
        assertThat(cluster.steps()).isEmpty();
        assertThat(record.getAnnotations().get(RequestRecord.ANNOTATION))
                .contains("\"refused\":{\"moveLeaderAt\":\"" + time);

        cluster.edited(spec(request.formatted("2030-01-01T00:00:00Z", "db-b")));
        assertThat(action(cluster)).startsWith("MoveLeader");
        assertThat(record.getAnnotations().get(RequestRecord.ANNOTATION)).doesNotContain("refused");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'restartAt':'2030-01-01T00:00:00Z' | null
            'replaceMember':'db-b'             | null
            'replaceMember':'db-b'             | {'persistent':{'size':'1Gi'}}
            """)
    void noMemberLeavesOnRequestWhileNoNewOneCanGetACertificate(String request, String storage) {
        String more = ",'tls':{'enabled':true},'storage':" + storage + ",'maintenance':{'requests':{" + request + "}}";
        var cluster =
                new ClusterFixture(spec(more), Optional.of("trust")).formed().known();
        cluster.secrets.add(IssuedSecret.of(new V1Secret()
                .metadata(new V1ObjectMeta()
                        .namespace("ns")
                        .name(SecretNames.authority(cluster.seen().meta()))
                        .uid("uid-ca"))
                .data(Map.of("tls.crt", new byte[] {'x'}))));

        assertThat(action(cluster)).isEmpty();
        assertThat(cluster.message("RequestsCompleted")).contains("no new member can get a certificate");
    }

    @Test
    void aRequestThatIsRemovedIsCancelledAndDoesNotReturn() {
        String request = ",'maintenance':{'requests':{'restartAt':'2030-01-01T00:00:00Z'}}";
        var cluster = cluster(request, 1, 1);
        assertThat(action(cluster)).isEqualTo("create Pod");
        assertThat(action(cluster.edited(spec("")))).isEmpty();
        assertThat(action(cluster.edited(spec(request)))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'defragmentation':{'window':{'start':'01:00','end':'02:00','timeZone':'Mars/Gale'}} | Europe/Berlin
            'defragmentation':{'window':{'start':'25:00','end':'02:00'}}                        | 22:30
            'defragmentation':{'minimumGain':'100'}                                             | 1Mi or more
            'defragmentation':{'minimumGain':'much'}                                            | 1Mi or more
            'requests':{'restartAt':'now'}                                                      | 2030-12-24T02:30:00Z
            'requests':{'moveLeaderTo':'db-a'}                                                  | set moveLeaderAt
            """)
    void aMistakeIsNamedWithItsCorrection(String maintenance, String advice) {
        var cluster = cluster(",'maintenance':{" + maintenance + "}", 1, 1);
        assertThat(cluster.reason("SpecAccepted")).isEqualTo("False EditRefused");
        assertThat(cluster.message("SpecAccepted")).contains(advice);
        assertThat(cluster.reason("Ready")).isEqualTo("True AllServing");
    }

    @Test
    void aRequestedReplacementIsNamedAsTheCauseOfTheRemoval() {
        var cluster = cluster(",'maintenance':{'requests':{'replaceMember':'db-a'}}", 1, 1);
        apply(cluster, cluster.plan());
        assertThat(describeRemoval(cluster, "db-a")).isEqualTo("removed db-a: its replacement was requested");
        assertThat(describeRemoval(cluster, "db-b")).isEqualTo("removed db-b: it is not needed");

        var silent = pod(cluster, "db-a");
        cluster.pods.remove("db-a");
        cluster.known().pods.put("db-a", silent);
        assertThat(cluster.plan().events())
                .map(Plan.Note::message)
                .contains("removed db-a: its replacement was requested");
    }

    private static String describeRemoval(ClusterFixture cluster, String member) {
        var view = cluster.view();
        var removal = new MembershipSteps(view, Arbiter.Priority.REQUEST, Optional.empty())
                .remove(view.findMember(member).orElseThrow());
        return removal.steps().events().get(0).message();
    }
}
