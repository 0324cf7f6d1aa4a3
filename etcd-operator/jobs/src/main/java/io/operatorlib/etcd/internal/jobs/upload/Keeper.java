package io.operatorlib.etcd.internal.jobs.upload;

import com.google.common.collect.Comparators;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.internal.continuous.log.Histories;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Lists the store, takes the snapshots from which a replay starts, and deletes expired segments. */
final class Keeper {
    private static final Logger LOG = Logger.getLogger(Keeper.class.getName());

    /** A replay needs disk for all changes since its snapshot. */
    static final long MAX_REPLAY_BYTES = 1L << 30;

    /** More than a day has. A replay reads them in a minute at 50 ms a request, and retention deletes only up to a snapshot. */
    private static final int MAX_REPLAY_SEGMENTS = 20_000;

    /** One request, which shows whether the schedule has added or deleted a snapshot. */
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(15);

    /** A request for each note and for each 1,000 segments. It shows files that were lost. */
    private static final Duration BETWEEN_LISTINGS = Duration.ofMinutes(15);

    private static final Duration STORE_WORK = Duration.ofMinutes(2);

    /** No change is recorded before the first listing has ended, and only the newest snapshots tell where to go on. */
    private static final int FIRST_MANIFESTS = 200;

    /** In each further listing. At 200 ms a request, they take a fifth of {@link #STORE_WORK}. */
    private static final int MORE_MANIFESTS = 2000;

    /** The pause doubles with each snapshot, so that users who change all the time do not fill the store. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** Snapshots of a large database take at most a fifth of the time. */
    private static final int PAUSE_FACTOR = 4;

    /** In one step, so that a snapshot does not wait for the deletion of a day's segments. */
    private static final int MAX_DELETIONS = 200;

    /** After this time an unfinished upload belongs to a process that is gone. */
    private static final Duration ABANDONED = Duration.ofDays(1);

    /** A restore avoids an unverified snapshot, which is common while members join. So many in a row have a lasting cause. */
    private static final int MAX_UNVERIFIED = 4;

    private enum Cause {
        GAP,
        UNKNOWN_HISTORY,
        USERS,
        KEYS,
        DOWNGRADE,
        UNVERIFIED,
        SIZE
    }

    private final String cluster;
    private final String owner;
    private final StoreSession session;
    private final Inventory inventory;
    private final Runnable snapshot;
    private final InstantSource clock;
    private final Pause checkPause;
    private final Pause listingPause;
    private final Pause snapshotPause;
    private final Pause calm;
    private final Deque<Segment> expired = new ArrayDeque<>();
    private final Map<SnapshotStore.Item, Manifest> manifests = new HashMap<>();
    private List<SnapshotStore.Item> files = List.of();
    private List<SnapshotStore.Item> listedNotes = List.of();

    /** Whether the last listing has left manifests for the next one. */
    private boolean partial;

    private List<String> storedUsers = List.of();
    private boolean retentionIsDue;
    private String snapshotsOf = "";
    private Duration nextPause = FIRST_PAUSE;
    private @Nullable SnapshotException snapshotFailure;
    private volatile boolean takingSnapshot;

    Keeper(
            String cluster,
            String owner,
            StoreSession session,
            Inventory inventory,
            Runnable snapshot,
            InstantSource clock) {
        this.cluster = cluster;
        this.owner = owner;
        this.session = session;
        this.inventory = inventory;
        this.snapshot = snapshot;
        this.clock = clock;
        this.checkPause = new Pause(clock);
        this.listingPause = new Pause(clock);
        this.snapshotPause = new Pause(clock);
        this.calm = new Pause(clock);
    }

    /** Brings the inventory up to date, if that is due. */
    void check() {
        if (checkPause.isOver() || partial) {
            session.use(STORE_WORK, store -> {
                var present = store.list(cluster);
                if (listingPause.isOver() || partial || !present.equals(files)) {
                    list(store, present);
                    files = present;
                    listingPause.start(BETWEEN_LISTINGS);
                }
            });
            checkPause.start(BETWEEN_CHECKS);
        }
    }

    private void listNow() {
        checkPause.start(Duration.ZERO);
        listingPause.start(Duration.ZERO);
        check();
    }

    private void list(SnapshotStore store, List<SnapshotStore.Item> present) {
        expired.clear();
        retentionIsDue = false;
        inventory.beginListing();
        var notes = new Notes(store, inventory.folder());

        var others = new ArrayList<SnapshotStore.Item>();
        store.scan(
                inventory.folder(),
                item -> Segment.parse(item.key())
                        .ifPresentOrElse(segment -> inventory.addListed(segment, item.size()), () -> others.add(item)));
        listedNotes = others;
        others.forEach(item -> Histories.Break.parse(item.key()).ifPresent(inventory::add));
        storedUsers = notes.readUsers(others);
        var keys = notes.readKeys(others);
        var known = Set.copyOf(manifests.keySet());
        var listing = new Catalog(store, cluster, manifests)
                .list(present, known.isEmpty() ? FIRST_MANIFESTS : MORE_MANIFESTS);
        partial = !listing.unreadable().isEmpty() && !known.containsAll(manifests.keySet());
        var own = listing.snapshots().stream()
                .filter(any -> owner.equals(any.manifest().owner()))
                .toList();
        if (partial && own.isEmpty()) {
            return;
        }
        inventory.endListing(own.stream().map(Snapshot::manifest).toList(), keys, partial);
        listing.passedOver()
                .filter(_ -> !partial)
                .ifPresent(text -> LOG.warning("no segment is deleted cause=" + text));
        retentionIsDue = !own.isEmpty() && Retention.isCertain(listing, own.get(0));
    }

    /** A failure does not stop the backup. The next listing leads to another attempt. */
    void deleteExpired(String clusterId) {
        boolean first = retentionIsDue;
        if (first) {
            expired.addAll(Retention.findExpired(
                    inventory.snapshots(), inventory.segments(), inventory.histories(), clusterId));
            retentionIsDue = false;
        }
        if (first || !expired.isEmpty()) {
            try {
                session.use(STORE_WORK, this::deleteSome);
            } catch (SnapshotException e) {
                expired.clear();
                LOG.warning("old segments were not deleted reason=" + e.reason() + " message=" + e.getMessage());
            }
        }
    }

    private void deleteSome(SnapshotStore store) {
        for (int count = 0; count < MAX_DELETIONS && !expired.isEmpty(); count++) {
            store.delete(expired.getFirst().key());
            inventory.remove(expired.removeFirst());
        }
        if (expired.isEmpty()) {
            var notes = new Notes(store, inventory.folder());
            inventory.removeUnusedKeys().forEach(notes::deleteKeys);
            notes.deleteFormerUsers(listedNotes);
            store.deleteUnfinished(inventory.folder(), clock.instant().minus(ABANDONED));
        }
    }

    /** Takes a snapshot if one is needed and allowed. It throws for as long as a needed one fails or cannot be taken. */
    void ensureSnapshot(Source.Position origin, Source.Settings settings, List<String> keys) {
        var users = List.of(settings.clusterId(), settings.users());
        if (findCause(origin, users, keys, settings.version()).isEmpty()) {
            snapshotFailure = null;
            return;
        }
        if (settings.alarm()) {
            // a member cannot be defragmented while it sends a snapshot
            throw new SnapshotException(
                    Reason.SnapshotMissing, "a new snapshot is needed, and waits until etcd's alarm is disarmed");
        }
        if (snapshotPause.isOver() || !snapshotsOf.equals(origin.clusterId())) {
            listNow(); // the schedule or another uploader may have taken one
            snapshotFailure = null;
            findCause(origin, users, keys, settings.version())
                    .ifPresent(cause -> takeSnapshot(cause, origin.clusterId(), users));
        } else if (snapshotFailure != null) {
            throw snapshotFailure;
        }
    }

    private Optional<Cause> findCause(Source.Position origin, List<String> users, List<String> keys, String version) {
        if (inventory.hasGap(origin)) {
            return Optional.of(Cause.GAP);
        }
        if (inventory.lacksRequiredSnapshot(origin.clusterId())) {
            return Optional.of(Cause.UNKNOWN_HISTORY);
        }
        if (!users.equals(storedUsers)) {
            return Optional.of(Cause.USERS);
        }
        if (inventory.needsOtherKeys(origin.clusterId(), keys)) {
            return Optional.of(Cause.KEYS);
        }
        var snapshots = inventory.snapshotsOf(origin.clusterId());
        if (!snapshots.isEmpty() && parseMinor(snapshots.get(0).version()) > parseMinor(version)) {
            return Optional.of(Cause.DOWNGRADE); // etcd restores no snapshot of a newer version
        }
        long unverified = snapshots.stream().takeWhile(any -> !any.verified()).count();
        if (unverified > 0 && unverified < MAX_UNVERIFIED) {
            return Optional.of(Cause.UNVERIFIED);
        }
        return inventory.weighReplay(origin.clusterId()) > MAX_REPLAY_BYTES
                        || inventory.countSinceLastSnapshot() > MAX_REPLAY_SEGMENTS
                ? Optional.of(Cause.SIZE)
                : Optional.empty();
    }

    boolean isTakingSnapshot() {
        return takingSnapshot;
    }

    private static int parseMinor(String version) {
        return EtcdRelease.parse(version).map(EtcdRelease::minor).orElse(0);
    }

    private void takeSnapshot(Cause cause, String clusterId, List<String> users) {
        LOG.info("taking a snapshot cause=" + cause);
        if (calm.isOver() || !snapshotsOf.equals(clusterId)) {
            nextPause = FIRST_PAUSE;
        }
        snapshotsOf = clusterId;
        var began = clock.instant();
        int factor = PAUSE_FACTOR;
        takingSnapshot = true;
        try {
            snapshot.run();
            if (!users.equals(storedUsers)) {
                session.use(STORE_WORK, store -> new Notes(store, inventory.folder()).writeUsers(listedNotes, users));
            }
        } catch (SnapshotException e) {
            snapshotFailure = e;
            if (e.reason() == Reason.EtcdUnreachable && nextPause.equals(FIRST_PAUSE)) {
                // A restore ends with a restart of its first member, which interrupts the snapshot of a large database.
                factor = 0;
            }
            throw e;
        } finally {
            takingSnapshot = false;
            snapshotPause.startAfter(began, factor, nextPause);
            calm.start(nextPause.plus(LONGEST_PAUSE));
            nextPause = Comparators.min(nextPause.multipliedBy(2), LONGEST_PAUSE);
        }
        listNow();
    }
}
