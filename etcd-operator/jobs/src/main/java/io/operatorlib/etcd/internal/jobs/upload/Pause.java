package io.operatorlib.etcd.internal.jobs.upload;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** The time before something is done again. It is over at first, and when the clock is set back to before its start. */
final class Pause {
    private final InstantSource clock;
    private Instant start = Instant.MIN;
    private Instant end = Instant.MIN;

    Pause(InstantSource clock) {
        this.clock = clock;
    }

    void start(Duration length) {
        start = clock.instant();
        end = start.plus(length);
    }

    /** Pauses for a multiple of the time that some work has taken, if that is longer. */
    void startAfter(Instant workBegan, int factor, Duration atLeast) {
        var multiple = Duration.between(workBegan, clock.instant()).multipliedBy(factor);
        start(multiple.compareTo(atLeast) > 0 ? multiple : atLeast);
    }

    boolean isOver() {
        var now = clock.instant();
        return now.isBefore(start) || !now.isBefore(end);
    }
}
