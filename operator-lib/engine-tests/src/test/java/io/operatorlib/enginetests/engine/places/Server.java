package io.operatorlib.enginetests.engine.places;

import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;

/** How an outside server answers, and how many calls it has had open. */
final class Server {
    enum Health {
        /** A call takes 20 ms. */
        WELL,
        /** A call ends only by an interrupt. */
        HANGS,
        /** A call succeeds after {@link #delay}. */
        SLOW,
        /** A call fails after {@link #delay}, and ignores interrupts, as JDBC does. */
        BLOCKS,
        /** The server works on one call at a time, for {@link #delay} each. It also works on those whose callers have given up, and that work is lost. */
        LIMITED
    }

    Health health = Health.WELL;
    Duration delay = Duration.ZERO;
    int open;
    int mostOpen;

    /** The calls whose callers have given up before their answer. */
    int lost;

    private long busyUntil;

    void fallSick(Health how, Duration time) {
        health = how;
        delay = time;
        mostOpen = open;
    }

    void call(Scheduler scheduler) throws IOException, InterruptedException {
        mostOpen = Math.max(mostOpen, ++open);
        try {
            switch (health) {
                case WELL -> scheduler.sleep(Duration.ofMillis(20));
                case HANGS -> scheduler.sleep(Duration.ofDays(1));
                case SLOW -> scheduler.sleep(delay);
                case BLOCKS -> block(scheduler);
                case LIMITED -> scheduler.sleep(enqueue(scheduler));
            }
        } catch (InterruptedException e) {
            lost++;
            throw e;
        } finally {
            open--;
        }
    }

    /** Gives a limited server one more call, and returns the time until its answer. */
    Duration enqueue(Scheduler scheduler) {
        long now = scheduler.nanoTime();
        busyUntil = (busyUntil == 0 || now - busyUntil > 0 ? now : busyUntil) + delay.toNanos();
        return Duration.ofNanos(busyUntil - now);
    }

    private void block(Scheduler scheduler) throws SocketTimeoutException {
        long end = scheduler.nanoTime() + delay.toNanos();
        while (end - scheduler.nanoTime() > 0) {
            try {
                scheduler.sleep(Duration.ofNanos(end - scheduler.nanoTime()));
            } catch (InterruptedException _) {
                // a read from a socket goes on
            }
        }
        throw new SocketTimeoutException("Read timed out");
    }
}
