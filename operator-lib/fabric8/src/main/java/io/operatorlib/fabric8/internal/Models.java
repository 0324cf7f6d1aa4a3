package io.operatorlib.fabric8.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Meta;
import io.operatorlib.Resource;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.ForeignClasses;
import io.operatorlib.internal.json.ForeignSerializer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts whole objects between fabric8's models and the classes of plans and observations, by way of JSON. */
public final class Models {
    private Models() {}

    /** The serializer that was declared for a class, or else the one with fabric8's defaults. */
    public static ForeignSerializer findSerializer(Class<?> type) {
        return ForeignClasses.findDeclared(type).orElseGet(Fabric8Serializer::new);
    }

    /** A model as JSON. A null in a typed map is refused. */
    public static JsonObject toJson(HasMetadata model) {
        JsonObject json;
        try {
            json = findSerializer(model.getClass())
                    .write(model, /* keepsNulls= */ false)
                    .getAsJsonObject();
        } catch (CodecException e) {
            throw e.below("");
        }
        if (Json.text(json, "metadata", "name").isEmpty()) {
            throw new IllegalArgumentException("the " + model.getClass().getSimpleName() + " needs metadata.name");
        }
        return json;
    }

    /** A resource as JSON. */
    public static JsonObject toJson(Resource<?, ?> resource) {
        Meta meta = resource.meta();
        JsonObject metadata = Codec.SHARED.encodeObject(meta);
        if (metadata.remove("owners") instanceof JsonArray owners) {
            metadata.add("ownerReferences", owners);
        }
        if (meta.namespace().isEmpty()) {
            metadata.remove("namespace");
        }
        var json = new JsonObject();
        json.add("metadata", metadata);
        if (resource.spec() != null) {
            json.add("spec", encodeRead(resource.spec()));
        }
        if (resource.status() != null) {
            json.add("status", encodeRead(resource.status()));
        }
        return json;
    }

    private static JsonElement encodeRead(Object value) {
        return Codec.SHARED.encodeWithNulls(value, value.getClass());
    }

    public static <M extends HasMetadata> M toModel(JsonObject json, Class<M> type) {
        return type.cast(Objects.requireNonNull(findSerializer(type).read(type, json)));
    }

    /** A built-in kind gets its class of client-java, by which the engine recognizes workloads, Jobs and Secrets. */
    public static KubernetesObject toObject(JsonObject json) {
        KindRef kind = KindRef.assumed(Json.text(json, "apiVersion"), Json.text(json, "kind"));
        var type = BuiltInKinds.findModel(kind);
        if (type.isEmpty()) {
            return new DynamicKubernetesObject(json);
        }
        Json.object(json, "metadata").remove("managedFields");
        KubernetesObject object = Codec.SHARED.decode(type.get(), json);
        var lost = new ArrayList<String>();
        collectLost(json, Codec.SHARED.encode(object), "", lost);
        if (!lost.isEmpty()) {
            throw new IllegalArgumentException(kind.kind() + " "
                    + Json.key(json).name() + " sets " + lost
                    + ", which client-java's " + type.get().getSimpleName() + " does not have: correct the name, or"
                    + " apply the object as a DynamicKubernetesObject");
        }
        return object;
    }

    private static void collectLost(JsonElement given, @Nullable JsonElement kept, String path, List<String> lost) {
        if (given instanceof JsonObject object) {
            object.asMap()
                    .forEach((name, value) -> collectLost(
                            value,
                            kept instanceof JsonObject members ? members.get(name) : null,
                            path + "." + name,
                            lost));
        } else if (given instanceof JsonArray list) {
            for (int i = 0; i < list.size(); i++) {
                collectLost(
                        list.get(i), kept instanceof JsonArray items ? items.get(i) : null, path + "[" + i + "]", lost);
            }
        } else if (kept == null) {
            lost.add(path);
        }
    }
}
