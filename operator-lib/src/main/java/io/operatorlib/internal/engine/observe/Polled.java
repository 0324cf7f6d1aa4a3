package io.operatorlib.internal.engine.observe;

import io.operatorlib.ExternalState;
import io.operatorlib.ExternalState.Cause;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An external state, with its cause if it is unknown. Two failures are equal if they have the same message, type and class of
 * exception, so that a repeated one causes no reconcile.
 */
public record Polled(ExternalState<?> state, @Nullable Cause cause) {
    public static final Polled NOT_YET = pending("not polled yet", Cause.Type.NOT_POLLED);
    public static final Polled AFTER_ACTION = pending("not polled since the last action", Cause.Type.ACTION_RAN);
    public static final Polled AFTER_EDIT = pending("not polled since the spec has changed", Cause.Type.SPEC_CHANGED);

    /** In place of a listing that has become too old to show. */
    public static final Polled AFTER_SILENCE =
            pending("not polled since its server has fallen silent", Cause.Type.NOT_POLLED);

    private static Polled pending(String reason, Cause.Type type) {
        return new Polled(ExternalState.pending(reason), Cause.of(type));
    }

    /** What a source has returned. */
    public static Polled answer(@Nullable Object value) {
        return value == null
                ? failed("the source gave no answer", Cause.Type.SOURCE_FAILED)
                : new Polled(ExternalState.known(value), null);
    }

    /** In place of a poll that lacks something. The text completes "waiting until". */
    public static Polled notDue(String awaited) {
        return failed("not due until " + awaited, Cause.Type.NOT_DUE);
    }

    public static Polled failed(String reason, Cause.Type type) {
        return new Polled(ExternalState.unknown(reason), Cause.of(type));
    }

    public static Polled failed(Cause.Type type, Throwable why) {
        return new Polled(
                ExternalState.unknown(why.getMessage() == null ? why.toString() : why.getMessage()),
                new Cause(type, why));
    }

    /** The same state with a reason that shows no value of a Secret. The exception stays as it is, for the author's code. */
    public Polled conceal(SeenSecrets secrets) {
        return state instanceof ExternalState.Unknown<?> unknown
                ? new Polled(new ExternalState.Unknown<>(secrets.conceal(unknown.reason()), unknown.pending()), cause)
                : this;
    }

    public boolean isKnown() {
        return state instanceof ExternalState.Known;
    }

    public boolean isPending() {
        return state instanceof ExternalState.Unknown<?> unknown && unknown.pending();
    }

    public boolean hasFailed() {
        return !isKnown() && !isPending();
    }

    public boolean isNotDue() {
        return cause != null && cause.type() == Cause.Type.NOT_DUE;
    }

    /** Tells whether the source was called, and has given no answer. That an object does not exist is an answer. */
    public boolean isError() {
        return hasFailed() && !isNotDue() && (cause == null || cause.type() != Cause.Type.NOT_FOUND);
    }

    private List<Object> kindOfCause() {
        if (cause == null) {
            return List.of();
        }
        Throwable thrown = cause.exception();
        return thrown == null ? List.of(cause.type()) : List.of(cause.type(), thrown.getClass());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Polled polled
                && state.equals(polled.state)
                && kindOfCause().equals(polled.kindOfCause());
    }

    @Override
    public int hashCode() {
        return Objects.hash(state, kindOfCause());
    }
}
