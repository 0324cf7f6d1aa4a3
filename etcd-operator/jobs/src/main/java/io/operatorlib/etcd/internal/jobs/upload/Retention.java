package io.operatorlib.etcd.internal.jobs.upload;

import com.google.common.collect.Comparators;
import io.operatorlib.etcd.internal.continuous.log.Histories;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the segments that no kept snapshot precedes, or that are too many. A chain only ever loses its beginning, up to a snapshot. */
public final class Retention {
    /** A week of constant writes. The uploader and a restore have the names of all segments in memory. */
    static final int MAX_SEGMENTS = 125_000;

    /** An uploader stores a segment each minute. After this time without one, it is not there to delete any. */
    private static final Duration ABANDONED = Duration.ofMinutes(10);

    private Retention() {}

    /** Whether no snapshot can be missing in a listing. A later file may be under way; an older one may get its manifest back. */
    static boolean isCertain(Listing listing, Snapshot newest) {
        return listing.unreadable().isEmpty()
                && listing.withoutManifest().stream().allMatch(key -> key.compareTo(newest.key()) > 0);
    }

    /** Deletes the segments of a backup without an uploader that none of its snapshots precedes, and with the last one the notes. */
    public static void deleteAbandoned(SnapshotStore store, Snapshot saved, String owner) {
        String cluster = saved.manifest().cluster();
        var notes = new Notes(store, ObjectKeys.locateChanges(cluster, owner));
        var segments = new ArrayList<Segment>();
        var breaks = new HashSet<Histories.Break>();
        store.scan(notes.folder(), item -> {
            Segment.parse(item.key()).ifPresent(segments::add);
            Histories.Break.parse(item.key()).ifPresent(breaks::add);
        });
        var recent = saved.manifest().time().minus(ABANDONED);
        if (segments.isEmpty() || segments.stream().anyMatch(any -> any.until().isAfter(recent))) {
            return;
        }
        var listing = new Catalog(store, cluster).list();
        if (listing.snapshots().isEmpty() || !isCertain(listing, saved)) {
            return;
        }
        var bases = listing.snapshots().stream()
                .map(Snapshot::manifest)
                .filter(any -> any.owner() != null
                        && ObjectKeys.locateChanges(cluster, any.owner()).equals(notes.folder()))
                .toList();
        var expired = findWithoutBase(bases, segments, new Histories(breaks)).toList();
        expired.forEach(segment -> store.delete(segment.key()));
        if (expired.size() == segments.size()) {
            notes.deleteAll();
        }
    }

    /** @param present the ID of the living cluster. Without a snapshot of it, the listing may be wrong, and nothing expires. */
    static List<Segment> findExpired(
            List<Manifest> snapshots, List<Segment> segments, Histories histories, String present) {
        var newest = snapshots.stream()
                .filter(any -> any.clusterId().equals(present))
                .map(Manifest::time)
                .max(Comparator.naturalOrder());
        if (newest.isEmpty()) {
            return List.of();
        }
        var oldest = segments.stream()
                .map(Segment::until)
                .sorted(Comparator.reverseOrder())
                .skip(MAX_SEGMENTS)
                .findFirst()
                .map(surplus -> Comparators.min(surplus, newest.get()))
                .orElse(Instant.MIN);
        var bases =
                snapshots.stream().filter(any -> !any.time().isBefore(oldest)).toList();
        // a later segment may be another uploader's, whose snapshot is under way
        return findWithoutBase(bases, segments, histories)
                .filter(segment -> segment.until().isBefore(newest.get()))
                .toList();
    }

    private static Stream<Segment> findWithoutBase(List<Manifest> bases, List<Segment> segments, Histories histories) {
        // whatever a snapshot precedes, the first one of its history precedes too
        var first = bases.stream()
                .collect(Collectors.toMap(
                        any -> histories.at(any.clusterId(), any.time()),
                        any -> any,
                        BinaryOperator.minBy(
                                Comparator.comparingLong(Manifest::revision).thenComparing(Manifest::time))));
        return segments.stream()
                .filter(segment -> {
                    var base = first.get(histories.of(segment));
                    return base == null || !precedes(base, segment);
                })
                .sorted(Comparator.comparing(Segment::until));
    }

    /** An idle cluster stays at one revision, so there the time decides. A segment stays until its successor is surely stored. */
    private static boolean precedes(Manifest snapshot, Segment segment) {
        return snapshot.revision() < segment.last()
                || (snapshot.revision() == segment.last()
                        && snapshot.time().isBefore(segment.until().plus(Recording.WITHOUT_CHANGES.multipliedBy(2))));
    }
}
