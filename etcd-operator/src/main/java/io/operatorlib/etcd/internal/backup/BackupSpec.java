package io.operatorlib.etcd.internal.backup;

import io.operatorlib.Kind;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Pattern;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.spec.EmptyValues;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotPod;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.spec.StoreSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The spec of an {@code EtcdBackup}. New fields are added at the end: the name of the Job depends on their order.
 */
@Description("An on-demand or scheduled backup of an etcd cluster.")
public record BackupSpec(
        @Description("Name of the EtcdCluster, in the namespace of this resource.") @Nullable
        String cluster,

        @Description("Client URLs of an etcd cluster that the operator does not manage. If endpoints is set, the"
                + " field cluster is optional and only names the folder of the snapshots.")
        List<String> endpoints,

        @Description("Name of a Secret with the keys etcd-client.crt, etcd-client.key and etcd-client-ca.crt."
                + " Default: the cluster's client certificate.")
        @Nullable
        String clientTlsSecret,

        @Description("The object store for the snapshots. Set either this or volume.") @Nullable
        StoreSpec store,

        @Description("How often snapshots are taken. Default: once.") @Nullable
        Schedule schedule,

        @Description("Timeout of each attempt, in seconds. Default: 3600.") @Minimum(0) @Nullable
        Long timeoutSeconds,

        @Description("The volume for the snapshots. Set either this or store.") @Nullable
        SnapshotVolume volume,

        @Description("ServiceAccount of backup pods, for example for workload identity. Default: one that the"
                + " operator creates, without permissions.")
        @MaxLength(253)
        @Nullable
        String serviceAccountName,

        @Description("Name of a Secret with the keys username and password. The user needs the root role. Default:"
                + " the cluster's userSecret.")
        @MaxLength(253)
        @Nullable
        String userSecret,

        @Description("Overrides for backup pods, which inherit most of the cluster's pod settings.") @Nullable
        SnapshotPod pod,

        @Description("Encrypts snapshots and changes with age before they are stored. Default: no encryption.")
        @Nullable
        SnapshotEncryption encryption,

        @Description("Compression of the stored files: gzip or none. Default: none.")
        @Pattern(EmptyValues.OR_PATTERN + "^(gzip|none)$")
        @Nullable
        String compression) {

    public BackupSpec {
        cluster = EmptyValues.text(cluster);
        clientTlsSecret = EmptyValues.text(clientTlsSecret);
        serviceAccountName = EmptyValues.text(serviceAccountName);
        userSecret = EmptyValues.text(userSecret);
        compression = EmptyValues.text(compression);
        store = EmptyValues.object(EmptyValues.removed(store));
        schedule = EmptyValues.object(EmptyValues.removed(schedule));
        volume = EmptyValues.object(EmptyValues.removed(volume));
        pod = EmptyValues.removed(pod);
        pod = SnapshotPod.NONE.equals(pod) ? null : pod;
    }

    /** Periodic snapshots. */
    public record Schedule(
            @Description("Seconds between snapshots, rounded down to an interval that cron can express, but at least"
                    + " a minute. Set either this or cron.")
            @Minimum(1)
            @Nullable
            Long intervalSeconds,

            @Description("Number of snapshots to keep. The newest verified one is always kept. Default: all.")
            @Minimum(1)
            @Nullable
            Integer keep,

            @Description("Five-field cron expression, for example 30 4 * * * for 04:30 daily. A time that daylight"
                    + " saving skips is missed that day.")
            @MaxLength(256)
            @Nullable
            String cron,

            @Description("Time zone of cron, for example Europe/Berlin. Default: Etc/UTC.") @MaxLength(64) @Nullable
            String timeZone,

            @Description("Whether to suspend the schedule. A running backup finishes. Default: false.") @Nullable
            Boolean suspend,

            @Description("Maximum age in days of the snapshots that the field keep does not cover, such as snapshots"
                    + " from before a restore or an upgrade. Older snapshots are deleted, unless they belong to"
                    + " another EtcdBackup that still exists. Default: never.")
            @Minimum(1)
            @Nullable
            Integer maxAgeDays,

            @Description(
                    "Whether to also store every change between snapshots, for a restore to a time or a revision. Only"
                            + " for an EtcdCluster. Default: false.")
            @Nullable
            Boolean continuous) {}

    /** The kind with this spec. */
    public static final Kind<BackupSpec, BackupStatus> KIND =
            Kind.of(EtcdCluster.GROUP, "v1", "EtcdBackup", BackupSpec.class, BackupStatus.class);

    /** Tells whether the changes between snapshots are stored, too. */
    public boolean isContinuous() {
        return schedule != null && Boolean.TRUE.equals(schedule.continuous());
    }

    /** How the pods of this backup reach its files. */
    public SnapshotAccess access() {
        return new SnapshotAccess(store, volume, encryption);
    }

    /** The same spec with other values of the two fields that have its encryption. */
    BackupSpec with(@Nullable StoreSpec otherStore, @Nullable SnapshotEncryption otherEncryption) {
        return new BackupSpec(
                cluster,
                endpoints,
                clientTlsSecret,
                otherStore,
                schedule,
                timeoutSeconds,
                volume,
                serviceAccountName,
                userSecret,
                pod,
                otherEncryption,
                compression);
    }

    /** The settings of the pod; none if the spec has none. */
    public SnapshotPod ownPod() {
        return pod == null ? SnapshotPod.NONE : pod;
    }
}
