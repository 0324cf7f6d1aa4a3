package io.operatorlib.etcd.internal.snapshot;

import io.operatorlib.etcd.internal.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.snapshot.content.KeyHash;
import io.operatorlib.etcd.internal.snapshot.content.KeyTree;
import io.operatorlib.etcd.internal.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a stored snapshot is good: it is read back from the store, its hash is right, and its keys have the same hash as
 * those of a majority of the voting members at the same revision.
 */
record Verification(SnapshotStore store, Encoding encoding, EtcdSource etcd, Progress progress) {
    private static final int BUFFER = 1 << 16;

    /**
     * The outcome, with how it was found out, or why it could not be.
     *
     * @param again the member of which another snapshot may be verified; null if that would not help
     */
    record Result(
            boolean verified, String explanation, @Nullable EtcdMember again) {}

    /** A hash, which depends on the compaction. */
    private record Hash(int value, long compactRevision) {}

    /** Reads a snapshot back. It throws if the stored file is not the one that was sent. */
    Result verify(String key, long size, String sha256, KeyTree keys, EtcdMember source) {
        var notes = new ArrayList<String>();
        var answers = ask(keys, notes); // first, because the next compaction makes it impossible
        var most = answers.entrySet().stream()
                .max(Comparator.comparing(answer -> answer.getValue().size()))
                .orElse(null);
        List<EtcdMember> agreeing = most == null ? List.of() : most.getValue();
        String counted = agreeing.size() + " of " + etcd.voters() + " members";
        if (most == null || !etcd.isMajority(agreeing.size())) {
            readBack(key, size, sha256, null);
            notes.add(
                    0, "a hash of revision " + keys.revision() + " is shared by " + counted + ", which is no majority");
            return unverified(
                    String.join("; ", notes), etcd.isMajority(etcd.answering().size()) ? source : null);
        }
        var hash = most.getKey();
        try (var memory = new ScratchMemory()) {
            var content = new KeyHash(keys, hash.compactRevision(), memory);
            String problem = readBack(key, size, sha256, content);
            if (!problem.isEmpty()) {
                return unverified(problem, null);
            }
            if (!content.matches(hash.value())) {
                return unverified(
                        "its keys are not those of " + counted + " at revision " + keys.revision(),
                        agreeing.stream()
                                .filter(member -> !member.isSame(source))
                                .findFirst()
                                .orElse(source));
            }
        }
        notes.add(
                0,
                "read back from the store; HashKV " + Integer.toUnsignedString(hash.value()) + " at revision "
                        + keys.revision() + " is that of " + counted);
        answers.forEach((other, members) -> {
            if (other.compactRevision() == hash.compactRevision() && other.value() != hash.value()) {
                members.forEach(member -> notes.add(member.endpoint() + " has other data: replace that member"));
            }
        });
        return new Result(true, String.join("; ", notes), null);
    }

    private static Result unverified(String why, @Nullable EtcdMember again) {
        return new Result(false, "read back from the store, but not verified against the cluster: " + why, again);
    }

    /** The voting members by their answers. */
    private Map<Hash, List<EtcdMember>> ask(KeyTree keys, List<String> problems) {
        var answers = new LinkedHashMap<Hash, List<EtcdMember>>();
        var answered = new HashSet<Long>(); // behind a Service, a new connection may reach another member
        for (EtcdMember member : etcd.answering()) {
            try {
                var answer = member.hash(keys.revision(), keys.compactRevision(), progress);
                if (answered.add(answer.getHeader().getMemberId())) {
                    answers.computeIfAbsent(
                                    new Hash(answer.getHash(), answer.getCompactRevision()), any -> new ArrayList<>())
                            .add(member);
                }
            } catch (SnapshotException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return answers;
    }

    /** Returns why the content could not be compared; empty if it could. */
    private String readBack(String key, long size, String sha256, @Nullable KeyHash content) {
        var digest = new SnapshotDigest();
        var reading = content;
        String problem = "";
        try (var in = encoding.decode(store.url(key), store.open(key))) {
            var buffer = new byte[BUFFER];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                progress.check();
                digest.update(buffer, 0, read);
                if (reading != null) {
                    try {
                        reading.update(buffer, 0, read);
                    } catch (ContentException e) {
                        problem = "the snapshot " + e.getMessage();
                        reading = null;
                    } catch (UncheckedIOException e) {
                        problem = "the folder for temporary files needs 16 bytes for each key: " + e.getCause();
                        reading = null;
                    }
                }
            }
        } catch (IOException e) {
            throw store.failed(e);
        }
        if (digest.size() != size || !digest.finish(store.url(key)).equals(sha256)) {
            throw new SnapshotException(
                    Reason.Damaged,
                    "the store returned other data than it was sent for " + store.url(key) + "; check the store");
        }
        return problem;
    }
}
