package io.operatorlib;

import io.operatorlib.internal.steps.KindsOfClasses;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepFailure;
import io.operatorlib.internal.steps.StepName;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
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
     */
    final class Failed implements Outcome {
        private static final Set<String> REFUSALS = Set.of("Forbidden", "Invalid", "BadRequest");

        private final StepFailure failure;
        private final Instant since;
        private final int times;

        Failed(StepFailure failure, Instant since, int times) {
            this.failure = failure;
            this.since = since;
            this.times = times;
        }

        /**
         * The first failure of a step, for {@link Observed.Builder#lastOutcome} in a unit test.
         *
         * <pre>{@code
         * Outcome.Failed.of(Plan.withoutStatus().apply(service), Outcome.Cause.FORBIDDEN, "Forbidden", "exceeded quota")
         * }</pre>
         *
         * @param step a plan with only the step that has failed; without a step, the reconciler itself has failed
         * @param reason {@code Waiting} for a plan that is only {@linkplain #waiting() waiting}
         * @throws IllegalArgumentException if the plan has several steps
         */
        public static Failed of(Plan<?> step, Cause cause, String reason, String message) {
            List<Step> steps = step.steps();
            if (steps.size() > 1
                    || steps.stream()
                            .anyMatch(only -> only instanceof Step.Independent || only instanceof Step.Together)) {
                throw new IllegalArgumentException(
                        "pass a plan with only the step that has failed, and outside any independent part");
            }
            StepName name = steps.isEmpty() ? StepName.PLAN : steps.get(0).name(new KindsOfClasses());
            return new Failed(new StepFailure(name, cause, reason, message, /* alone= */ true), Instant.EPOCH, 1);
        }

        /** The same failure after it has happened several times in a row, for a unit test. */
        public Failed repeated(int count, Instant first) {
            return new Failed(failure, first, count);
        }

        /** The step as it prints, such as {@code Apply Service hello}. */
        public String step() {
            return failure.step().text();
        }

        /** One word in CamelCase: the API's reason ({@code Forbidden}, {@code Invalid}, {@code Conflict}, …), or the action's. */
        public String reason() {
            return failure.reason();
        }

        /** The message, for people. */
        public String message() {
            return failure.message();
        }

        /** When this step first failed with this reason, with no success since. */
        public Instant since() {
            return since;
        }

        /** How often the step has failed in a row. */
        public int times() {
            return times;
        }

        /** The kind of this failure. */
        public Cause cause() {
            return failure.cause();
        }

        /**
         * Tells whether nothing was refused, and the plan has only stopped to wait, as for {@link Plan#applyAndWait}. The other methods
         * then describe the awaited step. A plan also waits for a Job that has failed: see {@link Rollout#failed()}.
         */
        public boolean waiting() {
            return reason().equals(StepFailure.WAITING);
        }

        /** Tells whether the failed step creates, generates, applies, patches or deletes an object. */
        public boolean writes() {
            return failure.step().writes();
        }

        /** Tells whether the failed step is a {@code create}, its {@linkplain #dryRun() dry run}, or a {@code generate}. */
        public boolean creates() {
            return failure.step().creates();
        }

        /** Like {@link #creates()}, for an object of this kind with any name. */
        public boolean creates(String kind) {
            return creates() && failure.step().kind().equals(kind);
        }

        /** Tells whether the failed step writes the object of this kind, for example {@code Job}, and this name. */
        public boolean concerns(String kind, String name) {
            return writes()
                    && failure.step().kind().equals(kind)
                    && failure.step().subject().equals(name);
        }

        /** Tells whether the failed step is a {@link Plan#dryRun}. The other methods answer as for the creation itself. */
        public boolean dryRun() {
            return failure.step().type() == StepName.Type.DRY_RUN;
        }

        /** Tells whether the failed step runs this action. */
        public boolean concerns(ExternalAction action) {
            return failure.step().equals(StepName.ofAction(action));
        }

        /**
         * Tells whether the API server or one of its admission webhooks refused an object, and would refuse it again: a user
         * has to change the resource, a policy, or the operator's permissions.
         */
        public boolean refused() {
            return REFUSALS.contains(reason()) || cause() == Cause.FORBIDDEN;
        }

        StepFailure failure() {
            return failure;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Failed that
                    && failure.equals(that.failure)
                    && since.equals(that.since)
                    && times == that.times;
        }

        @Override
        public int hashCode() {
            return Objects.hash(failure, since, times);
        }

        @Override
        public String toString() {
            return "Failed[step=" + step() + ", reason=" + reason() + ", message=" + message() + ", since=" + since
                    + ", times=" + times + "]";
        }
    }
}
