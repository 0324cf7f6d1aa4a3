package io.operatorlib.etcd.internal.continuous.upload;

import com.google.common.collect.Comparators;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Chooses the segments that no kept snapshot precedes, or that are too many. A chain only ever loses its beginning, up to a snapshot. */
final class Retention {
    /** A week of constant writes. The uploader and a restore have the names of all segments in memory. */
    static final int MAX_SEGMENTS = 125_000;

    private Retention() {}

    /** @param present the ID of the living cluster. Without a snapshot of it, the listing may be wrong, and nothing expires. */
    static List<Segment> findExpired(List<Manifest> snapshots, List<Segment> segments, String present) {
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
        return segments.stream()
                .filter(segment -> segment.until().isBefore(newest.get()))
                .filter(segment -> bases.stream().noneMatch(snapshot -> precedes(snapshot, segment)))
                .sorted(Comparator.comparing(Segment::until))
                .toList();
    }

    /** An idle cluster stays at one revision, so there the time decides. A segment stays until its successor is surely stored. */
    private static boolean precedes(Manifest snapshot, Segment segment) {
        return snapshot.clusterId().equals(segment.clusterId())
                && (snapshot.revision() < segment.last()
                        || (snapshot.revision() == segment.last()
                                && snapshot.time()
                                        .isBefore(segment.until().plus(Recording.WITHOUT_CHANGES.multipliedBy(2)))));
    }
}
