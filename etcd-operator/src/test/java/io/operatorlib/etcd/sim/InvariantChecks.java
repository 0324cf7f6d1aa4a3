package io.operatorlib.etcd.sim;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.model.EtcdFlags;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.MemberRules;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.internal.SimCallers;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the operator's writes to Kubernetes: which pods and volumes it deletes, and from which record a cluster bootstraps.
 * {@link MemberRules} checks its requests to etcd, and {@link EtcdModel} the processes.
 */
final class InvariantChecks {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String GROUP = "etcd.database.coreos.com";

    private final SimCluster cluster;
    private final EtcdModel model;
    private final RolloutChecks rollouts;

    /** The tokens of restores that ended before they replaced the cluster. Their members never had clients. */
    private final Set<String> cancelled = new TreeSet<>();

    /** The UIDs of the EtcdClusters that neighbours have created. */
    private final Set<String> others = new TreeSet<>();

    /** The pods whose phase is final: they never run again. */
    private final Set<String> ended = new TreeSet<>();

    private Optional<String> restoring = Optional.empty();

    InvariantChecks(SimCluster cluster, EtcdModel model) {
        this.rollouts = new RolloutChecks(cluster, model);
        this.cluster = cluster;
        this.model = model;
        cluster.server().observe(this::check);
        model.begins(this::check);
    }

    /** The clusters in the order in which they formed, without those of cancelled restores and of other resources. */
    List<Long> clusters() {
        return cancelled.isEmpty() && others.isEmpty()
                ? model.clusters()
                : model.clusters().stream()
                        .filter(id -> !cancelled.contains(model.tokens().get(id)))
                        .filter(id -> others.stream()
                                .noneMatch(Objects.toString(model.tokens().get(id))::startsWith))
                        .toList();
    }

    private void followRestore(StoredRecord record) {
        String state = Json.text(record.annotations(), GROUP + "/restoration");
        // an attempt also ends when the next one begins, for example with a corrected spec
        String token = state.isEmpty() ? "" : Json.text(Json.parse(state), "token");
        restoring.filter(earlier -> !earlier.equals(token)).ifPresent(cancelled::add);
        restoring = Optional.of(state)
                .filter(text -> !text.isEmpty())
                .map(Json::parse)
                .filter(restore -> !restore.has("source"))
                .map(restore -> Json.text(restore, "token"));
    }

    private void check(LoggedRequest request) {
        String path = "/apis/" + GROUP + "/v1/namespaces/" + request.namespace() + "/" + request.resource() + "/"
                + request.name();
        if (request.made()
                && request.caller().equals(SimCallers.NEIGHBOUR.name())
                && !path.equals(TestCluster.CLUSTERS + "/" + TestCluster.NAME)) {
            cluster.get(path).map(Json::uid).ifPresent(others::add);
        }
        if (request.changed() && request.name().equals(TestCluster.NAME + "-latch")) {
            bootstrapRecord().ifPresent(this::followRestore);
        }
        if (request.resource().equals("pods")
                && request.changed()
                && !request.verb().equals("delete")) {
            var written = cluster.get(TestCluster.PODS + "/" + request.name());
            written.ifPresent(rollouts::remember);
            String phase = written.map(pod -> Json.text(pod, "status", "phase")).orElse("");
            ended.remove(request.name());
            if (phase.equals("Succeeded") || phase.equals("Failed")) {
                ended.add(request.name());
            }
        }
        boolean deletes = request.verb().equals("delete") && request.status() < 300 && cluster.isByOperator(request);
        if (request.resource().equals("pods") && request.status() < 300 && cluster.isByOperator(request)) {
            rollouts.check(request, members());
        }
        if (!deletes || !members().contains(request.name())) {
            return;
        }
        if (isReplaced(request.name())) {
            checkReplaced(request);
            return;
        }
        switch (request.resource()) {
            case "persistentvolumeclaims" ->
                model.violation("I13: the volume of the listed member " + request.name() + " was deleted");
            case "pods" -> checkPod(request.name());
            default -> {}
        }
    }

    /** Tells whether a member belongs to a cluster whose data another one has replaced, or is about to replace. */
    private boolean isReplaced(String name) {
        var clusters = clusters();
        return !members(clusters.get(clusters.size() - 1)).contains(name);
    }

    private void checkReplaced(LoggedRequest request) {
        var clusters = clusters();
        long newest = clusters.get(clusters.size() - 1);
        var members = members(newest);
        long served = model.servedWithin(RolloutChecks.SETTLED).stream()
                .filter(process -> members.contains(process.flags.name()))
                .count();
        if (served == 0 && model.leader(newest).isEmpty()) {
            model.violation("R3: " + request.name() + " was deleted, and the restored cluster does not serve");
            return;
        }
        int size = cluster.get(TestCluster.CLUSTERS + "/" + TestCluster.NAME)
                .map(etcd -> etcd.getAsJsonObject("spec").get("size").getAsInt())
                .orElse(0);
        if (request.resource().equals("persistentvolumeclaims") && served < size) {
            model.violation("R3: the volume " + request.name() + " was deleted before all restored members served");
        }
    }

    private void checkPod(String name) {
        if (cluster.get(TestCluster.CLAIMS + "/" + name).isEmpty()) {
            model.violation("I13: the pod of the listed member " + name + " was deleted, and its data with it");
        } else if (!hasStayingClaim(name) && !ended.contains(name) && !hasQuorumOnStayingClaims()) {
            model.violation("I13: the pod of " + name + " was deleted, and with it a claim that the quorum needs");
        } else if (bootstrapRecord().isPresent()
                && !bootstrapRecord().get().hasAnnotation("hibernating")
                && !ended.contains(name)
                && !rollouts.willDiffer(name)) {
            model.violation("I10: the pod of the listed member " + name + " was deleted without need");
        }
    }

    private boolean hasStayingClaim(String member) {
        return cluster.get(TestCluster.CLAIMS + "/" + member)
                .filter(claim ->
                        Json.text(claim, "metadata", "deletionTimestamp").isEmpty())
                .isPresent();
    }

    private boolean hasQuorumOnStayingClaims() {
        var clusters = clusters();
        var members = members(clusters.get(clusters.size() - 1));
        return members.stream().filter(this::hasStayingClaim).count() > members.size() / 2;
    }

    // if the resource has been deleted meanwhile, its bootstrap record may be gone, too
    private void check(EtcdFlags flags) {
        if (flags.token().startsWith(uid() + "-")) {
            boolean armed = bootstrapRecord()
                    .filter(bootstrapRecord ->
                            (bootstrapRecord.token().equals(flags.token()) && bootstrapRecord.hasAnnotation("armed"))
                                    || bootstrapRecord.isRestoring(flags.token()))
                    .isPresent();
            if (!armed && !cancelled.contains(flags.token())) {
                model.violation("I14: " + flags.name() + " bootstraps a cluster without an armed record");
            }
        }
    }

    /** Tells whether no resource has ever formed two clusters, apart from restores that never had clients. */
    boolean oneClusterEach() {
        var resources = new TreeSet<String>();
        return model.tokens().entrySet().stream()
                .filter(begun -> model.clusters().contains(begun.getKey()) && !cancelled.contains(begun.getValue()))
                .allMatch(begun -> resources.add(
                        begun.getValue().substring(0, begun.getValue().lastIndexOf('-'))));
    }

    /** The names in the member lists of all clusters. */
    Set<String> members() {
        var names = new TreeSet<String>();
        clusters().forEach(id -> names.addAll(members(id)));
        return names;
    }

    /** The names in the member list of a cluster. */
    Set<String> members(long clusterId) {
        var names = new TreeSet<String>();
        model.agreed(clusterId)
                .peers()
                .forEach(peer -> names.add(EtcdFlags.host(peer.peerUrl()).split("\\.")[0]));
        return names;
    }

    private record StoredRecord(String token, JsonObject annotations) {
        boolean hasAnnotation(String what) {
            return annotations.has(GROUP + "/" + what);
        }

        /** Tells whether an EtcdRestore starts a cluster with this token. */
        boolean isRestoring(String otherToken) {
            return hasAnnotation("restoration")
                    && annotations.get(GROUP + "/restoration").getAsString().contains("\"" + otherToken + "\"");
        }
    }

    /** The bootstrap record of the current resource. */
    private Optional<StoredRecord> bootstrapRecord() {
        return cluster.get(MAPS + "/" + TestCluster.NAME + "-latch")
                .filter(map -> Json.text(map, "metadata", "labels", GROUP + "/cluster-uid")
                        .equals(uid()))
                .map(map -> new StoredRecord(
                        map.getAsJsonObject("data").get("token").getAsString(),
                        Optional.ofNullable(map.getAsJsonObject("metadata").getAsJsonObject("annotations"))
                                .orElseGet(JsonObject::new)));
    }

    private String uid() {
        return cluster.get(TestCluster.CLUSTERS + "/" + TestCluster.NAME)
                .map(etcd -> etcd.getAsJsonObject("metadata").get("uid").getAsString())
                .orElse("gone");
    }
}
