package io.operatorlib.etcd.sim.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.model.AppliedState;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** The ways in which a simulated cluster goes and comes back, and the check that it is still the same one. */
final class Comeback {
    static final String CORE = "/api/v1/namespaces/default/";
    static final String GROUP = "/apis/etcd.database.coreos.com/v1/namespaces/default/";
    static final String RESOURCE = TestCluster.CLUSTERS + "/" + TestCluster.NAME;
    static final String CLAIMS = CORE + "persistentvolumeclaims";
    static final String CRON_JOBS = "/apis/batch/v1/namespaces/default/cronjobs";
    private static final String VOLUMES = "/api/v1/persistentvolumes";

    /** In the order in which Velero restores them. */
    private static final List<String> COLLECTIONS = List.of(
            CLAIMS,
            CORE + "serviceaccounts",
            CORE + "secrets",
            CORE + "configmaps",
            TestCluster.PODS,
            CORE + "services",
            CRON_JOBS,
            GROUP + "etcdbackups",
            TestCluster.CLUSTERS,
            GROUP + "etcdrestores",
            "/apis/policy/v1/namespaces/default/poddisruptionbudgets");

    final Sim sim;
    final TestCluster cluster;
    final SimCluster kubernetes;
    private List<Long> members = List.of();
    private Map<String, String> keys = Map.of();
    private int clusters;

    Comeback(Sim sim, TestCluster cluster) {
        this.sim = sim;
        this.cluster = cluster;
        this.kubernetes = cluster.kubernetes();
        kubernetes.collectGarbage();
        cluster.withStorage();
    }

    /** Waits until the operator has nothing left to write, and notes what must survive. */
    void settles() {
        await("it is complete", () -> cluster.isComplete() && isNoted());
        members = memberIds();
        keys = new TreeMap<>(agreed().keys());
        clusters = cluster.model().clusters().size();
    }

    private boolean isNoted() {
        var resource = resource();
        return !Json.object(resource, "spec", "storage").has("persistent")
                || Json.text(resource, "metadata", "annotations", Annotations.CLUSTER_ID)
                        .equals(Json.text(resource, "status", "clusterId"));
    }

    private AppliedState agreed() {
        var all = cluster.model().clusters();
        return cluster.model().agreed(all.get(all.size() - 1));
    }

    private List<Long> memberIds() {
        return agreed().peers().stream().map(AppliedState.Peer::id).sorted().toList();
    }

    void await(String what, BooleanSupplier holds) {
        sim.eventually(TestCluster.CONVERGED, what, holds);
    }

    JsonObject resource() {
        return kubernetes.get(RESOURCE).orElseThrow();
    }

    void edit(String spec) {
        long generation =
                Json.number(0, kubernetes.patch(RESOURCE, "{\"spec\":" + spec + "}"), "metadata", "generation");
        await("the edit is seen", () -> Json.number(0, resource(), "status", "observedGeneration") == generation);
    }

    void retain() {
        edit("{\"storage\":{\"persistent\":{\"retention\":\"Retain\"}}}");
    }

    /**
     * Deletes the EtcdCluster, and returns its manifest as it is in git.
     *
     * @param finalizers those of the garbage collector
     */
    JsonObject delete(String... finalizers) {
        var manifest = copy(resource());
        manifest.getAsJsonObject("metadata").remove("annotations");
        manifest.getAsJsonObject("metadata").remove("finalizers");
        var all = new ArrayList<>(List.of(finalizers));
        Json.list(resource(), "metadata", "finalizers").forEach(name -> all.add(name.getAsString()));
        kubernetes.patch(RESOURCE, "{\"metadata\":{\"finalizers\":" + Json.array(all) + "}}");
        kubernetes.delete(RESOURCE);
        await("it is deleted", () -> kubernetes.get(RESOURCE).isEmpty());
        return manifest;
    }

    /** Deletes the EtcdCluster and waits for the garbage collector. Returns its manifest as it is in git. */
    JsonObject loseAllButVolumes() {
        var manifest = delete();
        await("the pods are gone", () -> kubernetes.list(TestCluster.PODS).isEmpty());
        return manifest;
    }

    /** Deletes all objects of the namespace and keeps the disks. Returns the objects as a backup tool creates them again. */
    List<JsonObject> loseNamespace() {
        var saved = new ArrayList<JsonObject>();
        var paths = new ArrayList<String>();
        for (String collection : COLLECTIONS) {
            for (var object :
                    kubernetes.get(collection).isPresent() ? kubernetes.list(collection) : List.<JsonObject>of()) {
                String path = collection + "/" + TestCluster.name(object);
                if (Set.of("kubernetes", "default", "kube-root-ca.crt").contains(TestCluster.name(object))) {
                    continue; // of Kubernetes itself
                }
                saved.add(copy(kubernetes.get(path).orElseThrow()));
                paths.add(collection.startsWith(GROUP) ? 0 : paths.size(), path);
            }
        }
        patchVolumes("{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");
        paths.stream().filter(path -> path.startsWith(GROUP)).forEach(kubernetes::delete);
        sim.pass(Duration.ofSeconds(10)); // a namespace that is being deleted takes no new objects; this one would
        paths.forEach(kubernetes::delete);
        await(
                "all is gone",
                () -> paths.stream().allMatch(path -> kubernetes.get(path).isEmpty()));
        patchVolumes("{\"spec\":{\"claimRef\":{\"uid\":null,\"resourceVersion\":null}}}");
        return saved;
    }

    private void patchVolumes(String patch) {
        kubernetes.list(VOLUMES).forEach(volume -> kubernetes.patch(VOLUMES + "/" + TestCluster.name(volume), patch));
    }

    private static JsonObject copy(JsonObject object) {
        var copy = object.deepCopy();
        copy.remove("status");
        copy.getAsJsonObject("metadata")
                .keySet()
                .retainAll(Set.of("name", "namespace", "labels", "annotations", "finalizers"));
        Json.object(copy, "metadata", "annotations").keySet().removeIf(key -> key.startsWith("pv.kubernetes.io/"));
        var spec = Json.object(copy, "spec");
        spec.remove("nodeName");
        if (!Json.text(spec, "clusterIP").equals("None")) {
            spec.keySet().removeAll(Set.of("clusterIP", "clusterIPs"));
        }
        return copy;
    }

    /** Creates objects, except those that exist by now. */
    void restore(List<JsonObject> objects, Duration between) {
        for (var object : objects) {
            String plural = kind(object).toLowerCase(Locale.ROOT) + "s";
            String collection = COLLECTIONS.stream()
                    .filter(path -> path.endsWith("/" + plural))
                    .findFirst()
                    .orElseThrow();
            if (kubernetes.get(collection + "/" + TestCluster.name(object)).isEmpty()) {
                kubernetes.create(object);
            }
            if (!between.isZero()) {
                sim.pass(between);
            }
        }
    }

    static String kind(JsonObject object) {
        return Json.text(object, "kind");
    }

    /** Waits until the new EtcdCluster manages the same members, with their keys. */
    void isBack() {
        await("it is back", cluster::isComplete);
        assertThat(cluster.model().clusters())
                .as("no other cluster has started")
                .hasSize(clusters);
        assertThat(memberIds()).isEqualTo(members);
        assertThat(agreed().keys()).containsAllEntriesOf(keys);
        String uid = Json.uid(resource());
        assertThat(kubernetes.list(TestCluster.PODS))
                .allSatisfy(pod -> assertThat(owners(pod)).containsExactly(uid));
        assertThat(services())
                .hasSize(2)
                .allSatisfy(service -> assertThat(Json.text(service, "spec", "selector", Labels.CLUSTER_UID))
                        .isEqualTo(uid));
    }

    List<JsonObject> services() {
        return kubernetes.list(CORE + "services").stream()
                .filter(service -> TestCluster.name(service).startsWith(TestCluster.NAME))
                .toList();
    }

    static List<String> owners(JsonObject object) {
        return Json.objects(object, "metadata", "ownerReferences").stream()
                .map(owner -> Json.text(owner, "uid"))
                .toList();
    }

    /** The processes of the members. */
    List<EtcdProcess> processes() {
        return cluster.model().running(_ -> true);
    }

    /** Waits for the question, and runs the command of the answer that begins with these words. */
    void answer(String choice) {
        await("it asks", () -> cluster.state().condition("Ready").startsWith("False EarlierData"));
        var command = Pattern.compile(choice + ".*? --overwrite (\\S+)=([-0-9a-f]+)")
                .matcher(cluster.state().condition("Ready"));
        assertThat(command.find()).as(cluster.state().condition("Ready")).isTrue();
        kubernetes.patch(
                RESOURCE,
                "{\"metadata\":{\"annotations\":{\"" + command.group(1) + "\":\"" + command.group(2) + "\"}}}");
    }
}
