package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Selection;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the bootstrap record of a cluster tells about its restores.
 *
 * @param restoration the restore that is under way; null if there is none
 * @param finished the UIDs and decisions of the EtcdRestores that have been carried out
 */
record Progress(String namespace, String cluster, @Nullable Restoration restoration, List<String> finished) {
    static final Selection<V1ConfigMap, Progress> SELECTION =
            Selection.of(V1ConfigMap.class).withLabel(Labels.APP, "etcd").transform(Progress.class, Progress::of);

    static Progress of(V1ConfigMap map) {
        var meta = Objects.requireNonNull(map.getMetadata());
        return new Progress(
                Objects.requireNonNullElse(meta.getNamespace(), ""),
                Objects.requireNonNullElse(meta.getLabels(), Map.<String, String>of())
                        .getOrDefault(Labels.CLUSTER, ""),
                Restoration.find(map).orElse(null),
                Restoration.finished(map));
    }

    Optional<Restoration> current() {
        return Optional.ofNullable(restoration);
    }
}
