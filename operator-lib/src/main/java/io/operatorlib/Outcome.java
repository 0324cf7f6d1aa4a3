package io.operatorlib;

import java.time.Instant;
import java.util.Set;

/** What became of the last plan for a resource. */
public sealed interface Outcome {

    /** There was none yet: this is the first observation since the operator started. */
    record None() implements Outcome {}

    /** Every step was carried out, or there was nothing to do. */
    record Done() implements Outcome {}

    /**
     * A step failed, and the steps after it were not tried.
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

        /**
         * Tells whether the API server refused an object, and would refuse it again: a user has to change the resource, or the
         * operator's permissions.
         */
        public boolean refused() {
            return REFUSALS.contains(reason);
        }
    }
}
