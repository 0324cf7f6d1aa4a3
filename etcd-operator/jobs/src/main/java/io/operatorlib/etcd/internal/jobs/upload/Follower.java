package io.operatorlib.etcd.internal.jobs.upload;

import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Periods;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a watch on the cluster, and feeds a {@link Recording}.
 *
 * <p><b>Flow.</b> It begins where the store's newest chain ends. Twice a second it makes a quorum read on the watched member, which
 * dates the changes and shows a member that hangs or is cut off. After a failure it finishes the open segment, and goes on with
 * another member. Where revisions are lost, a new recording begins at the present one, for which the {@link Keeper} takes a snapshot.
 *
 * <p><b>Guarantees.</b> A chain continues only on the same history. Each watch begins with the last recorded revision. If that is now
 * another change, or if the cluster's revision is lower, a new history begins in the store.
 *
 * <p><b>Limits.</b> A last revision that no readable segment has cannot be compared. The chain then continues, and gets a snapshot.
 */
final class Follower implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Follower.class.getName());

    private static final Duration BETWEEN_READS = Duration.ofMillis(500);

    /** For a watch that is behind while its member answers reads. etcd needs many seconds to divide a large deletion into fragments. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    /** For each 1,000 revisions of a backlog, etcd reads all the rest and blocks writes. Beyond this, a snapshot costs it less. */
    static final long MAX_BACKLOG = 200_000;

    /** A client can grant a lease again under the same ID, with another duration. */
    private static final Duration LEASE_MEMORY = Duration.ofMinutes(1);

    /** About 5 MB. */
    private static final int MAX_LEASES = 50_000;

    private final Source etcd;
    private final Inventory inventory;
    private final StoredHistory history;
    private final Spool spool;
    private final InstantSource clock;
    private final Pause readPause;
    private final Pause silence;
    private final Pause leaseMemory;
    private final Map<Long, LogEntry.Lease> leases = new HashMap<>();
    private volatile @Nullable Recording recording;
    private Source.@Nullable Changes watch;
    private long newest;

    /** The last revision that may need fragments; 0 if none does. */
    private long fragmentsUntil;

    /** The revision after which a watch last fell silent. */
    private long silentAfter;

    private boolean afterGap;

    /** Whether the watch has delivered an event. */
    private boolean compared;

    /** Whether the cluster has left the history of the recording. */
    private boolean diverged;

    Follower(Source etcd, StoredHistory history, Spool spool, InstantSource clock) {
        this.etcd = etcd;
        this.inventory = history.inventory();
        this.history = history;
        this.spool = spool;
        this.clock = clock;
        this.readPause = new Pause(clock);
        this.silence = new Pause(clock);
        this.leaseMemory = new Pause(clock);
    }

    Optional<Recording> recording() {
        return Optional.ofNullable(recording);
    }

    /** Returns whether it watches. */
    boolean step() {
        if (!inventory.isKnown()) {
            return false;
        }
        if (spool.isFull()) {
            endWatch(); // etcd would hold the events of a blocked watch in memory
            throw new SnapshotException(
                    Reason.StoreUnavailable,
                    "the store takes the changes more slowly than they are made; check the store and its network");
        }
        try {
            receive(
                    watch == null || readPause.isOver()
                            ? readPosition()
                            : recording().orElseThrow());
            return true;
        } catch (IOException e) {
            recording().ifPresent(Recording::discard);
            endWatch();
            throw spool.explain(e);
        } catch (SnapshotException e) {
            close();
            throw e;
        }
    }

    private Recording readPosition() {
        var stored = inventory.chains(); // before the read, because another uploader may be ahead
        var began = clock.instant();
        var position = etcd.readPosition();
        readPause.start(BETWEEN_READS);
        newest = position.revision();
        var current = recording;
        if (current == null || !current.clusterId().equals(position.clusterId())) {
            current = Inventory.findNewest(stored, position.clusterId())
                    .map(this::resume)
                    .orElseGet(() -> begin(position.clusterId(), newest, "start"));
        }
        diverged |= newest < current.received();
        if (diverged) {
            endWatch();
            history.abandon(current, began);
            current = begin(position.clusterId(), newest, "another-history");
        }
        if (watch == null && newest - current.received() > MAX_BACKLOG) {
            current = begin(position.clusterId(), newest, "backlog");
        }
        current.confirm(newest, began);
        return current;
    }

    private Recording resume(Periods.Chain chain) {
        var last = history.readLastChange(chain);
        // all histories begin with the same empty revision
        if (last.isEmpty() && chain.last() > 1 && newest > chain.last()) {
            inventory.requireSnapshot(new Source.Position(chain.clusterId(), newest));
        }
        var next = begin(chain.clusterId(), chain.last(), "start");
        last.ifPresent(next::follow);
        return next;
    }

    private Recording begin(String clusterId, long after, String cause) {
        endWatch();
        diverged = false;
        leases.clear();
        fragmentsUntil = 0;
        LOG.info("recording changes clusterId=" + clusterId + " after=" + after + " cause=" + cause);
        var next = new Recording(inventory.folder(), new Source.Position(clusterId, after), spool, clock);
        recording = next;
        return next;
    }

    private void receive(Recording current) throws IOException {
        if (watch == null) {
            // one revision early: etcd accepts a watch from the revision of a compaction, and before 3.5.16 omits its
            // deletions
            long first = current.received() + (afterGap ? 1 : 0);
            afterGap = false;
            compared = false;
            watch = etcd.watch(new Source.Position(current.clusterId(), first), fragmentsUntil > 0);
            silence.start(MAX_SILENCE);
        }
        var batches = watch.take();
        var state = watch.state();
        var first = batches.stream().flatMap(batch -> batch.events().stream()).findFirst();
        if (!compared && first.filter(current::contradicts).isPresent()) {
            diverged = true;
            endWatch();
            return;
        }
        compared |= first.isPresent();
        learnLeases(batches);
        for (var batch : batches) {
            if (!current.add(batch, leases)) {
                skipGap("missing-revision");
                return;
            }
        }
        if (state == Source.WatchState.OPEN) {
            current.tick();
            checkProgress(current, !batches.isEmpty());
        } else if (state == Source.WatchState.TOO_LARGE && fragmentsUntil == 0) {
            endWatch();
            fragmentsUntil = etcd.readPosition().revision();
        } else {
            skipGap(state.name());
        }
    }

    private void checkProgress(Recording current, boolean delivered) {
        if (fragmentsUntil > 0 && current.received() > fragmentsUntil && !current.isWithinRevision()) {
            fragmentsUntil = 0;
            endWatch();
        } else if (delivered || current.received() >= newest) {
            silence.start(MAX_SILENCE);
        } else if (silence.isOver() && silentAfter == current.received()) {
            skipGap("silence");
        } else if (silence.isOver()) {
            silentAfter = current.received();
            throw new SnapshotException(
                    Reason.EtcdUnreachable,
                    "the watch delivers nothing after revision " + current.received() + "; see etcd's log");
        }
    }

    private void skipGap(String cause) {
        String clusterId = readPosition().clusterId();
        begin(clusterId, newest, cause);
        afterGap = true; // the present revision may be the one that cannot be received
    }

    private void learnLeases(List<Source.Batch> batches) {
        if (leaseMemory.isOver() || leases.size() > MAX_LEASES) {
            leases.clear();
            leaseMemory.start(LEASE_MEMORY);
        }
        var unknown = batches.stream()
                .flatMap(batch -> batch.events().stream())
                .map(event -> event.getKv().getLease())
                .filter(id -> id != 0 && !leases.containsKey(id))
                .collect(Collectors.toSet());
        etcd.readLeases(unknown).forEach(lease -> leases.put(lease.id(), lease));
    }

    /** Receives what the cluster has acknowledged until now, if that takes no longer than this. */
    void drain(Duration atMost) {
        if (watch == null) {
            return;
        }
        var limit = new Pause(clock);
        limit.start(atMost);
        var current = readPosition();
        long goal = newest;
        do {
            step();
        } while (current.received() < goal && !limit.isOver());
    }

    /** Finishes the open segment, and leaves the member. */
    @Override
    public void close() {
        etcd.disconnect();
        endWatch();
    }

    private void endWatch() {
        if (watch == null) {
            return;
        }
        watch.close();
        watch = null;
        var current = recording().orElseThrow();
        try {
            current.flush();
        } catch (IOException e) {
            current.discard();
            throw spool.explain(e);
        }
    }
}
