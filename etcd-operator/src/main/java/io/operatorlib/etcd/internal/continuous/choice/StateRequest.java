package io.operatorlib.etcd.internal.continuous.choice;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * The state that a restore asks for.
 *
 * @param snapshot the name of the snapshot to restore, or to replay from
 * @param owner the backup that the user has named, as it stands in manifests
 * @param own the UID and etcd's ID of the cluster that gets the data, as far as they are known
 * @param scheduled whether the owner has a schedule
 */
public record StateRequest(
        State state, Optional<String> snapshot, Optional<String> owner, List<String> own, boolean scheduled) {

    /** What the fields {@code to} and {@code optional} say. */
    public sealed interface State {}

    /** The states that depend on what the store has. */
    public enum Relative implements State {
        /** Neither field is set. Kubernetes drops {@code to: null}, so a target may have been meant. */
        UNNAMED,
        LATEST,
        LATEST_OR_EMPTY
    }

    /** The state after a revision. */
    public record AtRevision(long revision) implements State {}

    /** The state at a time. */
    public record AtTime(Instant time) implements State {}

    /** Tells whether it asks for the latest state of the whole path. */
    public boolean isForLatest() {
        return snapshot.isEmpty() && (state == Relative.LATEST || state == Relative.LATEST_OR_EMPTY);
    }

    /** Reads {@code latest}, a revision, or a time with its zone; empty for any other text. */
    public static Optional<State> parseTarget(String text) {
        if (text.equals("latest")) {
            return Optional.of(Relative.LATEST);
        }
        try {
            return Optional.of(
                    text.matches("[0-9]{1,18}")
                            ? new AtRevision(Long.parseLong(text))
                            : new AtTime(OffsetDateTime.parse(text).toInstant()));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
