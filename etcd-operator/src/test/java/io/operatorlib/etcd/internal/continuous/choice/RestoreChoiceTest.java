package io.operatorlib.etcd.internal.continuous.choice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.etcd.internal.snapshot.Listing;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.Snapshot;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RestoreChoiceTest {
    private static final String CLUSTER = "shop/db";
    private static final String OWNER = "shop/hourly";

    private static final Snapshot MONDAY = new Snapshot(
            CLUSTER + "/monday.db",
            new Manifest(
                    Manifest.PLAIN_FORMAT,
                    CLUSTER,
                    "a",
                    "2030-01-07T00:00:00Z",
                    0,
                    "",
                    7,
                    "",
                    true,
                    "",
                    null,
                    OWNER,
                    null,
                    null,
                    null));

    @ParameterizedTest
    @EnumSource
    void credentialsThatMayNotListChangesGetOnlyANamedSnapshot(StateRequest.Relative state) {
        assertThatThrownBy(() -> choose(state, Optional.empty()))
                .isInstanceOfSatisfying(
                        SnapshotException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(SnapshotException.Reason.AccessDenied))
                .hasMessageContainingAll(
                        "may not list shop/db/changes", "set snapshot: monday.db", "the store's words");

        assertThat(choose(StateRequest.Relative.UNNAMED, Optional.of("monday.db")))
                .contains(Choice.of(MONDAY));
    }

    private static Optional<Choice> choose(StateRequest.State state, Optional<String> snapshot) {
        var stored = new StoredChanges(
                CLUSTER,
                new Listing(List.of(MONDAY), List.of(), List.of()),
                List.of(),
                Set.of(),
                Map.of(),
                Map.of(
                        ObjectKeys.locateChanges(CLUSTER, OWNER),
                        new SnapshotException(SnapshotException.Reason.AccessDenied, "the store's words")));
        return RestoreChoice.of(
                stored, new StateRequest(state, snapshot, Optional.empty(), List.of(), false), (_, _) -> {});
    }
}
