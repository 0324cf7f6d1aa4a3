package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.jobs.snapshot.content.ContentException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code snapshot inspect}: tells how far the data directory of a stopped member has got. It only reads. */
public final class StoppedMember {
    private static final int BUFFER = 1 << 16;

    private StoppedMember() {}

    public static JsonObject inspect(Path dataDir) {
        var result = new JsonObject();
        Path logs = dataDir.resolve("member/wal");
        if (Files.notExists(logs)) { // etcd creates a database on an emptied volume before it exits, but no log
            result.addProperty("revision", 0);
            return result;
        }
        Path database = dataDir.resolve("member/snap/db");
        try {
            var tree = MemberDatabase.tree(database);
            result.addProperty("revision", tree.revision());
            result.addProperty("applied", tree.appliedIndex());
            result.addProperty("logged", lastRequest(logs));
            return result;
        } catch (ContentException e) {
            throw new SnapshotException(SnapshotException.Reason.Damaged, database + " " + e.getMessage(), e);
        } catch (IOException e) {
            throw new SnapshotException(SnapshotException.Reason.Damaged, dataDir + " cannot be read: " + e, e);
        }
    }

    private static long lastRequest(Path logs) throws IOException {
        var log = new WriteAheadLog();
        try (var files = Files.list(logs)) {
            for (Path file : files.filter(any -> any.toString().endsWith(".wal"))
                    .sorted()
                    .toList()) {
                try (var in = new BufferedInputStream(Files.newInputStream(file), BUFFER)) {
                    log.read(in);
                }
            }
        }
        return log.lastRequest();
    }
}
