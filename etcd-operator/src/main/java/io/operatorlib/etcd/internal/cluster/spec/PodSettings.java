package io.operatorlib.etcd.internal.cluster.spec;

import io.kubernetes.client.openapi.models.V1LocalObjectReference;
import io.operatorlib.crd.Description;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What members' pods have besides what the operator gives them. */
public record PodSettings(
        @Description("Labels of the members' pods, for example for network policies and cost reports. The labels app,"
                + " etcd_cluster and etcd_node, and those of etcd.database.coreos.com, are set by the operator.")
        Map<String, String> labels,

        @Description("Annotations of the members' pods, for example for monitoring and service meshes.")
        Map<String, String> annotations,

        @Description("Secrets with which the image is pulled from a private registry, as in a pod.")
        List<V1LocalObjectReference> imagePullSecrets) {

    /** Used where a spec has no {@code pod}. */
    public static final PodSettings NONE = new PodSettings(Map.of(), Map.of(), List.of());

    // plain Gson, which reads the stored bootstrap record, leaves absent components null
    @SuppressWarnings("ConstantConditions")
    public PodSettings {
        labels = labels == null ? Map.of() : labels;
        annotations = annotations == null ? Map.of() : annotations;
        imagePullSecrets = imagePullSecrets == null ? List.of() : imagePullSecrets;
    }

    /** These settings, with the labels and annotations that a manifest for the CoreOS operator has; null if there are none. */
    static @Nullable PodSettings of(@Nullable PodSettings pod, @Nullable Map<String, ?> legacy) {
        if (legacy == null || !(legacy.get("pod") instanceof Map<?, ?> old)) {
            return pod;
        }
        var own = pod == null ? NONE : pod;
        var merged = new PodSettings(
                merged(old.get("labels"), own.labels()),
                merged(old.get("annotations"), own.annotations()),
                own.imagePullSecrets());
        return merged.equals(NONE) ? null : merged;
    }

    private static Map<String, String> merged(@Nullable Object old, Map<String, String> own) {
        var merged = new TreeMap<String, String>();
        if (old instanceof Map<?, ?> texts) {
            texts.forEach((key, value) -> merged.put(String.valueOf(key), String.valueOf(value)));
        }
        merged.putAll(own);
        return merged;
    }
}
