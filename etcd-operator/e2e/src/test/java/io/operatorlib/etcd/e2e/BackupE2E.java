package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.etcd.jetcd.ByteSequence;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.quickstart.BackupAndRestore;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Programs;
import testsupport.Slow;

/** Backups and restores with the Jobs that the operator creates, on real etcd. */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class BackupE2E {
    private static final KindRef CRON_JOBS = BuiltInKinds.of(V1CronJob.class);
    private static final KindRef BACKUPS = BackupAndRestore.BACKUPS;

    private final SharedCluster shared;

    BackupE2E(SharedCluster shared) {
        this.shared = shared;
    }

    @Test
    void aNewClusterHasEveryKeyOfASnapshotThatWasTakenDuringWrites() throws Exception {
        var admin = shared.namespace("backup");
        admin.apply(EtcdAdmin.plainCluster("db", 3, shared.newestEtcd()));
        Await.until("three healthy voters", () -> admin.healthy("db", 3), () -> admin.members("db"));
        var backup = new BackupAndRestore(admin, "db", shared.newestEtcd());
        try (var writer = LoadWriter.paced("before/", () -> admin.endpoints("db"))) {
            Await.until("the application writes", () -> writer.acknowledged() > 100);
            backup.backUp();
            Await.until("the snapshot is verified", backup::isVerified, backup::progress);
            assertThat(writer.stopAndCountLost()).isZero();
        }
        backup.restore(3);
        Await.until("the new cluster serves", () -> backup.isRestored(3), () -> admin.cluster("restored"));
        assertThat(backup.equalKeys()).isGreaterThan(100);
        admin.delete("db");
        admin.delete("restored");
    }

    /** The manifest names neither a region nor an endpoint: both are in the Secret, in the files of the AWS command line. */
    @Test
    @Slow
    void theCoreOsOperatorsManifestOfPeriodicBackupsStoresSnapshotsOnS3(@TempDir Path folder) throws Exception {
        Path program = Programs.s3Server();
        var admin = shared.namespace("backup-coreos");
        try (var store = ObjectStore.start(program, folder, "backups")) {
            admin.apply(EtcdAdmin.plainCluster("example", 1, shared.newestEtcd()) + "---\n" + store.secret("aws"));
            Await.until("the cluster serves", () -> admin.healthy("example", 1));
            var manifest = BuildOutput.file("etcd-operator/src/test/resources/coreos/backup-periodic.yaml");
            admin.apply(Files.readString(manifest).replace("namespace: default", "namespace: backup-coreos"));

            Await.until(
                    "the snapshot is verified",
                    () -> verified(admin, "example"),
                    () -> find(admin, BACKUPS, "example"));
            assertThat(find(admin, CRON_JOBS, "example-backup")).isPresent();
            assertThat(store.objects())
                    .hasSize(2)
                    .allMatch(path -> path.startsWith("example.backup/backup-coreos/example/"));
            admin.client().delete(BACKUPS, admin.key("example"), DeleteOptions.DEFAULT);
            admin.delete("example");
        }
    }

    @Test
    @Slow
    void aClusterWithAuthenticationGrowsAndIsBackedUpWithTheUserOfASecret() throws Exception {
        var admin = shared.namespace("backup-user");
        admin.apply(EtcdAdmin.plainCluster("db", 1, shared.newestEtcd()));
        Await.until("the cluster serves", () -> admin.healthy("db", 1), () -> admin.members("db"));
        requirePassword(admin.endpoints("db").get(0));
        admin.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: backups}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: v1
                kind: Secret
                metadata: {name: backup-user}
                stringData: {username: root, password: "a:b"}
                """);
        admin.edit("db", "{\"userSecret\":\"backup-user\",\"size\":3}");
        Await.until("new members join", () -> admin.healthy("db", 3), () -> admin.cluster("db"));
        admin.apply("""
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdBackup
                metadata: {name: once}
                spec: {cluster: db, volume: {claimName: backups}}
                """);
        Await.until("the snapshot is verified", () -> verified(admin, "once"), () -> find(admin, BACKUPS, "once"));
        admin.delete("db");
    }

    private static void requirePassword(String url) throws Exception {
        try (var client = MemberAccess.client(url)) {
            var auth = client.getAuthClient();
            auth.userAdd(bytes("root"), bytes("a:b")).get();
            auth.userGrantRole(bytes("root"), bytes("root")).get();
            auth.authEnable().get();
        }
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private static Optional<JsonObject> find(EtcdAdmin admin, KindRef kind, String name) {
        return admin.client().find(kind, admin.key(name));
    }

    private static boolean verified(EtcdAdmin admin, String backup) {
        return find(admin, BACKUPS, backup)
                .filter(found -> Json.flag(found, "status", "snapshot", "verified"))
                .isPresent();
    }
}
