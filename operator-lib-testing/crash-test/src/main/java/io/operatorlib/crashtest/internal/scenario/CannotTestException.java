package io.operatorlib.crashtest.internal.scenario;

/** The test cannot be carried out. The message tells the user what to change. */
public final class CannotTestException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public CannotTestException(String message) {
        super(message);
    }

    public CannotTestException(String message, Throwable cause) {
        super(message, cause);
    }
}
