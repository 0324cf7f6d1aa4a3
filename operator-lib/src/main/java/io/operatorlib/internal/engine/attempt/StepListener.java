package io.operatorlib.internal.engine.attempt;

import io.operatorlib.ExternalState;
import io.operatorlib.Outcome;
import java.time.Duration;
import java.util.function.Predicate;

/** A scheduler that learns what its threads work on. The simulation names each write by its step. */
public interface StepListener {

    /**
     * Called by the thread that begins a step of a reconcile.
     *
     * @param resource the namespace and name of the reconciled resource
     * @param step empty at the end of the reconcile
     */
    void stepBegins(String resource, String step);

    /** Called when a controller is built, with the failures that its {@code ControllerOptions.readyDespite} accepts. */
    void controllerBuilt(String kind, Predicate<Outcome.Failed> readyDespite);

    /**
     * Called at the end of each poll of an external system.
     *
     * @param resource the kind, namespace and name
     * @param interval the time until the next regular poll
     */
    void polled(String resource, Class<?> type, ExternalState<?> state, Duration interval);

    /** Like {@code Scheduler.caught}, for code that could only throw, because it lacks an object of {@code Controller.reads}. */
    void caughtWithoutInput(String where, Throwable thrown);
}
