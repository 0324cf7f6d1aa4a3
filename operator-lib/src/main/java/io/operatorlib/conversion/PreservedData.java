package io.operatorlib.conversion;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;

/**
 * The content of an object in other versions, as far as it cannot be derived from the object itself. It is stored in an
 * annotation, because a conversion may not change other metadata for this purpose.
 *
 * @param bodies objects without kind and metadata, by version; each may be a {@link PartialBody}. Under {@code <version>/lists}
 *     are the {@link ListPatches} of a body, which release 0.2.0 passes on without reading them
 */
record PreservedData(TreeMap<String, JsonObject> bodies) {
    /** The limit of Kubernetes for the total size of an object's annotations. */
    private static final int MAX_BYTES = 256 * 1024;

    private static final String LISTS = "/lists";

    static PreservedData none() {
        return new PreservedData(new TreeMap<>());
    }

    /** Reads the annotation. Content in another format, which another client wrote, is ignored. */
    static PreservedData read(JsonObject object, String annotation) {
        var bodies = new TreeMap<String, JsonObject>();
        String text = Json.text(object, "metadata", "annotations", annotation);
        if (!text.isEmpty()) {
            try {
                for (var version : Json.parse(text).entrySet()) {
                    if (version.getValue() instanceof JsonObject body) {
                        bodies.put(version.getKey(), body);
                    }
                }
            } catch (CodecException e) {
                return none();
            }
        }
        return new PreservedData(bodies);
    }

    PreservedData with(String version, JsonObject body) {
        var all = new TreeMap<>(bodies);
        all.put(version, body);
        all.remove(version + LISTS);
        return new PreservedData(all);
    }

    PreservedData withLists(String version, ListPatches lists) {
        return with(version + LISTS, lists.json());
    }

    ListPatches lists(String version) {
        return new ListPatches(bodies.getOrDefault(version + LISTS, new JsonObject()));
    }

    PreservedData without(String version) {
        var all = new TreeMap<>(bodies);
        all.remove(version);
        all.remove(version + LISTS);
        return new PreservedData(all);
    }

    boolean same(PreservedData other) {
        return bodies.keySet().equals(other.bodies.keySet())
                && bodies.entrySet().stream()
                        .allMatch(entry -> Json.equal(entry.getValue(), other.bodies.get(entry.getKey())));
    }

    /** Writes the annotation into metadata that the caller owns. Removes it if there is nothing to preserve. */
    void write(JsonObject metadata, String annotation) {
        JsonObject annotations = Json.object(metadata, "annotations");
        if (bodies.isEmpty()) {
            if (annotations.remove(annotation) != null && annotations.isEmpty()) {
                metadata.remove("annotations");
            }
            return;
        }
        if (!fits(metadata, annotation)) {
            throw new ConversionException(
                    "metadata.annotations",
                    "with the preserved fields of other versions they exceed the " + MAX_BYTES
                            + " bytes that Kubernetes allows");
        }
        annotations.add(annotation, new JsonPrimitive(encode()));
        metadata.add("annotations", annotations);
    }

    /** Tells whether there is room for the annotation beside the others. */
    boolean fits(JsonObject metadata, String annotation) {
        long size = (long) bytes(annotation) + bytes(encode());
        for (var entry : Json.object(metadata, "annotations").entrySet()) {
            if (!entry.getKey().equals(annotation)) {
                size += bytes(entry.getKey()) + bytes(text(entry.getValue()));
            }
        }
        return size <= MAX_BYTES;
    }

    private String encode() {
        var all = new JsonObject();
        bodies.forEach(all::add);
        return all.toString();
    }

    private static String text(JsonElement value) {
        return value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
