package io.operatorlib.internal.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.internal.json.Fingerprint;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The items of one list that a field set names, indexed so that each look-up takes constant time. */
final class OwnedItems {
    private final Set<String> keys = new TreeSet<>();
    private final Map<Long, String> edges = new HashMap<>();

    /** @param list the field set at the list */
    OwnedItems(JsonObject list) {
        for (String edge : list.keySet()) {
            if (edge.startsWith("k:") || edge.startsWith("v:")) {
                JsonElement identity = identity(edge);
                if (edge.startsWith("k:")) {
                    keys.addAll(identity.getAsJsonObject().keySet());
                }
                edges.put(Fingerprint.of(identity), edge);
            }
        }
    }

    /** The names of the members that identify an item; none if the list is a set, or no item is owned. */
    Set<String> keys() {
        return keys;
    }

    /** The edge that leads to a stored item; null if it is not owned. */
    @Nullable
    String edgeOf(JsonElement item) {
        return edges.get(identity(item, keys));
    }

    /** A number that is the same for items with the same keys. Without keys, the whole item is its identity. */
    static long identity(JsonElement item, Set<String> keys) {
        if (keys.isEmpty() || !(item instanceof JsonObject object)) {
            return Fingerprint.of(item);
        }
        var identity = new JsonObject();
        for (String key : keys) {
            if (object.has(key)) {
                identity.add(key, object.get(key));
            }
        }
        return Fingerprint.of(identity);
    }

    /** The keys of the item, or the element, that a {@code k:} or {@code v:} edge names. */
    static JsonElement identity(String edge) {
        return JsonParser.parseString(edge.substring(2));
    }
}
