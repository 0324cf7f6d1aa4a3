package io.operatorlib.etcd.sim;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks how the operator changes members: one at a time, and the leader only after it has handed over its leadership. {@link
 * EtcdModel} checks that no member skips a minor version.
 */
final class RolloutChecks {
    /** Longer than the time between the operator's observation and its next write, in which it cannot notice a change. */
    static final Duration SETTLED = Duration.ofSeconds(5);

    private static final String TEMPLATE = "etcd.database.coreos.com/template";

    private final SimCluster cluster;
    private final EtcdModel model;

    /** The members that the operator has taken down, with the process that ran then. */
    private final Map<String, EtcdProcess> changed = new TreeMap<>();

    /** The last pod of each member. A pod without a node is gone as soon as it is deleted. */
    private final Map<String, JsonObject> lastPods = new TreeMap<>();

    /** The last requested restart; a plan for it may still run when the request is removed. */
    private Instant restartAt = Instant.MIN;

    RolloutChecks(SimCluster cluster, EtcdModel model) {
        this.cluster = cluster;
        this.model = model;
    }

    void remember(JsonObject pod) {
        lastPods.put(TestCluster.name(pod), pod);
    }

    /** Tells whether the next pod of a member on a volume will differ from its last one. */
    boolean willDiffer(String member) {
        var pod = annotation(
                cluster.get(TestCluster.PODS + "/" + member).or(() -> Optional.ofNullable(lastPods.get(member))));
        var claim = annotation(cluster.get(TestCluster.CLAIMS + "/" + member));
        boolean hasRestored = cluster.get(TestCluster.PODS + "/" + member)
                .filter(found -> !Json.objects(found, "spec", "initContainers").isEmpty())
                .isPresent();
        return pod.isPresent()
                && claim.isPresent()
                && (!pod.equals(claim)
                        || hasRestored
                        || closesPeerPort(member)
                        || canStartEmpty(member)
                        || isToRestart(member));
    }

    /** Tells whether the pod of a member is older than a restart that the user has requested. */
    private boolean isToRestart(String member) {
        cluster.get(TestCluster.CLUSTERS + "/" + TestCluster.NAME)
                .map(etcd -> Json.text(etcd, "spec", "maintenance", "requests", "restartAt"))
                .filter(time -> !time.isEmpty())
                .map(Instant::parse)
                .filter(time -> !time.isAfter(model.wallClock()))
                .ifPresent(time -> restartAt = time);
        return cluster.get(TestCluster.PODS + "/" + member)
                .filter(pod -> !Instant.parse(Json.text(pod, "metadata", "creationTimestamp"))
                        .isAfter(restartAt))
                .isPresent();
    }

    /** Tells whether the pod of a member keeps the flags of its first start, with which it would start on a wiped volume. */
    private boolean canStartEmpty(String member) {
        return cluster.get(TestCluster.PODS + "/" + member)
                .filter(pod -> Json.text(pod, "metadata", "annotations", "etcd.database.coreos.com/join-state")
                        .isEmpty())
                .isPresent();
    }

    /** Tells whether the pod of a member has TLS, and a peer port that applications can use. */
    private boolean closesPeerPort(String member) {
        return cluster.get(TestCluster.PODS + "/" + member)
                .filter(pod -> pod.toString().contains("--peer-cert-file"))
                .filter(pod -> Json.text(pod, "metadata", "annotations", "etcd.database.coreos.com/peer-port")
                        .isEmpty())
                .isPresent();
    }

    /**
     * Checks a write of the operator to a pod.
     *
     * @param members the names in the member lists
     */
    void check(LoggedRequest request, Set<String> members) {
        changed.keySet().retainAll(members);
        changed.values().removeIf(this::isReplaced);
        var process = model.running(running -> running.flags.name().equals(request.name())).stream()
                .findFirst();
        boolean takesDown = request.verb().equals("delete")
                ? willDiffer(request.name())
                : request.verb().equals("patch") && imageDiffers(request.name());
        if (!takesDown || process.isEmpty()) {
            return;
        }
        // the member of a restore has a cluster of its own
        boolean another = changed.values().stream()
                .anyMatch(down -> down.dir.clusterId() == process.get().dir.clusterId());
        if (model.canRead(process.get()) && !changed.containsKey(request.name()) && another) {
            model.violation(
                    "R1: " + request.name() + " was taken down before these had come back: " + changed.keySet());
        }
        // a member of the cluster that a restore has just replaced may still run, and cannot take over
        var voters = process.get().applied();
        boolean others = !model.running(
                        running -> running != process.get() && serves(running) && voters.votes(running.id()))
                .isEmpty();
        // a member that stands still takes itself for the leader after the others have elected a new one
        if (others && model.canRead(process.get()) && model.leadsFor(process.get(), SETTLED)) {
            model.violation("R2: " + request.name() + " was taken down while it was the leader");
        }
        changed.putIfAbsent(request.name(), process.get());
    }

    private boolean serves(EtcdProcess process) {
        return process.applied().votes(process.id()) && model.canRead(process);
    }

    private boolean isReplaced(EtcdProcess former) {
        return model.servedWithin(SETTLED).stream()
                .anyMatch(later -> later != former && later.flags.name().equals(former.flags.name()));
    }

    private static Optional<String> annotation(Optional<JsonObject> object) {
        return object.map(json -> json.getAsJsonObject("metadata").getAsJsonObject("annotations"))
                .map(annotations -> annotations.get(TEMPLATE))
                .map(JsonElement::getAsString);
    }

    private boolean imageDiffers(String name) {
        return cluster.get(TestCluster.PODS + "/" + name)
                .filter(pod -> !image(pod, "spec", "containers").equals(image(pod, "status", "containerStatuses")))
                .isPresent();
    }

    private static String image(JsonObject pod, String part, String list) {
        return Json.objects(pod, part, list).stream()
                .map(container -> Json.text(container, "image"))
                .findFirst()
                .orElse("");
    }
}
