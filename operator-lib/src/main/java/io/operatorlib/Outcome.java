package io.operatorlib;

import io.operatorlib.internal.engine.attempt.FailureCauses;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import java.time.Instant;
import java.util.Set;

/** What became of the last plan for a resource. */
public sealed interface Outcome {

    /** There was none yet: this is the first observation since the operator started. */
    record None() implements Outcome {}

    /** Every step was carried out, or there was nothing to do. */
    record Done() implements Outcome {}

    /** The kinds of failure. Later releases may add some, so a switch needs a default. */
    enum Cause {
        /** The API server finds the object invalid. */
        INVALID,
        /** The step would change an immutable field. Only a new object can have the desired value. */
        IMMUTABLE,
        /** A permission is missing, or a quota, a policy or an admission webhook refuses the object. */
        FORBIDDEN,
        /** An object with this name exists, and is not this resource's to create or change. */
        ALREADY_EXISTS,
        /** Another client writes the same fields. */
        CONFLICT,
        /** The CRD of the object is not installed, or not complete. */
        KIND_NOT_SERVED,
        /** The API server did not answer, is overloaded or has failed. The next attempt may succeed. */
        UNAVAILABLE,
        /** An external action has failed or was rejected. */
        ACTION_FAILED,
        /** The reconciler has thrown an exception, or has planned something that cannot work. */
        RECONCILER_FAILED,
        /** The resource, or an object that belongs to its observation, cannot be read. */
        UNDECODABLE,
        /** The reconcile or an action took too long. */
        DEADLINE_EXCEEDED,
        /** None of the others; the reason and the message tell more. */
        OTHER
    }

    /**
     * A step failed, and the steps after it were not tried. A plan that has only stopped is {@link #waiting()}.
     *
     * <pre>{@code
     * boolean replace = seen.lastOutcome() instanceof Outcome.Failed failed
     *         && failed.cause() == Outcome.Cause.IMMUTABLE
     *         && failed.concerns("Job", "import");
     * }</pre>
     *
     * @param step the step, as it prints
     * @param reason one word in CamelCase: the API's reason ({@code Forbidden}, {@code Invalid}, {@code Conflict}, …),
     *     or the action's
     * @param message for people
     * @param since when this step first failed with this reason, with no success since
     * @param times how often in a row
     */
    record Failed(String step, String reason, String message, Instant since, int times) implements Outcome {
        private static final Set<String> REFUSALS = Set.of("Forbidden", "Invalid", "BadRequest");

        /** The kind of this failure. */
        public Cause cause() {
            return FailureCauses.of(step, reason, message);
        }

        /**
         * Tells whether nothing was refused, and the plan has only stopped to wait, as for {@link Plan#applyAndWait}. The other methods
         * then describe the awaited step. A plan also waits for a Job that has failed: see {@link Rollout#failed()}.
         */
        public boolean waiting() {
            return reason.equals(StepRefusedException.WAITING);
        }

        /** Tells whether the failed step creates, generates, applies, patches or deletes an object. */
        public boolean writes() {
            return FailureCauses.writes(step);
        }

        /** Tells whether the failed step is a {@code create}, its {@linkplain #dryRun() dry run}, or a {@code generate}. */
        public boolean creates() {
            return FailureCauses.creates(step, "");
        }

        /** Like {@link #creates()}, for an object of this kind with any name. */
        public boolean creates(String kind) {
            return FailureCauses.creates(step, kind + " ");
        }

        /** Tells whether the failed step writes the object of this kind, for example {@code Job}, and this name. */
        public boolean concerns(String kind, String name) {
            return FailureCauses.writes(step, kind + " " + name);
        }

        /** Tells whether the failed step is a {@link Plan#dryRun}. The other methods answer as for the creation itself. */
        public boolean dryRun() {
            return step.startsWith(FailureCauses.DRY_RUN);
        }

        /** Tells whether the failed step runs this action. */
        public boolean concerns(ExternalAction action) {
            return step.equals(FailureCauses.PERFORM + action);
        }

        /**
         * Tells whether the API server or one of its admission webhooks refused an object, and would refuse it again: a user
         * has to change the resource, a policy, or the operator's permissions.
         */
        public boolean refused() {
            return REFUSALS.contains(reason) || cause() == Cause.FORBIDDEN;
        }
    }
}
