package io.operatorlib.internal.engine.attempt;

/**
 * Something unknown that the author's function has read, and may have taken for absent: a poll without an answer, or an unreadable status.
 *
 * @param until the end of a sentence such as "the finalizer stays"
 * @param holdsChanges whether the plan must leave existing objects alone, because the answer is about to arrive
 */
public record MissingInput(String until, boolean holdsChanges) {}
