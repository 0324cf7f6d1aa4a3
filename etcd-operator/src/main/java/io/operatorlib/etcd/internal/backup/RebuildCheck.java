package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.spec.StoreSpec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Warns of a scheduled backup that a rebuild of its cluster would not read, because {@code restoreFrom} names another location. The
 * rebuild itself cannot notice that: it finds old snapshots there, and starts from them.
 *
 * <p><b>Limits.</b> Endpoints are not compared, because two URLs can lead to one store.
 */
final class RebuildCheck {
    private static final String CONDITION = "UsedForRebuild";
    private static final String DIFFERS = "RestoreFromDiffers";

    private RebuildCheck() {}

    static Plan<BackupStatus> plan(Observed<BackupSpec, BackupStatus> seen, SnapshotSource source) {
        var plan = Plan.<BackupStatus>withoutStatus();
        String written = describeLocation(seen.spec().store(), seen.spec().volume());
        return source.resource()
                .flatMap(RebuildCheck::findRebuild)
                .map(rebuild -> describeLocation(rebuild.store(), rebuild.volume()))
                .filter(read -> !read.isEmpty() && !read.equals(written))
                .map(read -> "this backup writes to " + written + ", but a rebuild of the cluster " + source.name()
                        + " would read " + read + ". Unless another backup writes there, the rebuild gets old data or"
                        + " none: correct spec.restoreFrom of the cluster, or this backup")
                .map(message -> plan.condition(Condition.of(CONDITION, false, DIFFERS, message))
                        .warningEvent(DIFFERS, message))
                .orElse(plan);
    }

    /** Empty for a restore that was meant for one time, and for a clone of another cluster. */
    private static Optional<RestoreSource> findRebuild(ClusterCopy cluster) {
        var ownNames = List.of("", cluster.name(), cluster.namespace() + "/" + cluster.name());
        return cluster.restoreFrom()
                .filter(from -> Boolean.TRUE.equals(from.optional()))
                .filter(from -> ownNames.contains(Objects.toString(from.cluster(), "")));
    }

    /** Empty if the spec names none. */
    private static String describeLocation(@Nullable StoreSpec store, @Nullable SnapshotVolume volume) {
        if (volume != null) {
            String folder = Objects.toString(volume.path(), "").replaceFirst("/+$", "");
            return "/" + folder + " on the volume " + volume.claimName();
        }
        return store == null || store.type() == null ? "" : store.plainPath() + " in " + store.type();
    }
}
