package io.operatorlib.etcd.internal.backup;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.reflect.TypeToken;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Selection;
import io.operatorlib.UntypedKind;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.pods.InheritedSettings;
import io.operatorlib.etcd.internal.cluster.pods.PlatformIds;
import io.operatorlib.etcd.internal.cluster.spec.EmptyValues;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.TlsSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The configuration of an EtcdCluster, which is stored beside its snapshots.
 *
 * @param created its creation time; empty if it has none
 * @param size the desired number of members; 1 if it is missing
 * @param json a manifest that can be applied: the labels and the spec as the user wrote them, with all fields
 * @param clusterId etcd's, from the status, so only for reports; empty if it has none
 */
record ClusterCopy(
        String namespace,
        String name,
        String uid,
        String created,
        int size,
        String json,
        boolean platformIds,
        String clusterId) {
    private static final TypeToken<Map<String, Object>> LEGACY = new TypeToken<>() {};

    /** The clusters, without the fields that change all the time. */
    static final Selection<DynamicKubernetesObject, ClusterCopy> SELECTION = Selection.of(
                    UntypedKind.of(EtcdCluster.GROUP + "/v1", "EtcdCluster", "etcdclusters"))
            .transform(ClusterCopy.class, cluster -> of(cluster.getRaw()));

    static ClusterCopy of(JsonObject cluster) {
        var meta = cluster.getAsJsonObject("metadata");
        var copied = new JsonObject();
        for (String field : new String[] {"name", "namespace", "labels"}) {
            if (meta.has(field)) {
                copied.add(field, meta.get(field));
            }
        }
        var copy = new JsonObject();
        copy.addProperty("apiVersion", EtcdCluster.GROUP + "/v1");
        copy.addProperty("kind", "EtcdCluster");
        copy.add("metadata", copied);
        var spec = Objects.requireNonNullElseGet(cluster.getAsJsonObject("spec"), JsonObject::new);
        copy.add("spec", spec);
        JsonElement size = spec.get("size");
        return new ClusterCopy(
                meta.has("namespace") ? meta.get("namespace").getAsString() : "",
                meta.get("name").getAsString(),
                meta.has("uid") ? meta.get("uid").getAsString() : "",
                meta.get("creationTimestamp") instanceof JsonPrimitive time ? time.getAsString() : "",
                size == null || !size.isJsonPrimitive() ? 1 : size.getAsInt(),
                new GsonBuilder().disableHtmlEscaping().create().toJson(copy),
                meta.has("uid")
                        && meta.get("annotations") instanceof JsonObject annotations
                        && meta.get("uid").equals(annotations.get(PlatformIds.ANNOTATION)),
                cluster.get("status") instanceof JsonObject status
                                && status.get("clusterId") instanceof JsonPrimitive id
                        ? id.getAsString()
                        : "");
    }

    /** The encryption that the spec states, which may be {@code Disabled}; empty if it is omitted. */
    Optional<TlsSpec> tls() {
        var gson = new Gson();
        return Optional.ofNullable(gson.fromJson(spec().get("tls"), TlsSpec.class))
                .or(() -> Optional.ofNullable(TlsSpec.ofLegacy(gson.fromJson(spec().get("legacy"), LEGACY))));
    }

    /** The field {@code spec.restoreFrom}, without the settings of its pod; empty if it is not set. */
    Optional<RestoreSource> restoreFrom() {
        if (!(spec().get("restoreFrom") instanceof JsonObject source)) {
            return Optional.empty();
        }
        source.remove("pod"); // a mistake in its free-form template must not stop a backup
        return Optional.ofNullable(EmptyValues.removed(new Gson().fromJson(source, RestoreSource.class)));
    }

    /** The Secret with the user with which the operator asks the cluster. */
    Optional<String> userSecret() {
        return Optional.ofNullable(spec().get("userSecret"))
                .filter(JsonElement::isJsonPrimitive)
                .map(JsonElement::getAsString)
                .filter(name -> !name.isEmpty());
    }

    /** What the pods of its backups follow. */
    InheritedSettings inherited() {
        var declared = InheritedSettings.of(spec());
        return platformIds ? declared.withPlatformIds() : declared;
    }

    private JsonObject spec() {
        return JsonParser.parseString(json).getAsJsonObject().getAsJsonObject("spec");
    }
}
