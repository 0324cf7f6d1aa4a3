package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.jobs.snapshot.content.KeyTree;
import io.operatorlib.etcd.internal.jobs.snapshot.content.PageIndex;
import io.operatorlib.etcd.internal.jobs.snapshot.store.FolderStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.nio.file.Path;
import java.util.Objects;

/** {@code snapshot fetch --endpoints}: stores a snapshot of a running member as a file. The member needs no quorum. */
final class MemberFetch {
    private MemberFetch() {}

    static JsonObject run(Arguments arguments, Progress progress, Path into) {
        var folder = new FolderStore(Objects.requireNonNull(into.getParent()));
        String name = String.valueOf(into.getFileName());
        var digest = new SnapshotDigest();
        var index = new PageIndex();
        var result = new JsonObject();
        try (var member = EtcdSource.best(arguments.endpoints(), new EtcdAccess(arguments.environment()))) {
            try (var file = folder.create(name)) {
                member.snapshot(progress, piece -> {
                    digest.update(piece, 0, piece.length);
                    index.update(piece, 0, piece.length);
                    file.write(piece, 0, piece.length);
                });
                result.addProperty("sha256", digest.finish("what " + member.endpoint() + " sent"));
                file.complete();
            }
            result.addProperty(
                    "key", "the member " + member.endpoint().getHost().replaceFirst("[.].*", ""));
            result.addProperty("sizeBytes", digest.size());
            result.addProperty("version", member.status().getVersion());
            result.addProperty("revision", readRevision(into, index, "what the member sent"));
            result.addProperty("verified", false);
            return result;
        } catch (ContentException e) {
            throw new SnapshotException(
                    Reason.NotASnapshot, "what the member sent is not a database of etcd: it " + e.getMessage(), e);
        }
    }

    /** The revision of a snapshot that has no manifest. */
    static long readRevision(Path file, PageIndex index, String what) {
        var folder = new FolderStore(Objects.requireNonNull(file.getParent()));
        try {
            return KeyTree.read(index, (at, length) -> folder.read(String.valueOf(file.getFileName()), at, length))
                    .revision();
        } catch (ContentException e) {
            throw new SnapshotException(
                    Reason.NotASnapshot, what + " is not a database of etcd: it " + e.getMessage(), e);
        }
    }
}
