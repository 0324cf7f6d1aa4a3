package io.operatorlib.etcd.internal.restore;

import com.google.gson.Gson;
import io.operatorlib.Kind;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Pattern;
import io.operatorlib.crd.Rule;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.spec.EmptyValues;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource.Point;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotPod;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.spec.StoreSpec;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The spec of an {@code EtcdRestore}.
 */
@Description("The cluster to restore and the source of the data. All current data is replaced. Set exactly"
        + " one source: backup, store, volume, member, bestVolume or undo.")
public record RestoreSpec(
        @Description("Name of the EtcdCluster, in the namespace of this resource.") @Nullable
        String cluster,

        @Description("The object store with the snapshot. Set exactly one source: backup, store, volume, member,"
                + " bestVolume or undo.")
        @Nullable
        StoreSpec store,

        @Description("The volume with the snapshot. Set exactly one source: backup, store, volume, member,"
                + " bestVolume or undo.")
        @Nullable
        SnapshotVolume volume,

        @Description("Surviving member to recover from after quorum loss, as suggested by the cluster's Ready"
                + " condition. Set exactly one source: backup, store, volume, member, bestVolume or undo.")
        @MaxLength(253)
        @Nullable
        String member,

        @Description("Cluster that was backed up, as NAME or NAMESPACE/NAME. Default: the cluster being restored.")
        @MaxLength(317)
        @Pattern(RestoreSource.CLUSTER_PATTERN)
        @Nullable
        String snapshotOf,

        @Description(
                "Name of the snapshot, for example 20301224T023000.000Z-5f0c91ab.db. A restore of a backup needs this, file or to.")
        @MaxLength(253)
        @Pattern(RestoreSource.SNAPSHOT_PATTERN)
        @Nullable
        String snapshot,

        @Description("Path of a file from another tool, such as etcdctl snapshot save, relative to the path of the"
                + " store or volume. Its integrity is checked, but not its cluster or version.")
        @MaxLength(1024)
        @Rule(value = RestoreSource.FILE_RULE, message = RestoreSource.FILE_ADVICE)
        @Nullable
        String file,

        @Description("ServiceAccount of the restore pod, for workload identity. Default: the members' ServiceAccount.")
        @MaxLength(253)
        @Nullable
        String serviceAccountName,

        @Description("Whether to keep the volumes of the replaced members until you delete them, instead of for 24"
                + " hours. Default: false.")
        @Nullable
        Boolean keepVolumes,

        @Description("Whether to keep the replaced data for an undo. Volumes are kept for 24 hours. Without volumes,"
                + " a snapshot is saved to the source store or volume. Default: true.")
        @Nullable
        Boolean keepPresentData,

        @Description("Overrides for the restore pod, which inherits the cluster's pod settings.") @Nullable
        SnapshotPod pod,

        @Description("Name of an earlier EtcdRestore of the cluster, to get back the data that it replaced. Set"
                + " exactly one source: backup, store, volume, member, bestVolume or undo.")
        @MaxLength(253)
        @Nullable
        String undo,

        @Description("Name of an EtcdBackup in this namespace, to restore one of its snapshots. The EtcdBackup also"
                + " provides the defaults of snapshotOf, encryption, serviceAccountName and pod. Set exactly one"
                + " source: backup, store, volume, member, bestVolume or undo.")
        @MaxLength(253)
        @Nullable
        String backup,

        @Description("The current status.clusterId of the EtcdCluster. The restore runs only if the ID matches. Each"
                + " restore changes the ID, so applying this manifest again cannot overwrite newer data. Without it, the"
                + " restore is refused with a message that has the ID.")
        @Pattern(EmptyValues.OR_PATTERN + "^[0-9a-f]{1,16}$")
        @Nullable
        String clusterId,

        @Description("Whether to recover from quorum loss with the member's volume that has the highest revision."
                + " Set exactly one source: backup, store, volume, member, bestVolume or undo. Default: false.")
        @Nullable
        Boolean bestVolume,

        @Description("The keys of an encrypted backup. They also encrypt the snapshot for an undo. Default: the keys"
                + " of the EtcdBackup in backup, or of the EtcdRestore in undo.")
        @Nullable
        SnapshotEncryption encryption,

        @Description(Point.DESCRIPTION) @Nullable Point to) {

    /** The kind with this spec. */
    public static final Kind<RestoreSpec, RestoreStatus> KIND =
            Kind.of(EtcdCluster.GROUP, "v1", "EtcdRestore", RestoreSpec.class, RestoreStatus.class);

    private static final Gson GSON = new Gson();

    public RestoreSpec {
        cluster = EmptyValues.text(cluster);
        undo = EmptyValues.text(undo);
        backup = EmptyValues.text(backup);
        clusterId = EmptyValues.text(clusterId);
        bestVolume = Boolean.TRUE.equals(bestVolume) ? bestVolume : null; // false is the same decision

        member = EmptyValues.text(member);
        snapshotOf = EmptyValues.text(snapshotOf);
        snapshot = EmptyValues.text(snapshot);
        file = EmptyValues.text(file);
        serviceAccountName = EmptyValues.text(serviceAccountName);
        store = EmptyValues.object(EmptyValues.removed(store));
        volume = EmptyValues.object(EmptyValues.removed(volume));
        pod = EmptyValues.removed(pod);
        pod = SnapshotPod.NONE.equals(pod) ? null : pod;
    }

    /** The place of the snapshot, as a new cluster names it. */
    public RestoreSource source() {
        return new RestoreSource(
                store, volume, snapshotOf, snapshot, file, serviceAccountName, null, pod, null, encryption, to);
    }

    /** Tells whether it restores a backup, and is neither an undo nor a recovery. */
    boolean readsStore() {
        return undo == null && member == null && !isFromBestVolume();
    }

    boolean isFromBestVolume() {
        return Boolean.TRUE.equals(bestVolume);
    }

    boolean isUndoable() {
        return !Boolean.FALSE.equals(keepPresentData);
    }

    /**
     * Identifies the decision of a user: the same name and spec are the same decision, also in an EtcdRestore that was created
     * again. It is stored, so fields are only added at the end of this record.
     */
    String decision(String name) {
        return BackupNames.hash(name + " " + GSON.toJson(this));
    }

    /** The decision from before {@code clusterId} was added to a manifest. That edit must not repeat a finished restore. */
    String decisionWithoutClusterId(String name) {
        return new RestoreSpec(
                        cluster,
                        store,
                        volume,
                        member,
                        snapshotOf,
                        snapshot,
                        file,
                        serviceAccountName,
                        keepVolumes,
                        keepPresentData,
                        pod,
                        undo,
                        backup,
                        null,
                        bestVolume,
                        encryption,
                        to)
                .decision(name);
    }

    /** Why no restore can begin, whatever the cluster is; empty if one can. */
    public Optional<String> problem() {
        if (cluster == null || cluster.isBlank()) {
            return Optional.of("spec.cluster is missing: set it to the name of the EtcdCluster");
        }
        boolean recovers = member != null || isFromBestVolume();
        if (to != null && (recovers || undo != null)) {
            return Optional.of("spec.to is a state of a continuous backup: remove it, or member, bestVolume and undo");
        }
        if (encryption != null && recovers) {
            return Optional.of("spec.encryption is for stored snapshots: remove it, or member and bestVolume");
        }
        return source().targetProblem("spec.")
                .or(() -> Optional.ofNullable(encryption).flatMap(keys -> keys.problem("spec.")))
                .or(this::sourceProblem);
    }

    private Optional<String> sourceProblem() {
        if (isFromBestVolume()) {
            return Stream.of(backup, store, volume, member, undo, snapshotOf, snapshot, file)
                            .anyMatch(Objects::nonNull)
                    ? Optional.of(
                            "spec.bestVolume finds the data by itself: remove backup, store, volume, member, undo,"
                                    + " snapshotOf, snapshot and file")
                    : SeedRestore.podProblem("spec.", source());
        }
        if (backup != null && Stream.of(store, volume, member, undo).anyMatch(Objects::nonNull)) {
            return Optional.of(
                    "spec.backup tells where the data comes from: remove it, or store, volume, member and undo");
        }
        if (undo != null) {
            return Stream.of(store, volume, member, snapshotOf, snapshot, file).anyMatch(Objects::nonNull)
                    ? Optional.of(
                            "spec.undo finds the data by itself: remove store, volume, member, snapshotOf, snapshot and file")
                    : SeedRestore.podProblem("spec.", source());
        }
        long places = Stream.of(store, volume, member, backup)
                .filter(place -> place != null)
                .count();
        if (places != 1) {
            return Optional.of(
                    "set one of spec.store, spec.volume and spec.member, or spec.backup: where the data comes from");
        }
        if (member != null && (snapshotOf != null || snapshot != null || file != null)) {
            return Optional.of("spec.member is the name of a running member: remove snapshotOf, snapshot and file");
        }
        if (member != null && !member.matches("[a-z0-9][-a-z0-9]{0,62}")) { // it becomes part of a URL
            return Optional.of("spec.member is not the name of a member: take one from status.members of the cluster");
        }
        if (snapshot != null && file != null) {
            return Optional.of("set either spec.snapshot or spec.file, not both");
        }
        return SeedRestore.podProblem("spec.", source())
                .or(() -> member == null && backup == null ? SeedRestore.problem("spec.", source()) : Optional.empty());
    }
}
