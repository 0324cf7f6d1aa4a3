package io.operatorlib.testing.internal.cores;

import io.operatorlib.internal.RealScheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dynamic test that a thread runs. Its stack does not show the test's class, and static methods such as {@code
 * CrashPoints.of} have no other connection with their test.
 */
public record RunningCheck(String testClass, String scenario, String check, Cores.Turn turn) {
    private static final Logger LOG = LoggerFactory.getLogger("io.operatorlib.testing.chaos.Checks");

    /** After this time without output, a person wonders whether a test hangs. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private static final ScopedValue<RunningCheck> OF_THREAD = ScopedValue.newInstance();

    /** Waits for a processor, runs the check, and returns its summary. */
    public String run(Supplier<String> body) {
        try {
            turn.await();
            return ScopedValue.where(OF_THREAD, this).call(body::get);
        } finally {
            turn.end();
        }
    }

    public static void logPassed(String scenario, String check, String summary) {
        LOG.info("passed scenario={} check={} result=\"{}\"", scenario, check, summary);
    }

    /** Logs a failure at once, because JUnit reports it only after the tests before it. */
    public static void logFailed(String scenario, String check, String report) {
        LOG.info(
                "failed scenario={} check={} cause=\"{}\"",
                scenario,
                check,
                report.lines().findFirst().orElse(""));
    }

    /** Logs that a check has nothing to test. */
    public static void logNotRun(String scenario, String check, String reason) {
        LOG.info("not run scenario={} check={} reason=\"{}\"", scenario, check, reason);
    }

    /** Logs how well the points of this thread's check have shared their runs. */
    public static void logShared(int runs, int points, int reached) {
        current()
                .ifPresent(one -> LOG.debug(
                        "shared scenario={} check={} runs={} points={} reached={}",
                        one.scenario,
                        one.check,
                        runs,
                        points,
                        reached));
    }

    /** Whether the budget has left out a run of this thread's check. */
    public static boolean isCutShort() {
        return current().filter(one -> one.turn.share().leftOut() > 0).isPresent();
    }

    public static Optional<RunningCheck> current() {
        return OF_THREAD.isBound() ? Optional.of(OF_THREAD.get()) : Optional.empty();
    }

    /** Returns a counter that any thread calls after each of that many runs. It logs the progress of this thread's check. */
    static Runnable countRuns(int total) {
        return countRuns(total, new RealScheduler()::nanoTime);
    }

    static Runnable countRuns(int total, LongSupplier nanos) {
        Optional<RunningCheck> running = current();
        var done = new AtomicInteger();
        var logged = new AtomicLong(nanos.getAsLong());
        return () -> running.ifPresent(one -> {
            int count = done.incrementAndGet();
            long last = logged.get();
            long now = nanos.getAsLong();
            if (now - last >= SILENCE.toNanos() && logged.compareAndSet(last, now)) {
                LOG.info("running scenario={} check={} runs={}/{}", one.scenario, one.check, count, total);
            }
        });
    }
}
