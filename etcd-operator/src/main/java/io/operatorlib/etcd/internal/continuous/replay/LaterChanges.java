package io.operatorlib.etcd.internal.continuous.replay;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.snapshot.Arguments;
import io.operatorlib.etcd.internal.snapshot.Catalog;
import io.operatorlib.etcd.internal.snapshot.FetchCommand;
import io.operatorlib.etcd.internal.snapshot.Progress;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import io.operatorlib.etcd.internal.snapshot.store.SnapshotStore;
import java.time.Duration;
import java.util.Optional;

/**
 * The rule of all restores: stored changes are left out only if the user has named an earlier state. A snapshot, a file, a time, a
 * revision and a backup without a schedule each name one.
 *
 * <p>An optional restore can mean only the latest state, so it replays the changes. Any other restore is refused: Kubernetes drops
 * {@code to: null}, so a target may have been meant.
 *
 * <p>Two forms have meant the newest snapshot in earlier releases, so they only warn: a restore of a schedule that has no changes of its
 * own, and the kubectl plugin's {@code restore}. {@code snapshot list} tells the plugin the result of {@link #exist}.
 */
public record LaterChanges(Arguments arguments, Progress progress) implements FetchCommand.ChangeRule {
    /** An uploader stores a segment each minute. One that was active so shortly before a snapshot may be about to store the next. */
    private static final Duration ACTIVE = Duration.ofMinutes(10);

    /** Tells whether the newest snapshot of a listing may lack stored changes. */
    public static boolean exist(StoredChanges stored, Catalog.Listing listing) {
        if (listing.snapshots().isEmpty()) {
            return false;
        }
        var newest = listing.snapshots().get(0).manifest();
        var active = newest.time().minus(ACTIVE);
        return stored.segments().stream()
                .anyMatch(any -> any.until().isAfter(active)
                        || (any.clusterId().equals(newest.clusterId()) && any.last() > newest.revision()));
    }

    @Override
    public Optional<JsonObject> apply(SnapshotStore store, Catalog.Listing all, Catalog.Listing candidates) {
        boolean ownChanges;
        boolean anyChanges;
        try {
            ownChanges = exist(StoredChanges.list(store, arguments.cluster(), candidates), candidates);
            anyChanges = ownChanges
                    || (arguments.has("--scheduled")
                            && exist(StoredChanges.list(store, arguments.cluster(), all), candidates));
        } catch (SnapshotException e) {
            if (e.reason() != Reason.AccessDenied) {
                throw e;
            }
            // snapshots need only the permission to list their own folder
            return Optional.of(fetchWithWarning(
                    "these credentials may not list the changes of a continuous backup, so none were replayed"));
        }
        if (!anyChanges) {
            return Optional.empty();
        }
        if (arguments.has("--or-empty")) {
            return Optional.of(ReplayCommand.run(arguments.with("--to", "latest"), progress));
        }
        if (!ownChanges) {
            return Optional.of(fetchWithWarning("the changes of another, continuous backup were not replayed"
                    + " without to: {latest: true}; to get them, undo this restore, or restore to a time before it"));
        }
        throw new SnapshotException(
                Reason.SnapshotAmbiguous,
                "the store has changes of a continuous backup, and the field to is missing or null."
                        + " Set to: {latest: true}, a time or a revision. For the newest snapshot without later changes,"
                        + " set snapshot: "
                        + Catalog.name(candidates.snapshots().get(0).key()));
    }

    private JsonObject fetchWithWarning(String warning) {
        var result = FetchCommand.run(arguments, progress, (store, all, candidates) -> Optional.empty());
        result.addProperty("warning", warning);
        return result;
    }
}
