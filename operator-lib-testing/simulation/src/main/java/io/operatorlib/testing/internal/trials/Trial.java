package io.operatorlib.testing.internal.trials;

import java.util.function.Consumer;

/**
 * One run of a scenario beside one neighbour, or with one action of a user.
 *
 * @param description what the neighbour or the user does, for reports
 * @param play runs the scenario, and throws if a check fails
 */
public record Trial(String description, Consumer<Stage> play) {
    /** Ends a trial that cannot take place in this scenario. The trial then counts neither as passed nor as failed. */
    public static final class Impossible extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Impossible(String why) {
            super(why);
        }
    }
}
