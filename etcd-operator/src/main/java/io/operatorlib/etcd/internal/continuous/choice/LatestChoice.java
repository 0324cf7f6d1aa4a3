package io.operatorlib.etcd.internal.continuous.choice;

import com.google.common.base.Ascii;
import io.operatorlib.etcd.internal.snapshot.Catalog.Snapshot;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The latest state of a cluster in a path, whichever backup has stored it.
 *
 * <p><b>Guarantees.</b> If that state is unusable, the restore is refused. Only a cluster without data falls back to the last state of
 * the named backup, with a warning.
 */
public final class LatestChoice {

    /** The failures that another attempt would repeat. */
    private static final Set<Reason> LASTING = Set.of(
            Reason.AccessDenied,
            Reason.StoreRefused,
            Reason.KeyMissing,
            Reason.Damaged,
            Reason.NotASnapshot,
            Reason.NewerVersion,
            Reason.SnapshotAmbiguous,
            Reason.TargetUnavailable);

    /** The whole result must fit into a container's termination message. */
    private static final int LONGEST_CAUSE = 400;

    private final StateRequest request;
    private final StoredChanges stored;
    private final Optional<Point> ofOwner;

    public LatestChoice(StoredChanges all, StateRequest request) {
        this.request = request;
        var owned = request.owner()
                .map(all::ofOwner)
                .filter(any -> !any.listing().snapshots().isEmpty());
        boolean ownerHasThisCluster = owned.filter(
                        any -> SnapshotChoice.isOf(any.listing().snapshots().get(0), request.own()))
                .isPresent();
        this.ofOwner = owned.flatMap(any -> tryToFindLast(any, request));
        this.stored =
                ownerHasThisCluster && ofOwner.isPresent() ? all.withoutClusters(findOtherClusters(all, request)) : all;
    }

    /** Another installation may use the same path. Its data is no later state of this cluster. */
    private static Set<String> findOtherClusters(StoredChanges all, StateRequest request) {
        var ids = new HashSet<String>();
        all.listing().snapshots().forEach(any -> ids.add(any.manifest().clusterId()));
        all.listing().snapshots().stream()
                .filter(any -> SnapshotChoice.isOf(any, request.own()))
                .forEach(any -> ids.remove(any.manifest().clusterId()));
        return ids;
    }

    private static Point findLast(StoredChanges among, StateRequest request) {
        return new PointChoice(among, request.own(), (segment, each) -> {}).chooseLatest(/* named= */ false);
    }

    private static Optional<Point> tryToFindLast(StoredChanges owned, StateRequest request) {
        try {
            return Optional.of(findLast(owned, request));
        } catch (SnapshotException e) {
            return Optional.empty(); // another backup may close the gap; if not, the whole path is refused
        }
    }

    /** The named backup comes first, because the restore has its keys. */
    Choice choose() {
        try {
            return Choice.of(ofOwner.filter(point -> !isOvertaken(point)).orElseGet(() -> findLast(stored, request)));
        } catch (SnapshotException e) {
            return fallBack(e);
        }
    }

    /**
     * Chooses again after the download of a choice has failed. The named backup may have stored that state too by now.
     *
     * @throws SnapshotException if there is no other choice
     */
    public Choice replace(Choice failed, SnapshotException cause) {
        return ofOwner.filter(point -> point.chain()
                                .clusterId()
                                .equals(failed.snapshot().manifest().clusterId())
                        && point.revision() >= failed.revision()
                        && !isSetBackAfter(point))
                .map(Choice::of)
                .orElseGet(() -> fallBack(cause));
    }

    /** Tells whether a failure of this choice may come from the files of another backup than the named one. */
    public boolean blamesAnotherBackup(SnapshotException cause) {
        return LASTING.contains(cause.reason())
                && ofOwner.filter(this::isOvertaken).isPresent();
    }

    private Choice fallBack(SnapshotException cause) {
        if (!blamesAnotherBackup(cause)) {
            throw cause;
        }
        var earlier = ofOwner.orElseThrow();
        String owner = request.owner().orElseThrow();
        String why = Ascii.truncate(String.valueOf(cause.getMessage()), LONGEST_CAUSE, "...");
        // an owner without changes stands for the continuous backup beside it, if there is one
        boolean standsForItself = !stored.ofOwner(owner).segments().isEmpty()
                || stored.limitTo(stored.listing()).segments().isEmpty();
        if (request.mayFallBack() && standsForItself) {
            return Choice.of(earlier)
                    .withWarning("another backup in this path may have later data, which was left out: " + why);
        }
        throw new SnapshotException(
                cause.reason(),
                "another backup in this path has later data than " + owner + ", but " + why
                        + ". Name that backup, or accept the earlier state with to: {revision: " + earlier.revision()
                        + "}",
                cause);
    }

    private boolean isSetBackAfter(Point point) {
        var histories = stored.histories();
        return !histories.isLast(histories.at(point.chain().clusterId(), point.end()));
    }

    /** Tells whether the path may have a later state. Revisions order the data of one etcd cluster, and times that of two. */
    private boolean isOvertaken(Point point) {
        record Stored(String clusterId, long revision, Instant time) {}
        var histories = stored.histories();
        var end = point.end();
        var all = Stream.concat(
                stored.listing().snapshots().stream()
                        .map(Snapshot::manifest)
                        .map(any -> new Stored(any.clusterId(), any.revision(), any.time())),
                stored.segments().stream().map(any -> new Stored(any.clusterId(), any.last(), any.until())));
        return !stored.denied().isEmpty()
                || isSetBackAfter(point)
                || all.anyMatch(any -> any.clusterId().equals(point.chain().clusterId())
                        ? any.revision() > point.revision()
                                && histories.isLast(histories.at(any.clusterId(), any.time()))
                        : any.time().isAfter(end));
    }
}
