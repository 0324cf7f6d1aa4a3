package io.operatorlib.crashtest.internal.search;

import com.sun.management.OperatingSystemMXBean;
import io.operatorlib.crashtest.internal.run.RunPlan;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;

/**
 * Plays runs side by side, as many as the machine can serve. Thread-safe.
 *
 * <p>Runs mostly wait, so an idle machine takes many. But all API servers share this process, and on a saturated machine
 * each further operator takes processor time away from them.
 */
final class Runs {

    /** So many runs are always allowed. */
    private static final int PER_CPU = 2;

    private static final double SATURATED = 0.9;

    /** The time after which a new run shows in the load. */
    private static final Duration SAMPLE = Duration.ofMillis(400);

    /** Runs that wait for retry timers must not hold up the others while another program saturates the machine. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(8);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Lock entrance = new ReentrantLock(true);
    private final AtomicInteger running = new AtomicInteger();
    private final Runner runner;
    private final Semaphore places;
    private final DoubleSupplier load;
    private final int cpus;

    Runs(Runner runner, int limit) {
        this(
                runner,
                limit,
                Runtime.getRuntime().availableProcessors(),
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)::getCpuLoad);
    }

    /** @param load the share of the processors that was used since the last call */
    Runs(Runner runner, int limit, int cpus, DoubleSupplier load) {
        this.runner = runner;
        this.places = new Semaphore(limit, true);
        this.cpus = cpus;
        this.load = load;
    }

    /** Called while no run is under way. Returns whether more were allowed before. */
    boolean limitToOne() {
        int before = places.drainPermits();
        places.release();
        return before > 1;
    }

    Future<RunResult> start(RunPlan plan) {
        return threads.submit(() -> {
            places.acquire();
            try {
                enter();
                try {
                    return runner.play(plan);
                } finally {
                    running.decrementAndGet();
                }
            } finally {
                places.release();
            }
        });
    }

    private void enter() throws InterruptedException {
        entrance.lockInterruptibly();
        try {
            for (int samples = 0; running.get() >= PER_CPU * cpus && samples < MAX_DELAY.dividedBy(SAMPLE); samples++) {
                Thread.sleep(SAMPLE.toMillis());
                if (load.getAsDouble() < SATURATED) {
                    break;
                }
            }
            running.incrementAndGet();
        } finally {
            entrance.unlock();
        }
    }

    /** Interrupts all runs, and returns whether they have ended. */
    boolean end(Duration timeout) throws InterruptedException {
        threads.shutdownNow();
        return threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    static <T> T await(Future<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof CancellationException cancelled) {
                throw cancelled;
            }
            if (e.getCause() instanceof CannotTestException known) {
                throw known;
            }
            throw new CannotTestException("a run could not be carried out: " + e.getCause(), e);
        }
    }
}
