package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import io.operatorlib.internal.steps.Step;
import java.util.List;

/**
 * What the pods and claims of one version of a workload show, and its counters do not.
 *
 * @param held the pods that have been adopted after a replacement, and are still {@linkplain HeldPods held}
 * @param enlargements the patches of the claims that request less than their templates
 */
public record Findings(List<Finding> all, List<JsonObject> held, List<Step> enlargements) {
    /** The reason of the Event and of the condition that tell what a user has to do for a rollout. */
    public static final String NEEDS_ACTION = "RolloutNeedsAction";

    public static final Findings NONE = of(List.of());

    /** What a finding means for the rollout. */
    public enum Issue {
        /** A pod of an earlier spec may still run. */
        FORMER_POD,
        /** A pod of the desired spec is stopping after a scale-down. */
        SURPLUS_POD,
        /** Kubernetes will not update a pod by itself. */
        STUCK_POD,
        /** A claim lacks something of its template. */
        OUTDATED_CLAIM,
        /** A claim is about to get the size of its template. */
        GROWING_CLAIM,
        UNKNOWN_PODS,
        UNKNOWN_CLAIMS
    }

    /** One fact, with a message for a condition. */
    public record Finding(Issue type, String message) {}

    /** Findings that call for no write. */
    static Findings of(List<Finding> all) {
        return new Findings(all, List.of(), List.of());
    }

    /** The messages of the findings of these types. */
    public List<String> messages(Issue... types) {
        return all.stream()
                .filter(finding -> List.of(types).contains(finding.type()))
                .map(Finding::message)
                .toList();
    }

    /** Tells whether something can end without a change of the workload. */
    boolean pending() {
        return !held.isEmpty()
                || !messages(
                                Issue.FORMER_POD,
                                Issue.SURPLUS_POD,
                                Issue.STUCK_POD,
                                Issue.OUTDATED_CLAIM,
                                Issue.GROWING_CLAIM)
                        .isEmpty();
    }
}
