package io.operatorlib.etcd.internal.jobs.snapshot;

import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;

/**
 * The public keys that the stored snapshots of a cluster need, with those from before its restores.
 *
 * <p><b>Guarantees.</b> All keys that are not needed can be removed at once, if any key remains. A snapshot that each of several
 * present keys opens needs none in particular: otherwise the old key of a rotation would be needed for ever.
 *
 * @param needed includes the missing ones
 * @param missing those of the owner's snapshots that no present key opens. Other owners may have their own Secrets.
 */
public record KeyNeeds(List<String> needed, List<String> missing) {
    /** A termination message has room for so many. */
    private static final int MOST_MISSING = 8;

    /** @param saved the newest snapshot, which is encrypted to all present keys */
    static KeyNeeds find(SnapshotStore store, Manifest saved) {
        var present = saved.keys();
        var files = new ArrayList<List<String>>();
        for (String folder : List.of(saved.cluster(), saved.cluster() + ObjectKeys.BEFORE_RESTORE)) {
            var listing = new Catalog(store, folder).list();
            if (listing.unreadable().stream().anyMatch(any -> ObjectKeys.isEncrypted(any.key()))) {
                present.forEach(key -> files.add(List.of(key)));
            }
            for (var snapshot : listing.snapshots()) {
                var manifest = snapshot.manifest();
                if ((manifest.owner() + "/").startsWith(saved.owner() + "/")
                        || manifest.keys().stream().anyMatch(present::contains)) {
                    files.add(manifest.keys());
                }
            }
        }
        return of(present, files);
    }

    /** @param files for each file, the keys that open it */
    public static KeyNeeds of(List<String> present, List<List<String>> files) {
        var needed = new TreeSet<String>();
        var missing = new LinkedHashSet<String>();
        for (var keys : files) {
            var opening = keys.stream().filter(present::contains).toList();
            if (opening.isEmpty()) {
                missing.addAll(keys);
            } else if (opening.size() < present.size() || present.size() == 1) {
                needed.addAll(opening);
            }
        }
        var newest = missing.stream().limit(MOST_MISSING).sorted().toList();
        needed.addAll(newest);
        return new KeyNeeds(List.copyOf(needed), newest);
    }
}
