package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Rule;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.Storage.EmptyDir;
import io.operatorlib.etcd.Storage.Retention;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All fields of {@code spec.storage}. {@link Storage} has those that the template of a member records. */
@Rule(value = "!(has(self.emptyDir) && has(self.persistent))", message = "set emptyDir or persistent, not both")
public record StorageSpec(
        @Description("Stores the data in an emptyDir volume. A member that loses its pod loses its data and is"
                + " replaced.")
        @Nullable
        EmptyDir emptyDir,

        @Description("Stores the data in one PersistentVolumeClaim per member. A lost pod is recreated on the same"
                + " volume.")
        @Nullable
        Persistent persistent) {

    /** A volume for each member. */
    public record Persistent(
            @Description("Size of each volume, for example 8Gi.")
            @MaxLength(32)
            @Rule(value = "self.matches('" + SpecCheck.QUANTITY + "')", message = SpecCheck.QUANTITY_ADVICE)
            String size,

            @Description("Name of the StorageClass. An empty string selects volumes without a class. Default: the"
                    + " default StorageClass.")
            @MaxLength(253)
            @Nullable
            String storageClassName,

            @Description("Whether a volume is deleted or retained when its member is removed or the cluster is"
                    + " deleted. A new EtcdCluster with the same name adopts the retained volumes. Can be changed"
                    + " at any time, without a restart. Default: the volumes outlive the cluster, and that of a"
                    + " removed member is deleted.")
            @Nullable
            Retention retention,

            @Description(
                    "Labels for the volume claims, also for existing ones. The keys app, etcd_cluster and etcd_node and the"
                            + " prefix etcd.database.coreos.com are reserved.")
            @Nullable
            Map<String, String> labels,

            @Description(
                    "Annotations for the volume claims, also for existing ones. The prefixes of the operator and of"
                            + " Kubernetes' volume controllers are reserved.")
            @Nullable
            Map<String, String> annotations) {}

    /** Volumes with the default retention; a null class is the default one. */
    public static StorageSpec ofVolumes(String size, @Nullable String storageClassName) {
        return new StorageSpec(null, new Persistent(size, storageClassName, null, null, null));
    }

    Storage withoutMetadata() {
        return new Storage(
                emptyDir,
                persistent == null
                        ? null
                        : new Storage.Persistent(
                                persistent.size(), persistent.storageClassName(), persistent.retention()));
    }
}
