package io.operatorlib.testing.internal.kernel;

import io.operatorlib.testing.internal.Crashed;
import io.operatorlib.testing.internal.Journal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A thread of the simulation. Only the actor that runs uses the fields other than {@link #turn}; handing over the turn
 * publishes them to the next one.
 */
public final class Actor {
    /** The states of an actor: a new or a ready one can run next, a waiting one must be woken first. */
    enum State {
        NEW,
        READY,
        RUNNING,
        WAITING,
        ENDED
    }

    final Kernel kernel;
    /** The process that this thread belongs to. */
    public final ProcessRun process;

    final String name;
    private final Runnable body;

    State state = State.NEW;

    /** What a waiting actor waits for, for reports. */
    String waitsFor = "";

    /** The number of waits so far: a timer of an earlier wait has no effect. */
    long wait;

    /** Whether the last wait ended by a wake-up, and not by its timeout. */
    boolean woken;

    /** Whether this actor was interrupted, and has not noticed it yet. */
    boolean interrupted;

    /** Whether an interrupt ends the current wait. */
    boolean interruptible;

    /** Whether this actor caught {@code Crashed} and is abandoned where it is. */
    boolean lost;

    /** Simulated calls since the crash of its process: an actor that makes many of them caught {@code Crashed}. */
    int callsAfterCrash;

    /** The actors that wait for the end of this one. */
    final List<Actor> joiners = new ArrayList<>();

    /** The step of a reconcile that this actor carries out; empty if none. */
    String step = "";

    /** The resource of that reconcile. */
    String resource = "";

    private volatile boolean turn;
    private @Nullable Thread thread;

    Actor(Kernel kernel, ProcessRun process, String name, Runnable body) {
        this.kernel = kernel;
        this.process = process;
        this.name = name;
        this.body = body;
    }

    /** Adds the effect that this actor is about to have to the journal. */
    public Journal.Entry recordEffect(String what, boolean external) {
        return kernel.journal().addEffect(kernel.nanos(), step, resource, what, external);
    }

    /** Tells the journal that this actor reads an external system. */
    public void recordRead() {
        kernel.journal().addRead(step, resource);
    }

    /** Tells the journal that this actor tries to reach an external system. */
    public void recordCall() {
        if (process.isOperator()) {
            kernel.journal().simulated().addCall(step);
        }
    }

    void bind(Thread bound) {
        thread = bound;
    }

    boolean isBound() {
        return thread != null;
    }

    boolean isCurrentThread() {
        return Thread.currentThread() == thread;
    }

    /** Starts a wait that a wake-up, a timeout or an interrupt ends. */
    void beginWait(String what) {
        state = State.WAITING;
        waitsFor = what;
        woken = false;
        interruptible = true;
        wait++;
    }

    /** Throws if this actor was interrupted, and clears the interrupt. Called by the actor's own thread. */
    void takeInterrupt() throws InterruptedException {
        boolean flagged = Thread.interrupted();
        if (interrupted || flagged) {
            interrupted = false;
            throw new InterruptedException("interrupted in the simulation");
        }
    }

    /** The report for an actor that has blocked outside the simulation for that much real time, with its stack. */
    String blockedFor(Duration realTime) {
        var bound = thread;
        StackTraceElement[] stack = bound == null ? new StackTraceElement[0] : bound.getStackTrace();
        return this + " blocks outside the simulation for more than " + realTime.toSeconds()
                + " s. Wait only by Scheduler. Its stack:\n"
                + Arrays.stream(stack).limit(30).map(frame -> "    " + frame).collect(Collectors.joining("\n"));
    }

    void giveTurn() {
        turn = true;
        LockSupport.unpark(thread);
    }

    /** Parks until it is this actor's turn. */
    void awaitTurn() {
        while (!turn) {
            LockSupport.park(this);
            noticeInterrupt();
        }
        turn = false;
    }

    /**
     * Parks until it is this actor's turn, or until that much real time has passed.
     *
     * @return whether it is its turn
     */
    boolean awaitTurn(Duration realTime) {
        long deadline = System.nanoTime() + realTime.toNanos();
        while (!turn) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            LockSupport.parkNanos(this, left);
            noticeInterrupt();
        }
        turn = false;
        return true;
    }

    private void noticeInterrupt() {
        if (Thread.interrupted()) {
            interrupted = true;
        }
    }

    /** Runs this actor from its start to its end, in the calling thread. */
    void run(Runnable releaseThread) {
        awaitTurn();
        Throwable uncaught = null;
        try {
            if (!process.crashed()) {
                body.run();
            }
        } catch (Crashed e) {
            uncaught = process.crashed() ? null : e;
        } catch (Throwable e) {
            uncaught = e;
        }
        // an interrupt of this actor must not reach the next one that uses the thread
        var _ = Thread.interrupted();
        releaseThread.run();
        kernel.end(this, uncaught);
    }

    @Override
    public String toString() {
        return name;
    }
}
