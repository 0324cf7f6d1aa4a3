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
 * {@code to: null}, so a target may have been meant. {@code snapshot list} tells the kubectl plugin the result of {@link #exist}.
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
        String snapshotOnly = "For the newest snapshot without later changes, "
                + (arguments.has("--or-empty") ? "remove optional and " : "") + "set snapshot: "
                + Catalog.name(candidates.snapshots().get(0).key());
        StoredChanges stored;
        try {
            stored = StoredChanges.list(store, arguments.cluster(), arguments.has("--scheduled") ? all : candidates);
        } catch (SnapshotException e) {
            if (e.reason() != Reason.AccessDenied) {
                throw e;
            }
            // a backup of snapshots needs only the permission to list their folder, and an uploader cannot work with
            // that
            var result = FetchCommand.run(arguments, progress, (any, listed, own) -> Optional.empty());
            result.addProperty(
                    "warning",
                    "these credentials may not list the changes of a continuous backup, so none were replayed");
            return Optional.of(result);
        }
        if (!exist(stored, candidates)) {
            return Optional.empty();
        }
        if (arguments.has("--or-empty")) {
            return Optional.of(ReplayCommand.run(arguments.with("--to", "latest"), progress));
        }
        throw new SnapshotException(
                Reason.SnapshotAmbiguous,
                "the store has changes of a continuous backup, and the field to is missing or null."
                        + " Set to: {latest: true}, a time or a revision. " + snapshotOnly);
    }
}
