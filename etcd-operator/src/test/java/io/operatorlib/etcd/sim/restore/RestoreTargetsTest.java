package io.operatorlib.etcd.sim.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.model.LogEntry;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimulationFailure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.ShortCase;

/** Wrong edits of targets, keys and continuous backups, and their corrections. */
@LargeOnly
class RestoreTargetsTest {
    private static final String STORE = "store: {type: S3, path: 'backups/etcd'}";
    private static final String KEYS = "encryption: {secret: keys}";

    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster =
            TestCluster.converting(sim, TestCluster.shippedRole()).withStorage().withJobs();

    @BeforeEach
    void backUpAndWrite() {
        cluster.create(1);
        cluster.converges(1);
        create("EtcdBackup", "once", STORE + ", " + KEYS);
        reports("EtcdBackup", "once", "snapshot-0.db");
        var member = cluster.model().running(cluster.state().newest()).get(0);
        assertThat(cluster.model().propose(member, new LogEntry.Put("late", "acknowledged")))
                .isTrue();
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void noWrongEditTouchesAMemberAndTheCorrectionRestores() {
        long old = cluster.state().newest();
        create("EtcdRestore", "back", STORE + ", to: {}");
        reports("EtcdRestore", "back", "needs exactly one");
        cluster.kubernetes()
                .patch(
                        path("EtcdRestore").replace("/v1/", "/v1beta2/") + "/back",
                        "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}");
        assertThat(Json.at(get("EtcdRestore", "back"), "spec", "to"))
                .as("after a write of v1beta2")
                .isNotNull();
        edit("to: {revision: 7}", "KeyMissing.*has ended");
        edit(KEYS, "TargetUnavailable.*has ended");
        assertThat(get("EtcdRestore", "back").toString()).contains("\"type\":\"Failed\"");
        edit("to: {latest: true}", "needs exactly one");
        assertThat(Json.objects(get("EtcdRestore", "back"), "status", "conditions"))
                .filteredOn(condition -> Json.text(condition, "type").equals("Failed"))
                .map(condition -> Json.text(condition, "reason"))
                .containsExactly("SpecInvalid");
        assertThat(cluster.model().clusters()).containsExactly(old);
        assertThat(cluster.model().running(old)).hasSize(1);

        edit("to: {revision: null}", "Restored.*proven up to revision");
        assertThat(get("EtcdRestore", "back").toString()).doesNotContain("\"type\":\"Failed\"");
        assertThat(cluster.state().newest()).isNotEqualTo(old);
        assertThat(keys()).containsKey("late");
        assertThat(Json.object(get("EtcdRestore", "back"), "status", "restoredTo")
                        .keySet())
                .containsExactlyInAnyOrder("revision", "time", "provenRevision");
    }

    @Test
    void theKeysOfTheBackupAlsoProtectTheSnapshotForAnUndo() {
        create("EtcdRestore", "back", "backup: once");
        reports("EtcdRestore", "back", "Restored");
        assertThat(keys()).doesNotContainKey("late");
        assertThat(get("EtcdRestore", "back").get("status").toString())
                .contains(KEYS, "snapshot: before-0.db\"")
                .doesNotContain("restoredTo");
        cluster.kubernetes().delete(path("EtcdBackup") + "/once");

        create("EtcdRestore", "without-keys", STORE + ", snapshotOf: 'db.before-restore', snapshot: 'before-0.db'");
        reports("EtcdRestore", "without-keys", "KeyMissing.*has ended");
        create("EtcdRestore", "undo", "undo: back");
        reports("EtcdRestore", "undo", "Restored");
        assertThat(keys()).containsKey("late");
    }

    @Test
    void aRestoreWithoutKeysEncryptsItsUndoSnapshotIfABackupOfTheClusterIsEncrypted() {
        create("EtcdBackup", "plain", STORE);
        reports("EtcdBackup", "plain", "snapshot-1.db");
        create("EtcdRestore", "back", STORE);
        reports("EtcdRestore", "back", "Restored");
        assertThat(Json.text(get("EtcdRestore", "back"), "status", "undo")).contains(KEYS);

        cluster.kubernetes().delete(path("EtcdBackup") + "/once");
        create("EtcdRestore", "without-keys", STORE + ", snapshotOf: 'db.before-restore', snapshot: 'before-0.db'");
        reports("EtcdRestore", "without-keys", "KeyMissing.*has ended");
        create("EtcdRestore", "undo", "undo: back");
        reports("EtcdRestore", "undo", "Restored");
    }

    @Test
    void anUndoCanBeUndoneAfterTheFirstRestoreWasDeleted() {
        create("EtcdRestore", "back", "backup: once");
        reports("EtcdRestore", "back", "Restored");
        create("EtcdRestore", "undo", "undo: back");
        reports("EtcdRestore", "undo", "Restored");
        cluster.kubernetes().delete(path("EtcdRestore") + "/back");
        sim.pass(Duration.ofMinutes(1));

        create("EtcdRestore", "redo", "undo: undo");
        reports("EtcdRestore", "redo", "Restored");
        assertThat(keys()).doesNotContainKey("late");
    }

    @Test
    void aRestoreIsUndoneOfWhichAnEarlierReleaseHasStoredOnlyTheAdvice() {
        create("EtcdRestore", "back", STORE + ", " + KEYS);
        reports("EtcdRestore", "back", "Restored");
        cluster.kubernetes()
                .patch(
                        "/api/v1/namespaces/default/configmaps/back-restore",
                        "{\"metadata\":{\"annotations\":{\"etcd.database.coreos.com/undo-snapshot\":null}}}");

        create("EtcdRestore", "undo", "undo: back");
        reports("EtcdRestore", "undo", "Restored");
        assertThat(keys()).containsKey("late");
    }

    @Test
    void anUndecodableBackupHoldsNoRestoreThatNeedsNoKeysOfIt() {
        String crd = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/etcdbackups.etcd.database.coreos.com";
        var strict = Json.object(cluster.kubernetes().get(crd).orElseThrow(), "spec");
        var lax = strict.deepCopy();
        Json.object(
                        Json.objects(lax, "versions").get(0),
                        "schema",
                        "openAPIV3Schema",
                        "properties",
                        "spec",
                        "properties")
                .add("timeoutSeconds", Json.parse("{type: string}"));
        cluster.kubernetes().patch(crd, "{\"spec\":" + lax + "}");
        cluster.kubernetes().patch(path("EtcdBackup") + "/once", "{\"spec\":{\"timeoutSeconds\":\"soon\"}}");
        cluster.kubernetes().patch(crd, "{\"spec\":" + strict + "}");

        create("EtcdRestore", "back", STORE);
        reports("EtcdRestore", "back", "Undecodable.*once");
        edit(KEYS, "Restored");
    }

    @ShortCase
    @Test
    void wrongFieldsOfABackupAreNamedAndStoreNothing() {
        for (String field : List.of("encryption: {}", "encryption: {secret: ''}", "compression: gizp")) {
            assertThatThrownBy(() -> create("EtcdBackup", "wrong", STORE + ", " + field))
                    .hasMessageContaining("spec." + field.replaceFirst(":.*", ""));
        }
        create(
                "EtcdBackup",
                "wrong",
                STORE + ", endpoints: ['http://other:2379'], schedule: {cron: '0 * * * *', continuous: true}");
        reports("EtcdBackup", "wrong", "SpecInvalid.*continuous");
        assertThat(cluster.runtime().snapshots().stored()).hasSize(1);
    }

    private Map<String, String> keys() {
        return cluster.model().agreed(cluster.state().newest()).keys();
    }

    private static String path(String kind) {
        return TestCluster.CLUSTERS.replace("etcdcluster", kind.toLowerCase(Locale.ROOT));
    }

    private void create(String kind, String name, String given) {
        String fields = kind.equals("EtcdRestore") ? RestoreFields.complete(cluster, given) : given;
        String manifest = "{apiVersion: 'etcd.database.coreos.com/v1', kind: " + kind + ", metadata: {name: " + name
                + "}, spec: {cluster: db, " + fields + "}}";
        cluster.kubernetes().create(path(kind), Json.parse(manifest).toString());
    }

    private void edit(String fields, String outcome) {
        cluster.kubernetes()
                .patch(
                        path("EtcdRestore") + "/back",
                        Json.parse("{spec: {" + fields + "}}").toString());
        reports("EtcdRestore", "back", outcome);
    }

    private JsonObject get(String kind, String name) {
        return cluster.kubernetes().get(path(kind) + "/" + name).orElseThrow();
    }

    /** Waits for a condition whose reason and message have this pattern. */
    private void reports(String kind, String name, String regex) {
        try {
            sim.eventually(
                    Duration.ofMinutes(5),
                    name + " reports " + regex,
                    () -> Json.objects(get(kind, name), "status", "conditions").stream()
                            .map(any -> Json.text(any, "reason") + " " + Json.text(any, "message"))
                            .anyMatch(Pattern.compile(regex).asPredicate()));
        } catch (SimulationFailure e) {
            throw new AssertionError(get(kind, name).get("status").toString(), e);
        }
    }
}
