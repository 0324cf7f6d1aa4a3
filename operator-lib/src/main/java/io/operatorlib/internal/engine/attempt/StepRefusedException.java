package io.operatorlib.internal.engine.attempt;

import io.operatorlib.Outcome.Cause;
import io.operatorlib.internal.steps.StepFailure;
import java.util.List;
import java.util.Set;

/** Thrown if the library itself refuses a step, because carrying it out would do damage. */
public final class StepRefusedException extends RuntimeException {
    /** An object with the desired name exists, and belongs to somebody else. */
    public static final String NOT_OWNED = "AlreadyExists";

    /** The desired object is not in the namespace of its owner. */
    public static final String OTHER_NAMESPACE = "OwnerInOtherNamespace";

    /** The desired object is another one in each plan. */
    public static final String UNSTABLE = "PlanNotStable";

    /** Another client changes the object back after each write. */
    public static final String REVERTED = "FieldConflict";

    /** The operator lacks a permission that its author has to declare, or room in a quota. */
    public static final String FORBIDDEN = "Forbidden";

    /** The API server refuses the change, and a replacement would lose data. */
    public static final String INVALID = "Invalid";

    /** A generated Secret, or one of its values, no longer exists. */
    public static final String SECRET_LOST = "SecretLost";
    /** The step would change or remove a generated value. */
    public static final String SECRET_PROTECTED = "SecretProtected";
    /** A generated Secret is being deleted. Later steps wait too, or they would start pods with its former values. */
    public static final String SECRET_TERMINATING = "SecretTerminating";

    /** An external object that may have had data no longer exists, or a claim that a Job may have filled. */
    public static final String OBJECT_LOST = "ObjectLost";
    /** An external object that may have data is not in the plan, and the resource has never applied it. */
    public static final String OBJECT_UNKNOWN = "ObjectUnknown";
    /** The records of the external objects do not fit into the annotations. */
    public static final String TOO_MANY_OBJECTS = "TooManyObjects";

    /** The object can be created only when its predecessor is gone. */
    public static final String REPLACING = "Replacing";

    /** The step cannot be taken back, and one that it depends on is not done. */
    public static final String WAITING = StepFailure.WAITING;

    /** The step cannot be taken back, and the observation may lack objects. */
    public static final String INCOMPLETE = "ObservationIncomplete";

    /** A child that the plan does not contain may or may not be this controller's to prune. */
    public static final String IN_DOUBT = "OwnershipInDoubt";

    /** The resource was restored or copied from another namespace, and nothing tells which. */
    public static final String MOVED = "NamespaceChanged";

    /** The resource meets the remembered values or the held children of an earlier one, and nothing tells whether it continues with that one's data. */
    public static final String RECREATED = "Recreated";

    /** The step would give a new child to a resource that is being deleted. */
    public static final String DELETING = "Deleting";

    private static final long serialVersionUID = 1;

    private final String reason;

    /** @param reason one of the constants */
    public StepRefusedException(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    /**
     * Refuses a step that cannot be taken back if the observation may lack objects.
     *
     * @param result what follows from the refusal, such as "the finalizer stays"
     * @param unknown why objects may be missing
     */
    public static void checkObserved(String result, List<String> unknown) {
        if (!unknown.isEmpty()) {
            throw new StepRefusedException(INCOMPLETE, result + ", because " + unknown.get(0));
        }
    }

    /** Tells whether an exception only delays its step, so that the step waits and has not failed. */
    public static boolean onlyDelays(Exception why) {
        return why instanceof KindNotServedException
                || (why instanceof StepRefusedException refused && refused.heldBack());
    }

    /** Tells whether the step is only delayed, so that later steps which add objects need not wait for it. */
    public boolean heldBack() {
        return Set.of(UNSTABLE, REVERTED, REPLACING, WAITING, INCOMPLETE, IN_DOUBT)
                .contains(reason);
    }

    /** The kind of failure that the refusal is. */
    Cause cause() {
        return switch (reason) {
            case NOT_OWNED -> Cause.ALREADY_EXISTS;
            case OTHER_NAMESPACE, UNSTABLE, SECRET_PROTECTED -> Cause.RECONCILER_FAILED;
            case REVERTED -> Cause.CONFLICT;
            case INVALID -> Cause.IMMUTABLE;
            case FORBIDDEN -> Cause.FORBIDDEN;
            case INCOMPLETE -> Cause.UNDECODABLE;
            default -> Cause.OTHER;
        };
    }

    /** The reason for the condition {@code Reconciled}. */
    public String reason() {
        return reason;
    }
}
