package io.operatorlib.etcd.internal.continuous.log;

import io.etcd.jetcd.api.Event;
import java.time.Instant;

/** An entry of a {@link Segment}. */
public sealed interface LogEntry {
    /** An event as a watch of all keys delivers it, without the previous value. Its revision is the key's {@code mod_revision}. */
    record Change(Instant seenAt, Event event) implements LogEntry {}

    /**
     * The duration of a lease. It stands anywhere in the segment in which an uploader first sees the lease, and may be repeated.
     *
     * @param ttlSeconds as it was granted; 0 if the lease had ended when the uploader asked
     */
    record Lease(long id, long ttlSeconds) implements LogEntry {}

    /**
     * A member's answer to {@code HashKV}. It stands in the segment with that revision, or in one soon after. Successive ones should
     * be of different members, so that a corrupt member does not contradict every replay.
     */
    record Hash(long revision, long compactRevision, int value) implements LogEntry {}
}
