package io.operatorlib.internal.engine.systems;

import com.google.common.collect.Comparators;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;

/** Spaces the calls of one external system evenly, in the order in which they ask, and keeps the pause for which the system has asked. */
public final class CallPacer {
    /** A system may recover earlier without telling its clients. */
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private final Scheduler scheduler;
    private Duration gap = Duration.ZERO;
    private long next;
    private long pausedUntil;
    private long listings;

    public CallPacer(Scheduler scheduler) {
        this.scheduler = scheduler;
        this.next = scheduler.nanoTime();
        this.pausedUntil = next;
    }

    /** Of several controllers' limits, the strictest counts. */
    synchronized void limit(Duration least) {
        gap = Comparators.max(gap, least);
    }

    /** Waits until a call may begin. Returns false during a pause, because no thread should be held for that long. */
    boolean awaitTurn(Consumer<Duration> queued) throws InterruptedException {
        if (!untilResumed().isZero()) {
            return false;
        }
        long now = scheduler.nanoTime();
        long wait;
        synchronized (this) {
            wait = gap.isZero() ? 0 : Math.max(0, next - now);
            next = now + wait + gap.toNanos();
        }
        if (wait > 0) {
            queued.accept(Duration.ofNanos(wait));
            scheduler.sleep(Duration.ofNanos(wait));
        }
        return untilResumed().isZero();
    }

    void pause(Duration time) {
        long end = scheduler.nanoTime()
                + Comparators.min(Comparators.max(time, Duration.ZERO), LONGEST_PAUSE)
                        .toNanos();
        synchronized (this) {
            pausedUntil = end - pausedUntil > 0 ? end : pausedUntil;
        }
    }

    Duration untilResumed() {
        long now = scheduler.nanoTime();
        synchronized (this) {
            return Duration.ofNanos(Math.max(0, pausedUntil - now));
        }
    }

    /** Changes the number of requests that one round of all listings takes. */
    synchronized void countListings(int difference) {
        listings += difference;
    }

    /** An interval with which listings at rest leave half of the calls to edits. */
    synchronized Duration stretch(Duration interval) {
        return Comparators.max(interval, gap.multipliedBy(2 * listings));
    }
}
