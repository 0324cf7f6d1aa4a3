package io.operatorlib.testing.linearizability;

/**
 * An operation of a client on a register, with its time. All times are of one clock, in any unit.
 *
 * @param client the client's name, for reports
 * @param key the register's name
 * @param called the time before the request was sent
 * @param returned the time after the answer arrived; {@link #NEVER} without an answer
 */
public record Operation(String client, String key, Action action, long called, long returned) {
    /**
     * The return time of an operation without an answer: it can take effect at any time after its call, or never. A {@link
     * Action.Swapped} without an answer can have failed, too.
     */
    public static final long NEVER = Long.MAX_VALUE;

    public Operation {
        if (returned < called) {
            throw new IllegalArgumentException(
                    "the operation returned at " + returned + ", before its call at " + called);
        }
    }

    /** Whether there was an answer. */
    boolean answered() {
        return returned != NEVER;
    }
}
