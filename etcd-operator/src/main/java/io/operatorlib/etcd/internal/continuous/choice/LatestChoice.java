package io.operatorlib.etcd.internal.continuous.choice;

import com.google.common.base.Ascii;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latest state of a cluster in a path, whichever backup has stored it.
 *
 * <ol>
 *   <li>If the owner's newest snapshot is own and its last state can be found, neighbours are left out. Here those are the etcd
 *       clusters that have snapshots, but no own one, and have stored anything after the oldest own snapshot.
 *   <li>An etcd cluster of which there are only orphans is left out, unless it is the own one or may be a successor.
 *   <li>The owner's last state wins, unless the path may have a later state, or only other backups have snapshots with changes.
 *   <li>Otherwise the last state of the whole path wins.
 * </ol>
 *
 * <p><b>Guarantees.</b> If that state is unusable, the restore is refused. The refusal names the last state of the owner, for
 * which the user can ask.
 */
final class LatestChoice {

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

    LatestChoice(StoredChanges all, StateRequest request) {
        this.request = request;
        var owned = request.owner()
                .map(all::ofOwner)
                .filter(changes -> !changes.listing().snapshots().isEmpty());
        boolean ownerHasThisCluster = owned.filter(changes ->
                        SnapshotChoice.isOf(changes.listing().snapshots().get(0), request.own()))
                .isPresent();
        this.ofOwner = owned.flatMap(changes -> tryToFindLast(changes, request));
        this.stored = omitOrphansOfNeighbours(
                ownerHasThisCluster && ofOwner.isPresent() ? all.withoutClusters(findNeighbours(all, request)) : all,
                request);
    }

    /** Another installation may use the same path. Its data is no later state of this cluster. One that ended earlier may be a predecessor. */
    private static Set<String> findNeighbours(StoredChanges all, StateRequest request) {
        var own = all.listing()
                .filter(snapshot -> SnapshotChoice.isOf(snapshot, request.own()))
                .snapshots();
        var others = new HashSet<String>();
        all.listing()
                .snapshots()
                .forEach(snapshot -> others.add(snapshot.manifest().clusterId()));
        own.forEach(snapshot -> others.remove(snapshot.manifest().clusterId()));
        var began = own.getLast().manifest().time();
        return listEnds(all)
                .filter(end -> end.time().isAfter(began))
                .map(End::clusterId)
                .filter(others::contains)
                .collect(Collectors.toSet());
    }

    /**
     * Leaves out the etcd clusters that appear only in backups without snapshots, unless they may be successors of the others. A successor
     * begins after its predecessor has ended, and the present etcd cluster has none.
     */
    static StoredChanges omitOrphansOfNeighbours(StoredChanges all, StateRequest request) {
        var ends = listEnds(all.limitTo(all.listing())).toList();
        var known = ends.stream().map(End::clusterId).collect(Collectors.toSet());
        var ended = ends.stream().map(End::time).max(Comparator.naturalOrder()).orElse(Instant.MIN);
        boolean hasPresentCluster = request.own().stream().anyMatch(known::contains);
        return all.withoutClusters(all.segments().stream()
                .filter(segment -> hasPresentCluster
                        || !Objects.requireNonNullElse(segment.from(), segment.until())
                                .isAfter(ended))
                .map(Segment::clusterId)
                .filter(id -> !known.contains(id) && !request.own().contains(id))
                .collect(Collectors.toSet()));
    }

    /** The last state in a snapshot or a segment. */
    private record End(String clusterId, long revision, Instant time) {}

    private static Stream<End> listEnds(StoredChanges among) {
        return Stream.concat(
                among.listing().snapshots().stream()
                        .map(Snapshot::manifest)
                        .map(manifest -> new End(manifest.clusterId(), manifest.revision(), manifest.time())),
                among.segments().stream()
                        .map(segment -> new End(segment.clusterId(), segment.last(), segment.until())));
    }

    private static Point findLast(StoredChanges among, StateRequest request) {
        return new PointChoice(among, request.own(), (_, _) -> {}).chooseLatest(/* named= */ false);
    }

    private static Optional<Point> tryToFindLast(StoredChanges owned, StateRequest request) {
        try {
            return Optional.of(findLast(owned, request));
        } catch (SnapshotException _) {
            return Optional.empty(); // another backup may close the gap; if not, the whole path is refused
        }
    }

    /** The named backup comes first, because the restore has its keys. */
    Choice choose() {
        try {
            return Choice.of(ofOwner.filter(point -> ownerStandsForItself() && !isOvertaken(point))
                    .orElseGet(() -> findLast(stored, request)));
        } catch (SnapshotException e) {
            throw explain(e);
        }
    }

    /**
     * Chooses again after the download of a choice has failed. The named backup may have stored that state too by now.
     *
     * @throws SnapshotException if there is no other choice
     */
    Choice replace(Choice failed, SnapshotException cause) {
        return ofOwner.filter(point -> point.chain()
                                .clusterId()
                                .equals(failed.snapshot().manifest().clusterId())
                        && point.revision() >= failed.revision()
                        && !isSetBackAfter(point))
                .map(Choice::of)
                .orElseThrow(() -> explain(cause));
    }

    /** Tells whether a failure may come from the files of another backup than the named one. */
    boolean blamesAnotherBackup(SnapshotException cause) {
        return LASTING.contains(cause.reason())
                && ofOwner.filter(this::isOvertaken).isPresent();
    }

    private SnapshotException explain(SnapshotException cause) {
        if (!blamesAnotherBackup(cause)) {
            return cause;
        }
        var earlier = ofOwner.orElseThrow();
        String owner = request.owner().orElseThrow();
        return new SnapshotException(
                cause.reason(),
                "another backup in this path has later data than " + owner + ", but " + shorten(cause)
                        + ". For the last state of " + owner + ", set to: {revision: " + earlier.revision()
                        + "}",
                cause);
    }

    private static String shorten(SnapshotException cause) {
        return Ascii.truncate(String.valueOf(cause.getMessage()), LONGEST_CAUSE, "...");
    }

    /** An owner without changes stands for the continuous backup beside it, if there is one. */
    private boolean ownerStandsForItself() {
        return !stored.ofOwner(request.owner().orElseThrow()).segments().isEmpty()
                || stored.limitTo(stored.listing()).segments().isEmpty();
    }

    private boolean isSetBackAfter(Point point) {
        var histories = stored.histories();
        return !histories.isLast(histories.at(point.chain().clusterId(), point.end()));
    }

    /** Tells whether the path may have a later state. Revisions order the data of one etcd cluster, and times that of two. */
    private boolean isOvertaken(Point point) {
        var histories = stored.histories();
        var end = point.end();
        return !stored.denied().isEmpty()
                || isSetBackAfter(point)
                || hasLaterSnapshotOfRevision(point)
                || listEnds(stored)
                        .anyMatch(
                                other -> other.clusterId().equals(point.chain().clusterId())
                                        ? other.revision() > point.revision()
                                                && histories.isLast(histories.at(other.clusterId(), other.time()))
                                        : other.time().isAfter(end));
    }

    /** A change of users or roles raises no revision, so such a snapshot may have other ones. */
    private boolean hasLaterSnapshotOfRevision(Point point) {
        return stored.listing().snapshots().stream()
                .map(Snapshot::manifest)
                .anyMatch(other -> other.clusterId().equals(point.chain().clusterId())
                        && other.revision() == point.revision()
                        && other.time().isAfter(point.end()));
    }
}
