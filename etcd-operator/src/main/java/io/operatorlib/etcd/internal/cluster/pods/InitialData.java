package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1ResourceRequirements;
import io.operatorlib.Meta;
import io.operatorlib.etcd.EtcdOptions;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.PodSettings;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data with which a cluster starts, if its spec has {@code restoreFrom}. Such a cluster has one seed member, whose init
 * containers put the data on its volume. The core stores the source in the bootstrap record without reading it; the restore feature
 * implements this interface.
 */
public interface InitialData {
    String FETCH = "fetch-snapshot";
    String RESTORE = "restore-snapshot";
    String FINISH = "finish-restore";

    /** The names of the init containers, in their order. */
    List<String> STEPS = List.of(FETCH, RESTORE, FINISH);

    /**
     * What the init containers need to know of the member.
     *
     * @param dataVolume the name of its volume, which is mounted at {@code mount}
     * @param dataDir the data directory, below {@code mount}
     * @param resources of its container
     * @param tls how the cluster encrypts connections; null for plain text
     */
    public record Seed(
            String name,
            String peerUrl,
            String token,
            String image,
            String dataVolume,
            String mount,
            String dataDir,
            @Nullable V1ResourceRequirements resources,
            @Nullable EtcdOptions options,
            @Nullable TlsSpec tls) {}

    /** Why the source in the spec is invalid, with what to do; empty if it is valid, or if there is none. */
    Optional<String> problem(ClusterSpec spec);

    /** Why the operator cannot fetch the data yet; empty if it can, or if the spec has no source. */
    Optional<String> unavailable(ClusterSpec spec);

    /**
     * The source for the bootstrap record; empty if the cluster starts without data. Requires that there is no {@link #problem} and
     * that the data is not {@link #unavailable}.
     */
    Optional<String> source(ClusterSpec spec);

    /** Tells whether the source in a bootstrap record is still that of the spec. */
    boolean matches(Optional<String> recorded, ClusterSpec spec);

    /** The labels that the pod of the seed member needs in order to reach the source in a bootstrap record. */
    default Map<String, String> podLabels(String recorded) {
        return Map.of();
    }

    /** Adds the init containers for the source in a bootstrap record to the pod of the seed member. */
    void addTo(V1PodSpec pod, String recorded, Meta cluster, String version, Seed seed);

    /** What that pod has besides the settings of the cluster. */
    PodSettings pod(String recorded);
}
