package io.operatorlib.etcd.sim;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.model.ModelContainerRuntime;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The state of an etcd cluster in Kubernetes and in the model: complete, hibernated, or deleted. */
public final class ClusterState {
    private static final String RESOURCE = TestCluster.CLUSTERS + "/" + TestCluster.NAME;

    /** The label of pods that take snapshots, which are no members. */
    private static final String BACKUPS = "etcd-backup";

    private static final List<String> OWNED = List.of(
            "/api/v1/namespaces/default/configmaps",
            "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
            TestCluster.PODS,
            TestCluster.CLAIMS,
            TestCluster.VOLUMES);

    private final SimCluster cluster;
    private final EtcdModel model;
    private final ModelContainerRuntime runtime;
    private final InvariantChecks judge;

    ClusterState(SimCluster cluster, EtcdModel model, ModelContainerRuntime runtime, InvariantChecks judge) {
        this.cluster = cluster;
        this.model = model;
        this.runtime = runtime;
        this.judge = judge;
    }

    /** Tells whether the resource does not exist. */
    boolean gone() {
        return cluster.get(RESOURCE).isEmpty();
    }

    /** Tells whether neither the resource exists nor anything that was created for it. */
    boolean nothingIsLeft() {
        return gone()
                && OWNED.stream()
                        .allMatch(collection -> cluster.list(collection).isEmpty())
                && runtime.dataDirs().isEmpty()
                && model.running(_ -> true).isEmpty();
    }

    /** Tells whether there are no pods, and the data of all members is kept. */
    boolean isHibernated() {
        return names(TestCluster.PODS).isEmpty()
                && model.running(_ -> true).isEmpty()
                && names(TestCluster.CLAIMS).equals(listed())
                && runtime.dataDirs().size() == listed().size()
                && cluster.get(RESOURCE)
                        .filter(etcd -> SimCluster.holds(etcd, "Reconciled"))
                        .isPresent();
    }

    /** Tells whether so many members serve, and nothing else is left. */
    public boolean isComplete(int size, boolean persistent) {
        if (model.clusters().isEmpty()) {
            return false;
        }
        var leader = model.leader(newest());
        return leader.isPresent()
                && voters(leader.get()) == size
                && leader.get().applied().peers().size() == size
                // before the lists, which cost more: this is asked after each write
                && cluster.get(RESOURCE).filter(ClusterState::isReady).isPresent()
                && names(TestCluster.PODS).equals(listed())
                && membersVolumes().equals(persistent ? listed() : Set.of())
                && hasDataOf(size, retired());
    }

    /** The kept volume of a member that was given up before it ran may be empty. */
    private boolean hasDataOf(int members, Set<String> retired) {
        int others = runtime.dataDirs().size() - members;
        return others <= retired.size()
                && others >= retired.stream().filter(runtime::hasStarted).count();
    }

    /** Tells whether the volumes of all members have the declared size and class. */
    public boolean hasDeclaredVolumes() {
        var declared = Json.object(cluster.get(RESOURCE).orElseThrow(), "spec", "storage", "persistent");
        String storageClass = declared.has("storageClassName") ? Json.text(declared, "storageClassName") : "model";
        return membersVolumes().stream()
                .map(name -> cluster.get(TestCluster.CLAIMS + "/" + name).orElseThrow())
                .allMatch(claim ->
                        Json.text(claim, "status", "capacity", "storage").equals(Json.text(declared, "size"))
                                && Json.text(claim, "spec", "storageClassName").equals(storageClass));
    }

    /** The members whose claims were deleted, and still exist. */
    List<String> onTerminatingClaims() {
        return listed().stream()
                .filter(name -> cluster.get(TestCluster.CLAIMS + "/" + name)
                        .filter(claim -> !Json.text(claim, "metadata", "deletionTimestamp")
                                .isEmpty())
                        .isPresent())
                .toList();
    }

    /** Tells whether the status is that of the present spec. */
    boolean isObserved() {
        return cluster.get(RESOURCE)
                .filter(etcd -> Json.number(0, etcd, "status", "observedGeneration")
                        == Json.number(0, etcd, "metadata", "generation"))
                .isPresent();
    }

    /** Tells whether all members run this release, and agree on its version. */
    boolean runs(EtcdRelease release) {
        return model.running(newest()).stream()
                .allMatch(process ->
                        process.release.equals(release) && process.applied().minor() == release.minor());
    }

    /** Tells whether this member serves quorum reads. */
    boolean serves(String member) {
        return !model.running(process -> process.flags.name().equals(member) && model.canRead(process))
                .isEmpty();
    }

    /** Tells whether any member serves quorum reads. */
    boolean serves() {
        return !model.running(process -> process.applied().votes(process.id()) && model.canRead(process))
                .isEmpty();
    }

    /** A condition as {@code status reason: message}; empty if there is none. */
    public String condition(String type) {
        return cluster.get(RESOURCE).stream()
                .flatMap(etcd -> Json.objects(etcd, "status", "conditions").stream())
                .filter(condition -> Json.text(condition, "type").equals(type))
                .map(condition -> Json.text(condition, "status") + " " + Json.text(condition, "reason") + ": "
                        + Json.text(condition, "message"))
                .findFirst()
                .orElse("");
    }

    /** The names in the newest cluster's member list. */
    public Set<String> listed() {
        return model.clusters().isEmpty() ? Set.of() : judge.members(newest());
    }

    /** The ID of the cluster that formed last, unless its restore was cancelled. */
    public long newest() {
        var clusters = judge.clusters();
        return clusters.get(clusters.size() - 1);
    }

    private long voters(EtcdProcess leader) {
        return model.running(process -> leader.applied().votes(process.id()) && model.canRead(process))
                .size();
    }

    private Set<String> membersVolumes() {
        var names = names(TestCluster.CLAIMS);
        names.removeAll(retired());
        return names;
    }

    private Set<String> retired() {
        var names = new TreeSet<String>();
        cluster.list(TestCluster.CLAIMS).stream()
                .filter(claim -> claim.getAsJsonObject("metadata")
                        .getAsJsonObject("labels")
                        .has("etcd.database.coreos.com/retired"))
                .forEach(claim -> names.add(TestCluster.name(claim)));
        return names;
    }

    private Set<String> names(String collection) {
        var names = new TreeSet<String>();
        cluster.list(collection).stream()
                .filter(object -> !BACKUPS.equals(Json.text(object, "metadata", "labels", "app")))
                .forEach(object -> names.add(TestCluster.name(object)));
        return names;
    }

    private static boolean isReady(JsonObject etcd) {
        return SimCluster.holds(etcd, "Ready") && SimCluster.holds(etcd, "Reconciled");
    }
}
