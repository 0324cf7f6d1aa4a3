package io.operatorlib.etcd;

import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The spec of an {@code EtcdCluster} with some of its fields. It lacks TLS, authentication, restores and more, because a
 * public record cannot gain components.
 *
 * @param size the number of voting members; 0 hibernates a cluster with persistent storage. It is null only in objects
 *     that were written in an older version, and then says nothing: in particular, not that members must be removed
 * @param version of etcd, for example {@code 3.6.16}
 * @param repository the image name without its tag; the tag is {@code v} followed by the version
 * @param image the complete image name with its tag or digest, instead of repository and version tag
 * @param storage where members keep their data; by default in their pods
 * @param resources of each member's container
 * @param scheduling on which nodes members run, and when a lost node counts as gone
 * @param options of etcd itself
 * @param legacy settings from a manifest for the CoreOS operator that have no field here
 * @param paused whether the operator must not change the cluster
 * @deprecated The operator uses an internal record with all fields. No public type replaces it. Write the resource as YAML, or declare a
 *     record with the fields that you need and a {@link io.operatorlib.Kind} for it. The fields are in
 *     {@code kubectl explain etcdcluster.spec}.
 */
@Deprecated(since = "0.1.0")
public record EtcdClusterSpec(
        @Nullable Integer size,
        String version,
        @Nullable String repository,
        @Nullable String image,
        @Nullable Storage storage,
        @Nullable V1ResourceRequirements resources,
        @Nullable Scheduling scheduling,
        @Nullable EtcdOptions options,
        @Nullable Map<String, Object> legacy,
        @Nullable Boolean paused) {

    /** The same as {@link EtcdCluster#LARGEST_SIZE}, which replaces it. */
    public static final int LARGEST_SIZE = EtcdCluster.LARGEST_SIZE;

    public boolean isPaused() {
        return Boolean.TRUE.equals(paused);
    }

    /** Tells whether members keep their data on volumes rather than in their pods. */
    public boolean persistent() {
        return storage != null && storage.persistent() != null;
    }
}
