package io.operatorlib.etcd.internal.jobs.replay;

import io.operatorlib.etcd.internal.continuous.choice.StoredChanges;
import io.operatorlib.etcd.internal.continuous.log.Histories;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists the segments of all continuous backups of a cluster, also of those whose snapshots are gone. */
public final class ChangeListing {

    /** Limits the memory for reading ahead to 16 MiB. */
    private static final long LARGE = 1 << 20;

    private ChangeListing() {}

    public static StoredChanges read(SnapshotStore store, String cluster, Listing listing) {
        var folders = new TreeSet<>(StoredChanges.locateFolders(cluster, listing));
        // a policy may permit only the folders of single backups
        var _ = findDenial(() -> folders.addAll(store.listFolders(ObjectKeys.locateChanges(cluster))));
        var stored = new StoredChanges(
                cluster, listing, new ArrayList<>(), new HashSet<>(), new TreeMap<>(), new TreeMap<>());
        for (String folder : folders) {
            findDenial(() -> store.scan(folder, item -> add(folder, item, stored)))
                    .ifPresent(denial -> stored.denied().put(folder, denial));
        }
        return stored;
    }

    private static void add(String folder, SnapshotStore.Item item, StoredChanges stored) {
        Histories.Break.parse(item.key())
                .ifPresent(found -> stored.breaks()
                        .computeIfAbsent(folder, _ -> new HashSet<>())
                        .add(found));
        Segment.parse(item.key()).ifPresent(segment -> {
            stored.segments().add(segment);
            if (item.size() > LARGE) {
                stored.large().add(segment);
            }
        });
    }

    private static Optional<SnapshotException> findDenial(Runnable listing) {
        try {
            listing.run();
            return Optional.empty();
        } catch (SnapshotException e) {
            if (e.reason() != Reason.AccessDenied) {
                throw e;
            }
            return Optional.of(e);
        }
    }
}
