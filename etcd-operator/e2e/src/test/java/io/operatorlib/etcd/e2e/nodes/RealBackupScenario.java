package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.BackupAndRestore;
import io.operatorlib.quickstart.Contents;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import testsupport.Programs;

/** Backups on a real Kubernetes cluster to a real S3 server on this machine. */
record RealBackupScenario(EtcdAdmin admin, String version, Teller teller) {
    /** Two snapshots, one a minute, each with the start of a pod. */
    private static final Duration STEP_LIMIT = Duration.ofMinutes(4);

    private static final int WRITES = 200;

    /** @param address of this machine that pods reach */
    void aScheduleGoesOnWithoutTheOperatorAndIsRestoredOnAnotherNode(Path folder, String address) throws Exception {
        Path program = Programs.s3Server();
        teller.chapter("Backups go on without the operator");
        try (var store = ObjectStore.start(program, Files.createDirectory(folder), address, "backups")) {
            admin.apply(EtcdAdmin.plainCluster("db", 1, version) + "---\n" + store.secret("s3"));
            teller.step("the cluster serves", STEP_LIMIT, () -> "", () -> admin.healthy("db", 1));
            try (var writer = LoadWriter.start("before/", () -> admin.endpoints("db"))) {
                teller.step("an application writes", STEP_LIMIT, () -> "", () -> writer.acknowledged() > WRITES);
                assertThat(writer.stopAndCountLost()).isZero();
            }
            admin.apply("""
                    apiVersion: etcd.database.coreos.com/v1
                    kind: EtcdBackup
                    metadata: {name: often}
                    spec:
                      cluster: db
                      store: {type: S3, path: backups/etcd, secret: s3}
                      schedule: {intervalSeconds: 60}
                    """);
            teller.step("there is a schedule", STEP_LIMIT, () -> "", () -> !cron().isEmpty());
            int replicas = admin.operatorReplicas();
            admin.scaleOperator(0);
            teller.step("the operator is gone", STEP_LIMIT, () -> "", () -> admin.operatorPods() == 0);
            long before = snapshots(store);
            teller.step("two more snapshots are stored", STEP_LIMIT, () -> "", () -> snapshots(store) >= before + 2);
            admin.scaleOperator(replicas);
            teller.step("the operator is back, and reports the last one", STEP_LIMIT, () -> "", this::isVerified);
            restore();
            for (String cluster : List.of("db", "restored")) {
                admin.delete(cluster);
                teller.step(cluster + " is gone", STEP_LIMIT, () -> "", () -> admin.remainingObjects(cluster) == 0);
            }
        }
        admin.close();
    }

    private void restore() throws Exception {
        String node = admin.node(admin.members("db").get(0).name());
        String other = node.equals("node1") ? "node2" : "node1";
        teller.chapter("A snapshot from " + node + " is restored on " + other);
        admin.apply(EtcdAdmin.plainCluster("restored", 1, version) + """
                  restoreFrom: {store: {type: S3, path: backups/etcd, secret: s3}, cluster: db, to: {latest: true}}
                  scheduling: {nodeSelector: {kubernetes.io/hostname: %s}}
                """.formatted(other));
        teller.step("the new cluster serves", STEP_LIMIT, () -> "", () -> admin.healthy("restored", 1));
        assertThat(admin.node(admin.members("restored").get(0).name())).isEqualTo(other);
        assertThat(Contents.of(admin.endpoints("restored"), Contents.NEWEST))
                .hasSizeGreaterThan(WRITES)
                .isEqualTo(Contents.of(admin.endpoints("db"), Contents.NEWEST));
    }

    private String cron() {
        return admin.client()
                .find(BackupAndRestore.BACKUPS, admin.key("often"))
                .map(backup -> Json.text(backup, "status", "cron"))
                .orElse("");
    }

    private boolean isVerified() {
        return admin.client()
                .find(BackupAndRestore.BACKUPS, admin.key("often"))
                .filter(backup -> Json.flag(backup, "status", "snapshot", "verified"))
                .isPresent();
    }

    /** A snapshot is complete when its manifest is there. */
    private static long snapshots(ObjectStore store) throws IOException {
        return store.objects().stream().filter(path -> path.endsWith(".json")).count();
    }
}
