package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.pods.Findings.Issue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How far the controller of a workload has come with the stored spec.
 *
 * @param message for a condition
 * @param needs what a user has to do; the message includes it
 */
public record WorkloadProgress(State state, String message, List<String> needs) {
    public static final WorkloadProgress NOT_BEGUN = underWay("waiting for the desired spec to take effect");
    public static final WorkloadProgress SUCCEEDED = new WorkloadProgress(State.COMPLETE, "succeeded");

    /** Whether the workload has reached its spec. */
    public enum State {
        UNDER_WAY,
        COMPLETE,
        FAILED
    }

    private WorkloadProgress(State state, String message) {
        this(state, message, List.of());
    }

    public boolean complete() {
        return state == State.COMPLETE;
    }

    /** Corrects what the counters say by the pods and claims. A claim holds nothing up, because its pod serves. */
    public WorkloadProgress with(Findings findings, boolean autoscaled) {
        List<String> pods = autoscaled
                ? findings.messages(Issue.STUCK_POD, Issue.FORMER_POD)
                : findings.messages(Issue.STUCK_POD, Issue.FORMER_POD, Issue.SURPLUS_POD);
        var parts = new ArrayList<>(List.of(message));
        parts.addAll(pods);
        parts.addAll(
                findings.messages(Issue.OUTDATED_CLAIM, Issue.GROWING_CLAIM, Issue.UNKNOWN_PODS, Issue.UNKNOWN_CLAIMS));
        return new WorkloadProgress(
                complete() && !pods.isEmpty() ? State.UNDER_WAY : state,
                String.join("; ", parts),
                findings.messages(Issue.STUCK_POD, Issue.OUTDATED_CLAIM));
    }

    WorkloadProgress needing(String action) {
        return new WorkloadProgress(state, action, List.of(action));
    }

    /** Reads the status of a Deployment, StatefulSet, DaemonSet or Job. */
    public static WorkloadProgress of(String kind, JsonObject workload) {
        JsonObject status = Json.object(workload, "status");
        if (kind.equals("Job")) {
            return ofJob(status);
        }
        if (Json.deleting(workload) || behind(workload)) {
            return NOT_BEGUN;
        }
        if (kind.equals("DaemonSet")) {
            return ofPods(
                    Json.number(0, status, "desiredNumberScheduled"),
                    Json.number(0, status, "currentNumberScheduled"),
                    Json.number(0, status, "updatedNumberScheduled"),
                    Json.number(0, status, "numberAvailable"));
        }
        WorkloadProgress pods = ofPods(
                replicas(workload),
                Json.number(0, status, "replicas"),
                Json.number(0, status, "updatedReplicas") + partition(workload),
                Json.number(0, status, "availableReplicas"));
        boolean overdue = condition(status, "Progressing", "False")
                .filter(progressing -> Json.text(progressing, "reason").equals("ProgressDeadlineExceeded"))
                .isPresent();
        return overdue && pods.state() != State.COMPLETE
                ? new WorkloadProgress(State.FAILED, "the progress deadline has passed; " + pods.message())
                : pods;
    }

    /** The same for a model. It is asked in each reconcile, so a Deployment's pod template and managed fields are not encoded. */
    public static WorkloadProgress of(String kind, KubernetesObject workload) {
        KubernetesObject counters = workload instanceof V1Deployment whole && whole.getSpec() != null
                ? new V1Deployment()
                        .metadata(new V1ObjectMeta()
                                .generation(workload.getMetadata().getGeneration())
                                .deletionTimestamp(workload.getMetadata().getDeletionTimestamp()))
                        .spec(new V1DeploymentSpec().replicas(whole.getSpec().getReplicas()))
                        .status(whole.getStatus())
                : workload;
        return of(kind, Codec.SHARED.encodeObject(counters));
    }

    /** Tells whether the controller of a workload reports that pods of an earlier template are left. */
    public static boolean rolling(String kind, JsonObject workload) {
        if (Json.number(0, workload, "status", "observedGeneration") == 0
                || Json.number(0, workload, "metadata", "generation") == 1) {
            return false;
        }
        if (behind(workload)) {
            return true;
        }
        JsonObject status = Json.object(workload, "status");
        JsonObject strategy = Json.object(workload, "spec", "updateStrategy");
        // with a partition, OnDelete or a pause, the user decides how far a rollout goes
        if (Json.text(strategy, "type").equals("OnDelete")
                || partition(workload) > 0
                || Json.flag(workload, "spec", "paused")) {
            return false;
        }
        return switch (kind) {
            case "Deployment" ->
                Json.objects(status, "conditions").stream()
                        .anyMatch(condition -> Json.text(condition, "type").equals("Progressing")
                                && !Json.text(condition, "reason").equals("NewReplicaSetAvailable"));
            case "StatefulSet" ->
                !Json.text(status, "currentRevision").isEmpty()
                        && !Json.text(status, "currentRevision").equals(Json.text(status, "updateRevision"));
            default ->
                Json.number(0, status, "updatedNumberScheduled") < Json.number(0, status, "currentNumberScheduled");
        };
    }

    /** Tells whether the status is about an earlier spec. */
    public static boolean behind(JsonObject object) {
        return Json.number(0, object, "status", "observedGeneration")
                < Json.number(0, object, "metadata", "generation");
    }

    public static long replicas(JsonObject workload) {
        return Json.number(1, workload, "spec", "replicas");
    }

    /** The number of pods that the spec of a StatefulSet leaves as they are. */
    static long partition(JsonObject workload) {
        return Json.number(0, workload, "spec", "updateStrategy", "rollingUpdate", "partition");
    }

    private static WorkloadProgress ofPods(long desired, long existing, long updated, long available) {
        if (updated < desired) {
            return underWay(updated + " of " + desired + " pods are updated");
        }
        if (existing > desired) {
            return underWay("former pods are still running: " + (existing - desired)
                    + (available < existing ? "; pods that are not available: " + (existing - available) : ""));
        }
        return new WorkloadProgress(
                available < desired ? State.UNDER_WAY : State.COMPLETE,
                available + " of " + desired + " pods are available");
    }

    private static WorkloadProgress ofJob(JsonObject status) {
        if (condition(status, "Complete", "True").isPresent()) {
            return SUCCEEDED;
        }
        return condition(status, "Failed", "True")
                .map(failed -> new WorkloadProgress(
                        State.FAILED,
                        "failed with " + Json.text(failed, "reason") + "; delete the Job to run it again"))
                .orElseGet(() -> underWay("running"));
    }

    static Optional<JsonObject> condition(JsonObject status, String type, String value) {
        return Json.objects(status, "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type)
                        && Json.text(condition, "status").equals(value))
                .findFirst();
    }

    public static WorkloadProgress underWay(String message) {
        return new WorkloadProgress(State.UNDER_WAY, message);
    }
}
