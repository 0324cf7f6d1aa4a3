package io.operatorlib;

import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.KindOptions;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepFailure;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The insides of plans, controllers and outcomes, which the engine and the test kit need, and users do not.
 *
 * @hidden
 */
@InternalApi
public final class ValueInternals {
    private ValueInternals() {}

    /** The main sequence of a plan. */
    public static List<Step> stepsOf(Plan<?> plan) {
        return plan.steps();
    }

    /** A plan with the same conditions, Events and timer, but with another status and other steps. */
    public static <T> Plan<T> replace(Plan<T> plan, @Nullable T status, List<Step> steps) {
        return plan.replace(status, steps);
    }

    /** The unknown external states that were read from an observation since the last call, {@code Resource} for an absent status, and {@code Outcome} for a failure. */
    public static Set<Class<?>> takeUnknownReads(Observed<?, ?> seen) {
        return seen.takeUnknownReads();
    }

    /**
     * Everything that a controller declares. One controller always gives the same instance.
     *
     * @throws IllegalArgumentException if the controller has no reconciler
     */
    public static <S, T> Declarations<S, T> declarationsOf(Controller<S, T> controller) {
        return controller.declarations();
    }

    /** The outcome that shows a failure to the reconciler. */
    public static Outcome.Failed toOutcome(StepFailure failure, Instant since, int times) {
        return new Outcome.Failed(failure, since, times);
    }

    /** The failure that an outcome shows. */
    public static StepFailure failureOf(Outcome.Failed outcome) {
        return outcome.failure();
    }

    /** The same options, with which each event causes a reconcile and each apply a comparison. Tests compare the shortcuts with that. */
    public static ControllerOptions withoutShortcuts(ControllerOptions options) {
        return options.with(KindOptions.Flag.NO_SHORTCUTS);
    }
}
