package io.operatorlib.kubectl.internal.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Interruption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands with an encrypted, continuous backup that shares its store with a plain one. */
class ContinuousBackupCommandsTest {
    private final FakeHost host = new FakeHost();
    private final Doc snapshot = FakeHost.snapshot()
            .with("key", "shop/db/" + FakeHost.SNAPSHOT + ".gz.age")
            .with("keys", List.of("age1new"));

    ContinuousBackupCommandsTest() {
        host.add("etcdbackups/steady", """
                {spec: {cluster: db, store: {path: b}, encryption: {secret: keys}, schedule: {continuous: true}},
                 status: {continuous: {lagSeconds: 4},
                   encryption: {keys: [age1new], neededKeys: [age1new, age1old], missingKeys: [age1old]}}}""");
        host.store(snapshot);
    }

    @Test
    void aSnapshotOnDemandHasTheEncryptionThatARevertedBackupKeeps() {
        String kept = "{\"secret\":\"keys\"}";
        host.set(
                "etcdbackups/steady",
                "spec",
                host.get("etcdbackups/steady").at("spec").without("encryption"));
        host.set("etcdbackups/steady", "metadata.annotations", Doc.NONE.withField(Store.KEPT_ENCRYPTION, kept));
        assertThat(host.expect(0, "backup db --dry-run")).contains(Store.KEPT_ENCRYPTION, kept);

        host.onSleep = () -> {
            throw new Interruption();
        };
        host.expect(130, "backup db");
        assertThat(host.keys("etcdbackups"))
                .map(key -> host.get(key).at("metadata.annotations"))
                .filteredOn(annotations -> annotations.field(Store.COPY_OF).exists())
                .map(annotations -> annotations.field(Store.KEPT_ENCRYPTION).text())
                .containsExactly(kept);
    }

    private void answer(String reason) {
        host.onSleep = () -> host.keys("etcdrestores").forEach(key -> {
            host.report(key, "Ready", reason.equals("Restored"), reason, "the operator's words");
            if (reason.equals("Restored")) {
                host.set(key, "status.restored", "the snapshot");
                host.set(key, "status.restoredTo.provenRevision", 8);
            }
        });
    }

    @Test
    void snapshotsShowsPeriodsLagAndKeys() {
        host.log = Doc.parse("""
                {periods: [{clusterId: c, fromRevision: 7, toRevision: 9},
                  {clusterId: c, fromRevision: 10, toRevision: 20, from: '2030-12-24T03:00:00Z', until: '2030-12-24T11:59:56Z'}]}""")
                .with("snapshots", List.of(snapshot, snapshot.with("keys", List.of("age1old"))))
                .toString();

        assertThat(host.expect(0, "snapshots"))
                .contains(FakeHost.SNAPSHOT + " ")
                .endsWith("""

                RESTORABLE FROM       UNTIL                 REVISIONS  CLUSTER ID  BACKUP
                -                     -                     7-9        c           steady
                2030-12-24T03:00:00Z  2030-12-24T11:59:56Z  10-20      c           steady

                CONTINUOUS BACKUP  LAST REPORTED LAG
                steady             4s

                KEY      OPENS   STATE
                age1new  1 of 2  needed
                age1old  1 of 2  missing
                """);
    }

    @ParameterizedTest
    @CsvSource({
        "2030-12-24T12:07:30+01:00,time,2030-12-24T11:07:30Z",
        "9007199254740993,revision,9007199254740993",
        "latest,latest,true"
    })
    void aTargetIsRestoredOnceFromTheContinuousBackup(String given, String field, String value) {
        host.add("etcdbackups/elsewhere", "{spec: {cluster: db, store: {path: c}}}");
        answer("Restored");

        assertThat(host.expect(0, "restore db -y --to " + given)).contains("all writes after", "up to revision 8");
        var spec = host.created.get(0).at("spec");
        assertThat(spec.text("to." + field)).isEqualTo(value);
        assertThat(spec.without("to")).isEqualTo(Doc.parse("{backup: steady, cluster: db, clusterId: '12e4'}"));
        assertThat(host.expect(1, "restore db -y --to " + given)).contains("--again");
        host.expect(0, "restore db -y --to 9007199254740992");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "14:07:30", "2030-12-24T14:07:30", "99999999999999999999"})
    void anUnclearTargetIsRefused(String given) {
        assertThat(host.expect(2, "restore db -y --to " + given)).contains("a time with its zone");
    }

    @Test
    void theLatestStateIsCalledRecentOnlyWhileTheUploaderWorks() {
        host.report("etcdbackups/steady", "Continuous", true, "UpToDate", "");
        assertThat(host.expect(0, "restore db --dry-run --to latest")).contains("all writes after the last upload");

        host.report("etcdbackups/steady", "Continuous", false, "VolumeNotShared", "");
        assertThat(host.expect(0, "restore db --dry-run --to latest"))
                .contains("may be old", "VolumeNotShared")
                .doesNotContain("the last upload");
    }

    @Test
    void aRestoreToAnotherTargetIsNotFollowed() {
        host.onSleep = () -> {
            throw new Interruption();
        };
        host.expect(130, "restore db -y --to 8");
        assertThat(host.expect(1, "restore db -y --to 9")).contains("another restore", "\"revision\":8");
        assertThat(host.expect(1, "restore db -y --snapshot a.db")).contains("another restore");
        assertThat(host.expect(130, "restore db -y --to 8")).contains("already under way");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KeyMissing", "TargetUnavailable"})
    void aRefusedRestoreIsWithdrawn(String reason) {
        answer(reason);
        assertThat(host.expect(1, "restore db -y --to 8")).contains("the operator's words", "withdrawn");
    }

    @Test
    void theBackupWithTheKeysIsUsed() {
        assertThat(host.expect(0, "backup db --dry-run"))
                .contains("secret: keys")
                .doesNotContain("continuous");
        assertThat(host.expect(0, "restore db --dry-run --snapshot a.db.gz.age"))
                .contains("backup: steady", "snapshot: a.db\n");

        host.set("etcdbackups/nightly", "spec.encryption.secret", "others");
        assertThat(host.expect(0, "snapshots")).containsPattern(FakeHost.SNAPSHOT + " .* steady\n");
    }

    @Test
    void statusShowsWhatTheUploaderHasStoredIfNoJobHasANewerSnapshot() {
        var period = Doc.parse("{fromRevision: 10, toRevision: 20, until: '2030-12-24T11:50:00Z'}");
        host.set("etcdbackups/steady", "status.continuous.periods", List.of(period.with("toRevision", 9), period));
        assertThat(host.expect(0, "status")).contains("continuous up to revision 20 (10m ago), by steady");

        host.set("etcdbackups/nightly", "status.lastVerified", "2030-12-24T11:55:00Z");
        assertThat(host.expect(0, "status")).contains("verified 5m ago, by nightly");

        host.objects.remove("etcdbackups/nightly");
        host.set("etcdbackups/steady", "status.continuous.periods", List.of(period.without("until")));
        assertThat(host.expect(0, "status")).contains("continuous up to revision 20, by steady\n");
    }

    @ParameterizedTest
    @CsvSource({"false, 11:55, latest, 1", "false, 11:45, latest, 0", "true, 11:55, latest, 0", "false, 11:55, 8, 0"})
    void theStoreOfAStoppedUploaderIsNotChosenForLatestBesideANewerSnapshot(
            boolean uploads, String snapshotAt, String target, int exitCode) {
        host.report("etcdbackups/steady", "Continuous", uploads, "AnyReason", "");
        host.set(
                "etcdbackups/steady",
                "status.continuous.periods",
                List.of(Doc.parse("{until: '2030-12-24T11:50:00Z'}")));
        host.add("etcdbackups/offsite", "{spec: {cluster: db, store: {path: c}}}");
        host.set("etcdbackups/offsite", "status.lastVerified", "2030-12-24T" + snapshotAt + ":00Z");
        String command = "restore db --dry-run --to " + target;

        assertThat(host.expect(exitCode, command))
                .contains(exitCode == 0 ? "backup: steady" : "Name one with --backup");
        assertThat(host.expect(0, command + " --backup offsite")).contains("backup: offsite");
    }

    @Test
    void anUnprovenReplayIsAcceptedOnlyOnRequest() {
        assertThat(host.expect(0, "restore db --dry-run --to latest")).doesNotContain("acceptUnproven");
        assertThat(host.expect(0, "restore db --dry-run --to latest --accept-unproven"))
                .contains("acceptUnproven: true");
    }
}
