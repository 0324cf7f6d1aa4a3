package io.operatorlib.internal.engine.observe;

import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.PodStateSource;

/** The source of {@code Controller.pollsPods}, in the form that a controller stores. The {@link Observer} supplies its client. */
public record PodPoll<S, T, E>(PodStateSource<S, T, E> source) implements ExternalStateSource<S, T, E> {
    @Override
    public E poll(Observed<S, T> seen) {
        throw new UnsupportedOperationException("only an operator can poll pods");
    }
}
