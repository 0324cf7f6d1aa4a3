package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Optional;

/**
 * How far the controller of a workload has come with the stored spec.
 *
 * @param message for a condition
 */
public record WorkloadProgress(State state, String message) {
    public static final WorkloadProgress NOT_BEGUN = underWay("waiting for the desired spec to take effect");
    public static final WorkloadProgress SUCCEEDED = new WorkloadProgress(State.COMPLETE, "succeeded");

    /** Whether the workload has reached its spec. */
    public enum State {
        UNDER_WAY,
        COMPLETE,
        FAILED
    }

    /** Reads the status of a Deployment, StatefulSet, DaemonSet or Job. */
    public static WorkloadProgress of(String kind, JsonObject workload) {
        JsonObject status = Json.object(workload, "status");
        if (kind.equals("Job")) {
            return ofJob(status);
        }
        if (!Json.text(workload, "metadata", "deletionTimestamp").isEmpty()
                || Json.number(0, status, "observedGeneration") < Json.number(0, workload, "metadata", "generation")) {
            return NOT_BEGUN;
        }
        if (kind.equals("DaemonSet")) {
            return ofPods(
                    Json.number(0, status, "desiredNumberScheduled"),
                    Json.number(0, status, "currentNumberScheduled"),
                    Json.number(0, status, "updatedNumberScheduled"),
                    Json.number(0, status, "numberAvailable"));
        }
        // the spec of a StatefulSet leaves the pods below its partition as they are
        long exempt = Json.number(0, workload, "spec", "updateStrategy", "rollingUpdate", "partition");
        WorkloadProgress pods = ofPods(
                Json.number(1, workload, "spec", "replicas"),
                Json.number(0, status, "replicas"),
                Json.number(0, status, "updatedReplicas") + exempt,
                Json.number(0, status, "availableReplicas"));
        boolean overdue = condition(status, "Progressing", "False")
                .filter(progressing -> Json.text(progressing, "reason").equals("ProgressDeadlineExceeded"))
                .isPresent();
        return overdue && pods.state() != State.COMPLETE
                ? new WorkloadProgress(State.FAILED, "the progress deadline has passed; " + pods.message())
                : pods;
    }

    private static WorkloadProgress ofPods(long desired, long existing, long updated, long available) {
        if (updated < desired) {
            return underWay(updated + " of " + desired + " pods are updated");
        }
        if (existing > desired) {
            return underWay("former pods are still running: " + (existing - desired));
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

    private static Optional<JsonObject> condition(JsonObject status, String type, String value) {
        return Json.objects(status, "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type)
                        && Json.text(condition, "status").equals(value))
                .findFirst();
    }

    private static WorkloadProgress underWay(String message) {
        return new WorkloadProgress(State.UNDER_WAY, message);
    }
}
