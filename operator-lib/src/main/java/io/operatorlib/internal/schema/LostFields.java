package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields of one version that an object loses when it is stored in another.
 *
 * <p>In a path, {@code []} stands for the items of a list, <code>{}</code> for the values of a map, and {@code *} for the fields that
 * a schema keeps without naming them. Dropped fields do not count, nor do those that the library writes at each reconcile.
 *
 * @param source the schema of the version in which the object is
 */
public record LostFields(JsonObject source, DroppedFields dropped) {
    private static final JsonObject ANYTHING = Json.parse("{\"" + TypeLimits.PRESERVING + "\":true}");
    private static final Set<String> ZERO_VALUES = Set.of("0", "false", "\"\"");
    private static final Set<String> NEVER_PRUNED = Set.of("apiVersion", "kind", "metadata");

    /** The fields for which another schema has no place. If there are none, pruning takes nothing from any object. */
    public List<String> findMissingIn(JsonObject target) {
        var lost = new TreeSet<String>();
        compareSchemas(source, target, "", lost);
        return withoutExcused(lost);
    }

    /** The fields of an object that the API server prunes under another schema. */
    public List<String> findPruned(JsonObject object, JsonObject target) {
        JsonObject pruned = object.deepCopy();
        prune(pruned, target, true);
        return findChanged(object, pruned);
    }

    /** The fields of an object that a later form of it lacks, or has with another value. */
    public List<String> findChanged(JsonObject before, JsonObject after) {
        var lost = new TreeSet<String>();
        compareValues(before, after, source, "", lost);
        return withoutExcused(lost);
    }

    /** The fields of an object that a later form of it lacks. A Go program leaves out zero values, so these do not count. */
    public List<String> findRemoved(JsonObject before, JsonObject after) {
        return findChanged(keepRemoved(before, after).getAsJsonObject(), after);
    }

    private static JsonElement keepRemoved(JsonElement before, @Nullable JsonElement after) {
        if (before instanceof JsonObject object && after instanceof JsonObject kept) {
            var removed = new JsonObject();
            object.asMap().forEach((name, value) -> removed.add(name, keepRemoved(value, kept.get(name))));
            return removed;
        }
        if (before instanceof JsonArray list && after instanceof JsonArray kept) {
            var removed = new JsonArray();
            for (int i = 0; i < list.size(); i++) {
                removed.add(keepRemoved(list.get(i), i < kept.size() ? kept.get(i) : null));
            }
            return removed;
        }
        return after != null || ZERO_VALUES.contains(before.toString()) ? JsonNull.INSTANCE : before;
    }

    private List<String> withoutExcused(Set<String> paths) {
        return paths.stream()
                .filter(path -> !dropped.covers(path) && !KindSchema.isStandardStatus(path))
                .toList();
    }

    private static void compareSchemas(
            @Nullable JsonObject from, @Nullable JsonObject to, String path, Set<String> lost) {
        if (from == null || ANYTHING.equals(to) || from.equals(to)) {
            return;
        }
        if (to == null) {
            lost.add(path);
            return;
        }
        var names = new TreeSet<>(Json.object(from, "properties").keySet());
        names.addAll(Json.object(to, "properties").keySet());
        if (path.isEmpty() || isResource(to)) {
            names.removeAll(NEVER_PRUNED);
        }
        names.forEach(name -> compareSchemas(field(from, name), field(to, name), path + "." + name, lost));
        if (!from.equals(ANYTHING) || Json.text(to, "type").equals("object")) {
            compareSchemas(otherFields(from), otherFields(to), path + (isMap(from) ? "{}" : ".*"), lost);
        }
        if (from.has("items") || to.has("items")) {
            compareSchemas(items(from), items(to), path + "[]", lost);
        }
    }

    private static void prune(JsonElement value, JsonObject schema, boolean resource) {
        if (value instanceof JsonArray list) {
            list.forEach(item -> prune(item, items(schema), isResource(items(schema))));
        } else if (value instanceof JsonObject object) {
            for (String name : List.copyOf(object.keySet())) {
                JsonObject inner = resource && NEVER_PRUNED.contains(name) ? ANYTHING : field(schema, name);
                if (inner == null) {
                    object.remove(name);
                } else {
                    prune(object.get(name), inner, isResource(inner));
                }
            }
        }
    }

    private void compareValues(
            JsonElement before, @Nullable JsonElement after, JsonObject schema, String path, Set<String> lost) {
        if (before.isJsonNull() || Json.equal(before, after)) {
            return;
        }
        if (before instanceof JsonArray list) {
            List<JsonElement> others = after instanceof JsonArray kept ? kept.asList() : List.of();
            for (int i = 0; i < list.size(); i++) {
                if (i >= others.size()) {
                    lost.add(path);
                } else {
                    compareValues(list.get(i), others.get(i), items(schema), path + "[]", lost);
                }
            }
        } else if (before instanceof JsonObject object && after instanceof JsonObject kept) {
            for (String name : object.keySet()) {
                boolean unnamed = !Json.object(schema, "properties").has(name);
                if (!(path.isEmpty() && NEVER_PRUNED.contains(name)) && !(unnamed && dropped.covers(path + ".*"))) {
                    JsonObject inner = field(schema, name);
                    String at = path + (isMap(schema) ? "{}" : "." + name);
                    compareValues(object.get(name), kept.get(name), inner == null ? ANYTHING : inner, at, lost);
                }
            }
        } else if (!(isMap(schema) && before.equals(new JsonObject()))) {
            // an empty map declares nothing, but an empty object such as "tls: {}" may turn something on
            lost.add(path);
        }
    }

    /** The schema of a field; null if the API server prunes the field. */
    private static @Nullable JsonObject field(JsonObject schema, String name) {
        return Json.at(schema, "properties", name) instanceof JsonObject named ? named : otherFields(schema);
    }

    private static @Nullable JsonObject otherFields(JsonObject schema) {
        if (schema.get("additionalProperties") instanceof JsonObject values) {
            return values;
        }
        if (Json.flag(schema, "additionalProperties")) {
            return new JsonObject(); // keeps scalars, and prunes within objects
        }
        return Json.flag(schema, TypeLimits.PRESERVING) ? ANYTHING : null;
    }

    private static JsonObject items(JsonObject schema) {
        return !schema.has("items") && Json.flag(schema, TypeLimits.PRESERVING)
                ? ANYTHING
                : Json.object(schema, "items");
    }

    private static boolean isMap(JsonObject schema) {
        return schema.has("additionalProperties");
    }

    private static boolean isResource(JsonObject schema) {
        return Json.flag(schema, "x-kubernetes-embedded-resource");
    }
}
