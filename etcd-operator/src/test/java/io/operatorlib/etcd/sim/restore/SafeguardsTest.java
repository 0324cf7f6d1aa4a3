package io.operatorlib.etcd.sim.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** An EtcdRestore begins only if it names the cluster whose data it replaces, and the state that it takes. */
@LargeOnly
class SafeguardsTest {
    private static final String STORE = "store: {type: S3, path: 'backups/etcd'}";
    private static final String RESTORES = TestCluster.CLUSTERS.replace("etcdclusters", "etcdrestores");
    private static final String OLD_RESTORES = RESTORES.replace("/v1/", "/v1beta2/");
    private static final String ANNOTATION = "etcd.database.coreos.com/cluster-id";

    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster =
            TestCluster.converting(sim, TestCluster.shippedRole()).withStorage().withJobs();

    @BeforeEach
    void backUp() {
        cluster.createOnVolumes(1);
        cluster.converges(1);
        create(
                TestCluster.CLUSTERS.replace("etcdclusters", "etcdbackups"),
                "v1",
                "EtcdBackup",
                "cluster: db, " + STORE);
        cluster.eventually(
                TestCluster.CONVERGED,
                "there is a snapshot",
                () -> !cluster.runtime().snapshots().stored().isEmpty());
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void aRestoreWithoutTheClusterIdIsRefusedWithTheIdThatLetsItRun() {
        declare("backup: back, snapshot: 'snapshot-0.db'");

        assertThat(awaitRefusal("SpecInvalid"))
                .contains("set spec.clusterId: \"" + id() + "\"")
                .doesNotContain("no state");

        edit(RESTORES, "spec: {clusterId: '" + id() + "'}");
        reports("Restored");
    }

    @Test
    void aRecoveryNeedsTheClusterIdAndNoState() {
        declare("member: " + cluster.state().listed().iterator().next());

        assertThat(awaitRefusal("SpecInvalid")).contains(id()).doesNotContain("no state", "v1beta2");
    }

    @Test
    void aRestoreOfABackupWithoutAStateIsRefused() {
        declare("backup: back, clusterId: '" + id() + "'");

        assertThat(awaitRefusal("SpecInvalid")).contains("names no state", "spec.to: {latest: true}", "spec.snapshot");

        edit(RESTORES, "spec: {to: {latest: true}}");
        reports("Restored");
    }

    @Test
    void aRestoreOfV1beta2NamesTheIdInAnAnnotation() {
        declareOld();
        assertThat(awaitRefusal("SpecInvalid")).contains(ANNOTATION + ": \"" + id() + "\"");

        annotate("1f");
        assertThat(awaitRefusal("ClusterIdMismatch")).contains(ANNOTATION + " is 1f", id());

        annotate(id());
        reports("Restored");
    }

    @Test
    void aFinishedRestoreThatGetsThePresentClusterIdDoesNotRunAgain() {
        declareOld();
        annotate(id());
        reports("Restored");
        String restored = id();
        cluster.kubernetes().delete(RESTORES + "/back");
        sim.pass(Duration.ofSeconds(5));

        declare(STORE + ", clusterId: '" + restored + "'");

        reports("AlreadyRestored");
        sim.pass(Duration.ofSeconds(20));
        assertThat(id()).isEqualTo(restored);
    }

    private String id() {
        return Long.toHexString(cluster.state().newest());
    }

    private void declare(String fields) {
        create(RESTORES, "v1", "EtcdRestore", "cluster: db, " + fields);
    }

    private void declareOld() {
        create(
                OLD_RESTORES,
                "v1beta2",
                "EtcdRestore",
                "etcdCluster: {name: db}, backupStorageType: S3, s3: {path: 'backups/etcd'}");
    }

    private void create(String path, String version, String kind, String fields) {
        String manifest = "{apiVersion: 'etcd.database.coreos.com/%s', kind: %s, metadata: {name: back}, spec: {%s}}"
                .formatted(version, kind, fields);
        cluster.kubernetes().create(path, Json.parse(manifest).toString());
    }

    private void annotate(String id) {
        edit(OLD_RESTORES, "metadata: {annotations: {'" + ANNOTATION + "': '" + id + "'}}");
    }

    private void edit(String path, String fields) {
        cluster.kubernetes()
                .patch(path + "/back", Json.parse("{" + fields + "}").toString());
    }

    /** Returns the message of the condition {@code Ready} once it has this reason. */
    private String reports(String reason) {
        cluster.eventually(
                Duration.ofMinutes(3),
                reason,
                () -> Json.text(ready(), "reason").equals(reason));
        return Json.text(ready(), "message");
    }

    private String awaitRefusal(String reason) {
        String message = reports(reason);
        sim.pass(Duration.ofSeconds(30));
        assertThat(message).contains("The restore has ended");
        assertThat(cluster.model().clusters()).hasSize(1);
        return message;
    }

    private JsonObject ready() {
        return Json.objects(cluster.kubernetes().get(RESTORES + "/back").orElseThrow(), "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals("Ready"))
                .findFirst()
                .orElseGet(JsonObject::new);
    }
}
