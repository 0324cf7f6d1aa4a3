package io.operatorlib.internal.engine.declarations;

/** A limit that the author has stated. It counts waiting calls too. */
public sealed interface CallLimit<S, T> extends Declarations.Attached<S, T> {
    /** The controller has the usual number of workers because the author has asked for it. Any other number shows that by itself. */
    record UsualWorkers<S, T>() implements CallLimit<S, T> {}

    /** The most polls that may be open at a time. */
    record Polls<S, T>(int number) implements CallLimit<S, T> {}
}
