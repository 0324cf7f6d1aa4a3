package io.operatorlib.quickstart;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for conditions on a real cluster. */
public final class Await {
    /** Generous: whatever takes longer, even on a busy machine, is broken and not slow. */
    private static final Duration DEADLINE = Duration.ofMinutes(4);

    private static final Duration POLL = Duration.ofMillis(100);

    /** A pause grows by the time of the last check, up to this: one with kubectl would keep a processor busy. */
    private static final Duration BACKOFF = Duration.ofSeconds(1);

    private Await() {}

    public static void until(String what, BooleanSupplier reached) {
        until(what, reached, () -> "");
    }

    public static void until(String what, BooleanSupplier reached, Supplier<?> lastSeen) {
        if (!reached(DEADLINE, reached)) {
            throw new AssertionError("not within " + DEADLINE + ": " + what + "; last seen: " + lastSeen.get());
        }
    }

    /** Tells whether the condition holds within a time; checks it at least once. */
    static boolean reached(Duration atMost, BooleanSupplier reached) {
        long end = System.nanoTime() + atMost.toNanos();
        for (long began = System.nanoTime(); !reached.getAsBoolean(); began = System.nanoTime()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            pause(POLL.plusNanos(Math.min(System.nanoTime() - began, BACKOFF.toNanos())));
        }
        return true;
    }

    public static void pause(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting", e);
        }
    }
}
