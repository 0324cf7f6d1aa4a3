package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.fields.LiveOrder;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges the result of {@code AdmissionWebhook.merges} into the JSON that the API server has sent. Pure.
 *
 * <p><b>Guarantees.</b> No object in a list is removed or moved, and no mount gets another volume.
 * A second merge changes nothing, also after the API server
 * has set defaults. Kubernetes' strategic merge would replace the tolerations, and would put a sidecar before the main container.
 */
final class ObjectMerge {
    /** The object cannot take the addition. The message is for the object's author. */
    static final class ConflictException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ConflictException(String message) {
            super(message);
        }
    }

    private ObjectMerge() {}

    static JsonObject merge(JsonObject sent, JsonObject added) {
        var result = new JsonObject();
        result.asMap().putAll(sent.asMap());
        added.asMap().forEach((name, value) -> {
            if (value instanceof JsonObject object) {
                result.add(name, merge(Json.object(sent, name), object));
            } else if (name.equals("nodeSelectorTerms")
                    && !Json.list(sent, name).isEmpty()) {
                result.add(name, requireBoth(Json.objects(sent, name), Json.objects(added, name)));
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
                list.set(i, overwrite(name, present, added));
                return;
            }
        }
        if (item instanceof JsonObject added) {
            list.add(merge(new JsonObject(), added));
        } else if (!list.contains(item)) {
            list.add(item);
        }
    }

    private static JsonObject overwrite(String list, JsonObject present, JsonObject added) {
        JsonObject merged = merge(present, added);
        if (list.equals("volumeMounts") && !Json.text(merged, "name").equals(Json.text(present, "name"))) {
            throw new ConflictException("the webhook mounts the volume %s at %s: mount the volume %s at another path"
                    .formatted(Json.text(added, "name"), Json.text(added, "mountPath"), Json.text(present, "name")));
        }
        if (list.equals("env")
                && !findSource(added).isEmpty()
                && !findSource(added).equals(findSource(present))) {
            return added; // the API server refuses a variable with two sources
        }
        return merged;
    }

    private static Set<String> findSource(JsonObject variable) {
        return variable.has("value")
                ? Set.of("value")
                : Json.object(variable, "valueFrom").keySet();
    }

    /** The terms of a node selector are alternatives. With an appended term, a node would have to meet only one of the two selectors. */
    private static JsonArray requireBoth(List<JsonObject> present, List<JsonObject> added) {
        var terms = new JsonArray();
        for (JsonObject term : present) {
            List<JsonObject> narrowed =
                    added.stream().map(more -> merge(term, more)).toList();
            // an empty term matches no node
            if (term.isEmpty() || narrowed.isEmpty() || narrowed.contains(term)) {
                terms.add(term);
            } else {
                narrowed.forEach(terms::add);
            }
        }
        return terms;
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
