package io.operatorlib.internal.compat;

import io.operatorlib.Act;
import io.operatorlib.ActionClient;
import io.operatorlib.ActionContext;
import io.operatorlib.ActionHandler;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.FactSource;
import io.operatorlib.Observed;
import io.operatorlib.Permission;
import io.operatorlib.PodClient;
import io.operatorlib.Step;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;

/**
 * Converts between the current types, on which the engine runs, and the deprecated ones in the components of
 * {@link Controller} and {@link Step.Perform}. These records cannot change their components without breaking programs.
 */
@SuppressWarnings("deprecation")
public final class DeprecatedTypes {
    private DeprecatedTypes() {}

    /** The action of a step. Equal steps have equal actions, and an action prints as the user's value does. */
    public static ExternalAction actionOf(Step.Perform step) {
        return wrapped(step.act());
    }

    /** The step that runs an action. */
    public static Step stepOf(ExternalAction action) {
        return new Step.Perform(action);
    }

    /** The class that the user gave an action. */
    public static Class<?> classOf(ExternalAction action) {
        return unwrapped(action).getClass();
    }

    /**
     * The handler of a family of external actions.
     *
     * @param deadline how long one action may take
     */
    public record RegisteredHandler<S, T>(
            Class<?> family, Duration deadline, ActionHandler<ExternalAction, S, T> handler) {
        public boolean accepts(ExternalAction action) {
            return family.isInstance(unwrapped(action));
        }
    }

    /** A handler that a controller has stored. */
    public static <A extends Act, S, T> RegisteredHandler<S, T> handlerOf(Controller.Performance<A, S, T> stored) {
        ActionHandler<ExternalAction, S, T> handler = (action, seen, context) ->
                stored.performer().perform(stored.family().cast(unwrapped(action)), seen, new WrappedContext(context));
        return new RegisteredHandler<>(stored.family(), stored.deadline(), handler);
    }

    /** A handler in the form that a controller stores. */
    public static <A extends ExternalAction, S, T> Controller.Performance<A, S, T> storedHandler(
            Class<A> family, Duration deadline, ActionHandler<A, S, T> handler) {
        return new Controller.Performance<>(
                family, deadline, (action, seen, permission) -> handler.handle(action, seen, contextOf(permission)));
    }

    /** A source in the form that a controller stores. */
    public static <S, T, E> Controller.Observation<S, T, E> storedSource(
            Class<E> type,
            Function<Observed<S, T>, Duration> interval,
            Duration deadline,
            ExternalStateSource<S, T, E> source) {
        return new Controller.Observation<>(type, interval, deadline, new WrappedSource<>(source));
    }

    /** The source of some external state: the same object that {@link #storedSource} was given. */
    public static <S, T, E> ExternalStateSource<S, T, E> sourceOf(Controller.Observation<S, T, E> observation) {
        FactSource<S, T, E> stored = observation.source();
        return stored instanceof WrappedSource<S, T, E> wrapped ? wrapped.source() : stored::observe;
    }

    private static ExternalAction wrapped(Act act) {
        return act instanceof ExternalAction action ? action : new WrappedAct(act);
    }

    private static Act unwrapped(ExternalAction action) {
        return action instanceof WrappedAct wrapped ? wrapped.act() : action;
    }

    // a test can call a stored handler with a Permission of its own
    private static ActionContext contextOf(Permission permission) {
        return permission instanceof ActionContext context ? context : permission::ask;
    }

    private record WrappedAct(Act act) implements ExternalAction {
        @Override
        public String toString() {
            return String.valueOf(act);
        }
    }

    private record WrappedContext(ActionContext context) implements Permission, ActionContext {
        @Override
        public Duration ask() {
            return context.remainingTime();
        }

        @Override
        public Duration remainingTime() {
            return context.remainingTime();
        }

        @Override
        public ActionClient client() {
            return context.client();
        }

        @Override
        public PodClient pods() {
            return context.pods();
        }
    }

    private record WrappedSource<S, T, E>(ExternalStateSource<S, T, E> source) implements FactSource<S, T, E> {
        private WrappedSource {
            Objects.requireNonNull(source, "source");
        }

        @Override
        public E observe(Observed<S, T> seen) throws Exception {
            return source.poll(seen);
        }
    }
}
