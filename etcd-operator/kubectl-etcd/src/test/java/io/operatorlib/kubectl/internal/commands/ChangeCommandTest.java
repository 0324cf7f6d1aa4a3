package io.operatorlib.kubectl.internal.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Interruption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeCommandTest {
    private static final String DB = FakeHost.CLUSTER;
    private static final String RESTART_AT = "spec.maintenance.requests.restartAt";
    private final FakeHost host = new FakeHost();

    private void answerRestores(String reason) {
        host.onSleep = () -> host.keys("etcdrestores").forEach(key -> {
            host.report(key, "Ready", reason.equals("Restored"), reason, "the operator's words");
            if (reason.equals("Restored")) {
                host.set(key, "status.restored", "the snapshot");
                host.set(key, "status.undo", "until tomorrow");
            }
        });
    }

    /** Stores a request as the operator does: it has ended when no subject is left. */
    private void accept(String reason, String field, String value, String... subjects) {
        var record = Doc.NONE.with("accepted." + field, Map.of("value", value, "subjects", List.of(subjects)));
        host.set(
                "configmaps/db-latch",
                "metadata.annotations",
                Map.of(Resources.GROUP + "/requests", record.toString()));
        host.report(DB, "RequestsCompleted", reason.equals("Completed"), reason, "the operator's words");
    }

    private void refuse(String field) {
        var record = Doc.NONE.with("refused." + field, host.get(DB).text("spec.maintenance.requests." + field));
        host.set(
                "configmaps/db-latch",
                "metadata.annotations",
                Map.of(Resources.GROUP + "/requests", record.toString()));
        host.report(DB, "RequestsCompleted", false, "Refused", "the operator's words");
    }

    private void pressCtrlC() {
        host.onSleep = () -> {
            throw new Interruption();
        };
    }

    @Test
    void aRestoreNamesTheSnapshotAndTheClusterThatWereConfirmed() {
        host.terminal = true;
        host.answer = () -> "db";
        answerRestores("Restored");

        assertThat(host.expect(0, "restore db --snapshot " + FakeHost.SNAPSHOT))
                .contains("all writes since 2030-12-24T02:30:00Z", "kubectl etcd undo db");

        assertThat(host.created.get(0).at("spec"))
                .isEqualTo(Doc.of(Map.of(
                        "cluster", "db", "clusterId", "12e4", "backup", "nightly", "snapshot", FakeHost.SNAPSHOT)));
    }

    @Test
    void nothingIsRestoredWithoutConsent() {
        assertThat(host.expect(1, "restore db --to latest")).contains("Loses:", "--yes");
        host.terminal = true;
        assertThat(host.expect(1, "restore db --to latest")).contains("Nothing was changed");
        host.answer = () -> {
            throw new Interruption();
        };
        assertThat(host.expect(130, "restore db --to latest")).contains("Nothing was changed");
        assertThat(host.keys("etcdrestores")).isEmpty();
        assertThat(host.keys("jobs")).isEmpty();
    }

    @Test
    void aQuorumThatReturnsDuringTheQuestionIsNotRecovered() {
        host.set(
                DB,
                "status.recovery",
                Map.of("member", "db-a", "loses", "the last writes", "manifest", "{spec: {member: db-a}}"));
        host.terminal = true;
        host.answer = () -> {
            host.set(DB, "status.recovery", Doc.NONE);
            return "db";
        };
        assertThat(host.expect(1, "recover db")).contains("the last writes", "no longer the one shown");
        assertThat(host.expect(1, "recover db")).contains("proposes no recovery");
        assertThat(host.created).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "restore db -y --snapshot a.db",
                "undo db earlier -y",
                "recover db --member db-a -y",
                "backup db",
                "restart db"
            })
    void aRequestThatCannotBeCarriedOutIsNotLeftBehind(String command) {
        host.report(DB, "Available", false, "QuorumLost", "");
        var before = Set.copyOf(host.objects.keySet());
        host.leaseRenewed = false;
        host.expect(0, command + " --dry-run");
        assertThat(host.result())
                .startsWith(command.startsWith("restart") ? "spec:" : "apiVersion: etcd.database.coreos.com/v1")
                .doesNotContain("clusterId: 12e4");
        assertThat(host.expect(1, command)).contains("no operator is observing");
        host.forbidden = "get leases|(create|patch) .*";
        assertThat(host.expect(1, command)).contains("not permitted").doesNotContain("goes on");
        assertThat(host.created).isEmpty();

        host.forbidden = "get leases";
        assertThat(host.expect(1, command)).contains("no operator has reacted", "withdrawn");
        assertThat(host.objects.keySet()).isEqualTo(before);
        assertThat(host.get(DB).has(RESTART_AT)).isFalse();
    }

    @Test
    void anotherMemberIsRecoveredFromItsVolumeIfTheProposedOneIs() {
        host.set(DB, "status.recovery", Map.of("member", "db-a", "manifest", "{spec: {bestVolume: true}}"));
        assertThat(host.expect(0, "recover db --member db-b --dry-run"))
                .contains("claimName: db-b", "file: data/member/snap/db")
                .doesNotContain("bestVolume");
    }

    @Test
    void aRepeatedCommandNeitherRestoresNorUndoesTwice() {
        pressCtrlC();
        assertThat(host.expect(130, "restore db -y --to latest"))
                .contains("goes on", "kubectl delete etcdrestore db-restore-20301224-120000 -n shop");
        assertThat(host.expect(1, "restore db -y --snapshot other.db")).contains("another restore");
        answerRestores("Restored");
        assertThat(host.expect(0, "restore db -y --to latest")).contains("already under way");
        assertThat(host.expect(1, "restore db -y --to latest")).contains("--again");
        assertThat(host.keys("etcdrestores")).hasSize(1);

        host.expect(0, "restore db -y --to latest --again");
        host.expect(0, "undo db -y");
        assertThat(host.expect(1, "undo db -y")).contains("already been undone");
        assertThat(host.keys("etcdrestores")).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"Damaged,withdrawn,0", "PodNotRunning,goes on,1", "Restoring,timed out,1"})
    void aRestoreThatDoesNotSucceedFailsAndTellsWhatIsLeft(String reason, String text, int left) {
        answerRestores(reason);
        assertThat(host.expect(1, "restore db -y --to latest --timeout 3m")).contains(reason, text);
        assertThat(host.keys("etcdrestores")).hasSize(left);
    }

    @Test
    void theWaitEndsWhenTheOperatorGoesAway() {
        answerRestores("Restoring");
        var operator = host.onSleep;
        host.onSleep = () -> {
            operator.run();
            host.leaseRenewed = false;
        };
        assertThat(host.expect(1, "restore db -y --to latest")).contains("no operator is observing", "goes on");
    }

    @Test
    void aTargetThatThePreviewRefusesIsNotRestored() {
        host.log = Doc.parse("{choice: {reason: SnapshotAmbiguous, message: 'its words'}}")
                .with("snapshots", List.of(FakeHost.snapshot()))
                .toString();

        assertThat(host.expect(1, "restore db -y --to latest --show-revision"))
                .contains("its words", "Nothing was changed");
        assertThat(host.keys("etcdrestores")).isEmpty();
        assertThat(host.expect(0, "restore db --dry-run --to latest --show-revision"))
                .contains("would be refused");
    }

    @Test
    void aListingNamesTheBackupThatTookEachSnapshot() {
        host.store(FakeHost.snapshot().with("key", "older.db").with("owner", "shop/former"));

        assertThat(host.expect(0, "snapshots")).containsPattern("older.db .* former");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " -y", " --dry-run", " -y --backup nightly", " -y --again", " -y --accept-unproven"})
    void aRestoreThatNamesNoStateIsRefused(String options) {
        answerRestores("Restored");

        assertThat(host.expect(2, "restore db" + options))
                .contains("--to latest", "--snapshot NAME", "kubectl etcd snapshots db");
        assertThat(host.created).isEmpty();
    }

    @Test
    void aTargetIsPreviewedWithTheOptionsOfTheRestoreButNeedsNoPreview() {
        assertThat(host.expect(0, "restore db --dry-run --to latest --show-revision"))
                .containsIgnoringWhitespaces("revision 7, from the snapshot " + FakeHost.SNAPSHOT);
        assertThat(host.created
                        .get(0)
                        .list("spec.template.spec.containers")
                        .get(0)
                        .texts("args"))
                .contains("--to=latest", "--owner=shop/nightly", "--own=db,12e4");

        host.forbidden = "create jobs";
        assertThat(host.expect(0, "restore db --dry-run --to latest --show-revision"))
                .contains("no preview", "latest: true");
    }

    @Test
    void aTargetStartsNoJobUnlessItsRevisionIsAskedFor() {
        assertThat(host.expect(0, "restore db --dry-run --to latest")).contains("latest: true");
        assertThat(host.created).isEmpty();

        answerRestores("Restored");
        host.expect(0, "restore db -y --to latest");
        assertThat(host.created).extracting(any -> any.text("kind")).containsExactly("EtcdRestore");
    }

    @Test
    void showingTheRevisionNeedsATarget() {
        assertThat(host.expect(1, "restore db -y --snapshot a.db --show-revision"))
                .contains("--to latest");
        assertThat(host.created).isEmpty();
    }

    @Test
    void aListingHasTheStoreOfTheBackupAndLeavesNoJob() {
        assertThat(host.expect(0, "snapshots")).contains(FakeHost.SNAPSHOT);
        assertThat(host.created
                        .get(0)
                        .list("spec.template.spec.containers")
                        .get(0)
                        .texts("args"))
                .containsExactly("snapshot", "list", "--cluster", "shop/db", "--target", "s3://b", "--s3-path-style");
        host.log = "{reason: AccessDenied, message: no}";
        assertThat(host.expect(1, "snapshots")).contains("AccessDenied");
        host.jobState = "waiting";
        assertThat(host.expect(1, "snapshots")).contains("does not start");
        pressCtrlC();
        host.expect(130, "snapshots");
        assertThat(host.keys("jobs")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"schedule", "nothing"})
    void aBackupHasNoRetentionAndKeepsOneCopyOfItsOriginal(String removed) {
        host.set(
                "etcdbackups/nightly",
                "spec",
                host.get("etcdbackups/nightly").at("spec").without(removed));
        host.onSleep = () -> host.keys("etcdbackups").forEach(key -> {
            host.report(key, "Ready", true, "SnapshotStored", "");
            host.set(key, "status.snapshot", FakeHost.snapshot().with("verified", host.created.size() < 3));
        });
        host.expect(0, "backup db");
        host.expect(0, "backup db");

        assertThat(host.created).noneMatch(any -> any.has("spec.schedule"));
        assertThat(host.keys("etcdbackups"))
                .containsExactly(
                        "etcdbackups/nightly",
                        "etcdbackups/" + host.created.get(1).name());
        assertThat(host.expect(1, "backup db")).contains("not verified");
    }

    @Test
    void aRequestHasTheTimeOfTheServerAndIsNotEndedByTheOneBefore() {
        host.clockError = Duration.ofSeconds(-10);
        host.set(DB, RESTART_AT, "2030-06-01T02:00:00+02:00");
        host.onSleep = () -> accept("Completed", "restartAt", "2030-06-01T00:00:00Z");
        host.onSleep.run();
        assertThat(host.expect(1, "restart db --timeout 10s")).contains("timed out", "\"restartAt\":null");

        accept("InProgress", "restartAt", "2030-06-01T00:00:00Z");
        host.onSleep = () -> accept("Scheduled", "restartAt", "2030-12-24T12:00:00Z");
        assertThat(host.expect(0, "restart db")).contains("already under way", "Done");
    }

    @Test
    void aRefusedMoveOfTheLeaderIsWithdrawnAndEndsNoOtherRequest() {
        host.onSleep = () -> accept("Refused", "restartAt", "2030-12-24T12:00:00Z", "a-pod");

        assertThat(host.expect(1, "restart db --timeout 10s")).contains("timed out");
        host.onSleep = () -> refuse("moveLeaderAt");
        assertThat(host.expect(1, "move-leader db")).contains("the operator's words", "withdrawn");
    }

    @Test
    void aMoveOfTheLeaderIsNotWithdrawnBecauseAnotherRequestIsRefused() {
        host.set(DB, RESTART_AT, "2030-02-30T00:00:00Z");
        host.onSleep = () -> refuse("restartAt");

        assertThat(host.expect(1, "move-leader db --timeout 10s"))
                .contains("timed out")
                .doesNotContain("withdrawn");
    }

    @Test
    void aRequestIsNotTakenForACancelledOneOfTheSameSecond() {
        host.onSleep = () -> accept("InProgress", "restartAt", "2030-12-24T12:00:00Z");
        host.onSleep.run();

        assertThat(host.expect(1, "restart db --timeout 10s")).contains("timed out");
        assertThat(host.get(DB).text(RESTART_AT)).isEqualTo("2030-12-24T12:00:01Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2029-01-01T00:00:00Z", "2030-05-01T00:00:00Z", "2030-02-30T00:00:00Z"})
    void aRequestWithoutEffectIsOverwritten(String time) {
        host.set(DB, RESTART_AT, time);
        refuse("restartAt");
        host.onSleep = () -> accept("Scheduled", "restartAt", "2030-12-24T12:00:00Z");

        assertThat(host.expect(0, "restart db")).contains("Done: restartAt 2030-12-24T12:00:00Z");
    }

    @Test
    void aCancelledReplacementCanBeRequestedAgain() {
        accept("Completed", "replaceMember", "db-a");
        host.onSleep = () -> accept("InProgress", "replaceMember", "db-a");
        assertThat(host.expect(1, "replace db db-a --timeout 10s")).contains("timed out");

        host.onSleep = () -> host.set(DB, "status.members", List.of(Map.of("name", "db-d", "role", "Voter")));
        assertThat(host.expect(0, "replace db db-a")).contains("already under way", "Done");
    }

    @Test
    void aRequestInAClusterAtRestIsBlockedOnlyWhileItsRecordStaysTheSame() {
        host.onSleep = () -> accept("InProgress", "defragmentAt", "2030-12-24T12:00:00Z", "db-a");
        assertThat(host.expect(1, "defragment db --timeout 3m"))
                .contains("goes on")
                .doesNotContain("timed out");

        host.onSleep = () -> host.set(
                "configmaps/db-latch", "metadata.resourceVersion", host.now().toString());
        assertThat(host.expect(1, "defragment db --timeout 3m")).contains("timed out");
    }

    @Test
    void aRequestIsNotMadeIfItsRecordCannotBeRead() {
        host.forbidden = "get configmaps";

        assertThat(host.expect(1, "restart db")).contains("not permitted");
        assertThat(host.get(DB).has(RESTART_AT)).isFalse();
    }

    @Test
    void aRequestNeitherOverwritesAnOpenOneNorNamesAnUnknownMember() {
        assertThat(host.expect(1, "replace db db-x")).contains("db-a, db-b, db-c");
        host.set(DB, "spec.maintenance.requests", Map.of("restartAt", "2031-01-01T00:00:00Z", "replaceMember", "db-a"));
        assertThat(host.expect(1, "restart db")).contains("has not ended");
        assertThat(host.expect(1, "replace db db-b")).contains("has not ended");
        assertThat(host.get(DB).number("metadata.generation")).isOne();
    }

    @Test
    void aMistypedReplacementIsOverwritten() {
        host.set(DB, "spec.maintenance.requests.replaceMember", "db-x");
        refuse("replaceMember");
        host.onSleep = () -> {
            accept("Completed", "replaceMember", "db-a");
            host.set(DB, "status.members", List.of(Map.of("name", "db-d", "role", "Voter")));
        };

        assertThat(host.expect(0, "replace db db-a")).contains("Done: replaceMember db-a");
    }

    @Test
    void aMemberThatIsStillListedHasNotBeenReplaced() {
        host.onSleep = () -> host.report(
                DB,
                "RequestsCompleted",
                true,
                "Completed",
                "replaceMember db-a names no voting member, or one that has been replaced");
        assertThat(host.expect(1, "replace db db-a")).contains("still a member", "withdrawn");
        assertThat(host.get(DB).has("spec.maintenance.requests.replaceMember")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore db -y --to latest", "undo db earlier -y"})
    void aRestoreWhoseDataIsLostAgainIsNeitherAwaitedNorFollowed(String command) {
        host.onSleep = () -> host.keys("etcdrestores").forEach(key -> {
            host.report(key, "Ready", false, "MembersJoin", "");
            host.set(key, "status.restored", "the snapshot");
            host.report(DB, "Ready", false, "DataLost", "");
        });
        assertThat(host.expect(1, command)).contains("kubectl etcd status db").doesNotContain("timed out");
        answerRestores("Restored");
        assertThat(host.expect(0, command)).contains("Created");
    }

    @Test
    void aRestoreThatHasEndedForAnUnknownReasonBlocksNoOther() {
        host.add("etcdrestores/earlier", "{spec: {cluster: db}}");
        host.onSleep = () -> host.keys("etcdrestores").forEach(key -> {
            host.report(key, "Ready", false, "OfALaterRelease", "no: edit it");
            host.report(key, "Failed", true, "OfALaterRelease", "no");
        });
        host.onSleep.run();
        assertThat(host.expect(1, "restore db -y --to latest"))
                .contains("Created", "withdrawn")
                .doesNotContain("edit it");
    }

    @Test
    void theProposedRecoveryIsNotMistakenForThatOfAnotherMember() {
        host.set(DB, "status.recovery", Map.of("member", "db-a", "manifest", "{spec: {member: db-a}}"));
        pressCtrlC();
        host.expect(130, "recover db -y --member db-b");
        assertThat(host.expect(1, "recover db -y")).contains("another restore", "db-b");
        assertThat(host.expect(130, "recover db -y --member db-b")).contains("already under way");
    }

    @Test
    void aClusterWithAQuorumIsRecoveredOnlyIfItsDataDiffers() {
        answerRestores("Restored");
        assertThat(host.expect(1, "recover db -y --member db-b")).contains("has a quorum");
        host.report(DB, "Available", false, "EtcdUnreachable", "");
        host.terminal = true;
        host.answer = () -> {
            host.report(DB, "Available", true, "QuorumServes", "");
            return "db";
        };
        assertThat(host.expect(1, "recover db --member db-b")).contains("no longer the one shown");
        host.report(DB, "DataConsistent", false, "NoMajority", "");
        host.expect(0, "recover db -y --member db-b");
    }

    @Test
    void volumesThatAreOnlyInTheSpecPromiseNoUndo() {
        host.report(DB, "Available", false, "QuorumLost", "");
        assertThat(host.expect(1, "restore db --to latest")).contains("Undo:     no");
        host.set("pods/db-a", "spec.volumes", Doc.of(List.of(Doc.parse("{name: data, persistentVolumeClaim: {}}"))));
        assertThat(host.expect(1, "restore db --to latest")).contains("volumes are kept");
        host.forbidden = "get pods";
        assertThat(host.expect(1, "restore db --snapshot a.db")).contains("if the members have volumes");
    }

    @Test
    void anOmittedStorageDoesNotMeanThatTheMembersHaveNoVolumes() {
        host.report(DB, "Available", false, "QuorumLost", "");
        host.set(DB, "spec.storage", Map.of());
        host.forbidden = "get pods";
        assertThat(host.expect(1, "restore db --snapshot a.db")).contains("if the members have volumes");
        host.set(DB, "spec.storage", Map.of("emptyDir", Map.of()));
        assertThat(host.expect(1, "restore db --snapshot a.db")).contains("the members have no volumes");
    }

    @Test
    void aListingNeedsNoCertificateOfEtcd() {
        host.set(
                "cronjobs/nightly-backup",
                "spec.jobTemplate.spec.template.spec.volumes",
                Doc.of(List.of(Doc.parse("{name: etcd-client-tls, projected: {sources: [{secret: {name: own}}]}}"))));
        host.expect(0, "snapshots");
        assertThat(host.created.get(0).at("spec.template.spec.volumes"))
                .isEqualTo(Doc.of(List.of(Doc.parse("{name: etcd-client-tls, emptyDir: {}}"))));
    }

    @Test
    void anUnsetVariableOfAScriptDoesNotChooseTheNewestSnapshot() {
        assertThat(host.expect(2, "restore db -y --snapshot ")).contains("not the name of a snapshot");
        assertThat(host.created).isEmpty();
    }
}
