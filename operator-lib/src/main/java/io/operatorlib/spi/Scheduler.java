package io.operatorlib.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * The source of time, waiting, threads and randomness. The engine uses no other, so that it runs in a simulation with
 * virtual time, too.
 *
 * <p>In a simulation one actor runs at a time and each of the blocking methods hands over to another; so no caller
 * holds a lock while it calls {@link #sleep}, {@link Gate#await} or {@link Task#join}.
 */
public interface Scheduler {
    /** The wall clock, for timestamps that people read. Decisions on elapsed time use {@link #nanoTime()}. */
    Instant now();

    /** The monotonic clock, in nanoseconds from an arbitrary origin. */
    long nanoTime();

    /** The source of randomness: jitter, names, passwords. Safe for use by many threads. */
    RandomGenerator random();

    /** Waits. */
    void sleep(Duration time) throws InterruptedException;

    /** A new gate, closed. */
    Gate gate();

    /** Runs the body in a daemon thread of its own, which ends with it. */
    Task fork(String name, Runnable body);

    /**
     * Called when user code, for example a reconciler, has thrown an exception that the engine has handled. It is the
     * counterpart of an uncaught exception handler for exceptions that end no thread. The thread that caught the
     * exception calls it, so it must return quickly.
     *
     * @param where the code that was called, for people
     */
    default void caught(String where, Throwable thrown) {}

    /**
     * Called when a poll has found that the state of an external system has changed, which is a reason for new writes.
     * Returns soon.
     *
     * @param what the state and the resource that it belongs to, for people
     */
    default void externalStateChanged(String what) {}

    /**
     * An event count, with which a thread waits for a change of some state. The waiter takes a ticket, reads the state,
     * and awaits with that ticket. The thread that changes the state opens the gate afterwards. An opening after the
     * ticket was taken is never missed.
     */
    interface Gate {
        /** Returns a ticket, which any later {@link #open()} releases. */
        long ticket();

        /** Releases all threads that took their ticket before this call. Never blocks. */
        void open();

        /**
         * Waits until the gate has been opened since the ticket was taken.
         *
         * @return whether it was opened; false if the time ran out first
         */
        boolean await(long ticket, Duration atMost) throws InterruptedException;
    }

    /** A thread that was forked. */
    interface Task {
        /** Interrupts the thread: a blocking call of the scheduler or a watch throws {@link InterruptedException}. */
        void interrupt();

        /**
         * Waits for the thread's end.
         *
         * @return whether it has ended
         */
        boolean join(Duration atMost) throws InterruptedException;
    }
}
