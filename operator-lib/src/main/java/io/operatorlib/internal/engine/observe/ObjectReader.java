package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Kind;
import io.operatorlib.ModelKind;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.Projection;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.engine.concealment.SecretProjection;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Decodes cached objects for reconcilers. Readers share immutable values. All others are decoded for each reader, so that a
 * reconciler that changes one affects no other.
 */
record ObjectReader(Codec codec) {
    /** A Java class keeps neither the names of its fields nor the managed fields, so it is much smaller than a tree. */
    private static final int TYPED_PER_BYTE = 3;

    /** The bytes that {@link #object} returns. A custom or untyped object may have free-form fields, which stay trees. */
    static long estimateMemory(Selection<?, ?> selection, StoredObject stored) {
        boolean typed = selection.kind().map(ModelKind.class::isInstance).orElse(true);
        return typed ? (long) TYPED_PER_BYTE * stored.length() : stored.treeSize();
    }

    /**
     * Decodes a resource.
     *
     * @throws UndecodableException if it does not fit its type; the message names the object
     */
    <S, T> Resource<S, T> resource(Kind<S, T> kind, StoredObject stored, Supplier<JsonObject> json) {
        try {
            return shared(stored, kind, () -> codec.resource(kind, withRememberedValues(json.get())));
        } catch (CodecException e) {
            throw new UndecodableException(kind.kind() + " " + stored.key(), e);
        }
    }

    private static JsonObject withRememberedValues(JsonObject resource) {
        if (!RememberedValues.hasOutdatedAnnotations(resource)) {
            return resource;
        }
        JsonObject patch = Json.with(
                new JsonObject(), "annotations", RememberedValues.of(resource).toPatch(resource));
        return Json.with(resource, "metadata", Json.merged(resource.get("metadata"), patch));
    }

    /**
     * Decodes an object, or what its cache keeps of it.
     *
     * @throws UndecodableException if it does not fit its type; the message names the object
     */
    <C extends KubernetesObject, V> V object(Selection<C, V> selection, StoredObject stored) {
        try {
            return WatchSelector.isWhole(selection)
                    ? selection.seenAs().cast(ObjectCodec.decode(codec, selection, stored.text()))
                    : shared(stored, selection.seenAs(), () -> codec.decode(selection.seenAs(), stored.text()));
        } catch (CodecException e) {
            throw new UndecodableException(KindRef.of(selection).kind() + " " + stored.key(), e);
        }
    }

    @SuppressWarnings("unchecked") // a value is shared together with its type
    private static <V> V shared(StoredObject stored, Object type, Supplier<V> decode) {
        Object known = stored.shared(type);
        if (known != null) {
            return (V) known;
        }
        V value = decode.get();
        if (Immutability.isImmutable(value)) {
            stored.share(type, value);
        }
        return value;
    }

    /** What the cache keeps of each selected object. */
    <C extends KubernetesObject, V> Projection projection(Selection<C, V> selection) {
        if (WatchSelector.isWhole(selection)) {
            return Projection.whole();
        }
        Projection ofAuthor = json -> {
            V kept = Objects.requireNonNull(
                    selection.projection().apply(ObjectCodec.decode(codec, selection, json)), "it returned null");
            return codec.encodeWithNulls(kept, kept.getClass());
        };
        return SeenSecrets.isSecret(KindRef.of(selection)) ? new SecretProjection(ofAuthor) : ofAuthor;
    }
}
