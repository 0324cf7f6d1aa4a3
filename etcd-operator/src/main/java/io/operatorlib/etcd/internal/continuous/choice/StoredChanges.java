package io.operatorlib.etcd.internal.continuous.choice;

import com.google.common.collect.Maps;
import io.operatorlib.etcd.internal.continuous.log.Histories;
import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.Periods;
import io.operatorlib.etcd.internal.continuous.log.Periods.Chain;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The snapshots and the segments of one cluster in a store, as they were listed.
 *
 * @param large the segments that are not read ahead, but streamed
 * @param breaks by the folders in which they are noted
 * @param denied the folders of changes that the credentials may not list, each with the store's answer
 */
public record StoredChanges(
        String cluster,
        Listing listing,
        List<Segment> segments,
        Set<Segment> large,
        Map<String, Set<Histories.Break>> breaks,
        Map<String, SnapshotException> denied) {

    /** An uploader stores a segment each minute. One that was active so shortly before a snapshot may be about to store the next. */
    private static final Duration ACTIVE = Duration.ofMinutes(10);

    /** The folders of the backups that have a snapshot in a listing. */
    public static Set<String> locateFolders(String cluster, Listing listing) {
        return listing.snapshots().stream()
                .flatMap(snapshot -> Stream.ofNullable(snapshot.manifest().owner()))
                .map(owner -> ObjectKeys.locateChanges(cluster, owner))
                .collect(Collectors.toSet());
    }

    /** Only these snapshots, and the changes of the backups that took them. */
    StoredChanges limitTo(Listing snapshots) {
        var folders = locateFolders(cluster, snapshots);
        return new StoredChanges(
                cluster,
                snapshots,
                segments.stream()
                        .filter(segment -> folders.contains(segment.folder()))
                        .toList(),
                large,
                Maps.filterKeys(breaks, folders::contains),
                Maps.filterKeys(denied, folders::contains));
    }

    /** What one backup has stored. */
    public StoredChanges ofOwner(String owner) {
        return limitTo(
                listing.filter(snapshot -> owner.equals(snapshot.manifest().owner())));
    }

    /** The same changes, to be replayed from this snapshot. */
    StoredChanges after(Snapshot snapshot) {
        return new StoredChanges(
                cluster, new Listing(List.of(snapshot), List.of(), List.of()), segments, large, breaks, denied);
    }

    StoredChanges withoutClusters(Set<String> ids) {
        return new StoredChanges(
                cluster,
                listing.filter(snapshot -> !ids.contains(snapshot.manifest().clusterId())),
                segments.stream()
                        .filter(segment -> !ids.contains(segment.clusterId()))
                        .toList(),
                large,
                breaks,
                denied);
    }

    Histories histories() {
        return breaks.isEmpty()
                ? Histories.UNBROKEN
                : new Histories(breaks.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
    }

    /** Tells whether a snapshot may lack stored changes. */
    public boolean mayContinue(Snapshot snapshot) {
        var manifest = snapshot.manifest();
        var active = manifest.time().minus(ACTIVE);
        return segments.stream()
                .anyMatch(segment -> segment.until().isAfter(active)
                        || (segment.clusterId().equals(manifest.clusterId()) && segment.last() > manifest.revision()));
    }

    /** Fails if some changes could not be listed, because any snapshot may then be an older state. */
    void requireComplete() {
        if (!denied.isEmpty()) {
            var denial = denied.values().iterator().next();
            throw new SnapshotException(
                    denial.reason(),
                    "these credentials may not list " + ObjectKeys.locateChanges(cluster)
                            + ", which may have later changes than the snapshots. Allow that"
                            + listing.snapshots().stream()
                                    .findFirst()
                                    .map(newest ->
                                            ", or, for a snapshot alone, remove to and optional, and set snapshot: "
                                                    + ObjectKeys.name(newest.key()))
                                    .orElse("")
                            + ". " + denial.getMessage(),
                    denial);
        }
    }

    /** The keys of the small segments that follow a revision in a chain, in their order. */
    List<String> findSmall(Chain chain, long revision) {
        return chain.segments().stream()
                .filter(segment -> segment.last() >= revision && !large.contains(segment))
                .map(Segment::key)
                .toList();
    }

    public List<Period> periods() {
        return Periods.of(bases(), segments, histories());
    }

    List<Chain> chains() {
        return Periods.findChains(bases(), segments, histories());
    }

    private List<Periods.Base> bases() {
        return listing.snapshots().stream()
                .map(snapshot -> new Periods.Base(
                        historyOf(snapshot), snapshot.manifest().revision()))
                .toList();
    }

    Histories.History historyOf(Snapshot snapshot) {
        return histories()
                .at(snapshot.manifest().clusterId(), snapshot.manifest().time());
    }

    /** The snapshots of a chain, the newest first. */
    Stream<Snapshot> snapshotsOf(Chain chain) {
        return listing.snapshots().stream()
                .filter(snapshot -> chain.contains(snapshot.manifest().revision())
                        && historyOf(snapshot).equals(chain.history()));
    }
}
