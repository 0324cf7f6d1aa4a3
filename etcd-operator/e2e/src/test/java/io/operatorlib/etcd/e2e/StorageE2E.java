package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolume;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.Voters;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Slow;

/** Clusters with their data on volumes, with real etcd. */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class StorageE2E {
    private static final KindRef CLAIMS = BuiltInKinds.of(V1PersistentVolumeClaim.class);
    private static final KindRef VOLUMES = BuiltInKinds.of(V1PersistentVolume.class);
    private static final KindRef PODS = BuiltInKinds.of(V1Pod.class);
    private static final String RETIRED = "etcd.database.coreos.com/retired";

    private final SharedCluster shared;

    StorageE2E(SharedCluster shared) {
        this.shared = shared;
    }

    @Test
    void writesSurviveTheLossOfProcessesPodsAndVolumes() {
        var db = new TestNamespace("volumes", "Delete");
        db.create();
        var claims = db.claims();
        assertThat(claims)
                .hasSize(3)
                .allSatisfy((_, claim) -> assertThat(bound(claim)).isTrue());

        var killed = db.member(0);
        EtcdAdmin.process(killed.name()).destroyForcibly();
        Await.until("started again", () -> db.admin.restarts(killed.name()) == 1);
        db.awaitMember(killed);

        var deleted = db.member(1);
        String podUid = db.pod(deleted.name());
        db.admin.deletePod(deleted.name());
        Await.until("another pod", () -> !db.pod(deleted.name()).equals(podUid));
        db.awaitMember(deleted);
        assertThat(uids(db.claims())).as("the claims are the same").isEqualTo(uids(claims));
        db.writeLog.write("after a pod");

        var withoutClaim = db.member(2);
        db.delete(
                CLAIMS,
                withoutClaim.name()); // it stays until its pod is gone, because Kubernetes protects claims in use
        db.admin.deletePod(withoutClaim.name());
        db.awaitReplaced(withoutClaim);
        assertThat(db.claims()).hasSize(3).doesNotContainKey(withoutClaim.name());

        var broken = db.member(0);
        db.loseVolume(broken.name());
        db.awaitReplaced(broken);
        Await.until("its claim is deleted", () -> !db.claims().containsKey(broken.name()), db::claims);
        db.writeLog.assertCompleteOnEveryMember();
        db.admin.delete("db");
    }

    @Test
    @Slow
    void withRetentionDeleteUnusedVolumesAreDeleted() {
        var db = new TestNamespace("sleep-delete", "Delete");
        db.create();
        db.shrinkHibernateAndResume();
        Await.until("one claim", () -> db.claims().size() == 1, db::claims);
        db.admin.resize("db", 3);
        db.awaitHealthy(3);
        db.writeLog.assertCompleteOnEveryMember();
        db.admin.delete("db");
        Await.until("nothing is left", () -> db.admin.remainingObjects("db") == 0);
        Await.until("no volume is left", () -> db.volumes() == 0);
    }

    @Test
    @Slow
    void withRetentionRetainUnusedVolumesAreKept() {
        var db = new TestNamespace("sleep-retain", "Retain");
        db.create();
        var claims = db.claims();
        db.shrinkHibernateAndResume();
        Await.until("two are retired", () -> db.retired() == 2, db::claims);
        assertThat(uids(db.claims())).isEqualTo(uids(claims));
        db.admin.resize("db", 3);
        db.awaitHealthy(3);
        db.writeLog.assertCompleteOnEveryMember();
        assertThat(db.claims()).as("a retired volume is never a member's again").hasSize(5);
        db.admin.delete("db");
        Await.until("the pods are gone", () -> db.admin.pods("db").isEmpty());
        assertThat(db.claims()).hasSize(5);
        assertThat(db.volumes()).isEqualTo(5);
    }

    private static boolean bound(JsonObject claim) {
        return Json.text(claim, "status", "phase").equals("Bound");
    }

    private static Map<String, String> uids(Map<String, JsonObject> objects) {
        var uids = new TreeMap<String, String>();
        objects.forEach((name, object) -> uids.put(name, Json.uid(object)));
        return uids;
    }

    /** A namespace with one EtcdCluster, {@code db}, and the log of the writes to it. */
    private final class TestNamespace {
        private final String namespace;
        private final String retention;
        private final EtcdAdmin admin;
        private final WriteLog writeLog;

        TestNamespace(String namespace, String retention) {
            this.namespace = namespace;
            this.retention = retention;
            this.admin = shared.namespace(namespace);
            this.writeLog = new WriteLog(() -> admin.endpoints("db"));
        }

        void create() {
            admin.apply(EtcdAdmin.plainCluster("db", 3, shared.etcdVersion())
                    + "  storage: {persistent: {size: 1Gi, retention: " + retention + "}}\n");
            awaitHealthy(3);
            writeLog.write("in the beginning");
        }

        void shrinkHibernateAndResume() {
            admin.resize("db", 1);
            awaitHealthy(1);
            writeLog.assertCompleteOnEveryMember();
            writeLog.write("alone");
            var last = member(0);
            admin.resize("db", 0);
            Await.until("no pods", () -> admin.pods("db").isEmpty());
            Await.until("the phase is Hibernated", () -> phase().equals("Hibernated"), this::phase);
            assertThat(claims()).containsKey(last.name());
            admin.resize("db", 1);
            awaitMember(last);
            writeLog.assertCompleteOnEveryMember();
        }

        String phase() {
            return admin.cluster("db")
                    .map(cluster -> Json.text(cluster, "status", "phase"))
                    .orElse("");
        }

        EtcdAdmin.Member member(int number) {
            return Voters.of(admin, "db").get(number);
        }

        /** Waits until this member serves again, and all others do. */
        void awaitMember(EtcdAdmin.Member member) {
            Await.until(
                    member + " is back",
                    () -> admin.serves(member.name())
                            && admin.healthyVoters("db").contains(member),
                    () -> admin.members("db"));
            writeLog.assertCompleteOnEveryMember();
        }

        void awaitReplaced(EtcdAdmin.Member lost) {
            Await.until(
                    lost + " leaves the member list",
                    () -> admin.members("db").stream()
                            .noneMatch(m -> m.id().equals(lost.id()) || m.role().equals("Unknown")),
                    () -> admin.members("db"));
            awaitHealthy(3);
            writeLog.assertCompleteOnEveryMember();
        }

        void awaitHealthy(int size) {
            Await.until(
                    size + " healthy voters",
                    () -> admin.healthyVoters("db").size() == size
                            && admin.members("db").size() == size
                            && admin.pods("db").size() == size
                            && admin.pods("db").stream()
                                    .allMatch(pod -> admin.serves(Json.text(pod, "metadata", "name"))),
                    () -> admin.members("db"));
        }

        String pod(String name) {
            return shared.client().find(PODS, key(name)).map(Json::uid).orElse("");
        }

        /** The claims, by their names. */
        Map<String, JsonObject> claims() {
            var claims = new TreeMap<String, JsonObject>();
            shared.client()
                    .list(
                            ListQuery.all(CLAIMS).in(namespace),
                            claim -> claims.put(Json.text(claim, "metadata", "name"), claim));
            return claims;
        }

        JsonObject claim(String name) {
            return shared.client().get(CLAIMS, key(name));
        }

        long retired() {
            return claims().values().stream()
                    .filter(claim ->
                            Json.text(claim, "metadata", "labels", RETIRED).equals("true"))
                    .count();
        }

        long volumes() {
            var found = new long[1];
            shared.client().list(ListQuery.all(VOLUMES), volume -> {
                if (Json.text(volume, "spec", "claimRef", "namespace").equals(namespace)) {
                    found[0]++;
                }
            });
            return found[0];
        }

        void delete(KindRef kind, String name) {
            shared.client().delete(kind, key(name), DeleteOptions.DEFAULT);
        }

        /** Removes a volume although a claim uses it, as an administrator does after the disk has failed. */
        void loseVolume(String member) {
            var volume = new ResourceKey("", Json.text(claim(member), "spec", "volumeName"));
            shared.client().delete(VOLUMES, volume, DeleteOptions.DEFAULT);
            shared.client()
                    .mergePatch(VOLUMES, volume, SharedCluster.object("{\"metadata\":{\"finalizers\":null}}"), "test");
            Await.until(
                    "the claim is lost",
                    () -> Json.text(claim(member), "status", "phase").equals("Lost"));
            EtcdAdmin.process(member).destroyForcibly(); // it could not write to the lost volume any more
        }

        private ResourceKey key(String name) {
            return new ResourceKey(namespace, name);
        }
    }
}
