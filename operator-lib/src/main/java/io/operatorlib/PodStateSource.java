package io.operatorlib;

/**
 * Reads external state from pods, for {@link Controller#pollsPods}. Its commands must change nothing: they run at every poll, also in a dry run.
 *
 * @param <E> the type that describes the state
 */
@FunctionalInterface
public interface PodStateSource<S, T, E> {
    /** As {@link ExternalStateSource#poll}, with a client for pods. */
    E poll(Observed<S, T> seen, PodClient pods) throws Exception;
}
