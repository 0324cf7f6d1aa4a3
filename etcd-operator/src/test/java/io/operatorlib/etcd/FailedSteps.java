package io.operatorlib.etcd;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import java.util.function.UnaryOperator;

/** The outcome of a reconcile in which the API server has refused a write. */
public final class FailedSteps {
    private FailedSteps() {}

    /**
     * @param step adds the step that has failed to an empty plan
     * @param reason as the API server names it
     */
    public static Outcome.Failed of(UnaryOperator<Plan<Object>> step, String reason, String message) {
        var cause = switch (reason) {
            case "Forbidden" -> Outcome.Cause.FORBIDDEN;
            case "Invalid", "BadRequest" -> Outcome.Cause.INVALID;
            case "AlreadyExists" -> Outcome.Cause.ALREADY_EXISTS;
            case "Timeout", "InternalError" -> Outcome.Cause.UNAVAILABLE;
            default -> Outcome.Cause.OTHER;
        };
        return Outcome.Failed.of(step.apply(Plan.withoutStatus()), cause, reason, message);
    }

    /** The metadata of the object of such a step. */
    public static V1ObjectMeta named(String name) {
        return new V1ObjectMeta().name(name);
    }
}
