package io.operatorlib.quickstart;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1StorageClass;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import java.util.ArrayList;
import java.util.Optional;

/**
 * A backup of a cluster to a volume, and a new cluster with its data.
 *
 * @param cluster the name of the cluster that is backed up
 * @param version of etcd, for the new cluster
 */
public record BackupAndRestore(EtcdAdmin admin, String cluster, String version) {
    public static final KindRef BACKUPS =
            new KindRef("etcd.database.coreos.com", "v1", "EtcdBackup", "etcdbackups", true);
    private static final KindRef CLAIMS = BuiltInKinds.of(V1PersistentVolumeClaim.class);
    private static final String DEFAULT_STORAGE = "storageclass.kubernetes.io/is-default-class";

    /** The name of the volume claim and of the EtcdBackup. */
    private static final String BACKUP = "backups";

    private static final int KILOBYTE = 1000;

    /** The name of the new cluster. */
    static final String RESTORED = "restored";

    /** Tells whether a volume claim that names no StorageClass gets a volume. */
    boolean hasStorage() {
        var found = new ArrayList<JsonObject>();
        admin.client().list(ListQuery.all(BuiltInKinds.of(V1StorageClass.class)), found::add);
        return found.stream()
                .anyMatch(storage -> Json.text(storage, "metadata", "annotations", DEFAULT_STORAGE)
                        .equals("true"));
    }

    public void backUp() {
        admin.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %1$s}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdBackup
                metadata: {name: %1$s}
                spec: {cluster: %2$s, volume: {claimName: %1$s}}
                """.formatted(BACKUP, cluster));
    }

    /** Tells whether the snapshot was read back from the volume, and has the content of the cluster. */
    public boolean isVerified() {
        return snapshot().has("verified") && snapshot().get("verified").getAsBoolean();
    }

    /** The result so far, as the condition {@code Ready} has it. */
    public String progress() {
        return backup().map(BackupAndRestore::ready).orElse("");
    }

    private Optional<JsonObject> backup() {
        return admin.client().find(BACKUPS, admin.key(BACKUP));
    }

    private static String ready(JsonObject resource) {
        return EtcdAdmin.readiness(resource)
                .map(condition -> Json.text(condition, "message"))
                .orElse("");
    }

    /** The snapshot, as the status of the EtcdBackup describes it. */
    JsonObject snapshot() {
        return backup().map(backup -> Json.object(backup, "status", "snapshot")).orElseGet(JsonObject::new);
    }

    /** The name of the snapshot, with its revision and size. */
    String description() {
        var snapshot = snapshot();
        return Json.text(snapshot, "key") + ", revision " + Json.number(0, snapshot, "revision") + ", "
                + Json.number(0, snapshot, "sizeBytes") / KILOBYTE + " kB";
    }

    /** Creates the new cluster, which is only a trial, so it needs no volumes. */
    public void restore(int size) {
        admin.apply(EtcdAdmin.cluster(RESTORED, size, version)
                + "  tls: {clients: Required}\n  storage: {emptyDir: {}}\n" + "  restoreFrom: {volume: {claimName: "
                + BACKUP + "}, cluster: " + cluster + ", to: {latest: true}}\n");
    }

    /** What the new cluster waits for. */
    public String restoring() {
        return admin.cluster(RESTORED).map(BackupAndRestore::ready).orElse("");
    }

    /** Tells whether the members serve and can be reached from here: port forwarding begins with the first question. */
    public boolean isRestored(int size) {
        // the member that has restored the snapshot is replaced last
        boolean settled = admin.cluster(RESTORED)
                .filter(found -> Json.at(found, "status", "rollout") == null)
                .isPresent();
        return settled
                && admin.healthy(RESTORED, size)
                && admin.endpoints(RESTORED).size() == size;
    }

    /** The number of keys of the new cluster, which has exactly those that the old one had at the snapshot's revision. */
    public int equalKeys() throws InterruptedException {
        var original =
                Contents.of(admin.endpoints(cluster), snapshot().get("revision").getAsLong(), admin.connect(cluster));
        var restored = Contents.of(admin.endpoints(RESTORED), Contents.NEWEST, admin.connect(RESTORED));
        if (!restored.equals(original)) {
            throw new IllegalStateException("the restored cluster has " + restored.size() + " keys, and " + cluster
                    + " had " + original.size() + " when the snapshot was taken; or their values differ");
        }
        return restored.size();
    }

    /** Deletes the new cluster, the EtcdBackup and the volume with the snapshot. */
    void delete() {
        admin.delete(RESTORED);
        admin.client().delete(BACKUPS, admin.key(BACKUP), DeleteOptions.DEFAULT);
        admin.client().delete(CLAIMS, admin.key(BACKUP), DeleteOptions.DEFAULT);
    }
}
