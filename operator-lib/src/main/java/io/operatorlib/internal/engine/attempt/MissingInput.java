package io.operatorlib.internal.engine.attempt;

/**
 * Something unknown that the author's function has read, and may have taken for absent: a poll without an answer, or an unreadable status.
 *
 * @param until the end of a sentence such as "the finalizer stays"
 * @param holdsAllWrites whether the answer is about to arrive, and the author has not declared that plans go on without it
 * @param onlyListings whether nothing but listings of external objects is missing
 */
public record MissingInput(String until, boolean holdsAllWrites, boolean onlyListings) {}
