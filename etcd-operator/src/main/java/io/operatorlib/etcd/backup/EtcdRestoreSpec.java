package io.operatorlib.etcd.backup;

import io.operatorlib.crd.Description;
import org.jspecify.annotations.Nullable;

/**
 * The spec of an {@code EtcdRestore} with some of its fields. The description in its schema is that of {@link Unserved}; the
 * operator does restore snapshots.
 *
 * @param cluster name of the EtcdCluster, in this namespace
 * @param store where the snapshot is stored
 * @deprecated The operator uses an internal record with all fields. No public type replaces it. Write the resource as YAML, or declare a
 *     record with the fields that you need and a {@link io.operatorlib.Kind} for it. The fields are in
 *     {@code kubectl explain etcdrestore.spec}.
 */
@Deprecated(since = "0.1.0")
@Description("The cluster to restore, and the snapshot to restore it from. This release restores none, as the condition"
        + " Ready says.")
public record EtcdRestoreSpec(
        @Description("Name of the EtcdCluster, in the namespace of this resource.") @Nullable
        String cluster,

        @Description("The object store with the snapshot.") @Nullable
        BackupStore store) {}
