package io.operatorlib.internal.declarations;

import io.operatorlib.ActionHandler;
import io.operatorlib.ExternalAction;
import java.time.Duration;

/**
 * The handler of a family of external actions.
 *
 * @param deadline how long one action may take
 */
public record DeclaredHandler<S, T>(Class<?> family, Duration deadline, ActionHandler<ExternalAction, S, T> handler) {
    /** The usual deadline. An action is a few requests, so a slower one will probably get no reply. */
    public static final Duration DEADLINE = Duration.ofSeconds(30);

    public static <A extends ExternalAction, S, T> DeclaredHandler<S, T> of(
            Class<A> family, Duration deadline, ActionHandler<A, S, T> handler) {
        return new DeclaredHandler<>(
                family, deadline, (action, seen, context) -> handler.handle(family.cast(action), seen, context));
    }
}
