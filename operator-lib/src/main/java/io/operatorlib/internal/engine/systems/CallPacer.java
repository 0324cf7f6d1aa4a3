package io.operatorlib.internal.engine.systems;

import com.google.common.collect.Comparators;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Spaces the calls of one external system evenly, in the order in which they ask, and keeps the pause for which the system has asked. Each
 * server has its own turns, its own pause and its own count of timeouts. A system that declares no servers has one, whose key is empty.
 */
public final class CallPacer {
    /** A system may recover earlier without telling its clients. */
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private final Scheduler scheduler;
    private final Map<String, Server> servers = new HashMap<>();
    private Duration gap = Duration.ZERO;

    private static final class Server {
        private long next;
        private boolean hasPaused; // another thread may have read the clock before this server was added
        private long pausedUntil;
        private long listings;
        private long timeouts; // of listings, in a row

        Server(long now) {
            this.next = now;
            this.pausedUntil = now;
        }

        boolean isUnused(long now) {
            return listings == 0 && next - now <= 0 && pausedUntil - now <= 0;
        }
    }

    public CallPacer(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Of several controllers' limits, the strictest counts. */
    synchronized void limit(Duration least) {
        gap = Comparators.max(gap, least);
    }

    private Server find(String server, long now) {
        return servers.computeIfAbsent(server, _ -> new Server(now));
    }

    /** Waits until a call may begin. Returns false during a pause, because no thread should be held for that long. */
    boolean awaitTurn(String server, Consumer<Duration> queued) throws InterruptedException {
        if (!untilResumed(server).isZero()) {
            return false;
        }
        long now = scheduler.nanoTime();
        long wait;
        synchronized (this) {
            Server state = find(server, now);
            wait = gap.isZero() ? 0 : Math.max(0, state.next - now);
            state.next = now + wait + gap.toNanos();
        }
        if (wait > 0) {
            queued.accept(Duration.ofNanos(wait));
            scheduler.sleep(Duration.ofNanos(wait));
        }
        return untilResumed(server).isZero();
    }

    void pause(String server, Duration time) {
        long now = scheduler.nanoTime();
        long end = now
                + Comparators.min(Comparators.max(time, Duration.ZERO), LONGEST_PAUSE)
                        .toNanos();
        synchronized (this) {
            Server state = find(server, now);
            state.hasPaused = true;
            state.pausedUntil = end - state.pausedUntil > 0 ? end : state.pausedUntil;
        }
    }

    Duration untilResumed(String server) {
        long now = scheduler.nanoTime();
        synchronized (this) {
            Server state = servers.get(server);
            return state == null || !state.hasPaused
                    ? Duration.ZERO
                    : Duration.ofNanos(Math.max(0, state.pausedUntil - now));
        }
    }

    /** Changes the number of requests that one round of all listings of a server takes. */
    void countListings(String server, int difference) {
        long now = scheduler.nanoTime();
        synchronized (this) {
            Server state = find(server, now);
            state.listings += difference;
            if (difference < 0 && state.listings == 0) {
                servers.values().removeIf(each -> each.isUnused(now));
            }
        }
    }

    /** Notes the end of a listing that has reached its client. */
    synchronized void noteListing(String server, boolean timedOut) {
        Server state = servers.get(server);
        if (state != null) {
            state.timeouts = timedOut ? state.timeouts + 1 : 0;
        }
    }

    /** How many of the last listings of a server have timed out in a row. */
    synchronized long countTimeouts(String server) {
        Server state = servers.get(server);
        return state == null ? 0 : state.timeouts;
    }

    /** An interval with which listings at rest leave half of the calls to edits. */
    synchronized Duration stretch(String server, Duration interval) {
        Server state = servers.get(server);
        return state == null ? interval : Comparators.max(interval, gap.multipliedBy(2 * state.listings));
    }
}
