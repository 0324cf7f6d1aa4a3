package io.operatorlib.internal.crd;

/** Thrown when a CRD cannot be registered. The operator cannot work until the problem in the message is fixed. */
public final class CrdException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public CrdException(String message) {
        super(message);
    }

    public CrdException(String message, Throwable cause) {
        super(message, cause);
    }
}
