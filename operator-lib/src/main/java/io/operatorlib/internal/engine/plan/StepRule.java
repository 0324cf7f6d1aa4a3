package io.operatorlib.internal.engine.plan;

/** Decides when one step may start and when it is done, and carries it out. */
public interface StepRule {

    /** Tells whether the step is reached although an earlier step of its sequence waits. */
    boolean passesWaitingStep();

    /**
     * Carries out the step.
     *
     * @param name the description of the step
     * @throws Exception if it fails, or if the engine holds it back
     */
    Result carryOut(String name) throws Exception;

    /** Called in place of {@link #carryOut} if the sequence stops at this step. */
    default void noteSkipped(String name) {}

    /** Called for a step that is skipped because its plan has stopped, to store what is known to have happened. */
    default void storeFacts() throws Exception {}

    /** The later steps of a sequence that a waiting step holds back. */
    enum Hold {
        NONE,
        /** Those that do more than add objects. */
        CHANGES,
        ALL
    }

    /** The end of a step that has not failed, with the reason for people if it is not done. */
    record Result(StepState state, String reason, Hold hold) {
        public static final Result DONE = new Result(StepState.DONE, "", Hold.NONE);

        public static Result waiting(String reason, Hold hold) {
            return new Result(StepState.WAITING, reason, hold);
        }
    }
}
