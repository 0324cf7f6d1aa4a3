package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.json.Codec;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes outlines of Secrets and ConfigMaps: the objects without their data, which is most of their size. Each map of data is
 * replaced by one that notes that it was used. If a pure predicate has used none, its answer holds for the whole object.
 *
 * <p>Not thread-safe.
 */
final class Outlines {
    /** kubectl repeats the whole object in this annotation. */
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private static final List<String> DATA = List.of("data", "binaryData", "stringData");

    private final Codec codec;
    private final Omitted<String> texts = new Omitted<>();
    private final Omitted<byte[]> bytes = new Omitted<>();
    private boolean used;

    Outlines(Codec codec) {
        this.codec = codec;
    }

    static boolean existFor(Selection<?, ?> selection) {
        return WatchSelector.isWhole(selection) && isData(selection.type());
    }

    static boolean isData(Class<?> type) {
        return type == V1Secret.class || type == V1ConfigMap.class;
    }

    /** Tells whether omitted data was used since the last call. */
    boolean dataWasUsed() {
        boolean was = used;
        used = false;
        return was;
    }

    /**
     * The outline of an object.
     *
     * @throws CodecException if it does not fit its type
     */
    <V> V of(Class<V> type, JsonObject json) {
        var rest = new JsonObject();
        json.entrySet().stream()
                .filter(member -> !DATA.contains(member.getKey()))
                .forEach(member -> rest.add(member.getKey(), member.getValue()));
        V outline = codec.decode(type, rest);
        if (outline instanceof V1Secret secret) {
            secret.apiVersion("v1").kind("Secret");
            secret.setData(json.has("data") ? bytes : shared(secret.getData()));
            secret.setStringData(json.has("stringData") ? texts : shared(secret.getStringData()));
            secret.setType(shared(secret.getType()));
        } else if (outline instanceof V1ConfigMap map) {
            map.apiVersion("v1").kind("ConfigMap");
            map.setData(json.has("data") ? texts : shared(map.getData()));
            map.setBinaryData(json.has("binaryData") ? bytes : shared(map.getBinaryData()));
        }
        shrink(((KubernetesObject) outline).getMetadata());
        return outline;
    }

    private void shrink(V1ObjectMeta meta) {
        meta.setNamespace(shared(meta.getNamespace()));
        meta.setLabels(shared(meta.getLabels()));
        meta.setFinalizers(shared(meta.getFinalizers()));
        meta.setOwnerReferences(shared(meta.getOwnerReferences()));
        meta.setManagedFields(shared(meta.getManagedFields()));
        Map<String, String> annotations = meta.getAnnotations();
        if (annotations != null && annotations.containsKey(LAST_APPLIED)) {
            var others = new HashMap<>(annotations);
            others.remove(LAST_APPLIED);
            meta.setAnnotations(new Annotations(others.isEmpty() ? Collections.emptyMap() : others));
        } else {
            meta.setAnnotations(shared(annotations));
        }
    }

    private static @Nullable String shared(@Nullable String text) {
        return text == null ? null : text.intern();
    }

    private static <E> @Nullable List<E> shared(@Nullable List<E> list) {
        return list != null && list.isEmpty() ? Collections.emptyList() : list;
    }

    private static <E> @Nullable Map<String, E> shared(@Nullable Map<String, E> map) {
        return map != null && map.isEmpty() ? Collections.emptyMap() : map;
    }

    /** Each method of an {@link AbstractMap} that reads the map asks for its entries. */
    private class Omitted<E> extends AbstractMap<String, E> {
        @Override
        public Set<Entry<String, E>> entrySet() {
            used = true;
            return Set.of();
        }
    }

    private final class Annotations extends Omitted<String> {
        private final Map<String, String> others;

        Annotations(Map<String, String> others) {
            this.others = others;
        }

        @Override
        public @Nullable String get(Object key) {
            return LAST_APPLIED.equals(key) ? super.get(key) : others.get(key);
        }

        @Override
        public boolean containsKey(Object key) {
            return LAST_APPLIED.equals(key) || others.containsKey(key);
        }
    }
}
