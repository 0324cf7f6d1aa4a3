package io.operatorlib.internal.engine.plan;

import io.operatorlib.internal.steps.StepName;
import java.util.Locale;

/** How a step has ended. */
enum StepState {
    /** The cluster or the external system has its result. */
    DONE,
    /** Its result is still to come, as that of a rollout. */
    WAITING,
    /** It was not tried, because of an earlier step. */
    SKIPPED,
    FAILED;

    private final String word = name().toLowerCase(Locale.ROOT);

    /** A line for an explanation, such as {@code Apply Job import: waiting (0 of 1 pods have succeeded)}. */
    String describe(StepName step, String reason) {
        return step + ": " + word + (reason.isEmpty() ? "" : " (" + reason + ")");
    }
}
