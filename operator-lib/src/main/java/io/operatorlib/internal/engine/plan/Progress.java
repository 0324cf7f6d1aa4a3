package io.operatorlib.internal.engine.plan;

import java.util.Optional;

/**
 * How far some steps of a plan have come.
 *
 * @param open the first one that is not done
 * @param hasFailed whether one has failed, or was left out because of a failure or of a poll without an answer
 */
record Progress(Optional<StepLog.Open> open, boolean hasFailed) {
    static final Progress DONE = new Progress(Optional.empty(), /* hasFailed= */ false);

    /** The progress of these steps and of later ones. */
    Progress and(Progress later) {
        return new Progress(open.or(later::open), hasFailed || later.hasFailed);
    }
}
