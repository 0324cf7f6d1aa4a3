package io.operatorlib.internal.engine.attempt;

/** Thrown by a step that would give a new child to a resource that is being deleted, and is no part of its cleanup. */
public final class OwnerDeletedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public OwnerDeletedException() {
        super("the resource is being deleted");
    }
}
