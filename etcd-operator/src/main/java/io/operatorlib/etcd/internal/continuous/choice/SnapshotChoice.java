package io.operatorlib.etcd.internal.continuous.choice;

import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Chooses the snapshot for a restore that names none. It is the newest one, or none: where the user may mean another one, the
 * failure lists the candidates.
 *
 * <p>A folder may have snapshots of several etcd clusters: from before and after a restore, of a cluster that was created again
 * without data, or of another installation. The newest one continues another if it has the same etcd cluster or EtcdCluster, or if
 * its cluster was restored after that snapshot was taken.
 *
 * <p>The choice is refused by the first of these rules that applies:
 *
 * <ol>
 *   <li>The newest snapshot is unreadable.
 *   <li>It is not own while another is, or it does not continue all others.
 *   <li>A clearly older snapshot of its etcd cluster has a higher revision.
 *   <li>It is not verified while another is. For the latest state, only a failed verification counts.
 * </ol>
 */
final class SnapshotChoice {
    /** Earlier releases restored a billion above the revision of the snapshot. */
    private static final long RESTORED = 1_000_000_000;

    /** Of two Jobs that begin within this time, either may get the later revision. */
    private static final Duration AT_ONCE = Duration.ofMinutes(1);

    /** A termination message has room for so many. */
    private static final int MOST_CANDIDATES = 8;

    private final List<Snapshot> snapshots;
    private final Snapshot newest;

    private SnapshotChoice(List<Snapshot> snapshots) {
        this.snapshots = snapshots;
        this.newest = snapshots.get(0);
    }

    /**
     * The snapshot to restore; empty if there is none at all.
     *
     * @param own the UID and etcd's ID of the cluster that gets the data, as far as they are known
     */
    static Optional<Snapshot> of(Listing listing, List<String> own) {
        return read(listing).map(choice -> choice.chooseNewest(own));
    }

    /** Like {@link #of}, for the latest state. The snapshot need not be verified, as long as no member has contradicted it. */
    static Optional<Snapshot> ofLatest(Listing listing, List<String> own) {
        return read(listing).map(choice -> choice.chooseLatest(own));
    }

    private static Optional<SnapshotChoice> read(Listing listing) {
        var readable = listing.snapshots().stream().findFirst();
        for (var unreadable : listing.unreadable()) {
            if (readable.isEmpty() || unreadable.key().compareTo(readable.get().key()) > 0) {
                throw new SnapshotException(
                        unreadable.cause().reason(),
                        "the newest snapshot is " + ObjectKeys.name(unreadable.key()) + ": "
                                + unreadable.cause().getMessage()
                                + readable.map(older -> ". To restore an older one, name it in the field snapshot: "
                                                + describe(older))
                                        .orElse(""),
                        unreadable.cause());
            }
        }
        return readable.map(_ -> new SnapshotChoice(listing.snapshots()));
    }

    /** Leaves out the snapshots of other owners. Fails if there are only such. */
    static Listing limitTo(String owner, Listing listing) {
        var owned = listing.filter(snapshot -> owner.equals(snapshot.manifest().owner()));
        if (owned.snapshots().isEmpty() && !listing.snapshots().isEmpty()) {
            throw new SnapshotChoice(listing.snapshots()).ambiguous(owner + " has taken none of the snapshots");
        }
        return owned;
    }

    private Snapshot chooseNewest(List<String> own) {
        requireOneLine(own);
        if (!newest.manifest().verified() && hasVerified()) {
            throw ambiguous("the newest snapshot is not verified, and the verified ones lack its writes");
        }
        return newest;
    }

    /** Of two Jobs that begin at once, the first may get the higher revision. */
    private Snapshot chooseLatest(List<String> own) {
        requireOneLine(own);
        var latest = snapshots.stream()
                .filter(snapshot ->
                        snapshot.manifest().clusterId().equals(newest.manifest().clusterId()))
                .reduce(
                        newest,
                        (best, older) ->
                                older.manifest().revision() > best.manifest().revision() ? older : best);
        if (latest.manifest().isContradicted() && hasVerified()) {
            throw ambiguous("the snapshot " + ObjectKeys.name(latest.key())
                    + " has failed its verification, and the verified ones lack its writes");
        }
        return latest;
    }

    private boolean hasVerified() {
        return snapshots.stream().anyMatch(snapshot -> snapshot.manifest().verified());
    }

    /** Fails unless the newest snapshot continues all others. */
    private void requireOneLine(List<String> own) {
        boolean passesOverOwn = !isOf(newest, own) && snapshots.stream().anyMatch(snapshot -> isOf(snapshot, own));
        if (passesOverOwn || !snapshots.stream().allMatch(this::isContinued)) {
            throw ambiguous("the snapshots are of different etcd clusters with the same name");
        }
        var last = newest.manifest();
        var ahead = snapshots.stream()
                .filter(snapshot -> snapshot.manifest().clusterId().equals(last.clusterId())
                        && snapshot.manifest().revision() > last.revision()
                        && snapshot.manifest().time().plus(AT_ONCE).isBefore(last.time()))
                .findFirst();
        if (ahead.isPresent()) {
            throw ambiguous(
                    "the newest snapshot has a lower revision than an older one, as after a wrong clock",
                    List.of(describe(newest), describe(ahead.get())));
        }
    }

    static boolean isOf(Snapshot snapshot, List<String> cluster) {
        String uid = snapshot.manifest().clusterUid();
        return cluster.contains(snapshot.manifest().clusterId()) || (uid != null && cluster.contains(uid));
    }

    private boolean isContinued(Snapshot older) {
        var last = newest.manifest();
        if (isOf(older, List.of(last.clusterId(), Objects.requireNonNullElse(last.clusterUid(), "")))) {
            return true;
        }
        if (last.revision() < RESTORED) {
            return false;
        }
        var first = snapshots.stream()
                .map(Snapshot::manifest)
                .filter(manifest -> manifest.clusterId().equals(last.clusterId()))
                .reduce(last, (_, earlier) -> earlier);
        var restoredAt = Revisions.timeOf(first.revision()).orElseGet(first::time);
        return older.manifest().time().isBefore(restoredAt);
    }

    /** Lists the newest snapshot and the newest verified one of each etcd cluster. */
    private SnapshotException ambiguous(String why) {
        var listed = new HashSet<String>();
        var verified = new HashSet<String>();
        var candidates = new ArrayList<String>();
        for (var snapshot : snapshots) {
            String id = snapshot.manifest().clusterId();
            boolean firstVerified = snapshot.manifest().verified() && verified.add(id);
            if ((listed.add(id) || firstVerified) && candidates.size() < MOST_CANDIDATES) {
                candidates.add(describe(snapshot));
            }
        }
        return ambiguous(why, candidates);
    }

    private static SnapshotException ambiguous(String why, List<String> candidates) {
        return new SnapshotException(
                Reason.SnapshotAmbiguous, why + ". Name one in the field snapshot: " + String.join("; ", candidates));
    }

    private static String describe(Snapshot snapshot) {
        var manifest = snapshot.manifest();
        return ObjectKeys.name(snapshot.key()) + " (cluster ID " + manifest.clusterId() + ", taken "
                + manifest.takenAt()
                + ", revision " + manifest.revision() + ", " + manifest.sizeBytes() + " bytes, "
                + (manifest.verified() ? "verified" : "not verified") + ")";
    }
}
