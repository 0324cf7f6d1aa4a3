package io.operatorlib.internal.kube;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.CustomObject;
import io.operatorlib.Kind;
import io.operatorlib.ModelKind;
import io.operatorlib.ObjectKind;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.UntypedKind;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.LargeSpecs;
import io.operatorlib.internal.json.Nesting;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * Converts whole objects of any kind between JSON and the classes that reconcilers see: client-java's model classes,
 * {@link CustomObject} and {@link DynamicKubernetesObject}.
 */
public final class ObjectCodec {

    private ObjectCodec() {}

    /** The server stores {@code stringData} as {@code data}, but records the former as applied: no key could be removed. */
    public static void moveStringData(JsonObject secret) {
        if (secret.remove("stringData") instanceof JsonObject texts && !texts.isEmpty()) {
            JsonObject data = Json.object(secret, "data");
            for (String key : texts.keySet()) {
                byte[] bytes = Json.text(texts, key).getBytes(StandardCharsets.UTF_8);
                data.addProperty(key, Base64.getEncoder().encodeToString(bytes));
            }
            secret.add("data", data);
        }
    }

    /** A new object without a class of its own. */
    public static DynamicKubernetesObject untyped(UntypedKind kind, V1ObjectMeta metadata, Map<String, ?> fields) {
        JsonObject json = Codec.SHARED.encodeUntyped(fields);
        json.addProperty("apiVersion", kind.apiVersion());
        json.addProperty("kind", kind.kind());
        json.add("metadata", Codec.SHARED.encode(metadata));
        return new DynamicKubernetesObject(json);
    }

    /**
     * The kind of an object that is to be written: that of its class, or else the one that it names.
     *
     * @return empty if neither is known
     */
    public static Optional<KindRef> kindOf(KubernetesObject object) {
        return object instanceof CustomObject<?, ?> custom
                ? Optional.of(KindRef.of(custom.type()))
                : BuiltInKinds.find(object.getClass()).or(() -> named(object));
    }

    private static Optional<KindRef> named(KubernetesObject object) {
        boolean untyped = object instanceof DynamicKubernetesObject;
        JsonObject raw = object instanceof DynamicKubernetesObject dynamic ? dynamic.getRaw() : new JsonObject();
        String apiVersion = untyped ? Json.text(raw, "apiVersion") : object.getApiVersion();
        String kind = untyped ? Json.text(raw, "kind") : object.getKind();
        return apiVersion == null || kind == null || apiVersion.isEmpty() || kind.isEmpty()
                ? Optional.empty()
                : Optional.of(KindRef.assumed(apiVersion, kind));
    }

    /** Writes an object, without nulls and empty collections where the author did not set them. */
    public static JsonObject encode(Codec codec, KubernetesObject object) {
        if (object instanceof DynamicKubernetesObject untyped) {
            JsonObject json = untyped.getRaw().deepCopy();
            // client-java writes the empty lists and maps of a V1ObjectMeta, which an apply would own
            Json.object(json, "metadata").entrySet().removeIf(member -> empty(member.getValue()));
            if (Json.hasNull(json)) {
                checkTypedMaps(codec, object, json);
            }
            return json;
        }
        if (!(object instanceof CustomObject<?, ?> custom)) {
            return codec.encodeObject(object);
        }
        // in a kind without a spec the whole object takes its place
        boolean whole = custom.spec() instanceof KubernetesObject;
        JsonObject json = whole ? codec.encodeObject(custom.spec()) : new JsonObject();
        json.add("metadata", codec.encode(custom.metadata()));
        if (!whole) {
            json.add("spec", codec.encode(custom.spec()));
        }
        if (custom.status() != null) {
            json.add("status", codec.encode(custom.status()));
        }
        return json;
    }

    /** Throws for a null in a typed map of an untyped object. A model knows those of a built-in kind, and of each object's metadata. */
    private static void checkTypedMaps(Codec codec, KubernetesObject object, JsonObject json) {
        var builtIn = named(object).flatMap(BuiltInKinds::findModel);
        // any model has the metadata
        Class<?> type = builtIn.isPresent() ? builtIn.get() : V1Namespace.class;
        JsonObject known =
                builtIn.isPresent() ? json : Json.with(new JsonObject(), "metadata", Json.object(json, "metadata"));
        Object model;
        try {
            model = codec.decode(type, known);
        } catch (CodecException _) {
            return; // the API server judges a value that does not fit the model
        }
        codec.encode(model);
    }

    private static boolean empty(JsonElement value) {
        return value.isJsonNull()
                || (value instanceof JsonArray array && array.isEmpty())
                || (value instanceof JsonObject object && object.isEmpty());
    }

    /**
     * Reads a whole object of the selected kind.
     *
     * @throws CodecException naming the field that does not fit
     */
    @SuppressWarnings("unchecked") // a selection's class is that of its kind
    public static <K extends KubernetesObject> K decode(Codec codec, Selection<K, ?> selection, JsonObject json) {
        ObjectKind<?> kind = selection.kind().orElse(null);
        return switch (kind) {
            case null -> codec.decode(selection.type(), json);
            case ModelKind<?> _ -> codec.decode(selection.type(), json);
            case UntypedKind _ -> (K) decodeUntyped(json);
            case Kind<?, ?> own -> (K) custom(codec, own, json);
        };
    }

    /**
     * Reads a whole object from its text. A model class is read without a tree, most of which would be managed fields.
     *
     * @throws CodecException naming the field that does not fit
     */
    public static <K extends KubernetesObject> K decode(Codec codec, Selection<K, ?> selection, String text) {
        if (selection.kind().map(ModelKind.class::isInstance).orElse(true)) {
            try {
                return codec.decode(selection.type(), text);
            } catch (CodecException _) {
                // the message would name a column of the cached text, which changes with each version of the object
                return decode(codec, selection, LargeSpecs.parseObject(text));
            }
        }
        return decode(codec, selection, LargeSpecs.parseObject(text));
    }

    private static DynamicKubernetesObject decodeUntyped(JsonObject json) {
        Nesting.check(json, "");
        return new DynamicKubernetesObject(json);
    }

    private static <S, T> CustomObject<S, T> custom(Codec codec, Kind<S, T> kind, JsonObject json) {
        Resource<S, T> resource = codec.resource(kind, json);
        var metadata = (V1ObjectMeta) codec.decode(V1ObjectMeta.class, Json.object(json, "metadata"), "metadata");
        return new CustomObject<>(kind, metadata, resource.spec(), resource.status());
    }

    /** Reads the API server's answer to a write as an object of the written one's class. */
    @SuppressWarnings("unchecked") // each branch makes an object of the given one's class
    public static <O extends KubernetesObject> O decodeLike(Codec codec, O object, JsonObject json) {
        if (object instanceof CustomObject<?, ?> custom) {
            return (O) decode(codec, Selection.of(custom.type()), json);
        }
        return (O)
                (object instanceof DynamicKubernetesObject
                        ? decodeUntyped(json)
                        : codec.decode(object.getClass(), json));
    }
}
