package io.operatorlib.internal.engine.attempt;

/** Thrown for a failed deletion of an external object, if the next deletions of its kind are to be tried all the same. */
public final class DeletionRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    private final Exception refusal;

    public DeletionRefusedException(Exception refusal) {
        super(refusal);
        this.refusal = refusal;
    }

    /** What the client has thrown. */
    public Exception refusal() {
        return refusal;
    }
}
