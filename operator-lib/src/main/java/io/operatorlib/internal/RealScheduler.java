package io.operatorlib.internal;

import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.Scheduler;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;

/** The scheduler for production: the machine's clock, threads and randomness. */
public final class RealScheduler implements Scheduler {
    private static final Logger LOG = Loggers.get(RealScheduler.class);
    private static final ThreadFactory DAEMONS = Thread.ofPlatform().daemon().factory();

    // secure, because passwords are generated from it, too
    private final SecureRandom random = new SecureRandom();
    private final ThreadFactory threads;
    private final InstantSource clock;

    /** A scheduler with daemon threads and the clock of the machine. */
    public RealScheduler() {
        this(DAEMONS, InstantSource.system());
    }

    /** A scheduler with these threads and this wall clock. */
    public RealScheduler(ThreadFactory threads, InstantSource clock) {
        this.threads = threads;
        this.clock = clock;
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void sleep(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos(time));
    }

    @Override
    public Gate gate() {
        return new EventCount();
    }

    @Override
    public Task fork(String name, Runnable body) {
        return start(threads, name, body);
    }

    /**
     * Like {@link Scheduler#fork}, for a short task that sends a request to the API server. It gets a virtual thread, which is cheap to
     * start. So the body must not call an author's function: one that spins would starve all other virtual threads of a pod with one core.
     *
     * <p>A simulation, or a program's scheduler or thread factory, supplies the thread itself: it may give each thread a context, or
     * wait for its end.
     */
    public static Task forkRequest(Scheduler scheduler, String name, Runnable body) {
        return scheduler instanceof RealScheduler real && real.threads.equals(DAEMONS)
                ? start(Thread.ofVirtual().factory(), name, body)
                : scheduler.fork(name, body);
    }

    private static Task start(ThreadFactory threads, String name, Runnable body) {
        Thread thread = threads.newThread(body);
        if (thread == null) {
            throw new IllegalStateException("the thread factory of the program made no thread for " + name);
        }
        thread.setName(name);
        thread.setUncaughtExceptionHandler((_, error) -> LOG.error("a thread died name={}", name, error));
        thread.start();
        return new Forked(thread);
    }

    @Override
    public void caught(String where, Throwable thrown) {
        LOG.debug("an exception was handled where=\"{}\"", where, thrown);
    }

    /** Converts to nanoseconds; more than 292 years count as forever. */
    private static long nanos(Duration time) {
        try {
            return Math.max(0, time.toNanos());
        } catch (ArithmeticException _) {
            return time.isNegative() ? 0 : Long.MAX_VALUE;
        }
    }

    private record Forked(Thread thread) implements Task {
        @Override
        public void interrupt() {
            thread.interrupt();
        }

        @Override
        public boolean join(Duration atMost) throws InterruptedException {
            // zero would mean forever for Thread.join
            long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos(atMost)));
            thread.join(millis);
            return !thread.isAlive();
        }
    }

    private static final class EventCount implements Gate {
        private long openings;

        @Override
        public synchronized long ticket() {
            return openings;
        }

        @Override
        public synchronized void open() {
            openings++;
            notifyAll();
        }

        @Override
        public synchronized boolean await(long ticket, Duration atMost) throws InterruptedException {
            long limit = nanos(atMost);
            long start = System.nanoTime();
            while (openings == ticket) {
                long left = limit - (System.nanoTime() - start);
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return true;
        }
    }
}
