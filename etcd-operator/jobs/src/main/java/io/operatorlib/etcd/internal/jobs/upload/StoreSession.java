package io.operatorlib.etcd.internal.jobs.upload;

import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One thread's connection to the store. It is opened again after a failure, with the present credentials and CAs. */
final class StoreSession implements AutoCloseable {
    private final Function<Progress, SnapshotStore> opener;
    private final Progress progress = new Progress("check the store and the network");
    private @Nullable SnapshotStore store;

    StoreSession(Function<Progress, SnapshotStore> opener) {
        this.opener = opener;
    }

    void use(Duration atMost, Consumer<SnapshotStore> work) {
        progress.limit(atMost);
        try {
            if (store == null) {
                store = opener.apply(progress);
            }
            work.accept(store);
        } catch (SnapshotException e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() {
        var open = store;
        store = null;
        if (open != null) {
            open.close();
        }
    }
}
