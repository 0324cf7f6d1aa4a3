package io.operatorlib.etcd.internal.snapshot;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What is in the folder of a cluster, each the newest first.
 *
 * @param withoutManifest the keys of files that are being written, or whose manifest was lost
 */
public record Listing(List<Snapshot> snapshots, List<Unreadable> unreadable, List<String> withoutManifest) {
    /** A snapshot whose manifest cannot be read, for example because it is archived, damaged, or of a later release. */
    public record Unreadable(String key, SnapshotException cause) {}

    /** The same listing with fewer snapshots. */
    public Listing filter(Predicate<Snapshot> kept) {
        return new Listing(snapshots.stream().filter(kept).toList(), unreadable, withoutManifest);
    }

    /** Names the unreadable snapshots; empty if there are none. */
    public Optional<String> passedOver() {
        return unreadable.stream()
                .findFirst()
                .map(first -> "passed over " + ObjectKeys.name(first.key())
                        + (unreadable.size() == 1 ? "" : " and " + (unreadable.size() - 1) + " older ones")
                        + ", whose manifest cannot be read: "
                        + first.cause().getMessage());
    }
}
