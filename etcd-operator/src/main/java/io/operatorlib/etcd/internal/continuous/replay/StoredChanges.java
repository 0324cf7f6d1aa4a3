package io.operatorlib.etcd.internal.continuous.replay;

import io.operatorlib.etcd.internal.continuous.log.Histories;
import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.Periods;
import io.operatorlib.etcd.internal.continuous.log.Periods.Chain;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Catalog;
import io.operatorlib.etcd.internal.snapshot.Catalog.Snapshot;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The snapshots and the segments of one cluster in a store, as they were listed.
 *
 * @param large the segments that are not read ahead, but streamed
 */
public record StoredChanges(Catalog.Listing listing, List<Segment> segments, Set<Segment> large, Histories histories) {
    /** Limits the memory for reading ahead to 16 MiB. */
    private static final long LARGE = 1 << 20;

    /** Lists the segments of all backups that have a snapshot in the listing. */
    public static StoredChanges list(SnapshotStore store, String cluster, Catalog.Listing listing) {
        var segments = new ArrayList<Segment>();
        var large = new HashSet<Segment>();
        var breaks = new HashSet<Histories.Break>();
        listing.snapshots().stream()
                .flatMap(snapshot -> Stream.ofNullable(snapshot.manifest().owner()))
                .map(owner -> Catalog.locateChanges(cluster, owner))
                .distinct()
                .forEach(folder -> store.scan(folder, item -> {
                    Histories.Break.parse(item.key()).ifPresent(breaks::add);
                    Segment.parse(item.key()).ifPresent(segment -> {
                        segments.add(segment);
                        if (item.size() > LARGE) {
                            large.add(segment);
                        }
                    });
                }));
        return new StoredChanges(listing, segments, large, new Histories(breaks));
    }

    /** The same changes, to be replayed from other snapshots. */
    StoredChanges after(Catalog.Listing snapshots) {
        return new StoredChanges(snapshots, segments, large, histories);
    }

    /** The keys of the small segments that follow a revision in a chain, in their order. */
    List<String> findSmall(Chain chain, long revision) {
        return chain.segments().stream()
                .filter(any -> any.last() >= revision && !large.contains(any))
                .map(Segment::key)
                .toList();
    }

    public List<Period> periods() {
        return Periods.of(bases(), segments, histories);
    }

    List<Chain> chains() {
        return Periods.findChains(bases(), segments, histories);
    }

    private List<Periods.Base> bases() {
        return listing.snapshots().stream()
                .map(any -> new Periods.Base(historyOf(any), any.manifest().revision()))
                .toList();
    }

    Histories.History historyOf(Snapshot snapshot) {
        return histories.at(snapshot.manifest().clusterId(), snapshot.manifest().time());
    }

    /** The snapshots of a chain, the newest first. */
    Stream<Snapshot> snapshotsOf(Chain chain) {
        return listing.snapshots().stream()
                .filter(any -> chain.contains(any.manifest().revision())
                        && historyOf(any).equals(chain.history()));
    }
}
