package io.operatorlib.testing.internal.kernel;

import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.internal.BugExceptions;
import io.operatorlib.testing.internal.OperatorErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * One run of a simulated process, from its start to its crash. After the crash its threads unwind at their next simulated
 * call, and nothing that they do has an effect any more.
 */
public final class ProcessRun {
    private final Kernel kernel;
    private final String name;
    private final SplittableRandom random;
    private final Scheduler scheduler;
    private final List<Runnable> whenCrashed = new ArrayList<>();
    private final List<Actor> held = new ArrayList<>();
    private Duration clockAhead = Duration.ZERO;
    private boolean frozen;
    private Supplier<String> lastException = () -> "";
    private boolean crashed;
    private boolean operator;

    /** A process that has started. Its threads are forked by its scheduler. */
    public ProcessRun(Kernel kernel, String name, SplittableRandom random) {
        this.kernel = kernel;
        this.name = name;
        this.random = random;
        this.scheduler = new SimScheduler(kernel, this);
    }

    /** The program's name with the number of its start, for example {@code operator-2}. */
    public String name() {
        return name;
    }

    /** Marks the process as a replica of the operator under test. */
    public void markAsOperator() {
        operator = true;
    }

    public boolean isOperator() {
        return operator;
    }

    /** Whether the process has ended. */
    public boolean crashed() {
        return crashed;
    }

    /** The process's clocks, threads and random numbers. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** The error of its wall clock. */
    Duration clockAhead() {
        return clockAhead;
    }

    /** Changes its wall clock, but not its monotonic clock. */
    public void stepClock(Duration by) {
        clockAhead = clockAhead.plus(by);
    }

    /** Whether the process is paused. */
    boolean frozen() {
        return frozen;
    }

    void freeze(boolean whether) {
        frozen = whether;
    }

    /** Its actors that could run if it were not paused. */
    List<Actor> held() {
        return held;
    }

    SplittableRandom random() {
        return random;
    }

    /** Crashes the process now. */
    public void crash() {
        if (!crashed) {
            end();
            kernel.noteFault("crash of " + name);
            kernel.disturbed();
            kernel.unwind(this);
            whenCrashed.forEach(Runnable::run);
        }
    }

    /** Ends the process because the run is over, without a call of the crash handlers. */
    void end() {
        crashed = true;
    }

    /** Adds a handler that runs right after a crash. */
    public void whenCrashed(Runnable action) {
        whenCrashed.add(action);
    }

    /** Records an exception that the program threw and a library caught. */
    void caught(String where, Throwable thrown) {
        lastException =
                () -> OperatorErrors.EXCEPTION + where + " threw " + thrown + "\n" + BugExceptions.advice(thrown);
    }

    /** Lines about the last such exception, for a report; empty if there was none. */
    public String lastException() {
        return lastException.get();
    }
}
