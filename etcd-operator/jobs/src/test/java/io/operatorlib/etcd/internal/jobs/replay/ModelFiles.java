package io.operatorlib.etcd.internal.jobs.replay;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.operatorlib.etcd.internal.continuous.log.LogEntry;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.segment.SegmentWriter;
import io.operatorlib.etcd.internal.jobs.snapshot.EmptySnapshot;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.Encoding;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.TestKey;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the files of a {@link StoreModel}. Its snapshots have no keys, and the change of revision N writes the key kN. */
final class ModelFiles {

    private static final String UNVERIFIED = "read back from the store, but not verified against the cluster: ";

    private final StoreModel model;
    private final Path store;
    private final List<Optional<Path>> keys = new ArrayList<>(List.of(Optional.empty()));

    ModelFiles(StoreModel model, Path folder) throws IOException {
        this.model = model;
        this.store = Files.createDirectories(folder.resolve("store"));
        for (String name : List.of("first", "second")) {
            keys.add(Optional.of(TestKey.mount(Files.createDirectories(folder.resolve(name)), TestKey.generate())));
        }
        byte[] empty = createSmallDatabase(folder);
        for (var snapshot : model.snapshots()) {
            write(snapshot, empty);
        }
        for (var changes : model.changes()) {
            write(changes, model.clusterAt(changes.last()), keysOf(changes.backup()));
        }
        for (var changes : model.neighbour()) {
            write(changes, "c", Optional.empty());
        }
    }

    /** Without the free pages of etcd's own file, on whose checksums the test would spend most of its time. */
    private static byte[] createSmallDatabase(Path folder) throws IOException {
        EmptySnapshot.write(folder.resolve("empty"));
        try (var empty = new DatabaseReader(folder.resolve("empty"));
                var history = new KeyHistory(empty, folder)) {
            history.writeSnapshot(1, folder.resolve("small"));
        }
        return Files.readAllBytes(folder.resolve("small"));
    }

    String url() {
        return "file://" + store;
    }

    Optional<Path> keysOf(int backup) {
        return keys.get(model.keys().get(backup));
    }

    static Instant timeOf(int revision) {
        return Instant.ofEpochSecond((long) revision * StoreModel.SECONDS_PER_REVISION);
    }

    private OutputStream create(String key) throws IOException {
        Files.createDirectories(store.resolve(key).getParent());
        return Files.newOutputStream(store.resolve(key));
    }

    private void write(StoreModel.Snapshot snapshot, byte[] content) throws IOException {
        var encoding = Encoding.of(keysOf(snapshot.backup()), Optional.empty());
        String key = "shop/db/%02d.db%s".formatted(snapshot.revision(), encoding.suffix());
        try (var out = encoding.encode(create(key))) {
            out.write(content);
        }
        String verification = switch (snapshot.proof()) {
            case VERIFIED -> "read back from the store";
            case UNPROVEN -> UNVERIFIED + "a hash of revision 1 is shared by 0 of 3 members, which is no majority";
            case CONTRADICTED -> UNVERIFIED + "its keys are not those of 2 of 3 members at revision 1";
        };
        var manifest = new Manifest(
                Manifest.FORMAT,
                "shop/db",
                model.clusterAt(snapshot.revision()),
                timeOf(snapshot.revision()).toString(),
                content.length,
                Hashing.sha256().hashBytes(content).toString(),
                snapshot.revision(),
                "3.5.0",
                snapshot.proof() == StoreModel.Proof.VERIFIED,
                verification,
                null,
                "shop/" + snapshot.backup(),
                "uid",
                new Manifest.Encoded(encoding.suffix(), 0, encoding.keys()),
                null);
        Files.write(store.resolve(Manifest.keyOf(key)), manifest.json());
    }

    private void write(StoreModel.Changes changes, String clusterId, Optional<Path> secret) throws IOException {
        var encoding = Encoding.of(secret, Optional.empty());
        var segment = new Segment(
                "shop/db/changes/" + changes.backup(),
                clusterId,
                changes.after(),
                changes.last(),
                timeOf(changes.after()),
                timeOf(changes.last()),
                encoding.suffix());
        try (var out = encoding.encode(create(segment.key()))) {
            var writer = new SegmentWriter(out);
            for (int revision = changes.after() + 1; revision <= changes.last(); revision++) {
                var changed = KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + revision))
                        .setModRevision(revision);
                writer.write(new LogEntry.Change(
                        timeOf(revision), Event.newBuilder().setKv(changed).build()));
            }
            writer.finish(segment);
        }
    }
}
