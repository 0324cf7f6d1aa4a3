package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import java.time.Instant;
import java.util.Optional;

/**
 * Finds the snapshot for a restore that names no state. The plugin then names it, and the operator does not question a named snapshot.
 *
 * <p>The operator's program judges the snapshots of one store. Nobody has judged those of several stores together, nor those that the
 * program of 0.3.0 or earlier has listed. Of such snapshots, the newest is accepted only if all of this holds:
 *
 * <ol>
 *   <li>It is verified.
 *   <li>All snapshots can be read.
 *   <li>No snapshot has a higher revision.
 *   <li>If there are other etcd clusters, the newest snapshot is of the running one, and the others have no snapshot from before the
 *       EtcdCluster's creation.
 * </ol>
 */
record NewestSnapshot(Store.Listing listing, boolean severalStores, Doc cluster) {
    private static final int MOST_CANDIDATES = 15;

    /** @throws Failure if there is none, or if the user may mean another one */
    Doc require(Instant now) {
        if (listing.choices().isEmpty()) {
            throw new Failure("there is no snapshot of " + cluster.name());
        }
        var first = listing.choices().get(0);
        if (first.has("choice.reason")) {
            throw new Failure(
                    first.text("choice.message") + ". The option --snapshot sets that field. Nothing was changed.");
        }
        var newest = first.at("newest");
        var doubt = findDoubt(newest, first.has("choice") && !severalStores);
        if (doubt.isPresent()) {
            var candidates = listing.snapshots().stream().limit(MOST_CANDIDATES).toList();
            throw new Failure(doubt.get() + ". Name one with --snapshot"
                    + (severalStores ? ", and its store with --backup" : "") + ". The newest are:\n"
                    + String.join("\n", Store.tabulate(candidates, now)));
        }
        return newest;
    }

    private Optional<String> findDoubt(Doc newest, boolean judged) {
        if (!newest.is("verified", "true")) {
            return Optional.of("the newest snapshot is not verified");
        }
        if (judged) {
            return Optional.empty();
        }
        if (!listing.warnings().isEmpty()) {
            return Optional.of("not all snapshots can be read");
        }
        if (listing.snapshots().stream().anyMatch(older -> older.number("revision") > newest.number("revision"))) {
            return Optional.of("an older snapshot has a higher revision than the newest");
        }
        // an empty cluster that has taken the place of a lost one is backed up too
        var created = cluster.time("metadata.creationTimestamp");
        boolean mixed = listing.snapshots().stream()
                .filter(snapshot -> !snapshot.is("clusterId", newest.text("clusterId")))
                .anyMatch(other -> !cluster.is("status.clusterId", newest.text("clusterId"))
                        || other.time("takenAt").isBefore(created));
        return Optional.of("the snapshots are of different etcd clusters").filter(_ -> mixed);
    }
}
