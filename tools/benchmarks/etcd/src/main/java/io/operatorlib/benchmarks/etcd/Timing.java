package io.operatorlib.benchmarks.etcd;

import io.operatorlib.testing.internal.story.Teller;
import java.time.Duration;

/** Waits and elapsed times of the measurements. */
final class Timing {
    private static final Duration STEP_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(20);

    private Timing() {}

    static void until(String what, Teller.Goal goal) throws Exception {
        long begin = System.nanoTime();
        while (!goal.reached()) {
            if (since(begin).compareTo(STEP_LIMIT) > 0) {
                throw new IllegalStateException("not within " + STEP_LIMIT + ": " + what);
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    static Duration since(long begin) {
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
