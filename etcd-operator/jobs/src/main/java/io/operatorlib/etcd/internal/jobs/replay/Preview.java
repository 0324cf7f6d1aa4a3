package io.operatorlib.etcd.internal.jobs.replay;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.continuous.choice.Choice;
import io.operatorlib.etcd.internal.continuous.choice.Point;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import io.operatorlib.etcd.internal.jobs.snapshot.FetchCommand;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.util.HashMap;
import java.util.Optional;

/**
 * Takes the place of the download in a restore that is only predicted.
 *
 * <p><b>Limits.</b> It finds a missing key and a newer version, but no damaged file.
 */
record Preview(FetchCommand fetch, SegmentSource source) {

    /** A snapshot alone is restored through whichever backup has its keys, so only a replay must fit the keys that were given. */
    JsonObject describe(Choice choice) {
        choice.replay().ifPresent(point -> {
            fetch.requireUsable(point.base());
            requireKeys(point);
        });
        var result = new JsonObject();
        result.addProperty("snapshot", ObjectKeys.name(choice.snapshot().key()));
        result.addProperty("revision", choice.revision());
        return result;
    }

    /** Opens one encrypted segment of each backup. As in a replay, a locked segment does not matter if others have its changes. */
    private void requireKeys(Point point) {
        var locks = new HashMap<String, Optional<SnapshotException>>();
        long reached = point.base().manifest().revision();
        for (var segment : point.chain().segments()) {
            boolean needed = reached < point.revision() && segment.after() <= reached && segment.last() > reached;
            if (needed
                    && (!ObjectKeys.isEncrypted(segment.key())
                            || locks.computeIfAbsent(segment.folder(), _ -> findLock(segment))
                                    .isEmpty())) {
                reached = segment.last();
            }
        }
        if (reached < point.revision()) {
            throw locks.values().stream().flatMap(Optional::stream).findFirst().orElseThrow();
        }
    }

    private Optional<SnapshotException> findLock(Segment segment) {
        try {
            source.read(segment, _ -> {});
            return Optional.empty();
        } catch (SnapshotException e) {
            return Optional.of(e).filter(_ -> e.reason() == SnapshotException.Reason.KeyMissing);
        }
    }
}
