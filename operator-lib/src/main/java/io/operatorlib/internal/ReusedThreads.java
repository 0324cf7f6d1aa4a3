package io.operatorlib.internal;

import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs short tasks, each at once and on a thread of its own, and keeps the threads for later tasks.
 *
 * <p><b>Limits.</b> Only the library's own daemon threads are kept. A simulation, or a program's scheduler or thread factory, is asked
 * for a new thread each time: it may give each thread a context, or wait for its end.
 */
public final class ReusedThreads implements AutoCloseable {
    /** An idle thread holds its stack. For rarer tasks, the cost of starting one does not matter. */
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(30);

    private final Scheduler scheduler;
    private final String name;
    private final @Nullable ExecutorService pool;

    /** The callers limit the number of threads, by the number of tasks that they run at once. */
    public ReusedThreads(Scheduler scheduler, String name) {
        this.scheduler = scheduler;
        this.name = name;
        this.pool = scheduler instanceof RealScheduler real && real.hasOwnThreads()
                ? new ThreadPoolExecutor(
                        0,
                        Integer.MAX_VALUE,
                        LONGEST_IDLE.toSeconds(),
                        TimeUnit.SECONDS,
                        new SynchronousQueue<>(),
                        body -> real.createThread(name, body))
                : null;
    }

    /** Like {@link Scheduler#fork}. An interrupt of the task never reaches a later task on the same thread. */
    public Scheduler.Task fork(Runnable body) {
        if (pool == null) {
            return scheduler.fork(name, body);
        }
        var task = new PooledTask(body);
        try {
            pool.execute(task);
            return task;
        } catch (RejectedExecutionException _) {
            return scheduler.fork(name, body);
        }
    }

    /** Ends the idle threads, and each other one after its task. */
    @Override
    public void close() {
        if (pool != null) {
            pool.shutdown();
        }
    }

    private static final class PooledTask implements Scheduler.Task, Runnable {
        private final Runnable body;
        private final CountDownLatch ended = new CountDownLatch(1);
        private @Nullable Thread thread;
        private boolean interrupted;

        PooledTask(Runnable body) {
            this.body = body;
        }

        /** The pool clears the interrupt of a thread before its next task. */
        @Override
        public void run() {
            assign(Thread.currentThread());
            try {
                body.run();
            } finally {
                assign(null);
                ended.countDown();
            }
        }

        private synchronized void assign(@Nullable Thread running) {
            thread = running;
            if (interrupted) {
                interrupt();
            }
        }

        @Override
        public synchronized void interrupt() {
            interrupted = true;
            if (thread != null) {
                thread.interrupt();
            }
        }

        @Override
        public boolean join(Duration atMost) throws InterruptedException {
            return ended.await(TimeUnit.NANOSECONDS.convert(atMost), TimeUnit.NANOSECONDS);
        }
    }
}
