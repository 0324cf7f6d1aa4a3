package io.operatorlib.testing.internal.kernel;

import io.operatorlib.testing.internal.MutedLogs;
import java.util.ArrayDeque;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A pool of threads in which actors run. Starting a thread costs as much as some fifty switches between actors, so
 * successive runs share a pool. Only one run at a time may use it.
 */
public final class SimThreads {
    private final ArrayDeque<Worker> idle = new ArrayDeque<>();
    private int started;

    /** Gives a new actor a thread, which starts to work on the actor's first turn. */
    void assign(Actor actor) {
        var worker = idle.pollLast();
        if (worker == null) {
            worker = new Worker(started++);
            actor.bind(worker.thread);
            worker.actor = actor;
            worker.thread.start();
        } else {
            actor.bind(worker.thread);
            worker.actor = actor;
            LockSupport.unpark(worker.thread);
        }
    }

    /** Ends the threads, after the last run that uses them. */
    public void close() {
        for (var worker : idle) {
            worker.closed = true;
            LockSupport.unpark(worker.thread);
        }
        idle.clear();
    }

    private final class Worker implements Runnable {
        private final Thread thread;
        private volatile @Nullable Actor actor;
        private volatile boolean closed;

        Worker(int number) {
            thread = Thread.ofPlatform().daemon().name("sim-" + number).unstarted(MutedLogs.inherited(this));
        }

        @Override
        public void run() {
            while (!closed) {
                var mine = actor;
                if (mine == null) {
                    LockSupport.park(this);
                    continue;
                }
                actor = null;
                mine.run(() -> idle.addLast(this));
            }
        }
    }
}
