package io.operatorlib.etcd.internal.jobs.upload;

import io.etcd.jetcd.api.Event;
import io.operatorlib.etcd.internal.continuous.log.Histories;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Periods;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.segment.SegmentReader;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ValueLimits;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The {@link Follower}'s access to the store, with which it continues a chain only on the same history. */
record StoredHistory(StoreSession session, Inventory inventory, Supplier<Encoding> encodings) {
    /** For a segment of the usual largest size on a slow link. */
    private static final Duration STORE_WORK = Duration.ofMinutes(3);

    /** A second attempt would fail too. */
    private static final Set<Reason> LASTING =
            Set.of(Reason.KeyMissing, Reason.Damaged, Reason.SnapshotMissing, Reason.StoreRefused, Reason.AccessDenied);

    /** The first event of a chain's last revision; empty if no readable segment has it. */
    Optional<Event> readLastChange(Periods.Chain chain) {
        var found = new ArrayList<Event>();
        try {
            chain.segments().stream()
                    .filter(any -> any.after() < any.last() && any.last() == chain.last())
                    .findFirst()
                    .ifPresent(segment -> session.use(STORE_WORK, store -> read(store, segment, found)));
            return found.stream().findFirst();
        } catch (SnapshotException e) {
            if (!LASTING.contains(e.reason())) {
                throw e;
            }
            return Optional.empty();
        } finally {
            session.close();
        }
    }

    private void read(SnapshotStore store, Segment segment, List<Event> found) {
        try (var in = encodings.get().decode(segment.key(), store.open(segment.key()))) {
            SegmentReader.read(
                    segment, in, new SegmentReader.Limit(ValueLimits.responseBytes(), ValueLimits.ADVICE), entry -> {
                        if (found.isEmpty()
                                && entry instanceof LogEntry.Change change
                                && change.event().getKv().getModRevision() == segment.last()) {
                            found.add(change.event());
                        }
                    });
        } catch (SegmentReader.DamagedException e) {
            throw new SnapshotException(Reason.Damaged, segment.key() + " " + e.getMessage(), e);
        } catch (IOException e) {
            throw store.failed(e);
        }
    }

    /** Stores that the cluster has left the history of a recording, so that what happens from {@code now} on begins a new chain. */
    void abandon(Recording recording, Instant now) {
        var stored = inventory.findEnd(recording.clusterId());
        var ended = recording.until().isAfter(stored) ? recording.until() : stored;
        if (now.toEpochMilli() <= ended.toEpochMilli()) {
            throw new SnapshotException(
                    Reason.AnotherCluster,
                    "the etcd cluster " + recording.clusterId()
                            + " was set back to earlier data. Its changes are stored again"
                            + " when this node's clock has passed " + ended + ", the time of the last stored ones");
        }
        var found = new Histories.Break(
                recording.clusterId(),
                ended.truncatedTo(ChronoUnit.MILLIS),
                now.truncatedTo(ChronoUnit.MILLIS).minusMillis(1));
        try (session) {
            session.use(STORE_WORK, store -> new Notes(store, inventory.folder()).writeBreak(found));
        }
        inventory.add(found);
    }
}
