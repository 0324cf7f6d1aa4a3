package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1PersistentVolume;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.quickstart.Conditions;
import io.operatorlib.quickstart.EtcdAdmin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;

/** A cluster of real etcd that comes back with another UID. */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
public class TakeBackE2E {
    private final SharedCluster shared;

    TakeBackE2E(SharedCluster shared) {
        this.shared = shared;
    }

    @Test
    void keysAndMemberIdsSurviveOrphaningARestoredNamespaceAndAReinstallationTwice() {
        var db = new Database(shared.namespace("take-back"), shared.etcdVersion());
        for (int time = 0; time < 2; time++) {
            db.isOrphanedAndCreatedAgain();
            db.isRestoredWithoutOwners(/* withPods= */ time == 0);
            db.isReinstalledOnRetainedVolumes();
        }
        db.admin.close();
    }

    /** A cluster of three on volumes, alone in its namespace. After each way back it has the same members and all keys. */
    public static final class Database {
        private static final KindRef CLUSTERS =
                new KindRef("etcd.database.coreos.com", "v1", "EtcdCluster", "etcdclusters", true);
        private static final KindRef VOLUMES = BuiltInKinds.of(V1PersistentVolume.class);

        /** In the order in which Velero restores them. */
        private static final List<KindRef> KINDS = List.of(
                BuiltInKinds.of(V1PersistentVolumeClaim.class),
                BuiltInKinds.of(V1ConfigMap.class),
                BuiltInKinds.of(V1Pod.class),
                BuiltInKinds.of(V1Service.class),
                CLUSTERS,
                BuiltInKinds.of(V1PodDisruptionBudget.class));

        final EtcdAdmin admin;
        private final String namespace;
        private final String manifest;
        private final WriteLog writeLog;
        private final List<EtcdAdmin.Member> members;

        public Database(EtcdAdmin admin, String version) {
            this.admin = admin;
            this.namespace = admin.key("db").namespace();
            this.manifest = EtcdAdmin.plainCluster("db", 3, version) + "  storage: {persistent: {size: 1Gi}}\n";
            this.writeLog = new WriteLog(() -> admin.endpoints("db"));
            admin.apply(manifest);
            awaitReady();
            this.members = admin.members("db");
            writeLog.write("in the beginning");
        }

        public void isOrphanedAndCreatedAgain() {
            var processes = processes();
            admin.client()
                    .delete(CLUSTERS, admin.key("db"), DeleteOptions.DEFAULT.propagation(DeletionPropagation.ORPHAN));
            Await.until("it is deleted", () -> admin.cluster("db").isEmpty());
            admin.apply(manifest);
            isBack("orphaned");
            assertThat(processes()).as("no member has restarted").isEqualTo(processes);
        }

        public void isReinstalledOnRetainedVolumes() {
            var processes = processes();
            admin.edit("db", "{\"storage\":{\"persistent\":{\"retention\":\"Retain\"}}}");
            awaitReady();
            // the admission policy refuses an earlier deletion
            Await.until("the volumes are retained", this::retainsVolumes, () -> admin.cluster("db"));
            assertThat(processes()).as("no member has restarted").isEqualTo(processes);
            admin.delete("db");
            Await.until("only the claims are left", () -> admin.remainingObjects("db") == 3);
            admin.apply(manifest);
            isBack("reinstalled");
        }

        /** Deletes the namespace and keeps its disks. Then creates its objects again, without UIDs, owners and status. */
        public void isRestoredWithoutOwners(boolean withPods) {
            var saved = new LinkedHashMap<KindRef, List<JsonObject>>();
            for (var kind : KINDS) {
                var objects = new ArrayList<JsonObject>();
                admin.client().list(ListQuery.all(kind).in(namespace), objects::add);
                objects.removeIf(object -> !Json.key(object).name().startsWith("db")
                        || (!withPods && kind.kind().equals("Pod")));
                saved.put(kind, objects);
            }
            var volumes = saved.values().iterator().next().stream()
                    .map(claim -> new ResourceKey("", Json.text(claim, "spec", "volumeName")))
                    .toList();
            patch(volumes, "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");
            admin.close();
            Await.until(
                    "the namespace is gone",
                    () -> admin.client()
                            .find(BuiltInKinds.of(V1Namespace.class), new ResourceKey("", namespace))
                            .isEmpty());
            patch(volumes, "{\"spec\":{\"claimRef\":{\"uid\":null,\"resourceVersion\":null}}}");
            admin.open();
            Await.until(
                    "pods can be created",
                    () -> admin.client()
                            .find(BuiltInKinds.of(V1ServiceAccount.class), admin.key("default"))
                            .isPresent());
            saved.forEach((kind, objects) -> objects.forEach(
                    object -> admin.client().create(kind, namespace, copy(kind, object), "backup-tool")));
            isBack("restored");
        }

        private void patch(List<ResourceKey> volumes, String patch) {
            volumes.forEach(volume -> admin.client().mergePatch(VOLUMES, volume, Json.parse(patch), "backup-tool"));
        }

        private static JsonObject copy(KindRef kind, JsonObject object) {
            object.addProperty("apiVersion", kind.apiVersion());
            object.addProperty("kind", kind.kind());
            object.remove("status");
            object.getAsJsonObject("metadata").keySet().retainAll(Set.of("name", "labels", "annotations"));
            Json.object(object, "metadata", "annotations")
                    .keySet()
                    .removeIf(key -> key.startsWith("pv.kubernetes.io/b"));
            var spec = Json.object(object, "spec");
            spec.remove("nodeName");
            if (!Json.text(spec, "clusterIP").equals("None")) {
                spec.keySet().removeAll(Set.of("clusterIP", "clusterIPs"));
            }
            return object;
        }

        private List<Long> processes() {
            return members.stream()
                    .map(member -> EtcdAdmin.process(member.name()).pid())
                    .toList();
        }

        private boolean retainsVolumes() {
            return Conditions.isTrue(admin.cluster("db").orElseThrow(), "VolumesRetained");
        }

        private void awaitReady() {
            Await.until(
                    "three members serve",
                    () -> admin.healthy("db", 3)
                            && admin.cluster("db")
                                    .filter(etcd -> Json.number(0, etcd, "status", "observedGeneration")
                                            == Json.number(1, etcd, "metadata", "generation"))
                                    .filter(etcd ->
                                            Json.text(etcd, "status", "phase").equals("Running"))
                                    .isPresent(),
                    () -> admin.cluster("db"));
        }

        private void isBack(String chapter) {
            awaitReady();
            assertThat(admin.members("db")).as(chapter).isEqualTo(members);
            assertThat(admin.endpoints("db")).hasSize(3);
            writeLog.assertCompleteOnEveryMember();
            writeLog.write(chapter);
        }
    }
}
