package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.common.collect.Comparators;
import io.operatorlib.etcd.internal.jobs.snapshot.store.SnapshotStore;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Revisions;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes old snapshots that no retention counts: {@code snapshot save --max-age-days}.
 *
 * <p><b>Guarantees.</b> It runs only after a verified snapshot, and a snapshot must be old both by its manifest and by the clock of
 * the store. The last verified snapshot of each earlier etcd cluster stays until the present one has run on restored data for that
 * long: it may have started empty, or with the wrong data, by mistake. So does the last one of each continuous backup of that cluster,
 * without which the cluster's last changes would be deleted.
 *
 * <p>A cluster of the same name in another Kubernetes cluster may share the folder. So the snapshots of another EtcdCluster expire only
 * if it was a predecessor: its last snapshot is from before this one began, and is itself old enough to expire.
 *
 * @param counted whether {@code --keep} decides on the snapshots with the owner and the etcd cluster of the new one
 * @param spared the other EtcdBackups that exist, as owners
 * @param created when the EtcdCluster was created; if that is not known, it counts from its oldest snapshot
 */
public record Expiry(Duration age, boolean counted, List<String> spared, Optional<Instant> created) {
    /** Deletes what has expired at the time of a new snapshot, and returns it. */
    List<Snapshot> run(SnapshotStore store, Snapshot saved) {
        var last = saved.manifest();
        if (!last.verified()) {
            return List.of();
        }
        var folders = List.of(last.cluster(), last.cluster() + ObjectKeys.BEFORE_RESTORE);
        var written = new HashMap<String, Instant>();
        folders.forEach(folder -> store.list(folder).forEach(item -> written.put(item.key(), item.modified())));
        var limit = written.getOrDefault(saved.key(), Instant.EPOCH).minus(age);
        var catalog = new Catalog(store, last.cluster());
        var snapshots = catalog.list().snapshots();
        var kept = findLastOfEachCluster(catalog, snapshots, last);
        var forUndo = new Catalog(store, last.cluster() + ObjectKeys.BEFORE_RESTORE)
                .list()
                .snapshots();
        var namesakes = findNamesakes(
                Stream.concat(snapshots.stream(), forUndo.stream())
                        .map(Snapshot::manifest)
                        .toList(),
                last);
        var expired = Stream.concat(
                        snapshots.stream().filter(old -> covers(old.manifest(), last) && !kept.contains(old)),
                        forUndo.stream())
                .filter(old -> !namesakes.contains(old.manifest().clusterId()))
                .filter(old -> old.manifest().time().isBefore(last.time().minus(age)))
                .filter(old -> written.getOrDefault(old.key(), Instant.MAX).isBefore(limit))
                .toList();
        catalog.deleteAll(expired);
        return expired;
    }

    /** The IDs of the etcd clusters that have run beside this EtcdCluster, or may still run. */
    private Set<String> findNamesakes(List<Manifest> all, Manifest last) {
        // a restore changes etcd's ID, and taking the volumes back changes the UID
        var own = new HashSet<>(Set.of(last.clusterId()));
        all.stream().filter(any -> identify(any).equals(identify(last))).forEach(any -> own.add(any.clusterId()));
        var firstSnapshot = all.stream()
                .filter(any -> own.contains(any.clusterId()))
                .map(Manifest::time)
                .reduce(last.time(), Comparators::min);
        var began = Comparators.min(firstSnapshot, created.orElse(firstSnapshot));
        var others = all.stream().filter(any -> !own.contains(any.clusterId())).toList();
        var concurrent = others.stream()
                // without a UID, a snapshot from after the creation may be this cluster's, from before a restore
                .filter(any -> any.time().isAfter(any.clusterUid() == null ? firstSnapshot : began)
                        || any.time().isAfter(last.time().minus(age)))
                .map(Expiry::identify)
                .collect(Collectors.toSet());
        return others.stream()
                .filter(any -> concurrent.contains(identify(any)))
                .map(Manifest::clusterId)
                .collect(Collectors.toSet());
    }

    private static String identify(Manifest manifest) {
        return Objects.requireNonNullElse(manifest.clusterUid(), manifest.clusterId());
    }

    private Collection<Snapshot> findLastOfEachCluster(Catalog catalog, List<Snapshot> newestFirst, Manifest last) {
        if (Revisions.timeOf(last.revision())
                .filter(last.time().minus(age)::isAfter)
                .isPresent()) {
            return List.of();
        }
        var clusters = new HashSet<String>();
        var backups = new HashSet<List<String>>();
        var found = new ArrayList<Snapshot>();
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
        return List.copyOf(found);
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
