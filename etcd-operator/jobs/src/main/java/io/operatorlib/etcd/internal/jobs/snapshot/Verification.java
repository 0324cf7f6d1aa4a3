package io.operatorlib.etcd.internal.jobs.snapshot;

import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyHash;
import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyTree;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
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

    /** Reads a snapshot back. It throws if the stored file is not the one that was sent. */
    Result verify(String key, long size, String sha256, KeyTree keys, EtcdMember source, MemberHashes.Answers answers) {
        var hash = answers.mostCommon().orElse(null);
        if (hash == null) {
            readBack(key, size, sha256, null);
            return lacksMajority(keys, answers, source);
        }
        boolean majority = etcd.isMajority(answers.agreeing());
        try (var memory = new ScratchMemory()) {
            var content = new KeyHash(keys, hash.revision(), hash.compactRevision(), memory);
            String problem = readBack(key, size, sha256, content);
            if (!problem.isEmpty()) {
                return unverified(problem, null);
            }
            if (!content.matches(hash.value())
                    || !content.laterChanges().upTo(keys.revision()).equals(hash.laterChanges())) {
                return differs(keys, answers.sharing(hash), source);
            }
        }
        var others = answers.contradicting(hash);
        if (!majority) {
            return others.isEmpty() ? lacksMajority(keys, answers, source) : differs(keys, others, source);
        }
        var notes = new ArrayList<>(answers.problems());
        notes.add(
                0,
                "read back from the store; HashKV " + Integer.toUnsignedString(hash.value()) + " at revision "
                        + hash.revision()
                        + " is that of " + count(answers.agreeing())
                        + (hash.revision() < keys.revision()
                                ? ", and so are the changes up to revision " + keys.revision()
                                : ""));
        others.forEach(member -> notes.add(member.endpoint() + " has other data: replace that member"));
        return new Result(true, String.join("; ", notes), null);
    }

    private String count(int members) {
        return members + " of " + etcd.voters() + " members";
    }

    private Result lacksMajority(KeyTree keys, MemberHashes.Answers answers, EtcdMember source) {
        var notes = new ArrayList<>(answers.problems());
        notes.add(
                0,
                "a hash of revision " + keys.revision() + " is shared by " + count(answers.agreeing())
                        + ", which is no majority");
        return unverified(String.join("; ", notes), source);
    }

    private Result differs(KeyTree keys, List<EtcdMember> members, EtcdMember source) {
        return unverified(
                Manifest.DIFFERS + count(members.size()) + " at revision " + keys.revision(),
                members.stream()
                        .filter(member -> !member.isSame(source))
                        .findFirst()
                        .orElse(source));
    }

    private Result unverified(String why, @Nullable EtcdMember again) {
        return new Result(
                false,
                Manifest.UNVERIFIED + why,
                etcd.isMajority(etcd.answering().size()) ? again : null);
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
                        problem = Manifest.MALFORMED + e.getMessage();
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
