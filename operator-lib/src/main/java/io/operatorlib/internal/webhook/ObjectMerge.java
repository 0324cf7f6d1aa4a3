package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.fields.LiveOrder;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.stream.Stream;

/**
 * Merges the result of {@code AdmissionWebhook.merges} into the JSON that the API server has sent. Pure.
 *
 * <p><b>Guarantees.</b> No field and no object in a list is removed or moved. A second merge changes nothing, also after the API server
 * has set defaults. Kubernetes' strategic merge would replace the tolerations, and would put a sidecar before the main container.
 */
final class ObjectMerge {
    private ObjectMerge() {}

    static JsonObject merge(JsonObject sent, JsonObject added) {
        var result = new JsonObject();
        result.asMap().putAll(sent.asMap());
        added.asMap().forEach((name, value) -> {
            if (value instanceof JsonObject object) {
                result.add(name, merge(Json.object(sent, name), object));
            } else if (value instanceof JsonArray items
                    && (name.equals("finalizers") || items.asList().stream().allMatch(JsonElement::isJsonObject))) {
                var list = new JsonArray();
                Json.list(sent, name).forEach(list::add);
                items.forEach(item -> mergeItem(name, list, item));
                result.add(name, list);
            } else {
                result.add(name, value);
            }
        });
        return result;
    }

    private static void mergeItem(String name, JsonArray list, JsonElement item) {
        // from the end, because of two variables with one name the last one counts
        for (int i = list.size() - 1; i >= 0; i--) {
            if (list.get(i) instanceof JsonObject present
                    && item instanceof JsonObject added
                    && isSameItem(name, present, added)) {
                list.set(i, merge(present, added));
                return;
            }
        }
        if (item instanceof JsonObject added) {
            list.add(merge(new JsonObject(), added));
        } else if (!list.contains(item)) {
            list.add(item);
        }
    }

    private static boolean isSameItem(String list, JsonObject present, JsonObject added) {
        List<String> key = findKey(list, added);
        return key.isEmpty() ? Json.equal(merge(present, added), present) : key.equals(findKey(list, present));
    }

    private static List<String> findKey(String list, JsonObject item) {
        return list.equals("tolerations")
                ? Stream.of("key", "operator", "value", "effect")
                        .map(member -> Json.text(item, member))
                        .toList()
                : LiveOrder.findKey(list, item);
    }
}
