package io.operatorlib.etcd.internal.cluster.spec;

import com.google.gson.annotations.SerializedName;
import io.kubernetes.client.openapi.models.V1LocalObjectReference;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.crd.Description;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What members' pods have besides what the operator gives them. */
public record PodSettings(
        @Description("Labels for member pods. The keys app, etcd_cluster and etcd_node and the prefix"
                + " etcd.database.coreos.com are reserved.")
        Map<String, String> labels,

        @Description("Annotations of the members' pods, for example for monitoring and service meshes.")
        Map<String, String> annotations,

        @Description("Image pull secrets for a private registry.")
        List<V1LocalObjectReference> imagePullSecrets,

        @Description("User and group IDs. Fixed uses 65532, unless the template overrides it. Platform leaves them"
                + " unset, as OpenShift requires. Default: Fixed, or Platform once OpenShift has refused a pod.")
        @Nullable
        Ids ids,

        @Description("Pod template overrides, applied as a strategic merge patch, for example to add environment"
                + " variables, volumes or sidecars. The main container is named etcd.")
        @Nullable
        PartialPodTemplate template) {

    /** Who chooses the user and the group of a pod. */
    public enum Ids {
        @SerializedName("Fixed")
        FIXED,
        @SerializedName("Platform")
        PLATFORM
    }

    /** Used where a spec has no {@code pod}. */
    public static final PodSettings NONE = new PodSettings(Map.of(), Map.of(), List.of(), null, null);

    // plain Gson, which reads the stored bootstrap record, leaves absent components null
    @SuppressWarnings("ConstantConditions")
    public PodSettings {
        labels = labels == null ? Map.of() : labels;
        annotations = annotations == null ? Map.of() : annotations;
        imagePullSecrets = imagePullSecrets == null
                ? List.of()
                : imagePullSecrets.stream()
                        .filter(secret -> EmptyValues.text(secret.getName()) != null)
                        .toList();
        template = PartialPodTemplate.EMPTY.equals(template) ? null : template;
    }

    /** These settings without those that can be changed in a running pod. */
    public PodSettings withoutMetadata() {
        return new PodSettings(Map.of(), Map.of(), imagePullSecrets, ids, template);
    }

    /** These settings, with the labels and annotations that a manifest for the CoreOS operator has; null if there are none. */
    public static @Nullable PodSettings of(@Nullable PodSettings pod, @Nullable Map<String, ?> legacy) {
        if (legacy == null || !(legacy.get("pod") instanceof Map<?, ?> old)) {
            return pod;
        }
        var own = pod == null ? NONE : pod;
        var merged = new PodSettings(
                mergeEntries(old.get("labels"), own.labels()),
                mergeEntries(old.get("annotations"), own.annotations()),
                own.imagePullSecrets(),
                own.ids(),
                own.template());
        return merged.equals(NONE) ? null : merged;
    }

    private static Map<String, String> mergeEntries(@Nullable Object old, Map<String, String> own) {
        var merged = new TreeMap<String, String>();
        if (old instanceof Map<?, ?> texts) {
            texts.forEach((key, value) -> merged.put(String.valueOf(key), String.valueOf(value)));
        }
        merged.putAll(own);
        return merged;
    }
}
