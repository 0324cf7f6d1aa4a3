package io.operatorlib.internal.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/**
 * Gives a quantity in the spec of a built-in kind the spelling that it has in the cluster, if both amounts are equal. Kubernetes stores
 * {@code 1.5Gi} as {@code 1536Mi}, but client-java sends it as {@code 1610612736}. A StatefulSet replaces its pods for that difference.
 *
 * <p><b>Limits.</b> The hash of a rollout is stored, so it is always made from the plan's spelling.
 */
public final class LiveQuantities {
    /** The maps whose values are quantities. */
    private static final Set<String> MAPS = Set.of("limits", "requests", "capacity", "hard", "allocatable", "overhead");

    private static final Set<String> MEMBERS = Set.of("emptyDir.sizeLimit", "resourceFieldRef.divisor");

    private LiveQuantities() {}

    /** Respells the quantities of a desired object in place. */
    public static void keep(JsonObject desired, JsonObject live) {
        keepInMembers("spec", Json.object(desired, "spec"), Json.object(live, "spec"));
    }

    /** Tells whether a member of a built-in kind is a quantity, which the server normalizes: {@code 1000m} becomes {@code 1}. */
    static boolean isQuantity(String parent, String name) {
        return MAPS.contains(parent) || MEMBERS.contains(parent + "." + name);
    }

    private static void keepInMembers(String parent, JsonObject desired, JsonObject live) {
        for (var member : desired.entrySet()) {
            String name = member.getKey();
            JsonElement value = member.getValue();
            if (value instanceof JsonObject inner && live.get(name) instanceof JsonObject stored) {
                keepInMembers(name, inner, stored);
            } else if (value.isJsonArray()) {
                keepInItems(Json.objects(desired, name), Json.objects(live, name));
            } else if (value instanceof JsonPrimitive planned
                    && live.get(name) instanceof JsonPrimitive stored
                    && !planned.equals(stored)
                    && isQuantity(parent, name)
                    && haveSameAmount(planned, stored)) {
                member.setValue(stored);
            }
        }
    }

    /** Pairs items by name, because another manager may have added some. Items without a name are paired in order. */
    private static void keepInItems(List<JsonObject> desired, List<JsonObject> live) {
        var byName = new HashMap<String, ArrayDeque<JsonObject>>();
        live.forEach(item -> byName.computeIfAbsent(Json.text(item, "name"), _ -> new ArrayDeque<>(1))
                .add(item));
        for (JsonObject item : desired) {
            ArrayDeque<JsonObject> stored = byName.get(Json.text(item, "name"));
            if (stored != null && !stored.isEmpty()) {
                keepInMembers("", item, stored.remove());
            }
        }
    }

    private static boolean haveSameAmount(JsonPrimitive planned, JsonPrimitive stored) {
        try {
            return SpecComparison.amount(planned).compareTo(SpecComparison.amount(stored)) == 0;
        } catch (RuntimeException _) {
            return false; // the API server refuses the value
        }
    }
}
