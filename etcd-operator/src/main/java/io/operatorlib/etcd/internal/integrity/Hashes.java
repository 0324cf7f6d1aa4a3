package io.operatorlib.etcd.internal.integrity;

import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdIntegrity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The hashes of all voting members at one revision.
 *
 * <p><b>Flow.</b> Each member tells its revision twice, after quorum reads → all are hashed at the median of the first answers, one
 * after the other, because a member applies no writes meanwhile.
 *
 * <p><b>Guarantees.</b> A slow member makes this slow, or makes it fail, but never differs. After the second quorum read, a healthy
 * member has every revision that any member showed before. One that has not, has lost writes, and differs by its revision. So does
 * one that showed a revision which the majority still lacks: it may have compacted all that the others have.
 *
 * @param idle whether nothing was written between the two reads
 */
record Hashes(SortedMap<String, EtcdIntegrity.Hash> byMember, boolean idle) {
    /** @throws EtcdException if a member does not answer within the limit, or has compacted the revision */
    static Hashes read(SortedMap<String, EtcdIntegrity> members, Duration limit) {
        var first = revisions(members);
        var second = revisions(members);
        boolean idle = first.equals(second);
        long common = median(first);
        long reached = median(second);
        second.replaceAll((member, revision) -> {
            boolean ahead = Objects.requireNonNull(first.get(member)) > reached;
            return idle || ahead ? revision : Math.min(revision, common);
        });
        return read(members, second, idle, limit);
    }

    private static long median(Map<String, Long> revisions) {
        return revisions.values().stream().sorted().toList().get(revisions.size() / 2);
    }

    /** The same members at the same revisions. */
    Hashes again(SortedMap<String, EtcdIntegrity> members, Duration limit) {
        var revisions = new TreeMap<String, Long>();
        byMember.forEach((member, hash) -> revisions.put(member, hash.revision()));
        return read(members, revisions, idle, limit);
    }

    private static SortedMap<String, Long> revisions(SortedMap<String, EtcdIntegrity> members) {
        var revisions = new TreeMap<String, Long>();
        members.forEach((name, member) -> revisions.put(name, member.revision()));
        return revisions;
    }

    private static Hashes read(
            SortedMap<String, EtcdIntegrity> members, Map<String, Long> revisions, boolean idle, Duration limit) {
        var hashes = new TreeMap<String, EtcdIntegrity.Hash>();
        members.forEach((name, member) ->
                hashes.put(name, hash(member, Objects.requireNonNull(revisions.get(name)), idle, limit)));
        return new Hashes(hashes, idle);
    }

    /**
     * For the revision of a compaction, etcd returns a hash that it has kept since then, unless it was restarted. An idle cluster
     * can stay at that revision for ever, so it is asked for its newest one, which is always computed.
     */
    private static EtcdIntegrity.Hash hash(EtcdIntegrity member, long revision, boolean idle, Duration limit) {
        if (idle && member.revision() == revision) {
            var newest = member.hash(0, limit);
            if (newest.revision() == revision) {
                return newest;
            }
        }
        return member.hash(revision, limit);
    }

    /** Tells whether no compaction has come between the hashes of one revision. */
    boolean areComparable() {
        return byMember.values().stream()
                .allMatch(one -> byMember.values().stream()
                        .allMatch(other -> one.revision() != other.revision()
                                || one.compactRevision() == other.compactRevision()));
    }

    /** The members outside the majority; all, if there is none. */
    List<String> differing() {
        var differing = new ArrayList<>(byMember.keySet());
        byMember.entrySet().stream()
                .collect(Collectors.groupingBy(
                        entry -> entry.getValue().revision() + " "
                                + entry.getValue().value(),
                        Collectors.mapping(Map.Entry::getKey, Collectors.toList())))
                .values()
                .stream()
                .filter(group -> group.size() > byMember.size() / 2)
                .forEach(differing::removeAll);
        return List.copyOf(differing);
    }
}
