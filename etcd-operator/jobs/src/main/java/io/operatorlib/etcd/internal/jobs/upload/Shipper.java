package io.operatorlib.etcd.internal.jobs.upload;

import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import java.io.IOException;
import java.nio.channels.Channels;
import java.time.Duration;

/** Moves segments from the spool to the store, in their order. */
record Shipper(Spool spool, StoreSession session, Inventory inventory) {
    /** After this, a connection that has gone silent is replaced. */
    private static final Duration SMALL_UPLOAD = Duration.ofSeconds(20);

    /** A slow link gets time for large segments. */
    private static final int MIN_BYTES_PER_SECOND = 100_000;

    /** Up to this size a segment is stored with one request. An upload in parts takes three. */
    private static final int AT_ONCE = 4 << 20;

    /** Returns whether it has stored a segment. */
    boolean step() {
        var first = spool.first();
        first.ifPresent(next -> {
            session.use(SMALL_UPLOAD.plusSeconds(next.size() / MIN_BYTES_PER_SECOND), store -> upload(next, store));
            inventory.add(next.segment(), next.weight());
            spool.remove(next);
        });
        return first.isPresent();
    }

    private void upload(Spool.Finished next, SnapshotStore store) {
        var segment = next.segment();
        if (!inventory.keysAt(segment.until()).equals(next.keys())) {
            new Notes(store, segment.folder()).writeKeys(segment.until(), next.keys());
            inventory.addKeys(segment.until(), next.keys());
        }
        store.writeOnce(segment.key(), () -> send(next, store));
    }

    private void send(Spool.Finished next, SnapshotStore store) {
        var segment = next.segment();
        try {
            var in = Channels.newInputStream(next.file().position(0));
            if (next.size() <= AT_ONCE) {
                store.put(segment.key(), in.readAllBytes());
                return;
            }
            try (var upload = store.create(segment.key())) {
                var buffer = new byte[1 << 16];
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    upload.write(buffer, 0, read);
                }
                upload.complete();
            }
        } catch (IOException e) {
            throw spool.explain(e);
        }
    }
}
