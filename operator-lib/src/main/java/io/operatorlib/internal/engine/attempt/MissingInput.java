package io.operatorlib.internal.engine.attempt;

/**
 * Something unknown that the author's function has read, and may have taken for absent: a poll without an answer, or an unreadable status.
 *
 * @param until the end of a sentence such as "the finalizer stays"
 */
public record MissingInput(String until, Held held) {
    /** The steps that wait for the input. Each constant includes those before it. */
    public enum Held {
        /** Those that take data away. That is all for an author who expects polls to fail. */
        REMOVALS,
        /** Work that runs once and has run before, and the Jobs, actions and deletes of a cleanup. */
        REPEATS,
        /** All writes, because the answer is about to arrive. */
        WRITES
    }
}
