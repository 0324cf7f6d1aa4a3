package io.operatorlib.etcd.internal.snapshot;

import io.operatorlib.etcd.internal.snapshot.store.SnapshotStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Deletes old snapshots that no retention counts: {@code snapshot save --max-age-days}.
 *
 * <p><b>Guarantees.</b> It runs only after a verified snapshot, and a snapshot must be old both by its manifest and by the clock of
 * the store. The last verified snapshot of each earlier etcd cluster stays until the present one has run on restored data for that
 * long: it may have started empty, or with the wrong data, by mistake. So does the last one of each continuous backup of that cluster,
 * without which the cluster's last changes would be deleted.
 *
 * @param counted whether {@code --keep} decides on the snapshots with the owner and the etcd cluster of the new one
 * @param spared the other EtcdBackups that exist, as owners
 */
public record Expiry(Duration age, boolean counted, List<String> spared) {
    /** Ends the name under which the data from before a restore is stored. No EtcdCluster has a dot in its name. */
    public static final String BEFORE_RESTORE = ".before-restore";

    /** Deletes what has expired at the time of a new snapshot, and returns it. */
    List<Catalog.Snapshot> run(SnapshotStore store, Catalog.Snapshot saved) {
        var last = saved.manifest();
        if (!last.verified()) {
            return List.of();
        }
        var folders = List.of(last.cluster(), last.cluster() + BEFORE_RESTORE);
        var written = new HashMap<String, Instant>();
        folders.forEach(folder -> store.list(folder).forEach(item -> written.put(item.key(), item.modified())));
        var limit = written.getOrDefault(saved.key(), Instant.EPOCH).minus(age);
        var catalog = new Catalog(store, last.cluster());
        var snapshots = catalog.list().snapshots();
        var kept = findLastOfEachCluster(catalog, snapshots, last);
        var expired = Stream.concat(
                        snapshots.stream().filter(old -> covers(old.manifest(), last) && !kept.contains(old)),
                        new Catalog(store, last.cluster() + BEFORE_RESTORE).list().snapshots().stream())
                .filter(old -> old.manifest().time().isBefore(last.time().minus(age)))
                .filter(old -> written.getOrDefault(old.key(), Instant.MAX).isBefore(limit))
                .toList();
        catalog.deleteAll(expired);
        return expired;
    }

    private Collection<Catalog.Snapshot> findLastOfEachCluster(
            Catalog catalog, List<Catalog.Snapshot> newestFirst, Manifest last) {
        if (Revisions.timeOf(last.revision())
                .filter(last.time().minus(age)::isAfter)
                .isPresent()) {
            return List.of();
        }
        var clusters = new HashSet<String>();
        var backups = new HashSet<List<String>>();
        var found = new ArrayList<Catalog.Snapshot>();
        for (var snapshot : newestFirst.stream()
                .sorted(Comparator.comparing(any -> !any.manifest().verified()))
                .toList()) {
            String id = snapshot.manifest().clusterId();
            String owner = snapshot.manifest().owner();
            boolean lastOfBackup = owner != null && !id.equals(last.clusterId()) && backups.add(List.of(id, owner));
            if (clusters.add(id) || (lastOfBackup && catalog.hasChanges(Objects.requireNonNull(owner)))) {
                found.add(snapshot);
            }
        }
        return found;
    }

    /** The owner of an EtcdBackup's snapshots is NAMESPACE/NAME, or NAMESPACE/NAME/upgrade. Any other one is a user's. */
    private boolean covers(Manifest old, Manifest last) {
        String owner = old.owner();
        if (owner == null) {
            return true;
        }
        if (owner.equals(last.owner())) {
            return !counted || !old.clusterId().equals(last.clusterId());
        }
        return owner.startsWith(last.cluster().substring(0, last.cluster().indexOf('/') + 1))
                && spared.stream().noneMatch(backup -> (owner + "/").startsWith(backup + "/"));
    }
}
