package io.operatorlib.internal.steps;

import io.operatorlib.Outcome;

/**
 * What went wrong in a step, or what the step waits for.
 *
 * @param reason one word in CamelCase, as in the reason of a condition
 * @param message for people
 * @param alone false if further steps of the plan have failed, which the message then counts
 */
public record StepFailure(StepName step, Outcome.Cause cause, String reason, String message, boolean alone) {
    /** The reason of a plan that has only stopped to wait. */
    public static final String WAITING = "Waiting";

    /** The reason under which the test of {@code readyDespite} sees a failed Job. */
    public static final String JOB_FAILED = "JobFailed";
}
