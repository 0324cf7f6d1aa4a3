package io.operatorlib.etcd.internal.restore;

import java.time.Instant;

/**
 * The revision with which a restored cluster goes on. Clients wait for ever, or miss writes, if it is below one that they have seen.
 *
 * <p>It is the time of the restore in microseconds. No etcd writes a million revisions a second, so that is above every revision of
 * every earlier cluster, even of one that was deleted with all records of it.
 */
final class Revisions {
    /** Where the clock is of no use: more than a cluster writes between two snapshots. */
    static final long SKIPPED = 1_000_000_000;

    private Revisions() {}

    /** @param previous the revision with which the last restore of this cluster went on; 0 if there was none */
    static long at(Instant time, long previous) {
        long micros = time.toEpochMilli() * 1_000;
        return micros > previous ? micros : previous + SKIPPED;
    }

    /** The revision for the data of a snapshot, which may be from a cluster whose clock was ahead. */
    static long ofSnapshot(long snapshot, long planned) {
        return planned >= snapshot ? planned : snapshot + SKIPPED;
    }
}
