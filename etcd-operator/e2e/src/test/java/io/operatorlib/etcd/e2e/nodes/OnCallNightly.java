package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.histories.RealTestbed;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Bad states on three real nodes, and what an administrator sees of each on the first screen. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OnCallNightly {
    private static final int SCREEN_LINES = 30;

    private final RealCluster cluster;

    OnCallNightly(@TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException {
        this.cluster = RealCluster.withOperator(folder);
    }

    @AfterAll
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void aFullDatabaseIsNamed() throws Exception {
        try (var db = new Database(cluster, "full", 3, ", options: {quotaBackendBytes: 16Mi}")) {
            var client = new RealTestbed(db.admin);
            db.await("a defragmentation no longer ends the alarm", () -> {
                client.fill(db.admin.pods("db").get(0), 40);
                return db.condition("WithinQuota").matches("NoSpace.*quotaBackendBytes.*");
            });
            assertNamed(db, "False +NoSpace", "NOSPACE");
        }
    }

    @Test
    void aCorruptMemberIsNamedAndCanBeReplaced() throws Exception {
        try (var db = new Database(cluster, "corrupt", 3, "")) {
            new RealTestbed(db.admin).damageLeader(db.admin.pods("db"));
            db.admin.edit("db", "{maintenance: {corruptionCheck: {intervalSeconds: 5, replace: false}}}");
            assertNamed(db, "MemberCorrupt", "differs");

            db.kubectl("etcd replace db " + db.kubectl("get etcd db -o jsonpath='{.status.corruptMembers[0]}'"));
            awaitHealthy(db);
        }
    }

    @Test
    void aCutNodeIsNamed() throws Exception {
        try (var db = new Database(cluster, "cut", 3, "")) {
            String node = findNodeWithoutLeadingOperator(db);
            cluster.cut(node);
            try {
                assertNamed(db, "True +(Member|Node)Unreachable", "node " + node);
                assertNamed(db, "True +NodeUnreachable", node + " does not answer", "replaced after");
            } finally {
                cluster.join(node);
            }
            awaitHealthy(db);
        }
    }

    @Test
    void twoEmptiedVolumesAreNamedAndOneCommandRecovers() throws Exception {
        try (var db = new Database(cluster, "emptied", 3, "")) {
            var data = db.written();
            db.empty(db.members().get(0), db.members().get(1));
            assertNamed(db, "QuorumLost +False +MemberDataLost", "lost its content", "kubectl etcd recover");
            // Until then the operator proposes the volumes, and the plugin stops if the proposal changes while it runs.
            db.await("the survivor has answered", () -> db.condition("Ready").contains("This member answers"));

            db.kubectl("etcd recover db --yes");
            assertThat(db.contents()).containsAllEntriesOf(data);
        }
    }

    @Test
    void aDrainIsNamed() throws Exception {
        try (var db = new Database(cluster, "drained", 3, "")) {
            String node = findNodeWithoutLeadingOperator(db);
            try {
                cluster.kubectl("drain " + node + " --pod-selector etcd_cluster=db --timeout=90s");
                db.await("the new pod waits", () -> db.condition("Ready").contains("cordoned"));
                assertNamed(db, "True +NodeDrained", "uncordon " + node);
            } finally {
                cluster.kubectl("uncordon " + node);
            }
            awaitHealthy(db);
        }
    }

    @Test
    void aWrongImageIsNamed() throws Exception {
        try (var db = new Database(cluster, "image", 3, "")) {
            db.admin.edit("db", "{repository: 'localhost/etdc'}");
            assertNamed(db, "True +ImagePullFailed", "localhost/etdc");
        }
    }

    @Test
    void aMissingOperatorIsNamed() throws Exception {
        try (var db = new Database(cluster, "alone", 3, "")) {
            awaitHealthy(db);
            int replicas = db.admin.operatorReplicas();
            db.admin.scaleOperator(0);
            try {
                db.await(
                        "the operator has stopped",
                        () -> db.admin.operatorPods() == 0
                                && db.run("etcd status db").exitCode() != 0);
                assertScreen(db, "no operator");
            } finally {
                db.admin.scaleOperator(replicas);
            }
            awaitHealthy(db);
        }
    }

    private static String findNodeWithoutLeadingOperator(Database db) {
        return db.nodes().stream()
                .filter(node -> !node.equals(db.admin.operatorNode()))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitHealthy(Database db) throws Exception {
        db.await(
                "the status is healthy",
                () -> db.healthy() && db.run("etcd status db").exitCode() == 0);
    }

    private static void assertNamed(Database db, String columns, String... onScreen) throws Exception {
        db.await("kubectl get shows " + columns, () -> db.kubectl("get etcd db").matches("(?s).* " + columns + " .*"));
        assertScreen(db, onScreen);
    }

    private static void assertScreen(Database db, String... texts) {
        var screen = db.run("etcd status db");
        System.out.println(db.kubectl("get etcd db") + screen.transcript());
        assertThat(screen.exitCode()).isNotZero();
        assertThat(screen.text().lines()).hasSizeLessThanOrEqualTo(SCREEN_LINES);
        for (String text : texts) {
            assertThat(screen.text().replaceAll("\\s+", " ")).containsIgnoringCase(text);
        }
    }
}
