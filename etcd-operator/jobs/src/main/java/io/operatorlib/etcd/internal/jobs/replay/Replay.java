package io.operatorlib.etcd.internal.jobs.replay;

import io.operatorlib.etcd.internal.continuous.choice.Point;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.ReadAhead;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Appends segments to a snapshot's history, and compares the result with hashes of the living cluster.
 *
 * <p><b>Guarantees.</b> A hash covers the keys at its revision, and all changes since the compaction before it. So the last hash
 * before the target proves the keys up to there. A hash after the target proves the rest, unless a compaction lies in that rest. If
 * a hash differs and no later one agrees, the result tells that it is contradicted.
 *
 * <p><b>Limits.</b> etcd's hash covers keys, values, revisions and the IDs of leases, but not users or the durations of leases.
 */
final class Replay {
    /** On either side of the target. One may be that of a corrupt member. */
    private static final int MOST_HASHES = 3;

    /** So many segments after the target are searched for hashes: five minutes of a busy cluster. */
    private static final int MOST_LATER_SEGMENTS = 60;

    /** An idle cluster has one each minute, and only the first few of a revision bring a hash. */
    private static final int MOST_EMPTY_SEGMENTS = 10;

    private final Point point;
    private final KeyHistory history;
    private final List<LogEntry.Hash> hashes = new ArrayList<>();
    private long reached;
    private @Nullable Instant time;

    /**
     * @param time at which the cluster had the revision; null if that is unknown
     * @param contradicted whether a hash differs, which the verification then names
     */
    record Result(@Nullable Instant time, long provenRevision, String verification, boolean contradicted) {}

    private Replay(Point point, KeyHistory history) {
        this.point = point;
        this.history = history;
        reached = point.base().manifest().revision();
        time = point.time() == null && reached == point.revision()
                ? point.base().manifest().time()
                : point.time();
    }

    static Result run(Point point, KeyHistory history, SnapshotStore store, Encoding encoding, Progress progress)
            throws IOException {
        var replay = new Replay(point, history);
        if (replay.reached < point.revision() || !point.base().manifest().verified()) {
            try (var ahead = new ReadAhead(store, point.small())) {
                replay.appendSegments(SegmentSource.of(
                        store, encoding, progress, key -> ahead.covers(key) ? ahead.get(key) : Optional.empty()));
            }
        }
        return replay.prove();
    }

    private void appendSegments(SegmentSource source) {
        int later = 0;
        int empty = 0;
        SnapshotException locked = null;
        for (var segment : point.chain().segments()) {
            if (segment.after() > reached) {
                break;
            }
            empty = segment.last() > reached ? 0 : empty + (segment.last() == reached ? 1 : 0);
            if (segment.last() < reached || empty > MOST_EMPTY_SEGMENTS) {
                continue;
            }
            boolean complete = reached >= point.revision();
            if (complete && (later++ == MOST_LATER_SEGMENTS || findLaterHashes().size() == MOST_HASHES)) {
                return;
            }
            try {
                append(segment, source);
            } catch (SnapshotException e) {
                if (e.reason() == Reason.KeyMissing) {
                    locked = e; // a second backup in the path may have the same changes, with other keys
                    continue;
                }
                boolean ofThisFile = e.reason() == Reason.Damaged || e.reason() == Reason.SnapshotMissing;
                if (!ofThisFile || (!complete && segment.last() > reached)) {
                    throw e;
                }
                if (segment.last() > reached) {
                    return; // the target does not need it, but every later hash does
                }
            }
        }
        if (reached < point.revision()) {
            throw Objects.requireNonNull(locked);
        }
    }

    private void append(Segment segment, SegmentSource source) {
        var found = new ArrayList<LogEntry.Hash>();
        source.read(segment, entry -> {
            try {
                switch (entry) {
                    case LogEntry.Hash hash -> found.add(hash);
                    case LogEntry.Lease _, LogEntry.Change _
                    when segment.last() <= reached -> {} // nothing in it is new
                    case LogEntry.Lease lease -> add(lease);
                    case LogEntry.Change change -> add(segment, change);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        reached = segment.last();
        hashes.addAll(found);
    }

    private void add(LogEntry.Lease lease) throws IOException {
        if (reached < point.revision()) {
            history.add(lease);
        }
    }

    private void add(Segment segment, LogEntry.Change change) throws IOException {
        long revision = change.event().getKv().getModRevision();
        if (revision > reached) {
            history.add(change.event());
            if (time == null && segment.from() != null && revision == point.revision()) {
                time = change.seenAt();
            }
        }
    }

    private List<LogEntry.Hash> findLaterHashes() {
        return hashes.stream()
                .filter(hash -> hash.revision() > point.revision() && hash.revision() <= reached)
                .distinct()
                .limit(MOST_HASHES)
                .toList();
    }

    private Result prove() throws IOException {
        var base = point.base().manifest();
        var earlier = hashes.stream()
                .filter(hash -> hash.revision() >= base.revision() && hash.revision() <= point.revision())
                .sorted(Comparator.comparingLong(LogEntry.Hash::revision).reversed())
                .distinct()
                .limit(MOST_HASHES);
        long proven = base.verified() ? base.revision() : 0;
        String proof = base.verification();
        long different = 0;
        for (var hash : Stream.concat(earlier, findLaterHashes().stream()).toList()) {
            long covered = Math.min(hash.revision(), point.revision());
            if (covered <= proven || (hash.revision() > covered && hash.compactRevision() > proven)) {
                continue;
            }
            var comparison = history.compare(hash);
            if (comparison == KeyHistory.Comparison.EQUAL) {
                proven = covered;
                proof = "HashKV " + Integer.toUnsignedString(hash.value()) + " at revision " + hash.revision()
                        + " is that of the living cluster";
            } else if (comparison == KeyHistory.Comparison.DIFFERENT) {
                different = Math.max(different, hash.revision());
            }
        }
        if (proven == point.revision()) {
            return new Result(time, proven, proof, false);
        }
        if (different > proven) {
            return new Result(
                    time,
                    proven,
                    "the replay does not have the hash that the cluster gave for revision " + different
                            + ", so a member or the backup was corrupt",
                    true);
        }
        return new Result(time, proven, proof + "; no recorded hash covers the revisions after " + proven, false);
    }
}
