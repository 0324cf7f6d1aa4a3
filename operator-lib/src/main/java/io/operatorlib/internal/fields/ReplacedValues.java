package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the maps and lists of a custom resource that an apply cannot bring to their desired value, and that a patch has to
 * replace before it. In both cases an allow-list would keep or get a default such as "all":
 *
 * <ul>
 *   <li>The apply would remove the last entry. The API server then takes the value for null, not for empty, and refuses it or
 *       puts the default in its place.
 *   <li>The value is a default so far. Nobody owns its entries, so the apply would only add to them.
 * </ul>
 */
public final class ReplacedValues {
    private ReplacedValues() {}

    /** The merge patch that replaces them; an empty one if there are none. */
    public static JsonObject patch(JsonObject live, JsonObject desired, String applier) {
        var ours = new JsonObject();
        var others = new JsonObject();
        for (JsonObject entry : ManagedFields.entries(live)) {
            if (ManagedFields.is(entry, applier, "Apply")) {
                ours = ManagedFields.fields(entry);
            } else {
                others = ManagedFields.union(others, ManagedFields.fields(entry));
            }
        }
        if (ours.isEmpty()) {
            return new JsonObject();
        }
        JsonObject replaced = live.deepCopy();
        var content = new JsonObject();
        content.asMap().putAll(desired.asMap());
        content.keySet().removeAll(Set.of("metadata", "status"));
        members(replaced, content, ours, others);
        return Json.diff(live, replaced);
    }

    private static void members(JsonObject live, JsonObject desired, JsonObject ours, JsonObject others) {
        desired.asMap().forEach((name, wanted) -> {
            String edge = "f:" + name;
            JsonElement value = live.get(name);
            JsonObject own = Json.object(ours, edge);
            JsonObject foreign = Json.object(others, edge);
            boolean unowned = !ours.has(edge) && !others.has(edge);
            if (unowned ? hasMore(value, wanted) : wouldBeEmptied(value, wanted, own, foreign)) {
                live.add(name, wanted.deepCopy());
            } else if (ManagedFields.leaf(own)) {
                return;
            } else if (value instanceof JsonObject object && wanted instanceof JsonObject wantedObject) {
                members(object, wantedObject, own, foreign);
            } else {
                var items = ManagedFields.parts(value, own);
                var wantedItems = ManagedFields.parts(wanted, own);
                own.keySet().forEach(item -> {
                    if (items.apply(item) instanceof JsonObject object
                            && wantedItems.apply(item) instanceof JsonObject wantedObject) {
                        members(object, wantedObject, Json.object(own, item), Json.object(foreign, item));
                    }
                });
            }
        });
    }

    private static boolean hasMore(@Nullable JsonElement live, JsonElement desired) {
        if (live instanceof JsonObject map && desired instanceof JsonObject wanted) {
            return map.keySet().stream()
                    .anyMatch(name -> !wanted.has(name) || hasMore(map.get(name), wanted.get(name)));
        }
        return live instanceof JsonArray list && !list.isEmpty() && !Json.equal(list, desired);
    }

    private static boolean wouldBeEmptied(
            @Nullable JsonElement live, JsonElement desired, JsonObject own, JsonObject foreign) {
        if (ManagedFields.leaf(own)) {
            return false;
        }
        if (live instanceof JsonObject map && desired instanceof JsonObject wanted && wanted.isEmpty()) {
            return map.keySet().stream().allMatch(name -> own.has("f:" + name) && !foreign.has("f:" + name));
        }
        if (live instanceof JsonArray list && desired instanceof JsonArray wanted && wanted.isEmpty()) {
            var items = new OwnedItems(own);
            return list.asList().stream().map(items::edgeOf).allMatch(item -> item != null && !foreign.has(item));
        }
        return false;
    }
}
