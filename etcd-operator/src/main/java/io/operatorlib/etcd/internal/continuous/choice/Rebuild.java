package io.operatorlib.etcd.internal.continuous.choice;

import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Predicts a rebuild for the operator, which cannot list a store: it asks {@link RestoreChoice} about what a schedule stores next. */
public final class Rebuild {

    /** Later than any state that a manifest names. */
    private static final Instant NEXT_TIME = Instant.parse("9999-01-01T00:00:00Z");

    private static final long NEXT_REVISION = Long.MAX_VALUE / 2;

    private static final String NAME = "next";

    private Rebuild() {}

    /** Tells whether a new cluster with this source gets the latest state of a schedule that writes to the same folder. */
    public static boolean getsLatestState(RestoreSource source, boolean continuous) {
        if (source.file() != null || source.targetProblem("").isPresent()) {
            return false;
        }
        var state = Optional.ofNullable(source.to())
                .flatMap(to -> StateRequest.parseTarget(to.argument()))
                .orElse(
                        Boolean.TRUE.equals(source.optional())
                                ? StateRequest.Relative.LATEST_OR_EMPTY
                                : StateRequest.Relative.UNNAMED);
        var request =
                new StateRequest(state, Optional.ofNullable(source.snapshot()), Optional.empty(), List.of(), false);
        try {
            return RestoreChoice.of(listNext(continuous), request, (_, _) -> {})
                    .filter(choice -> choice.revision() == NEXT_REVISION + (continuous ? 1 : 0))
                    .isPresent();
        } catch (SnapshotException _) {
            return false;
        }
    }

    private static StoredChanges listNext(boolean continuous) {
        var manifest = new Manifest(
                Manifest.PLAIN_FORMAT,
                NAME,
                NAME,
                NEXT_TIME.toString(),
                0,
                "",
                NEXT_REVISION,
                "",
                true,
                "",
                null,
                NAME,
                null,
                null,
                null);
        var change = new Segment(
                ObjectKeys.locateChanges(NAME, NAME), NAME, NEXT_REVISION, NEXT_REVISION + 1, NEXT_TIME, NEXT_TIME, "");
        return new StoredChanges(
                NAME,
                new Listing(List.of(new Snapshot(NAME, manifest)), List.of(), List.of()),
                continuous ? List.of(change) : List.of(),
                Set.of(),
                Map.of(),
                Map.of());
    }
}
