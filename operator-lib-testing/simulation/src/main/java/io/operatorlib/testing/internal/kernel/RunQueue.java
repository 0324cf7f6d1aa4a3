package io.operatorlib.testing.internal.kernel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The actors that are ready to run, and the virtual time at which waiting actors become ready.
 *
 * <p>The order of the list decides which actor a random number draws. A change to that order changes the run of every
 * seed.
 */
final class RunQueue {
    private final SplittableRandom choices;
    private final List<Actor> ready = new ArrayList<>();
    private final Timers timers = new Timers();
    private long nanos;
    private int stepsAtThisInstant;

    RunQueue(SplittableRandom choices) {
        this.choices = choices;
    }

    // ---- ready actors ----

    /** Adds an actor that can run. An actor of a paused process is held back until {@link #thaw}. */
    void add(Actor actor) {
        (actor.process.frozen() ? actor.process.held() : ready).add(actor);
    }

    /** Ends the wait of an actor, and adds it. */
    void makeReady(Actor actor) {
        actor.state = Actor.State.READY;
        add(actor);
    }

    void remove(Actor actor) {
        ready.remove(actor);
    }

    void clear() {
        ready.clear();
    }

    boolean isEmpty() {
        return ready.isEmpty();
    }

    /** Removes and returns a random actor. Uses no random number if only one is ready. */
    Actor draw() {
        int size = ready.size();
        int index = size == 1 ? 0 : choices.nextInt(size);
        var chosen = ready.get(index);
        var last = ready.remove(size - 1);
        if (index < size - 1) {
            ready.set(index, last);
        }
        return chosen;
    }

    /** Holds back the actors of a process. */
    void freeze(ProcessRun process) {
        process.freeze(true);
        ready.removeIf(actor -> actor.process == process && process.held().add(actor));
    }

    /** Adds the actors that were held back. */
    void thaw(ProcessRun process) {
        process.freeze(false);
        ready.addAll(process.held());
        process.held().clear();
    }

    // ---- virtual time ----

    long nanos() {
        return nanos;
    }

    /** The virtual time after a duration, counted from now. */
    long deadlineIn(Duration time) {
        if (!time.isPositive()) {
            return nanos;
        }
        try {
            return Math.addExact(nanos, time.toNanos());
        } catch (ArithmeticException _) {
            return Kernel.NEVER;
        }
    }

    /** Sets the timeout for the current wait of an actor, unless the deadline is {@link Kernel#NEVER}. */
    void wakeAt(long deadline, Actor actor) {
        if (deadline != Kernel.NEVER) {
            timers.add(Math.max(deadline, nanos), actor);
        }
    }

    /** Jumps to the next timeout, and makes its actors ready. Returns false if no timeout is pending. */
    boolean advanceTime() {
        var due = timers.next();
        if (due.isEmpty()) {
            return false;
        }
        if (timers.time() > nanos) {
            nanos = timers.time();
            stepsAtThisInstant = 0;
        }
        due.forEach(this::makeReady);
        return true;
    }

    /** Counts a step, and returns the number of steps since virtual time last advanced. */
    int countStep() {
        return ++stepsAtThisInstant;
    }
}
