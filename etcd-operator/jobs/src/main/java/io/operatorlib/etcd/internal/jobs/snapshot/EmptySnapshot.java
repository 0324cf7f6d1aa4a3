package io.operatorlib.etcd.internal.jobs.snapshot;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/** The snapshot of a new cluster of etcd 3.5, which has no key. Every later etcd restores it. */
public final class EmptySnapshot {
    private EmptySnapshot() {}

    private static byte[] bytes() throws IOException {
        try (var in =
                new GZIPInputStream(Objects.requireNonNull(EmptySnapshot.class.getResourceAsStream("empty.db.gz")))) {
            return in.readAllBytes();
        }
    }

    public static void write(Path file) {
        try {
            Files.write(file, bytes());
        } catch (IOException e) {
            throw new SnapshotException(Reason.StoreUnavailable, file + " cannot be written: " + e, e);
        }
    }

    public static boolean isAt(Path file) throws IOException {
        var empty = bytes();
        return Files.size(file) == empty.length && Arrays.equals(Files.readAllBytes(file), empty);
    }
}
