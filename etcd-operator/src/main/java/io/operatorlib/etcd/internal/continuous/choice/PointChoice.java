package io.operatorlib.etcd.internal.continuous.choice;

import com.google.common.collect.Comparators;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.Periods.Chain;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the snapshot and the revision for a target. It never takes a nearby point instead: the failure lists those.
 *
 * @param own the UID and etcd's ID of the cluster that gets the data, as far as they are known
 */
record PointChoice(StoredChanges stored, List<String> own, BiConsumer<Segment, Consumer<LogEntry>> reader) {

    PointChoice {
        stored.requireComplete();
    }

    /** @param named whether the user has named a snapshot, and with it the etcd cluster */
    Point chooseLatest(boolean named) {
        var chains = stored.chains();
        var candidates = omitUnneeded(chains);
        var last = candidates.snapshots().get(0);
        if (!named && !stored.histories().isLast(stored.historyOf(last))) {
            throw new SnapshotException(
                    Reason.TargetUnavailable,
                    "the cluster was set back to earlier data, and no snapshot follows that. For a state from before, set the field snapshot, such as "
                            + ObjectKeys.name(last.key()));
        }
        var newest = SnapshotChoice.ofLatest(candidates, own).orElseThrow();
        var chain = chains.stream()
                .filter(candidate -> stored.snapshotsOf(candidate).anyMatch(newest::equals))
                .findFirst()
                .orElseThrow();
        var end = Comparators.max(findEnd(chain, newest), newest.manifest().time());
        var withSnapshot = chains.stream().map(Chain::clusterId).collect(Collectors.toSet());
        var unreached = stored.segments().stream()
                .filter(segment -> stored.histories().of(segment).equals(chain.history())
                        ? segment.last() > chain.last()
                        : !named
                                && !withSnapshot.contains(segment.clusterId())
                                && segment.until().isAfter(end))
                .findFirst();
        if (unreached.isPresent()) {
            throw new SnapshotException(
                    Reason.TargetUnavailable,
                    "the latest changes follow a gap or a restore, and no snapshot does. They are in "
                            + unreached.get().folder() + ". The last revision that can be restored is " + chain.last());
        }
        var time = chain.segments().stream()
                .filter(segment -> segment.last() == chain.last() && segment.from() != null)
                .map(Segment::until)
                .max(Comparator.naturalOrder());
        return new Point(
                chain,
                newest,
                chain.last(),
                time.orElse(null),
                stored.findSmall(chain, newest.manifest().revision()));
    }

    /**
     * Leaves out unverified snapshots, as taken without a quorum, to which the changes after a verified one lead. Also leaves out the
     * snapshots of a history that another one has replaced.
     */
    private Listing omitUnneeded(List<Chain> chains) {
        var snapshots = new ArrayList<>(stored.listing().snapshots());
        chains.stream()
                .filter(chain -> stored.snapshotsOf(chain)
                        .anyMatch(snapshot -> snapshot.manifest().verified()))
                .flatMap(stored::snapshotsOf)
                .filter(snapshot -> !snapshot.manifest().verified())
                .forEach(snapshots::remove);
        var continued = chains.stream()
                .filter(chain -> stored.histories().isLast(chain.history()))
                .map(Chain::clusterId)
                .collect(Collectors.toSet());
        snapshots.removeIf(snapshot -> continued.contains(snapshot.manifest().clusterId())
                && !stored.histories().isLast(stored.historyOf(snapshot)));
        return new Listing(
                snapshots, stored.listing().unreadable(), stored.listing().withoutManifest());
    }

    private static Instant findEnd(Chain chain, Snapshot base) {
        return chain.segments().stream()
                .map(Segment::until)
                .max(Comparator.naturalOrder())
                .orElse(base.manifest().time());
    }

    Point choose(long revision) {
        var chains = stored.chains();
        var points = chains.stream()
                .filter(chain -> chain.contains(revision))
                .map(chain -> locate(chain, revision, null))
                .toList();
        if (points.isEmpty()) {
            throw refuse(
                    "revision " + revision,
                    revision,
                    chains.stream().flatMap(chain -> Stream.of(chain.first(), chain.last())),
                    "");
        }
        return requireOne(points);
    }

    Point choose(Instant time) {
        var points = stored.chains().stream()
                .flatMap(chain -> chain.findTimedRuns().stream()
                        .flatMap(run -> findRevision(run, time).stream())
                        .filter(chain::contains)
                        .map(revision -> locate(chain, revision, time))
                        .findFirst()
                        .stream())
                .toList();
        if (points.isEmpty()) {
            var periods = stored.periods();
            var ends = periods.stream()
                    .flatMap(period ->
                            Stream.concat(Stream.ofNullable(period.from()), Stream.ofNullable(period.until())));
            throw refuse(time.toString(), time, ends.map(Instant::parse), describeUntimed(periods, time));
        }
        return requireOne(points);
    }

    /** The last revision that the uploader had seen at a time; empty if the time is outside the run. */
    private Optional<Long> findRevision(List<Segment> run, Instant time) {
        if (run.stream().allMatch(segment -> segment.until().isBefore(time))) {
            return Optional.empty();
        }
        var begun = run.stream()
                .filter(segment -> !Objects.requireNonNull(segment.from()).isAfter(time))
                .sorted(Comparator.comparing(Segment::until).reversed())
                .toList();
        for (int i = 0; i < begun.size(); i++) {
            try {
                return Optional.of(readRevision(begun.get(i), time));
            } catch (SnapshotException e) {
                // a second backup in the path may have other keys
                if (e.reason() != Reason.KeyMissing
                        || i + 1 == begun.size()
                        || begun.get(i + 1).until().isBefore(time)) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    private long readRevision(Segment segment, Instant time) {
        var revision = new AtomicLong(segment.last());
        if (segment.until().isAfter(time) && segment.after() < segment.last()) {
            reader.accept(segment, entry -> {
                if (entry instanceof LogEntry.Change change && change.seenAt().isAfter(time)) {
                    revision.accumulateAndGet(change.event().getKv().getModRevision() - 1, Math::min);
                }
            });
        }
        return revision.get();
    }

    /** A change of users takes no revision, so a snapshot from before the time is better than a later one of the same revision. */
    private Point locate(Chain chain, long revision, @Nullable Instant time) {
        var base = stored.snapshotsOf(chain)
                .filter(snapshot -> snapshot.manifest().revision() <= revision)
                .max(Comparator.comparing(
                                (Snapshot snapshot) -> snapshot.manifest().verified())
                        .thenComparing(snapshot -> !snapshot.manifest().isContradicted())
                        .thenComparing(snapshot ->
                                time == null || !snapshot.manifest().time().isAfter(time))
                        .thenComparing(snapshot -> snapshot.manifest().time()))
                .orElseThrow();
        return new Point(
                chain,
                base,
                revision,
                time,
                stored.findSmall(chain, base.manifest().revision()));
    }

    /** Another cluster of the same name is taken only if it is the only one, and ended before this one began. */
    private Point requireOne(List<Point> points) {
        var owned = points.stream().filter(point -> isOwn(point.base())).toList();
        if (owned.size() == 1) {
            return owned.get(0);
        }
        var first = points.get(0);
        var end = findEnd(first.chain(), first.base());
        if (points.size() == 1
                && stored.listing().snapshots().stream()
                        .noneMatch(snapshot ->
                                isOwn(snapshot) && snapshot.manifest().time().isBefore(end))) {
            return first;
        }
        throw new SnapshotException(
                Reason.SnapshotAmbiguous,
                "the snapshots are of different etcd clusters with the same name, or of a cluster that was set back. Name the one to start from in the field snapshot: "
                        + points.stream()
                                .limit(8)
                                .map(point -> ObjectKeys.name(point.base().key()) + " (cluster ID "
                                        + point.chain().clusterId() + ")")
                                .collect(Collectors.joining("; ")));
    }

    private boolean isOwn(Snapshot snapshot) {
        return SnapshotChoice.isOf(snapshot, own);
    }

    /** Names the revisions without times that may be those of this time. */
    private static String describeUntimed(List<Period> periods, Instant time) {
        return periods.stream()
                .takeWhile(period ->
                        period.from() == null || Instant.parse(period.from()).isBefore(time))
                .reduce((_, later) -> later)
                .filter(last -> last.from() == null)
                .map(last -> ". The times of " + last.describe() + " are unknown, but they can be restored by number")
                .orElse("");
    }

    private <T extends Comparable<T>> SnapshotException refuse(
            String what, T target, Stream<T> possible, String advice) {
        var sorted = new TreeSet<>(possible.toList());
        String nearest = Stream.concat(
                        Stream.ofNullable(sorted.lower(target)), Stream.ofNullable(sorted.higher(target)))
                .map(String::valueOf)
                .collect(Collectors.joining(" and "));
        return new SnapshotException(
                Reason.TargetUnavailable,
                what + " cannot be restored; "
                        + (nearest.isEmpty()
                                ? "no times are recorded, which needs schedule.continuous in the EtcdBackup. Restore a snapshot instead"
                                : "the nearest that can: " + nearest)
                        + advice
                        + stored.listing()
                                .passedOver()
                                .map(text -> ". The listing " + text)
                                .orElse(""));
    }
}
