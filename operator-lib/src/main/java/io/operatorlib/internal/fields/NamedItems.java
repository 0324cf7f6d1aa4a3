package io.operatorlib.internal.fields;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Merges lists of items with names, such as the containers of a pod, by their names. A JSON merge patch can only replace a
 * whole list, so the other items are taken from the live object, whose version the patch then requires.
 */
public final class NamedItems {
    private static final String NAME = "name";

    /** Tells items with one name apart, such as the mounts of a volume, or the subjects of a RoleBinding. */
    private static final List<String> FULL_KEY = List.of(NAME, "mountPath", "kind", "namespace", "port");

    /** Tells the items of a patch apart. It lacks the port: a Service's ports have unique names, so a second number overrides the first. */
    private static final List<String> KEY_IN_PATCH = List.of("mountPath", "kind", "namespace");

    private NamedItems() {}

    /** A JSON merge patch with the same effect on this object as the patch by names. */
    public static JsonObject mergePatch(JsonObject live, JsonObject patch) {
        JsonObject merge = resolved(live, patch);
        JsonObject meta = Json.with(
                Json.object(merge, "metadata"), "resourceVersion", new JsonPrimitive(Json.resourceVersion(live)));
        return Json.with(merge, "metadata", meta);
    }

    private static JsonObject resolved(JsonObject live, JsonObject patch) {
        var result = new JsonObject();
        patch.entrySet()
                .forEach(entry -> result.add(entry.getKey(), resolved(live.get(entry.getKey()), entry.getValue())));
        return result;
    }

    private static JsonElement resolved(JsonElement live, JsonElement patch) {
        if (patch instanceof JsonObject object) {
            return resolved(live instanceof JsonObject there ? there : new JsonObject(), object);
        }
        if (patch instanceof JsonArray list
                && live instanceof JsonArray there
                && hasOnlyNamedItems(list)
                && hasOnlyNamedItems(there)) {
            return mergeItems(there, list);
        }
        return patch;
    }

    private static boolean hasOnlyNamedItems(JsonArray list) {
        for (JsonElement item : list) {
            if (!(item instanceof JsonObject object) || !object.has(NAME)) {
                return false;
            }
        }
        return true;
    }

    private static JsonArray mergeItems(JsonArray live, JsonArray patch) {
        var result = new JsonArray();
        result.addAll(live);
        ListMultimap<JsonElement, Integer> places = ArrayListMultimap.create();
        for (int i = 0; i < live.size(); i++) {
            places.put(live.get(i).getAsJsonObject().get(NAME), i);
        }
        Set<JsonElement> shared = findSharedNames(patch);
        for (JsonElement item : patch) {
            JsonObject change = item.getAsJsonObject();
            List<Integer> named = places.get(change.get(NAME));
            boolean repeated = named.size() > 1 || shared.contains(change.get(NAME));
            // of two variables with one name, the last one counts
            int index = Lists.reverse(named).stream()
                    .filter(place -> !repeated || agrees(result.get(place), change))
                    .findFirst()
                    .orElse(result.size());
            if (index == result.size()) {
                named.add(index);
                result.add(new JsonObject());
            }
            JsonObject there = result.get(index).getAsJsonObject();
            result.set(index, Json.merged(there, resolved(there, change)));
        }
        return result;
    }

    /** The names that stand for several items in a patch. Any other repeated name stands for several changes of one item. */
    private static Set<JsonElement> findSharedNames(JsonArray patch) {
        var shared = new HashSet<JsonElement>();
        for (String key : KEY_IN_PATCH) {
            var firstValues = new HashMap<JsonElement, JsonElement>();
            for (JsonElement item : patch) {
                JsonElement name = item.getAsJsonObject().get(NAME);
                JsonElement value = Json.at(item, key);
                if (value != null && !Json.equal(value, firstValues.computeIfAbsent(name, _ -> value))) {
                    shared.add(name);
                }
            }
        }
        return shared;
    }

    private static boolean agrees(JsonElement item, JsonObject change) {
        return FULL_KEY.stream()
                .allMatch(key -> Json.at(change, key) == null || Json.equal(Json.at(item, key), change.get(key)));
    }
}
