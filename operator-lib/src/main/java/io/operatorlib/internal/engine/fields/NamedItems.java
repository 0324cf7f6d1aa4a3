package io.operatorlib.internal.engine.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Merges lists of items with names, such as the containers of a pod, by their names. A JSON merge patch can only replace a
 * whole list, so the other items are taken from the live object, whose version the patch then requires.
 */
public final class NamedItems {
    private static final String NAME = "name";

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
        Map<JsonElement, JsonObject> items = new LinkedHashMap<>();
        live.forEach(item -> items.put(item.getAsJsonObject().get(NAME), item.getAsJsonObject()));
        for (JsonElement item : patch) {
            JsonObject change = item.getAsJsonObject();
            JsonObject there = items.getOrDefault(change.get(NAME), new JsonObject());
            items.put(
                    change.get(NAME),
                    Json.merged(there, resolved(there, change)).getAsJsonObject());
        }
        var result = new JsonArray();
        items.values().forEach(result::add);
        return result;
    }
}
