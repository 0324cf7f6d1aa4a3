package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Condition;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.spec.StoreSpec;
import io.operatorlib.etcd.internal.continuous.choice.Rebuild;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Warns of a scheduled backup that a rebuild of its cluster would not read, because {@code restoreFrom} names another location or
 * another state. The rebuild itself cannot notice that: it finds old data, and starts from it.
 *
 * <p><b>Limits.</b> Two host names of one server count as two locations.
 */
final class RebuildCheck {
    private static final String CONDITION = "UsedForRebuild";
    private static final String DIFFERS = "RestoreFromDiffers";

    private RebuildCheck() {}

    static Plan<BackupStatus> plan(Observed<BackupSpec, BackupStatus> seen, SnapshotSource source) {
        var plan = Plan.<BackupStatus>withoutStatus();
        return source.resource()
                .flatMap(cluster -> cluster.restoreFrom().flatMap(from -> findDifference(seen.spec(), cluster, from)))
                .map(message -> plan.condition(Condition.of(CONDITION, false, DIFFERS, message))
                        .warningEvent(DIFFERS, message))
                .orElse(plan);
    }

    private static Optional<String> findDifference(BackupSpec backup, ClusterCopy cluster, RestoreSource from) {
        String written = describeLocation(backup.store(), backup.volume());
        String read = describeLocation(from.store(), from.volume());
        String rebuild = "a rebuild of the cluster " + cluster.name();
        if (read.isEmpty()) {
            return Optional.empty();
        }
        if (!read.equals(written)) {
            return Optional.of(
                    "this backup writes to " + written + ", but " + rebuild + " would read " + read
                            + ". Unless another backup writes there, the rebuild gets old data or none: correct spec.restoreFrom of the cluster, or this backup");
        }
        if (from.cluster() != null
                && !List.of(cluster.name(), cluster.namespace() + "/" + cluster.name())
                        .contains(from.cluster())) {
            return Optional.of(rebuild + " would get the data of " + from.cluster()
                    + ", and not that of this backup: remove spec.restoreFrom.cluster");
        }
        if (!Rebuild.getsLatestState(from, backup.isContinuous())) {
            return Optional.of(
                    rebuild
                            + " would not get the latest state of this backup: in spec.restoreFrom, remove snapshot and file, and set to: {latest: true}");
        }
        return backup.encryption() != null && from.encryption() == null
                ? Optional.of(rebuild
                        + " could not decrypt this backup: copy its spec.encryption to spec.restoreFrom.encryption")
                : Optional.empty();
    }

    /** Empty if the spec names none. */
    private static String describeLocation(@Nullable StoreSpec store, @Nullable SnapshotVolume volume) {
        if (volume != null) {
            String folder = Objects.toString(volume.path(), "").replaceFirst("/+$", "");
            return "/" + folder + " on the volume " + volume.claimName();
        }
        if (store == null || store.type() == null) {
            return "";
        }
        String bucket = store.plainPath() + " in " + store.type();
        String server = new SnapshotAccess(store, null, null).server();
        if (!server.isEmpty()) {
            return bucket + " at " + server;
        }
        // the name of a container is unique only in its storage account
        return store.type() == StoreSpec.Type.ABS && store.secret() != null
                ? bucket + " at the account in the Secret " + store.secret()
                : bucket;
    }
}
