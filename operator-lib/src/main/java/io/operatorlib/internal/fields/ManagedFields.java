package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of {@code metadata.managedFields}, and computes with their field sets.
 *
 * <p>A field set ({@code fieldsV1}) is a tree, which also shows how the server merges each list and map. A leaf is replaced
 * as a whole, {@code f:} marks a member of an object, {@code k:} an item of a list that is merged by keys, {@code v:} an
 * element of a set, and {@code .} the node itself. (Kubernetes documentation, Server-Side Apply; structured-merge-diff,
 * fieldpath serialization.)
 */
public final class ManagedFields {
    static final String ITSELF = ".";

    private ManagedFields() {}

    /** All entries of an object. */
    public static List<JsonObject> entries(JsonObject object) {
        return Json.objects(object, "metadata", "managedFields");
    }

    /** The entry of a manager's applies to the object itself; empty if it has none. */
    public static Optional<JsonObject> applied(JsonObject object, String manager) {
        for (JsonObject entry : entries(object)) {
            if (is(entry, manager, "Apply")) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Tells whether an entry is about writes to the object itself by this manager and operation. */
    static boolean is(JsonObject entry, String manager, String operation) {
        return Json.text(entry, "manager").equals(manager)
                && Json.text(entry, "operation").equals(operation)
                && Json.text(entry, "subresource").isEmpty();
    }

    /** The field set of an entry. */
    public static JsonObject fields(JsonObject entry) {
        return Json.object(entry, "fieldsV1");
    }

    /** The edge to the list item whose only key has this value. */
    public static String itemEdge(String key, String value) {
        var keys = new JsonObject();
        keys.addProperty(key, value);
        return "k:" + keys;
    }

    static boolean leaf(JsonObject fields) {
        return fields.isEmpty() || (fields.size() == 1 && fields.has(ITSELF));
    }

    /** The set of one field. */
    static JsonObject path(List<String> edges) {
        var fields = new JsonObject();
        if (!edges.isEmpty()) {
            fields.add(edges.get(0), path(edges.subList(1, edges.size())));
        }
        return fields;
    }

    /** The fields of both sets. */
    public static JsonObject union(JsonObject one, JsonObject other) {
        JsonObject all = one.deepCopy();
        other.asMap().forEach((edge, value) -> {
            JsonObject added = value.getAsJsonObject();
            if (!(one.get(edge) instanceof JsonObject present)) {
                all.add(edge, added.deepCopy());
                return;
            }
            JsonObject both = union(present, added);
            if (present.isEmpty() != added.isEmpty()) {
                both.add(ITSELF, new JsonObject());
            }
            all.add(edge, both);
        });
        return all;
    }

    /** Tells whether a set has all fields of another. */
    public static boolean contains(JsonObject all, JsonObject part) {
        return part.entrySet().stream()
                .allMatch(field -> all.get(field.getKey()) instanceof JsonObject inner
                        && contains(inner, field.getValue().getAsJsonObject()));
    }

    /** A set without the leaves of another, and without everything below them. */
    static JsonObject without(JsonObject fields, JsonObject removed) {
        var left = new JsonObject();
        fields.asMap().forEach((edge, value) -> {
            if (!(removed.get(edge) instanceof JsonObject below)) {
                left.add(edge, value);
            } else if (!below.isEmpty()) {
                JsonObject inner = without(value.getAsJsonObject(), below);
                if (!leaf(inner)) {
                    left.add(edge, inner);
                }
            }
        });
        return left;
    }

    /** The member or item of a value to which an edge leads; null if there is none. */
    static @Nullable JsonElement follow(@Nullable JsonElement value, String edge) {
        if (edge.startsWith("f:")) {
            return value == null ? null : Json.at(value, edge.substring(2));
        }
        if (!(value instanceof JsonArray list) || edge.equals(ITSELF)) {
            return null;
        }
        JsonElement identity = OwnedItems.identity(edge);
        return list.asList().stream()
                .filter(item -> edge.startsWith("k:") ? mayHaveKeys(item, identity) : Json.equal(item, identity))
                .findFirst()
                .orElse(null);
    }

    /** Like {@link #follow}, for all edges of a field set: a list is searched once, and not for each of them. */
    static Function<String, @Nullable JsonElement> parts(@Nullable JsonElement value, JsonObject fields) {
        if (!(value instanceof JsonArray list)) {
            return edge -> follow(value, edge);
        }
        var owned = new OwnedItems(fields);
        var byEdge = new HashMap<String, JsonElement>();
        var incomplete = new JsonArray();
        for (JsonElement item : list) {
            String edge = owned.edgeOf(item);
            if (edge != null) {
                byEdge.put(edge, item);
            } else if (item instanceof JsonObject object && !object.keySet().containsAll(owned.keys())) {
                incomplete.add(item);
            }
        }
        return edge -> byEdge.containsKey(edge) ? byEdge.get(edge) : follow(incomplete, edge);
    }

    /** Tells whether an item contradicts none of the keys. It may leave one to the default of the server. */
    private static boolean mayHaveKeys(JsonElement item, JsonElement keys) {
        return item instanceof JsonObject object
                && keys.getAsJsonObject().entrySet().stream()
                        .allMatch(key ->
                                !object.has(key.getKey()) || Json.equal(object.get(key.getKey()), key.getValue()));
    }
}
