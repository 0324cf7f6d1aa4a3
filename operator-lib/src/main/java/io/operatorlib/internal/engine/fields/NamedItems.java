package io.operatorlib.internal.engine.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.List;

/**
 * Merges lists of items with names, such as the containers of a pod, by their names. A JSON merge patch can only replace a
 * whole list, so the other items are taken from the live object, whose version the patch then requires.
 */
public final class NamedItems {
    private static final String NAME = "name";

    /** Tells items with one name apart, such as the mounts of a volume, or the subjects of a RoleBinding. */
    private static final List<String> FULL_KEY = List.of(NAME, "mountPath", "kind", "namespace", "port");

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
        for (JsonElement item : patch) {
            JsonObject change = item.getAsJsonObject();
            List<String> keys = repeatsName(live, change) || repeatsName(patch, change) ? FULL_KEY : List.of(NAME);
            int index = findLast(result, change, keys);
            if (index < 0) {
                index = result.size();
                result.add(new JsonObject());
            }
            JsonObject there = result.get(index).getAsJsonObject();
            result.set(index, Json.merged(there, resolved(there, change)));
        }
        return result;
    }

    private static boolean repeatsName(JsonArray list, JsonObject change) {
        return list.asList().stream()
                        .filter(item -> agrees(item, change, List.of(NAME)))
                        .count()
                > 1;
    }

    /** The index, or -1. Of two variables with one name, the last one counts. */
    private static int findLast(JsonArray list, JsonObject change, List<String> keys) {
        int index = list.size() - 1;
        while (index >= 0 && !agrees(list.get(index), change, keys)) {
            index--;
        }
        return index;
    }

    private static boolean agrees(JsonElement item, JsonObject change, List<String> keys) {
        return keys.stream()
                .allMatch(key -> Json.at(change, key) == null || Json.equal(Json.at(item, key), change.get(key)));
    }
}
