package io.operatorlib.etcd.internal.jobs.snapshot;

import io.etcd.jetcd.api.HashKVResponse;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ChangeDigest;
import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyTree;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * What the voting members say about the keys of one snapshot.
 *
 * <p><b>Flow.</b> They are asked as soon as etcd has begun the snapshot, because a compaction during a long upload removes its revision.
 * That revision is known only when the whole file has been read. So each member gives the hash of a revision from just before, and the
 * few changes that follow it. If these answers have no majority, the members are asked again after the upload.
 */
final class MemberHashes {

    /**
     * A member's hash, which depends on the compaction.
     *
     * @param laterChanges the digest of those up to the snapshot's revision
     */
    record Hash(long revision, int value, long compactRevision, Map<Long, Long> laterChanges) {}

    /** The members by their hashes, and why others gave none. */
    record Answers(Map<Hash, List<EtcdMember>> members, List<String> problems) {

        Optional<Hash> mostCommon() {
            return members.keySet().stream()
                    .max(Comparator.comparing(hash -> sharing(hash).size()));
        }

        List<EtcdMember> sharing(Hash hash) {
            return members.getOrDefault(hash, List.of());
        }

        int agreeing() {
            return mostCommon().map(hash -> sharing(hash).size()).orElse(0);
        }

        /** The members whose hashes can be compared with this one, and differ. */
        List<EtcdMember> contradicting(Hash hash) {
            return members.keySet().stream()
                    .filter(other -> other.compactRevision() == hash.compactRevision() && !other.equals(hash))
                    .flatMap(other -> sharing(other).stream())
                    .toList();
        }
    }

    private record Reply(EtcdMember member, HashKVResponse hash, ChangeDigest changes) {}

    /** The replies about a snapshot whose revision is between two others. */
    private record Round(long first, long last, List<Reply> replies, List<String> problems) {}

    /** In place of the snapshot's last compaction, while that is unknown. */
    private static final long UNKNOWN = -1;

    private final EtcdSource etcd;
    private final EtcdMember source;
    private final Progress progress;
    private final Executor background;
    private final long before;
    private @Nullable CompletableFuture<Optional<Round>> early;

    /** To be created just before the snapshot is requested. */
    MemberHashes(EtcdSource etcd, EtcdMember source, Progress progress, Executor background) {
        this.background = background;
        this.etcd = etcd;
        this.source = source;
        this.progress = progress;
        this.before = source.readRevision();
    }

    /** Asks once, in the background: a paused upload would hold the member's database open for longer. */
    void snapshotHasBegun() {
        if (early == null) {
            early = CompletableFuture.supplyAsync(this::askEarly, background);
        }
    }

    private Optional<Round> askEarly() {
        try {
            return Optional.of(ask(before, source.readRevision(), UNKNOWN));
        } catch (SnapshotException e) {
            System.err.println("the members are asked for their hashes after the upload: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** The answers for the snapshot that has been uploaded. */
    Answers collect(KeyTree keys) {
        var first = Optional.ofNullable(early)
                .flatMap(CompletableFuture::join)
                .filter(round -> round.first() <= keys.revision() && keys.revision() <= round.last())
                .map(round -> group(round, keys));
        return first.filter(answers -> etcd.isMajority(answers.agreeing())
                        || answers.agreeing() == etcd.answering().size())
                .orElseGet(() -> {
                    var second = group(ask(keys.revision(), keys.revision(), keys.compactRevision()), keys);
                    return first.filter(answers -> answers.agreeing() > second.agreeing())
                            .orElse(second);
                });
    }

    /** One member at a time, because a member applies no writes while it hashes. */
    private Round ask(long first, long last, long compacted) {
        var round = new Round(first, last, new ArrayList<>(), new ArrayList<>());
        for (EtcdMember member : etcd.answering()) {
            try {
                var changes = member.readChanges(first, last);
                round.replies().add(new Reply(member, member.hash(first, compacted, progress), changes));
            } catch (SnapshotException e) {
                round.problems().add(String.valueOf(e.getMessage()));
            }
        }
        return round;
    }

    private static Answers group(Round round, KeyTree keys) {
        var members = new LinkedHashMap<Hash, List<EtcdMember>>();
        var answered = new HashSet<Long>(); // behind a Service, a new connection may reach another member
        for (var reply : round.replies()) {
            var given = reply.hash();
            // etcd may repeat a hash from before a compaction, of revisions that the snapshot no longer has
            if (Math.max(0, given.getCompactRevision()) >= keys.compactRevision()
                    && answered.add(given.getHeader().getMemberId())) {
                var hash = new Hash(
                        round.first(),
                        given.getHash(),
                        given.getCompactRevision(),
                        reply.changes().upTo(keys.revision()));
                members.computeIfAbsent(hash, _ -> new ArrayList<>()).add(reply.member());
            }
        }
        return new Answers(members, round.problems());
    }
}
