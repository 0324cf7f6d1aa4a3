package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyTree;
import io.operatorlib.etcd.internal.jobs.snapshot.content.PageIndex;
import io.operatorlib.etcd.internal.jobs.snapshot.store.FolderStore;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.ObjIntConsumer;

/**
 * Makes a snapshot of the database file on a member's volume. A member that was restarted without a quorum answers no client, so
 * this is the only way to its data.
 *
 * <p><b>Guarantees.</b> The file is read twice, and refused if the two differ: a copy that was made during a write may be torn.
 *
 * <p><b>Limits.</b> The file has no hash of its own, so only its structure is checked.
 */
public final class MemberDatabase {
    private static final int BUFFER = 1 << 16;

    private MemberDatabase() {}

    /** Tells whether this is where etcd keeps its database. A snapshot that was cut has no hash either, and must be refused. */
    static boolean isAt(String url) {
        return url.endsWith("/member/snap/db");
    }

    /** Opens a database file that no etcd is using. */
    public static KeyTree tree(Path database) throws IOException {
        var index = new PageIndex();
        try (var in = Files.newInputStream(database)) {
            var buffer = new byte[BUFFER];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                index.update(buffer, 0, read);
            }
        }
        var folder = new FolderStore(Objects.requireNonNull(database.getParent()));
        return KeyTree.read(index, (at, length) -> folder.read(String.valueOf(database.getFileName()), at, length));
    }

    static PageIndex copy(SnapshotStore store, String key, Path into, Progress progress) {
        var index = new PageIndex();
        var digest = new SnapshotDigest();
        try (var file =
                new FolderStore(Objects.requireNonNull(into.getParent())).create(String.valueOf(into.getFileName()))) {
            ObjIntConsumer<byte[]> append = (bytes, length) -> {
                digest.update(bytes, 0, length);
                index.update(bytes, 0, length);
                file.write(bytes, 0, length);
            };
            HashCode hash = read(store, key, progress, append);
            if (!hash.equals(read(store, key, progress, (_, _) -> {}))) {
                throw new SnapshotException(
                        Reason.Damaged,
                        store.url(key)
                                + " changed while it was read; if its member serves, restore from the member instead");
            }
            append.accept(hash.asBytes(), hash.bits() / Byte.SIZE);
            digest.finish(store.url(key));
            file.complete();
            return index;
        } catch (ContentException e) {
            throw new SnapshotException(
                    Reason.NotASnapshot, store.url(key) + " is not a database of etcd: it " + e.getMessage(), e);
        } catch (IOException e) {
            throw store.failed(e);
        }
    }

    private static HashCode read(SnapshotStore store, String key, Progress progress, ObjIntConsumer<byte[]> each)
            throws IOException {
        var hasher = Hashing.sha256().newHasher();
        var buffer = new byte[BUFFER];
        try (var in = store.open(key)) {
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                progress.check();
                hasher.putBytes(buffer, 0, length);
                each.accept(buffer, length);
            }
        }
        return hasher.hash();
    }
}
