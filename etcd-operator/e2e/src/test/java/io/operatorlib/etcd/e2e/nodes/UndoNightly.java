package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Node;
import io.operatorlib.ResourceKey;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.quickstart.BackupAndRestore;
import io.operatorlib.quickstart.Contents;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.quickstart.OnCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;

/** The undo of a restore on three real nodes, each with its own local volumes. */
class UndoNightly {
    private static final KindRef RESTORES =
            new KindRef("etcd.database.coreos.com", "v1", "EtcdRestore", "etcdrestores", true);
    private static final int WRITES = 100;

    @Test
    @Timeout(1800)
    void anUndoHasTheWritesThatFollowersAcknowledgedWhileTheirKubeletsWereLate(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        try (var cluster = RealCluster.withOperator(folder);
                var store = ObjectStore.start(
                        Programs.s3Server(),
                        Files.createDirectory(folder.resolve("s3")),
                        RealCluster.MACHINE,
                        "backups")) {
            var admin = cluster.namespace("undo");
            admin.apply(EtcdAdmin.plainCluster("db", 3, OnCluster.version(BuildOutput.file("etcd-operator")))
                    + "  storage: {persistent: {size: 1Gi}}\n");
            Await.until("the cluster serves", () -> admin.healthy("db", 3));
            admin.apply(store.secret("s3") + """

                    ---
                    {apiVersion: etcd.database.coreos.com/v1, kind: EtcdBackup, metadata: {name: once},
                     spec: {cluster: db, store: {type: S3, path: backups/etcd, secret: s3}}}
                    """);
            Await.until(
                    "there is a snapshot",
                    () -> admin.client()
                            .find(BackupAndRestore.BACKUPS, admin.key("once"))
                            .filter(backup -> Json.flag(backup, "status", "snapshot", "verified"))
                            .isPresent());
            String leader = Json.text(admin.cluster("db").orElseThrow(), "status", "leader");
            var late = admin.members("db").stream()
                    .map(EtcdAdmin.Member::name)
                    .filter(name -> !name.equals(leader))
                    .map(admin::node)
                    .toList();
            assertThat(late).doesNotContain(admin.node(leader));
            var kubelets = List.of(cluster.kubelet(late.get(0)), cluster.kubelet(late.get(1)));
            var old = admin.endpoints("db");
            long acknowledged;
            try (var writer = LoadWriter.paced("key/", () -> old, MemberAccess::client)) {
                Await.until("an application writes", () -> writer.acknowledged() > WRITES);
                cordon(admin, late, true); // the restored member needs a kubelet that runs
                restore(admin, "back", "backup: once, to: {latest: true}");
                kubelets.forEach(kubelet -> Command.signal("STOP", kubelet));
                try {
                    Await.until(
                            "the leader has stopped",
                            () -> EtcdAdmin.find(leader).isEmpty());
                    long withLeader = writer.acknowledged();
                    Await.until("the followers go on", () -> writer.acknowledged() > withLeader + WRITES);
                } finally {
                    kubelets.forEach(kubelet -> Command.signal("CONT", kubelet));
                }
                cordon(admin, late, false);
                awaitRestore(admin, "back");
                acknowledged = writer.acknowledged();
            }
            assertThat((long)
                            Contents.of(admin.endpoints("db"), Contents.NEWEST).size())
                    .isLessThan(acknowledged);

            restore(admin, "undo", "undo: back");
            awaitRestore(admin, "undo");

            long kept = Contents.of(admin.endpoints("db"), Contents.NEWEST).size();
            System.out.println("after the undo: " + kept + " keys, " + acknowledged + " acknowledged");
            assertThat(kept).isGreaterThanOrEqualTo(acknowledged);
        }
    }

    private static void cordon(EtcdAdmin admin, List<String> nodes, boolean whether) {
        for (String node : nodes) {
            admin.client()
                    .mergePatch(
                            BuiltInKinds.of(V1Node.class),
                            new ResourceKey("", node),
                            Json.parse("{spec: {unschedulable: " + whether + "}}"),
                            "user");
        }
    }

    private static void restore(EtcdAdmin admin, String name, String source) {
        admin.apply(
                "{apiVersion: etcd.database.coreos.com/v1, kind: EtcdRestore, metadata: {name: %s}, spec: {cluster: db, clusterId: '%s', %s}}"
                        .formatted(name, admin.clusterId("db"), source));
    }

    private static void awaitRestore(EtcdAdmin admin, String name) {
        Await.until(
                name + " has ended",
                () -> admin.client()
                                .find(RESTORES, admin.key(name))
                                .flatMap(EtcdAdmin::readiness)
                                .filter(ready -> Json.text(ready, "reason").equals("Restored"))
                                .isPresent()
                        && admin.healthy("db", 3),
                () -> admin.client().find(RESTORES, admin.key(name)) + "\n" + admin.cluster("db"));
    }
}
