package io.operatorlib.leader;

/** Thrown when a write is refused because its leadership has ended. Nothing was sent. */
public final class LeadershipLostException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public LeadershipLostException(String message) {
        super(message);
    }
}
