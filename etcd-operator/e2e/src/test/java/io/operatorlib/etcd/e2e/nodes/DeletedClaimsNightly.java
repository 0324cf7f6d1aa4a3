package io.operatorlib.etcd.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.LoadWriter;
import io.operatorlib.quickstart.MemberAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Somebody deletes the volume claims of all members, on three real nodes and while an application writes. */
class DeletedClaimsNightly {
    private static final int WRITES = 50;

    private interface Step {
        void take() throws Exception;
    }

    /** The cases run side by side, because most of their time is spent waiting. */
    @Test
    @Timeout(1800)
    void noAcknowledgedWriteIsLostAndEachMemberEndsOnANewClaim(
            @TempDir(factory = TempDirFactory.Standard.class, cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws Exception {
        var threads = Executors.newCachedThreadPool();
        try (var cluster = RealCluster.withOperator(folder)) {
            cluster.load(RealCluster.etcdImage(RealCluster.scripts(), folder, RealClusterScenario.NEWER));
            List<Step> cases = List.of(
                    () -> takeEachNextStep(cluster, 1), () -> takeEachNextStep(cluster, 3), () -> lackRoom(cluster));
            for (var ended : threads.invokeAll(
                    cases.stream().map(DeletedClaimsNightly::toTask).toList())) {
                ended.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static Callable<Boolean> toTask(Step step) {
        return () -> {
            step.take();
            return true;
        };
    }

    private static void takeEachNextStep(RealCluster cluster, int size) throws Exception {
        try (var db = new Database(cluster, "claims-of-" + size, size, "")) {
            deleteClaims(db, "nothing", () -> {});
            deleteClaims(db, "an edit", () -> db.admin.edit("db", "{\"options\":{\"maxTxnOps\":256}}"));
            assertThat(db.admin.pods("db")).allMatch(pod -> pod.toString().contains("--max-txn-ops=256"));
            deleteClaims(
                    db, "an upgrade", () -> db.admin.edit("db", "{\"version\":\"" + RealClusterScenario.NEWER + "\"}"));
            assertThat(Json.text(db.admin.cluster("db").orElseThrow(), "status", "version"))
                    .isEqualTo(RealClusterScenario.NEWER);
            deleteClaims(db, "a hibernation", () -> {
                db.admin.resize("db", 0);
                db.await("it hibernates", () -> db.condition("Ready").contains(size + " volumes are kept"));
                db.admin.resize("db", size);
            });
        }
    }

    /** A storage class with one volume, which gets a second one later. Deletions pass the admission policy meanwhile. */
    private static void lackRoom(RealCluster cluster) throws Exception {
        addVolume(cluster, "scarce-1");
        var storage = "{size: 1Gi, storageClassName: scarce, retention: Retain}";
        var db = new Database(cluster, "claims-without-room", 1, storage, "");
        deleteClaims(db, "a hibernation without a free volume", () -> {
            var pod = Json.uid(db.admin.pods("db").get(0));
            db.admin.resize("db", 0);
            db.await(
                    "it says why it waits",
                    () -> db.condition("Ready").matches(".*scarce is not bound.*hibernates when.*"));
            System.out.println(db.condition("Ready"));
            assertThat(db.admin.pods("db").stream().map(Json::uid)).contains(pod);
            assertThat(db.condition("VolumesRetained")).startsWith("ClaimTerminating");
            db.kubectl("delete etcd db --dry-run=server");
            addVolume(cluster, "scarce-2");
            db.await("it hibernates", () -> db.condition("Ready").contains("1 volumes are kept"));
            db.admin.resize("db", 1);
        });
        db.kubectl("delete pvc -l app=etcd --wait=false");
        db.await("a new member waits", () -> db.condition("Ready").contains("scarce is not bound"));
        cluster.kubectl("delete namespace claims-without-room --timeout=4m");
    }

    private static void deleteClaims(Database db, String what, Step next) throws Exception {
        var old = db.members();
        try (var writer = LoadWriter.paced(what + "/", () -> db.admin.endpoints("db"), MemberAccess::client)) {
            db.await("an application writes", () -> writer.acknowledged() > WRITES);
            db.kubectl("delete pvc -l app=etcd --wait=false");
            db.await("the claims are named", () -> old.stream().allMatch(db.condition("ClaimsIntact")::contains));
            next.take();
            db.await(
                    "after " + what + ", each member has a new claim",
                    () -> db.admin.healthy("db", old.size())
                            && db.condition("Ready").startsWith("AllServing")
                            && Collections.disjoint(db.members(), old)
                            && db.admin.claims("db") == old.size());
            long before = writer.acknowledged();
            db.await("the application writes on", () -> writer.acknowledged() > before + WRITES);
            long lost = writer.stopAndCountLost();
            System.out.printf(
                    "%d members, %s: %d writes acknowledged, %d lost%n", old.size(), what, writer.acknowledged(), lost);
            assertThat(lost).isZero();
        }
    }

    private static void addVolume(RealCluster cluster, String name) throws Exception {
        Path data = Files.createDirectory(cluster.scratch().resolve(name));
        Path manifest = Files.writeString(cluster.scratch().resolve(name + ".yaml"), """
                ---
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: scarce},
                 provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
                ---
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %s},
                 spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: scarce, local: {path: "%s"},
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}
                """.formatted(name, data));
        cluster.kubectl("apply -f '" + manifest + "'");
    }
}
