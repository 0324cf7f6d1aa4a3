package io.operatorlib.etcd.internal.restore.seed;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.Meta;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.PodSettings;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a new cluster the data of the snapshot in {@code spec.restoreFrom}. The bootstrap record has a {@link SeedRestore} in JSON.
 *
 * @param operatorImage has the program that fetches snapshots; empty if it is not known
 */
public record SnapshotData(Optional<String> operatorImage, Instant now) implements InitialData {
    private static final Gson GSON = new Gson();

    @Override
    public Optional<String> problem(ClusterSpec spec) {
        return Optional.ofNullable(spec.restoreFrom()).flatMap(from -> SeedRestore.problem(from, spec.version()));
    }

    @Override
    public Optional<String> unavailable(ClusterSpec spec) {
        return spec.restoreFrom() != null && operatorImage.isEmpty()
                ? Optional.of(OperatorImage.UNKNOWN)
                : Optional.empty();
    }

    @Override
    public Optional<String> source(ClusterSpec spec) {
        return Optional.ofNullable(spec.restoreFrom())
                .map(from -> new SeedRestore(operatorImage.orElseThrow(), from, now).json());
    }

    @Override
    public boolean matches(Optional<String> recorded, ClusterSpec spec) {
        // as JSON, because a quantity that was stored may have another format
        return recorded.map(SeedRestore::parse)
                .map(SeedRestore::source)
                .map(GSON::toJsonTree)
                .equals(Optional.ofNullable(spec.restoreFrom()).map(GSON::toJsonTree));
    }

    @Override
    public Map<String, String> podLabels(String recorded) {
        return SeedRestore.parse(recorded).access().podLabels();
    }

    @Override
    public void addTo(V1PodSpec pod, String recorded, Meta cluster, String version, Seed seed) {
        SeedRestore.parse(recorded).addTo(pod, cluster, version, seed);
    }

    @Override
    public PodSettings pod(String recorded) {
        return SeedRestore.parse(recorded).source().ownPod().settings();
    }
}
