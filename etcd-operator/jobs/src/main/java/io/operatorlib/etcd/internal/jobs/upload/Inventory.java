package io.operatorlib.etcd.internal.jobs.upload;

import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import io.operatorlib.etcd.internal.continuous.log.Histories;
import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.Periods;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the store has of one backup: the last listing, and what this process has stored since. Safe for several threads. */
final class Inventory {
    /** The room that a replay needs for a listed segment is estimated from its size, with a usual ratio of gzip. */
    private static final int COMPRESSION = 5;

    private final String folder;

    private final Map<Segment, Entry> segments = new LinkedHashMap<>();
    private final NavigableMap<Instant, List<String>> keys = new TreeMap<>();
    private List<Manifest> snapshots = List.of();
    private @Nullable List<Periods.Chain> chains;
    private Histories histories = Histories.UNBROKEN;

    /** Those of the last history of each cluster. */
    private List<Manifest> continued = List.of();

    private Source.@Nullable Position required;
    private boolean known;
    private boolean partial;
    private int listing;

    /** The room that a replay needs for a segment, and the number of the last listing during which it was seen. */
    private record Entry(long weight, int listing) {}

    Inventory(String folder) {
        this.folder = folder;
    }

    String folder() {
        return folder;
    }

    synchronized boolean isKnown() {
        return known;
    }

    synchronized void beginListing() {
        listing++;
    }

    /** Takes one segment at a time, because a month has half a million. */
    synchronized void addListed(Segment segment, long size) {
        var before = segments.get(segment);
        long estimate = size * (segment.suffix().startsWith(".gz") ? COMPRESSION : 1);
        segments.put(segment, new Entry(before == null ? estimate : before.weight(), listing));
    }

    /** @param olderFollow whether only the newest snapshots are known yet */
    synchronized void endListing(List<Manifest> manifests, Map<Instant, List<String>> listedKeys, boolean olderFollow) {
        partial = olderFollow;
        segments.values().removeIf(entry -> entry.listing() != listing);
        keys.putAll(listedKeys);
        snapshots = manifests;
        known = true;
        findContinued();
    }

    synchronized void add(Histories.Break found) {
        if (!histories.breaks().contains(found)) {
            histories = new Histories(Set.copyOf(Sets.union(histories.breaks(), Set.of(found))));
            required = null;
            findContinued();
        }
    }

    private void findContinued() {
        continued = snapshots.stream()
                .filter(any -> histories.isLast(histories.at(any.clusterId(), any.time())))
                .toList();
        chains = null;
    }

    synchronized Histories histories() {
        return histories;
    }

    /** The snapshots of the last history of a cluster, the newest first. */
    synchronized List<Manifest> snapshotsOf(String clusterId) {
        return continued.stream()
                .filter(any -> any.clusterId().equals(clusterId))
                .toList();
    }

    /** Asks for a snapshot with at least this revision. */
    synchronized void requireSnapshot(Source.Position position) {
        required = position;
    }

    synchronized boolean lacksRequiredSnapshot(String clusterId) {
        var position = required;
        return position != null
                && position.clusterId().equals(clusterId)
                && snapshotsOf(clusterId).stream().allMatch(any -> any.revision() < position.revision());
    }

    /** The end of the last segment of a cluster; 1970 if it has none. */
    synchronized Instant findEnd(String clusterId) {
        return findAfter(clusterId, 0)
                .map(Segment::until)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    synchronized void add(Segment segment, long weight) {
        segments.put(segment, new Entry(weight, listing));
        chains = null;
    }

    synchronized void remove(Segment segment) {
        segments.remove(segment);
        chains = null;
    }

    synchronized List<Manifest> snapshots() {
        return snapshots;
    }

    synchronized List<Segment> segments() {
        return List.copyOf(segments.keySet());
    }

    private List<Periods.Base> bases(List<Manifest> manifests) {
        return manifests.stream()
                .map(any -> new Periods.Base(histories.at(any.clusterId(), any.time()), any.revision()))
                .toList();
    }

    /** Those that can be continued. */
    synchronized List<Periods.Chain> chains() {
        if (chains == null) {
            chains = Periods.findChains(bases(continued), segments.keySet(), histories);
        }
        return chains;
    }

    synchronized List<Period> periods() {
        return Periods.of(bases(snapshots), segments.keySet(), histories);
    }

    static Optional<Periods.Chain> findNewest(List<Periods.Chain> chains, String clusterId) {
        return chains.stream()
                .filter(chain -> chain.clusterId().equals(clusterId))
                .max(Comparator.comparingLong(Periods.Chain::last));
    }

    /** Up to which a cluster can be restored; 0 if it cannot. */
    long storedRevision(String clusterId) {
        return findNewest(chains(), clusterId).map(Periods.Chain::last).orElse(0L);
    }

    /** Whether no snapshot leads to the start of a recording, or to the newest segment of its cluster. */
    synchronized boolean hasGap(Source.Position origin) {
        long stored = storedRevision(origin.clusterId());
        return stored < origin.revision()
                || findAfter(origin.clusterId(), stored).findAny().isPresent();
    }

    /** The room that a replay from the newest snapshot needs. */
    synchronized long weighReplay(String clusterId) {
        long newest = snapshotsOf(clusterId).stream()
                .mapToLong(Manifest::revision)
                .max()
                .orElse(0);
        return findAfter(clusterId, newest)
                .mapToLong(
                        segment -> Objects.requireNonNull(segments.get(segment)).weight())
                .sum();
    }

    synchronized long countSinceLastSnapshot() {
        var last = snapshots.stream()
                .map(Manifest::time)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        return segments.keySet().stream()
                .filter(any -> any.until().isAfter(last))
                .count();
    }

    /** Whether the latest state needs a file that none of these keys opens. */
    synchronized boolean needsOtherKeys(String clusterId, List<String> present) {
        return snapshotsOf(clusterId).stream()
                .limit(1)
                .flatMap(newest -> Stream.concat(
                        Stream.of(newest.keys()),
                        findAfter(clusterId, newest.revision()).map(segment -> keysAt(segment.until()))))
                .anyMatch(set -> !set.isEmpty() && Collections.disjoint(set, present));
    }

    private Stream<Segment> findAfter(String clusterId, long revision) {
        var last = histories.at(clusterId, Instant.MAX);
        return segments.keySet().stream()
                .filter(any -> any.last() > revision && histories.of(any).equals(last));
    }

    synchronized List<String> keysAt(Instant time) {
        var note = keys.floorEntry(time);
        return note == null ? List.of() : note.getValue();
    }

    synchronized void addKeys(Instant since, List<String> publicKeys) {
        keys.put(since, publicKeys);
    }

    /** Forgets the notes of keys that were replaced before the oldest segment, and returns their times. */
    synchronized List<Instant> removeUnusedKeys() {
        var used = segments.keySet().stream()
                .map(Segment::until)
                .min(Comparator.naturalOrder())
                .map(keys::floorKey);
        var unused = List.copyOf(keys.headMap(used.orElse(Instant.MIN)).keySet());
        unused.forEach(keys::remove);
        return unused;
    }

    /** For the encrypted files, the different sets of keys. Any key of its set opens a file. An unknown file may need each present key. */
    synchronized List<List<String>> keySets(List<String> present) {
        return Streams.concat(
                        snapshots.stream().map(Manifest::keys),
                        segments.keySet().stream().map(segment -> keysAt(segment.until())),
                        present.stream().filter(_ -> partial).map(List::of))
                .filter(set -> !set.isEmpty())
                .distinct()
                .toList();
    }
}
