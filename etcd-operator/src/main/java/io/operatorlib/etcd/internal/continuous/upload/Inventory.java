package io.operatorlib.etcd.internal.continuous.upload;

import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.Periods;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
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

    /** The segments, each with the room that a replay needs for it. */
    private Map<Segment, Long> segments = new LinkedHashMap<>();

    private final Set<Segment> addedDuringListing = new HashSet<>();
    private final NavigableMap<Instant, List<String>> keys = new TreeMap<>();
    private List<Manifest> snapshots = List.of();
    private @Nullable List<Periods.Chain> chains;
    private boolean known;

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
        addedDuringListing.clear();
    }

    synchronized void endListing(
            List<Manifest> manifests, List<SnapshotStore.Item> items, Map<Instant, List<String>> listedKeys) {
        var before = segments;
        segments = new LinkedHashMap<>();
        for (var item : items) {
            Segment.parse(item.key())
                    .map(this::shareStrings)
                    .ifPresent(segment -> segments.put(
                            segment,
                            Objects.requireNonNullElse(
                                    before.remove(segment),
                                    item.size() * (segment.suffix().startsWith(".gz") ? COMPRESSION : 1))));
        }
        before.keySet().retainAll(addedDuringListing);
        segments.putAll(before);
        keys.putAll(listedKeys);
        snapshots = manifests;
        chains = null;
        known = true;
    }

    /** Halves the memory for the 17,000 segments of each day. */
    private Segment shareStrings(Segment parsed) {
        return new Segment(
                folder,
                parsed.clusterId().intern(),
                parsed.after(),
                parsed.last(),
                parsed.from(),
                parsed.until(),
                parsed.suffix().intern());
    }

    synchronized void add(Segment segment, long weight) {
        segments.put(segment, weight);
        addedDuringListing.add(segment);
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

    private List<Periods.Base> bases() {
        return snapshots.stream()
                .map(snapshot -> new Periods.Base(snapshot.clusterId(), snapshot.revision()))
                .toList();
    }

    synchronized List<Periods.Chain> chains() {
        if (chains == null) {
            chains = Periods.findChains(bases(), segments.keySet());
        }
        return chains;
    }

    synchronized List<Period> periods() {
        return Periods.of(bases(), segments.keySet());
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
        long newest = snapshots.stream()
                .filter(any -> any.clusterId().equals(clusterId))
                .mapToLong(Manifest::revision)
                .max()
                .orElse(0);
        return findAfter(clusterId, newest)
                .mapToLong(segment -> segments.getOrDefault(segment, 0L))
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

    private Stream<Segment> findAfter(String clusterId, long revision) {
        return segments.keySet().stream()
                .filter(any -> any.last() > revision && any.clusterId().equals(clusterId));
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

    /** For the encrypted files, the different sets of keys. Any key of its set opens a file. */
    synchronized List<List<String>> keySets() {
        return Stream.concat(
                        snapshots.stream().map(Manifest::keys),
                        segments.keySet().stream().map(segment -> keysAt(segment.until())))
                .filter(set -> !set.isEmpty())
                .distinct()
                .toList();
    }
}
