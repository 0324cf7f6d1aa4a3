package io.operatorlib.testing.internal.local;

/** This machine cannot give pods their own namespaces or addresses. The message is one line, and names what is missing. */
public final class NoIsolationException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public NoIsolationException(String reason) {
        super("pods cannot be isolated on this machine: " + reason);
    }
}
