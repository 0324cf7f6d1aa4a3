package io.operatorlib.etcd.sim.omissions;

import static io.operatorlib.etcd.sim.omissions.Site.BACKUP;
import static io.operatorlib.etcd.sim.omissions.Site.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;

/** An EtcdBackup whose manifest loses its encryption or its schedule. */
@LargeOnly
final class RevertedBackupTest {
    private static final String KEPT = "EncryptionKept";
    private static final String STOPPED = "BackupStopped";
    private static final String ONCE = "cluster: db";
    private static final String SCHEDULED = ONCE + ", schedule: {intervalSeconds: 86400}";
    private static final String CONTINUOUS = ONCE + ", schedule: {intervalSeconds: 86400, continuous: true}";
    private static final String EXTERNAL =
            "endpoints: ['http://etcd.invalid:2379'], schedule: {intervalSeconds: 86400}";

    private final Site site = new Site().withCluster();

    @AfterEach
    void close() {
        site.close();
    }

    private static JsonObject plain(String fields) {
        return Json.parse("{store: {type: S3, path: 'backups/etcd'}, " + fields + "}");
    }

    private static JsonObject encrypted(String fields) {
        var spec = plain(fields + ", encryption: {secret: keys}");
        Json.object(spec, "store").addProperty("kmsKeyId", "alias/etcd");
        return spec;
    }

    private void start(JsonObject spec) {
        site.write(Edit.APPLY, BACKUP, spec);
        site.reports(BACKUP, "Ready", "True");
        site.pass(2);
    }

    private void assertEncrypted() {
        assertThat(site.listWriters())
                .isNotEmpty()
                .allSatisfy(writer -> assertThat(writer).contains("--keys", "\"secretName\":\"keys\"", "alias/etcd"));
    }

    static Stream<Arguments> reverts() {
        return Stream.of(ONCE, SCHEDULED, CONTINUOUS, EXTERNAL)
                .flatMap(fields -> Stream.of(Edit.APPLY, Edit.REPLACE).map(edit -> Arguments.of(edit, fields)));
    }

    /** After a replace the resource has no record, like one that release 0.7.0 has encrypted. */
    @ParameterizedTest
    @MethodSource("reverts")
    void theBackupsGoOnEncryptedUntilTheUserEndsThat(Edit edit, String fields) {
        start(encrypted(fields));
        var before = site.listWriters();

        site.write(edit, BACKUP, plain(fields));
        site.pass(5);
        assertThat(site.listWriters()).as("nothing restarts or runs again").isEqualTo(before);
        assertThat(site.condition(BACKUP, KEPT)).startsWith("True").contains("the Secret keys", "kmsKeyId");
        assertThat(site.condition(BACKUP, "Ready")).startsWith("True");

        Stream.of(Site.CRON_JOBS, Site.JOBS)
                .forEach(collection -> site.kubernetes
                        .list(collection)
                        .forEach(child -> site.kubernetes.delete(collection + "/" + TestCluster.name(child))));
        site.pass(15);
        assertEncrypted();

        site.followAdvice(KEPT);
        site.pass(45);
        assertThat(site.condition(BACKUP, "Ready")).startsWith("True");
        assertThat(site.listWriters()).anyMatch(writer -> !writer.contains("--keys") && !writer.contains("alias/etcd"));
    }

    @Test
    @ShortCase
    void theEndOfAnEncryptionDoesNotCountForTheNextOne() {
        start(encrypted(SCHEDULED));
        site.write(Edit.APPLY, BACKUP, plain(SCHEDULED));
        site.followAdvice(KEPT);
        start(encrypted(SCHEDULED));

        site.write(Edit.APPLY, BACKUP, plain(SCHEDULED));

        assertThat(site.condition(BACKUP, KEPT)).startsWith("True");
        assertThat(site.kubernetes.list(Site.CRON_JOBS).toString()).contains("--keys");
    }

    @Test
    void theSnapshotBeforeAnUpgradeIsEncrypted() {
        start(encrypted(SCHEDULED));
        site.write(Edit.APPLY, BACKUP, plain(SCHEDULED));

        site.cluster.editSpec("upgradeBackup", "\"db\"");
        site.cluster.version("3.6.19");

        site.reports(Site.CLUSTER, "UpgradeSnapshot", "True");
        assertThat(site.condition(Site.CLUSTER, "UpgradeSnapshot")).contains(".db.age");
    }

    /** The first snapshot is plain, so a restore from the store needs the keys only for its undo. */
    @ParameterizedTest
    @ValueSource(strings = {"backup: db", "store: {type: S3, path: 'backups/etcd'}"})
    void aRestoreGetsTheKeys(String source) {
        start(plain(SCHEDULED));
        start(encrypted(SCHEDULED));
        site.write(Edit.APPLY, BACKUP, plain(SCHEDULED));

        site.write(
                Edit.APPLY, RESTORE, Json.parse("{cluster: db, " + RestoreFields.complete(site.cluster, source) + "}"));

        site.await(
                "the restore begins",
                () -> site.kubernetes.list(TestCluster.PODS).toString().contains("fetch-snapshot"));
        assertThat(site.kubernetes.list(TestCluster.PODS))
                .flatMap(pod -> Json.objects(pod, "spec", "initContainers"))
                .filteredOn(step -> Json.text(step, "name").equals("finish-restore"))
                .singleElement()
                .asString()
                .contains("--keys");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRevertOfATypoLeadsBackToWhatHasWorked(boolean wasEncrypted) {
        start(wasEncrypted ? encrypted(SCHEDULED) : plain(SCHEDULED));
        var typo = plain(SCHEDULED + ", encryption: {secret: kyes}");
        Json.object(typo, "store").addProperty("kmsKeyId", "alias/ectd");
        site.cluster.runtime().snapshots().available(false);
        site.write(Edit.APPLY, BACKUP, typo);
        site.reports(BACKUP, "Ready", "False StoreUnavailable");

        site.write(Edit.APPLY, BACKUP, plain(SCHEDULED));
        site.cluster.runtime().snapshots().available(true);

        site.reports(BACKUP, "Ready", "True");
        String schedule = site.kubernetes.list(Site.CRON_JOBS).toString();
        assertThat(schedule).contains("backups/etcd").doesNotContain("kyes", "ectd");
        assertThat(schedule.contains("--keys") && schedule.contains("alias/etcd"))
                .isEqualTo(wasEncrypted);
    }

    @Test
    void anotherBucketGetsTheKeysButNotTheKmsKey() {
        start(encrypted(SCHEDULED));
        var moved = plain(SCHEDULED);
        Json.object(moved, "store").addProperty("path", "other/etcd");

        start(moved);

        assertThat(site.kubernetes.list(Site.CRON_JOBS).toString())
                .contains("other/etcd", "--keys")
                .doesNotContain("alias/etcd");
    }

    @Test
    void aBackupThatAdoptsAnEncryptedScheduleKeepsItsEncryption() {
        start(encrypted(SCHEDULED));
        site.kubernetes.patch(Site.locate(BACKUP), "{\"metadata\":{\"finalizers\":[\"orphan\"]}}");
        site.kubernetes.delete(Site.locate(BACKUP));
        site.await(
                "it is deleted", () -> site.kubernetes.get(Site.locate(BACKUP)).isEmpty());

        start(plain(SCHEDULED));

        assertEncrypted();
    }

    @ParameterizedTest
    @EnumSource(names = {"APPLY", "REPLACE"})
    void aBackupThatStopsSaysSoUntilItsFieldReturnsOrTheUserConfirms(Edit edit) {
        start(plain(CONTINUOUS));
        site.write(edit, BACKUP, plain(SCHEDULED));
        site.pass(30);
        assertThat(site.condition(BACKUP, STOPPED)).startsWith("True FieldOmitted: spec.schedule.continuous was");

        site.write(edit, BACKUP, plain(SCHEDULED.replace("}", ", continuous: false}")));
        assertThat(site.condition(BACKUP, STOPPED)).isEqualTo("none");

        site.write(edit, BACKUP, plain(ONCE));
        site.pass(30);
        assertThat(site.condition(BACKUP, STOPPED)).startsWith("True FieldOmitted: spec.schedule was");
        assertThat(site.kubernetes.list(Site.CORE + "events").toString()).contains(STOPPED);
        site.followAdvice(STOPPED);
    }
}
