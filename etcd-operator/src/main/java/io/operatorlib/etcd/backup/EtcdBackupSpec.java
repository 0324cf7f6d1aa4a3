package io.operatorlib.etcd.backup;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.Minimum;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The spec of an {@code EtcdBackup} with some of its fields.
 *
 * @param cluster name of the EtcdCluster, in this namespace
 * @param endpoints client URLs of an etcd cluster that is not an EtcdCluster here
 * @param clientTlsSecret name of the Secret with the client certificate for etcd
 * @param store where snapshots are stored
 * @param schedule how often a snapshot is taken; by default, once
 * @param timeoutSeconds the maximum duration of one snapshot
 * @deprecated The operator uses an internal record with all fields. No public type replaces it. Write the resource as YAML, or declare a
 *     record with the fields that you need and a {@link io.operatorlib.Kind} for it. The fields are in
 *     {@code kubectl explain etcdbackup.spec}.
 */
@Deprecated(since = "0.1.0")
@Description("The desired snapshots of an etcd cluster.")
public record EtcdBackupSpec(
        @Description("Name of the EtcdCluster, in the namespace of this resource.") @Nullable
        String cluster,

        @Description("Client URLs of an etcd cluster that is not an EtcdCluster here, instead of cluster.")
        List<String> endpoints,

        @Description("Name of the Secret with the client certificate that etcd requires.") @Nullable
        String clientTlsSecret,

        @Description("The object store for the snapshots.") @Nullable
        BackupStore store,

        @Description("How often snapshots are taken. Default: once.") @Nullable
        Schedule schedule,

        @Description("Maximum duration of one snapshot, in seconds.") @Minimum(0) @Nullable
        Long timeoutSeconds) {

    /** Periodic snapshots. */
    public record Schedule(
            @Description("Time between two snapshots, in seconds.") @Minimum(1)
            long intervalSeconds,

            @Description("Number of snapshots to keep. Default: all.") @Minimum(1) @Nullable
            Integer keep) {}
}
