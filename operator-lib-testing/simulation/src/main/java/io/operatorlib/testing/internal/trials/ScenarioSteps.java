package io.operatorlib.testing.internal.trials;

import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.State;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The steps of one run of a scenario, between which a neighbour can act. Each throws if a check fails. */
public interface ScenarioSteps {
    /** Runs the setup, and waits until the expectations are true. */
    void setUp();

    /** The names of the edits, in order. */
    List<String> edits();

    /** Makes an edit, and does not wait. */
    void edit(String name);

    /** Waits until the expectations are true. */
    void converge();

    /** The names of the expectations that are false now, or throw. This does not fail the run. */
    List<String> unmet();

    /** The result of a function in a new run of the scenario; empty if that run fails. */
    <R> Optional<R> inAnotherRun(Function<Stage, R> otherRun);

    /** The same with another seed, so with other random values. */
    <R> Optional<R> inAnotherRun(long seed, Function<Stage, R> otherRun);

    /** The fields of all objects, apart from ignored ones. */
    State state();

    /** An earlier state of this run. */
    interface Baseline {
        /** The selected fields that have another value now, apart from ignored and random ones. */
        List<String> findChanges(Predicate<Field> selected);
    }

    /** Records the present state, which only the setup and edits have led to. */
    Baseline recordBaseline();

    /** Whether the scenario leaves a field out of its comparisons. */
    boolean ignoresField(String resource, String path);

    /** Runs the setup, and does not wait. */
    void beginSetup();

    /** Whether the result of an edit depends on what happens meanwhile. */
    boolean isDestructive(String edit);

    /** Requires the expectations, and a steady state. */
    void finish();

    /** Requires the state of a run without neighbours that has the edits so far. */
    void compare();

    /** The time in which the expectations must become true. */
    Duration convergence();

    /** The time for which an operator at rest must not write. */
    Duration quiet();

    /** Whether the scenario declares an effect as periodic work. */
    boolean ignoresEffect(String effect);

    /** Whether the scenario leaves an object out of its comparisons. */
    boolean ignoresObject(String resource, String name);

    /** What the undisturbed run has shown, if the scenario runs under {@code Checks}. The single checks lack it, and keep their rules. */
    Optional<Survey> wholeLife();

    /** Deletes the resources, and requires that no more is left than without faults, apart from the excused expectations. */
    void deleteResources(Predicate<String> excused);
}
