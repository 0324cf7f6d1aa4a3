package io.operatorlib.internal.engine.markers;

/**
 * The statement that takes the place of an external write on which a user has to decide. It fails, with a Warning Event.
 *
 * @param write such as "the creation of the queue orders"
 * @param reason for the condition {@code Reconciled} and the Event
 */
public record RefusedWrite(String write, String reason, String message, boolean prunes) implements PruningAction {
    @Override
    public String toString() {
        return write;
    }
}
