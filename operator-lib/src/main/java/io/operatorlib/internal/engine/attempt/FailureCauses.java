package io.operatorlib.internal.engine.attempt;

import io.operatorlib.Outcome;
import io.operatorlib.Outcome.Cause;
import io.operatorlib.internal.engine.observe.UndecodableException;
import io.operatorlib.internal.kube.ApiException;
import java.util.List;

/**
 * Derives the cause of a failure from its step and reason. The components of {@link Outcome.Failed} are texts, and users'
 * tests construct it, so the cause cannot be one more.
 */
public final class FailureCauses {
    /** The beginning of a step that runs an external action. */
    public static final String PERFORM = "Perform ";

    /** The beginning of a step that only tries a creation. */
    public static final String DRY_RUN = "DryRun ";

    private static final List<String> WRITES = List.of("Create ", "Apply ", "Patch ", "Delete ", "Generate ", DRY_RUN);

    private FailureCauses() {}

    /** The cause of a failure. */
    public static Cause of(String step, String reason, String message) {
        if (reason.equals(Failure.DEADLINE)) {
            return Cause.DEADLINE_EXCEEDED;
        }
        if (reason.equals(StepRefusedException.INCOMPLETE)) {
            return Cause.UNDECODABLE;
        }
        if (step.startsWith(PERFORM)) {
            return Cause.ACTION_FAILED;
        }
        if (step.equals(Failure.PLAN)) {
            return Cause.RECONCILER_FAILED;
        }
        return switch (reason) {
            case "Invalid" -> ApiException.namesImmutableField(message) ? Cause.IMMUTABLE : Cause.INVALID;
            case "BadRequest", "RequestEntityTooLarge" -> Cause.INVALID;
            case "AlreadyExists" -> Cause.ALREADY_EXISTS;
            case "KindNotServed", "CrdIncomplete" -> Cause.KIND_NOT_SERVED;
            case "NoReply",
                    "Unauthorized",
                    "TooManyRequests",
                    "InternalError",
                    "ServiceUnavailable",
                    "Timeout",
                    "ServerTimeout",
                    "Http401",
                    "Http408",
                    "Http429" -> Cause.UNAVAILABLE;
            case UndecodableException.UNDECODABLE,
                    UndecodableException.WATCH_FAILED,
                    Failure.UNKNOWN_FIELDS,
                    Failure.SPEC_PRUNED -> Cause.UNDECODABLE;
            case StepRefusedException.OTHER_NAMESPACE, StepRefusedException.UNSTABLE -> Cause.RECONCILER_FAILED;
            case "Conflict", StepRefusedException.REVERTED -> Cause.CONFLICT;
            case StepRefusedException.DELETING,
                    StepRefusedException.WAITING,
                    StepRefusedException.IN_DOUBT,
                    StepRefusedException.RECREATED,
                    StepRefusedException.MOVED -> Cause.OTHER;
            case "NotFound", "Http404", "MethodNotAllowed", "Failed" -> Cause.OTHER;
            case StepRefusedException.SECRET_LOST, StepRefusedException.REPLACING -> Cause.OTHER;
            case StepRefusedException.SECRET_TERMINATING, MissingAnswers.FAILED, MissingAnswers.PENDING -> Cause.OTHER;
            case StepRefusedException.SECRET_PROTECTED -> Cause.RECONCILER_FAILED;
            default -> unlisted(reason);
        };
    }

    private static Cause unlisted(String reason) {
        if (reason.startsWith("Http5")) {
            return Cause.UNAVAILABLE;
        }
        // otherwise it is the name of an exception, or a reason that an admission webhook has chosen
        return reason.endsWith("Exception") || reason.endsWith("Error") ? Cause.RECONCILER_FAILED : Cause.FORBIDDEN;
    }

    /** Tells whether a step creates an object whose kind and name begin with this text. */
    public static boolean creates(String step, String object) {
        return step.startsWith("Create " + object)
                || step.startsWith("Generate " + object)
                || step.startsWith(DRY_RUN + object);
    }

    /** Tells whether a step writes any object. */
    public static boolean writes(String step) {
        return WRITES.stream().anyMatch(step::startsWith);
    }

    /** Tells whether a step writes an object, given as its kind and name. */
    public static boolean writes(String step, String object) {
        return WRITES.stream().anyMatch(verb -> step.equals(verb + object));
    }
}
