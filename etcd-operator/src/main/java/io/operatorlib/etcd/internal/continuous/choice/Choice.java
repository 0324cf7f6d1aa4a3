package io.operatorlib.etcd.internal.continuous.choice;

import io.operatorlib.etcd.internal.snapshot.Snapshot;
import java.util.Optional;

/**
 * The state that a restore gets.
 *
 * @param replay empty if the snapshot is restored as it is
 * @param warning what the user must know before data is replaced
 */
public record Choice(Snapshot snapshot, Optional<Point> replay, Optional<String> warning) {

    static Choice of(Snapshot snapshot) {
        return new Choice(snapshot, Optional.empty(), Optional.empty());
    }

    static Choice of(Point point) {
        return new Choice(point.base(), Optional.of(point), Optional.empty());
    }

    Choice withWarning(String text) {
        return new Choice(snapshot, replay, Optional.of(text));
    }

    public long revision() {
        return replay.map(Point::revision).orElse(snapshot.manifest().revision());
    }
}
