package io.operatorlib.internal.engine.attempt;

/** Carries an {@link Error} of an action, such as a missing class of its driver, so that the step fails as it does for an exception. */
public final class ActionError extends Exception {
    private static final long serialVersionUID = 1;

    private final Error error;

    public ActionError(Error error) {
        super(error);
        this.error = error;
    }

    public Error error() {
        return error;
    }
}
