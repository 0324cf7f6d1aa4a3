package io.operatorlib.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;

/** The API server's rules for lists of type {@code set} and {@code map}, which it checks when a CRD is applied. */
final class ListTypes {
    private static final String LIST = "x-kubernetes-list-type";

    private ListTypes() {}

    /**
     * Turns sets of anything but scalars into atomic lists, in a schema and everything inside it.
     *
     * @throws IllegalArgumentException if a list has keys by which its elements cannot be told apart
     */
    static void complete(JsonObject schema, String path) {
        if (Json.at(schema, "items") instanceof JsonObject items) {
            switch (Json.text(schema, LIST)) {
                case "set" -> set(schema, items);
                case "map" -> keys(Json.list(schema, "x-kubernetes-list-map-keys"), items, path);
                default -> {}
            }
            complete(items, path + "[]");
        }
        if (Json.at(schema, "additionalProperties") instanceof JsonObject values) {
            complete(values, path + "{}");
        }
        for (var property : Json.object(schema, "properties").entrySet()) {
            complete(property.getValue().getAsJsonObject(), path + "." + property.getKey());
        }
    }

    // The API server accepts a CRD with a set of objects or lists, but then fails each server-side apply of one.
    private static void set(JsonObject list, JsonObject items) {
        String type = Json.text(items, "type");
        if (type.equals("object") || type.equals("array") || Json.flag(items, TypeLimits.PRESERVING)) {
            list.addProperty(LIST, "atomic");
        }
        // as in the CRDs of earlier releases, in which the list was a set
        switch (type) {
            case "object" -> items.addProperty("x-kubernetes-map-type", "atomic");
            case "array" -> items.addProperty(LIST, "atomic");
            default -> {}
        }
    }

    private static void keys(List<JsonElement> keys, JsonObject items, String path) {
        List<JsonElement> required = Json.list(items, "required");
        for (JsonElement key : keys) {
            JsonObject property = Json.object(items, "properties", key.getAsString());
            String type = Json.text(property, "type");
            if (property.isEmpty() || type.equals("object") || type.equals("array")) {
                throw new IllegalArgumentException("@ListMapKeys on " + path + " names " + key
                        + ", which is not a scalar field of the elements: it has " + names(items));
            }
            if (!required.contains(key) && !property.has("default")) {
                throw new IllegalArgumentException(
                        "@ListMapKeys on " + path + " names " + key
                                + ", which may be absent: make it required, or give it a @Default. A key has one name: rename it with Gson's @SerializedName, not with @JsonProperty");
            }
        }
    }

    private static String names(JsonObject items) {
        return String.join(", ", Json.object(items, "properties").keySet());
    }
}
