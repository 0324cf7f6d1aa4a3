package io.operatorlib.internal.http;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Counts the requests that a server is handling, so that it can close between requests. */
final class OpenRequests {
    private int open;

    /** On the monotonic clock; null before the first request. */
    private @Nullable Long lastEnded;

    synchronized void begin() {
        open++;
    }

    synchronized void end() {
        open--;
        lastEnded = System.nanoTime();
        notifyAll();
    }

    /** Waits until no request has been open for the time {@code quiet}, but no longer than {@code atMost}. */
    synchronized void awaitNone(Duration quiet, Duration atMost) throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        while (true) {
            long now = System.nanoTime();
            long untilQuiet = lastEnded == null ? 0 : lastEnded + quiet.toNanos() - now;
            long wait = open > 0 ? end - now : Math.min(untilQuiet, end - now);
            if (wait <= 0) {
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, wait);
        }
    }
}
