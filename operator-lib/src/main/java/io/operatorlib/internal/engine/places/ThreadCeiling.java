package io.operatorlib.internal.engine.places;

/**
 * Counts the threads that an operator uses beside the places of its controllers: those of waiting calls, and those of the applies that
 * plans send together. At the ceiling, a waiting call keeps its place, so each controller goes on with its usual number of calls.
 */
public final class ThreadCeiling {
    /**
     * So many threads, each with a TLS connection, fit into the memory limit of a generated manifest, which is 384 MiB. The manual's page
     * of benchmarks has the measurement.
     */
    public static final int THREADS = 512;

    private final int ceiling;
    private int used;

    public ThreadCeiling(int ceiling) {
        this.ceiling = ceiling;
    }

    synchronized boolean hasRoom() {
        return used < ceiling;
    }

    /** Counts the thread of a waiting call, and returns false if there is no room for it. */
    public synchronized boolean addWaitingCall() {
        return add(1, ceiling);
    }

    /**
     * Counts threads that only save time, and returns false if their work has to run in the caller's thread. They leave half of the room
     * to waiting calls, which have no such alternative.
     */
    public synchronized boolean addOptional(int threads) {
        return add(threads, ceiling / 2);
    }

    private boolean add(int threads, int limit) {
        if (used + threads > limit) {
            return false;
        }
        used += threads;
        return true;
    }

    /** Called for each counted thread when its work has ended. */
    public synchronized void remove(int threads) {
        used -= threads;
    }
}
