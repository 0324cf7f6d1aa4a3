package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Texts;
import io.operatorlib.internal.pods.Findings.Finding;
import io.operatorlib.internal.pods.Findings.Issue;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares pods with their workload: pure functions. */
final class PodChecks {
    private static final String REVISION = "controller-revision-hash";
    private static final String HASH = "pod-template-hash";

    private PodChecks() {}

    /** The pods of a Deployment or DaemonSet that still run, although its counters leave them out. */
    static List<Finding> findStopping(JsonObject workload, List<JsonObject> selected) {
        List<JsonObject> pods = selected.stream()
                .filter(pod -> belongsTo(pod, workload)
                        && !List.of("Succeeded", "Failed").contains(Json.text(pod, "status", "phase")))
                .toList();
        Set<String> current = pods.stream()
                .filter(pod -> !Json.deleting(pod) && WorkloadProgress.replicas(workload) > 0)
                .map(PodChecks::revision)
                .collect(Collectors.toSet());
        // an evicted pod has nothing to do with the rollout, and stays as long as its node is lost
        Predicate<JsonObject> surplus =
                pod -> current.contains(revision(pod)) && Json.deleting(pod) && !holds(pod, "DisruptionTarget");
        return Stream.concat(
                        report(
                                pods,
                                pod -> !current.contains(revision(pod)),
                                Issue.FORMER_POD,
                                "former pods are still running"),
                        report(pods, surplus, Issue.SURPLUS_POD, "pods are still stopping"))
                .toList();
    }

    /** The pods that the controller of a StatefulSet waits for, fails to change, or takes for updated. */
    static List<Finding> findStuck(JsonObject set, List<JsonObject> selected) {
        var byName = new HashMap<String, JsonObject>();
        selected.stream()
                .filter(pod -> belongsTo(pod, set) && !Json.deleting(pod))
                .forEach(pod -> byName.put(name(pod), pod));
        List<JsonObject> pods =
                podNames(set).map(byName::get).filter(Objects::nonNull).toList();
        Set<String> exempt =
                podNames(set).limit(WorkloadProgress.partition(set)).collect(Collectors.toSet());
        String revision = Json.text(set, "status", "updateRevision");
        Predicate<JsonObject> broken = pod -> !revision.isEmpty()
                && !revision.equals(revision(pod))
                && !exempt.contains(name(pod))
                && !holds(pod, "Ready");
        return Stream.concat(
                        report(
                                pods,
                                broken,
                                Issue.STUCK_POD,
                                "Kubernetes waits for pods of an earlier spec that are not ready. Delete them if they do not start"),
                        // the controller stops at the first pod without a claim, so it would not create a later one
                        // again
                        report(
                                pods,
                                pod -> !hasIdentity(pod, set),
                                Issue.STUCK_POD,
                                "pods lack a claim template or the serviceName. Delete them one at a time, in this order"))
                .toList();
    }

    /** What the counters of a StatefulSet suggest if its pods cannot be read. */
    static String describeUnknown(JsonObject set) {
        String revision = Json.text(set, "status", "updateRevision");
        return revision.isEmpty()
                        || Json.number(0, set, "status", "updatedReplicas") >= Json.number(0, set, "status", "replicas")
                ? ""
                : ". If the rollout stops, delete the pods whose label " + REVISION + " is not " + revision
                        + ", one at a time, among "
                        + Texts.abbreviate(podNames(set).toList());
    }

    private static boolean hasIdentity(JsonObject pod, JsonObject set) {
        List<String> claims = Json.objects(pod, "spec", "volumes").stream()
                .map(volume -> Json.text(volume, "persistentVolumeClaim", "claimName"))
                .toList();
        return Json.text(pod, "spec", "subdomain").equals(Json.text(set, "spec", "serviceName"))
                && templates(set).stream().allMatch(template -> claims.contains(name(template) + "-" + name(pod)));
    }

    static List<JsonObject> templates(JsonObject set) {
        return Json.objects(set, "spec", "volumeClaimTemplates");
    }

    /** Limited by the pods that exist, because a user may ask for any number. */
    static Stream<String> podNames(JsonObject set) {
        long first = Json.number(0, set, "spec", "ordinals", "start");
        long count = Math.min(WorkloadProgress.replicas(set), Json.number(0, set, "status", "replicas") + Texts.NAMED);
        return Stream.iterate(first, ordinal -> ordinal + 1).limit(count).map(ordinal -> name(set) + "-" + ordinal);
    }

    /** Selectors may overlap. A ReplicaSet is named after its Deployment and the hash of the template. */
    static boolean belongsTo(JsonObject pod, JsonObject workload) {
        String replicaSet = name(workload) + "-" + Json.text(pod, "metadata", "labels", HASH);
        return Json.objects(pod, "metadata", "ownerReferences").stream()
                .anyMatch(owner -> Json.text(owner, "uid").equals(Json.uid(workload))
                        || Json.text(owner, "name").equals(replicaSet));
    }

    private static String revision(JsonObject pod) {
        return Json.text(pod, "metadata", "labels", REVISION) + Json.text(pod, "metadata", "labels", HASH);
    }

    private static boolean holds(JsonObject pod, String condition) {
        return WorkloadProgress.condition(Json.object(pod, "status"), condition, "True")
                .isPresent();
    }

    private static String name(JsonObject object) {
        return Json.text(object, "metadata", "name");
    }

    private static Stream<Finding> report(
            List<JsonObject> pods, Predicate<JsonObject> test, Issue type, String problem) {
        List<String> names = pods.stream().filter(test).map(PodChecks::name).toList();
        return names.isEmpty()
                ? Stream.empty()
                : Stream.of(new Finding(type, problem + ": " + Texts.abbreviate(names)));
    }
}
