package io.operatorlib.etcd.internal.snapshot;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The revision with which a restored cluster goes on. Clients wait for ever, or miss writes, if it is below one that they have seen.
 *
 * <p>It is the time of the restore, at 50,000 a second since 2026. That is above every revision of a cluster that has written less
 * on average, even of one that was deleted with all records of it. It has at most 14 digits, which is all that Lua writes of a
 * number.
 *
 * <p>An earlier release counted microseconds since 1970. A cluster or a snapshot with such a <em>long</em> revision keeps that count.
 */
public final class Revisions {
    /** Where the clock is of no use: more than a cluster writes between two snapshots. */
    public static final long SKIPPED = 1_000_000_000;

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final long PER_MILLISECOND = 50;
    private static final long FIRST_LONG = 100_000_000_000_000L;

    /** Reached in 2083. A clock that is wrong by decades must leave room for writes. */
    private static final long LAST_TIME = FIRST_LONG / 10 * 9;

    /** Lower revisions may be sums of writes and of {@link #SKIPPED}. */
    private static final long FIRST_TIME = 100 * SKIPPED;

    private Revisions() {}

    /** @param previous the revision with which the last restore of this cluster went on; 0 if there was none */
    public static long at(Instant time, long previous) {
        long counted = isLong(previous)
                ? time.toEpochMilli() * 1_000
                : Math.min(Duration.between(START, time).toMillis() * PER_MILLISECOND, LAST_TIME);
        return counted > previous ? counted : previous + SKIPPED;
    }

    /** The revision for the data of a snapshot, which may be long, or from a cluster whose clock was ahead. */
    public static long ofSnapshot(long snapshot, long planned) {
        return planned >= snapshot ? planned : at(timeOf(planned).orElse(START), snapshot);
    }

    /** Tells whether a revision has more than 14 digits. */
    public static boolean isLong(long revision) {
        return revision >= FIRST_LONG;
    }

    /** When a cluster with this revision was restored at the latest; empty if the revision does not tell. */
    public static Optional<Instant> timeOf(long revision) {
        if (isLong(revision)) {
            return Optional.of(Instant.EPOCH.plus(revision, ChronoUnit.MICROS));
        }
        return revision < FIRST_TIME ? Optional.empty() : Optional.of(START.plusMillis(revision / PER_MILLISECOND));
    }
}
