package io.operatorlib.etcd.internal.jobs.upload;

import com.google.common.collect.Comparators;
import io.etcd.jetcd.api.Event;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Divides consecutive revisions of one cluster into segments.
 *
 * <p><b>Times.</b> A quorum read that began at some time and returned a revision proves that all later revisions were acknowledged
 * after that time. A change is <em>timed</em> if it arrived within {@link #PRECISION} of such a read. Timed and untimed changes never
 * share a segment.
 *
 * <p><b>Threads.</b> One thread records. Others read its progress, and offer hashes.
 */
final class Recording {
    /** The most by which the recorded time of a change is late. Usually it is milliseconds. */
    static final Duration PRECISION = Duration.ofSeconds(3);

    /** What is lost together with the cluster and this pod. */
    private static final Duration WITH_CHANGES = Duration.ofSeconds(5);

    /** An empty segment states that nothing has changed. */
    static final Duration WITHOUT_CHANGES = Duration.ofMinutes(1);

    /** Uploaded in seconds. Only a single revision makes a segment larger. */
    private static final long MAX_WEIGHT = 16 << 20;

    /** Half an hour of quorum reads under writes. */
    private static final int MAX_READS = 3600;

    private final String folder;
    private final Source.Position origin;
    private final Spool spool;
    private final InstantSource clock;
    private final Pause shortPause;
    private final Pause longPause;

    /** For a revision, the last time at which the cluster had no later one. */
    private final NavigableMap<Long, Instant> reads = new ConcurrentSkipListMap<>();

    private final AtomicReference<LogEntry.@Nullable Hash> offered = new AtomicReference<>();
    private final Set<Long> leases = new HashSet<>();
    private Spool.@Nullable Draft draft;
    private long after;

    /** The last revision of which all events are written. */
    private volatile long received;

    /** Whether some events of the next revision are written. */
    private boolean partial;

    /** The first events of the revision that is being written, of {@link #received} and of {@link #after}; null if unknown. */
    private @Nullable Event firstOfPartial;

    private @Nullable Event firstOfReceived;
    private @Nullable Event firstOfAfter;

    private @Nullable Instant from;
    private Instant lastSeen = Instant.EPOCH;

    /** @param origin the revision before the first one to record */
    Recording(String folder, Source.Position origin, Spool spool, InstantSource clock) {
        this.folder = folder;
        this.origin = origin;
        this.spool = spool;
        this.clock = clock;
        this.shortPause = new Pause(clock);
        this.longPause = new Pause(clock);
        this.after = origin.revision();
        this.received = origin.revision();
    }

    Source.Position origin() {
        return origin;
    }

    String clusterId() {
        return origin.clusterId();
    }

    long received() {
        return received;
    }

    boolean isWithinRevision() {
        return partial;
    }

    /** Notes the first event of the origin's revision, as the store has it. */
    void follow(Event stored) {
        firstOfReceived = stored;
        firstOfAfter = stored;
    }

    /** Tells whether the first event of a watch shows that the last revision is now another change. */
    boolean contradicts(Event first) {
        return firstOfReceived != null && first.getKv().getModRevision() == received && !first.equals(firstOfReceived);
    }

    /** Notes the result of a quorum read. */
    void confirm(long revision, Instant began) {
        reads.put(revision, began);
        if (reads.size() > MAX_READS) {
            reads.pollFirstEntry();
        }
    }

    /** The last time at which the cluster is known to have had nothing after this revision; 1970 if there is none. */
    Instant lastTimeAt(long revision) {
        var read = reads.floorEntry(revision);
        return read == null ? Instant.EPOCH : read.getValue();
    }

    /** The hash is written when its revision has arrived. */
    void offer(LogEntry.Hash hash) {
        offered.set(hash);
    }

    /** Writes the new events of a response. Returns false, and writes no more, if a revision is missing. */
    boolean add(Source.Batch batch, Map<Long, LogEntry.Lease> durations) throws IOException {
        if (batch.fragment() && !partial && draft != null) {
            finishSegment(); // if the other fragments never come, the open segment is discarded
        }
        for (var event : batch.events()) {
            long revision = event.getKv().getModRevision();
            if (revision > received + 1) {
                endRevision();
            }
            if (revision > received + 1) {
                return false;
            }
            if (revision > received) {
                if (!partial) {
                    beginRevision(batch.seenAt());
                    firstOfPartial = event;
                }
                long lease = event.getKv().getLease();
                if (lease != 0 && leases.add(lease)) {
                    open().write(Objects.requireNonNull(durations.get(lease)));
                }
                open().write(new LogEntry.Change(lastSeen, event));
            }
        }
        if (!batch.fragment()) {
            endRevision();
        }
        return true;
    }

    private void beginRevision(Instant seenAt) throws IOException {
        setTimed(isCurrent(seenAt));
        if (draft != null && draft.weight() >= MAX_WEIGHT) {
            finishSegment();
        }
        lastSeen = Comparators.max(seenAt, until());
        partial = true;
    }

    private void endRevision() {
        if (partial) {
            long complete = received + 1;
            received = complete;
            firstOfReceived = firstOfPartial;
            partial = false;
        }
    }

    /** False also after the clock was set back, until it has reached the times that are already recorded. */
    private boolean isCurrent(Instant time) {
        return !time.isAfter(lastTimeAt(received).plus(PRECISION)) && !time.isBefore(until().minus(PRECISION));
    }

    /** No segment of this recording ends later so far. */
    Instant until() {
        return Comparators.max(lastSeen, lastTimeAt(received));
    }

    private void setTimed(boolean timed) throws IOException {
        if (timed != (from != null)) {
            finishSegment();
            lastSeen = until();
            from = timed ? lastSeen : null;
            longPause.start(Duration.ZERO); // shows the new period at once
        }
    }

    /** Finishes the open segment if it is due. */
    void tick() throws IOException {
        if (partial) {
            return;
        }
        if (isCurrent(clock.instant())) {
            setTimed(true);
        }
        var hash = offered.get();
        if (hash != null && hash.revision() <= received && offered.compareAndSet(hash, null)) {
            open().write(hash);
        }
        if ((draft == null ? longPause : shortPause).isOver()) {
            finishSegment();
        }
    }

    /** Finishes the open segment after the watch has ended. The next watch goes on after {@link #received}. */
    void flush() throws IOException {
        if (partial) {
            discard();
        }
        finishSegment();
    }

    /** Goes back to the end of the last finished segment. */
    void discard() {
        if (draft != null) {
            draft.discard();
        }
        draft = null;
        leases.clear();
        received = after;
        firstOfReceived = firstOfAfter;
        partial = false;
        from = null;
    }

    private Spool.Draft open() throws IOException {
        if (draft == null) {
            draft = spool.begin();
        }
        return draft;
    }

    private void finishSegment() throws IOException {
        var until = until();
        if (draft == null && (from == null || !until.isAfter(from))) {
            return;
        }
        open().finish(new Segment(folder, clusterId(), after, received, from, until, open().suffix()));
        draft = null;
        leases.clear();
        after = received;
        firstOfAfter = firstOfReceived;
        lastSeen = until;
        from = from == null ? null : until;
        shortPause.start(WITH_CHANGES);
        longPause.start(WITHOUT_CHANGES);
    }
}
