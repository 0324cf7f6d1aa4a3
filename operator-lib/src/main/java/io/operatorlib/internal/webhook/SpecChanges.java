package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.fields.LiveOrder;
import io.operatorlib.internal.json.Json;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Transfers the changes that a function made to a typed value into the JSON that the user sent. Fields that the type lacks,
 * and the user's spelling of unchanged values, stay as they are. Pure.
 *
 * <p><b>Limits.</b> An item of a list loses its unknown fields if its key changes. An item without a key loses them if both the item and the length
 * of its list change.
 */
final class SpecChanges {
    private static final int NEW = -1;

    private final boolean byKeys;

    private SpecChanges(boolean byKeys) {
        this.byKeys = byKeys;
    }

    /**
     * The sent spec of a custom resource with the changes.
     *
     * @param before the sent value, decoded and encoded again
     * @param after the encoded result of the function
     */
    static JsonElement apply(@Nullable JsonElement sent, @Nullable JsonElement before, JsonElement after) {
        return new SpecChanges(false).transfer("", sent, before, after);
    }

    /** The same for an object of a built-in kind, in whose lists an item is known by its key, such as the name of a container. */
    static JsonObject applyByKeys(JsonObject sent, JsonObject before, JsonObject after) {
        return new SpecChanges(true).transfer("", sent, before, after).getAsJsonObject();
    }

    private JsonElement transfer(
            String field, @Nullable JsonElement sent, @Nullable JsonElement before, JsonElement after) {
        if (sent instanceof JsonObject raw && before instanceof JsonObject from && after instanceof JsonObject to) {
            JsonObject result = raw.deepCopy();
            from.keySet().stream().filter(name -> !to.has(name)).forEach(result::remove);
            to.asMap().forEach((name, value) -> {
                if (!Json.equal(from.get(name), value)) {
                    result.add(name, transfer(name, raw.get(name), from.get(name), value));
                }
            });
            return result;
        }
        if (sent instanceof JsonArray raw
                && before instanceof JsonArray from
                && after instanceof JsonArray to
                && raw.size() == from.size()) {
            int[] origins = byKeys ? findOriginsByKeys(field, from, to) : findOrigins(from, to);
            var result = new JsonArray();
            for (int i = 0; i < to.size(); i++) {
                int origin = origins[i];
                if (origin == NEW) {
                    result.add(to.get(i));
                } else if (Json.equal(from.get(origin), to.get(i))) {
                    result.add(raw.get(origin));
                } else {
                    result.add(transfer("", raw.get(origin), from.get(origin), to.get(i)));
                }
            }
            return result;
        }
        return after;
    }

    /** For each item after the change, the place of an equal item before it; else its own place if the length is the same. */
    private static int[] findOrigins(JsonArray before, JsonArray after) {
        int[] origins = new int[after.size()];
        for (int index = 0; index < origins.length; index++) {
            origins[index] = before.size() == after.size() ? index : NEW;
            // an unchanged item is usually still in its place, so the search begins there
            for (int i = 0; i < before.size(); i++) {
                int place = (index + i) % before.size();
                if (Json.equal(before.get(place), after.get(index))) {
                    origins[index] = place;
                    break;
                }
            }
        }
        return origins;
    }

    /**
     * For each item after the change, its place before it. No place is given twice, so a second volume of one name is a new item.
     *
     * <ol>
     *   <li>An item comes from an equal one.
     *   <li>Otherwise it comes from one with the same key.
     *   <li>In a list without keys that has kept its length, the key is the item's place.
     * </ol>
     */
    private static int[] findOriginsByKeys(String list, JsonArray before, JsonArray after) {
        int[] origins = new int[after.size()];
        Arrays.fill(origins, NEW);
        boolean[] taken = new boolean[before.size()];
        match(origins, taken, before::get, after::get);
        boolean hasKeys = !LiveOrder.findKey(list, new JsonObject()).isEmpty();
        if (hasKeys) {
            match(
                    origins,
                    taken,
                    place -> LiveOrder.findKey(list, Json.object(before.get(place))),
                    place -> LiveOrder.findKey(list, Json.object(after.get(place))));
        } else if (before.size() == after.size()) {
            match(origins, taken, place -> place, place -> place);
        }
        return origins;
    }

    /** Pairs the items that are left and have equal keys, in their order. */
    private static void match(
            int[] origins, boolean[] taken, IntFunction<Object> keyBefore, IntFunction<Object> keyAfter) {
        var free = new HashMap<Object, Deque<Integer>>();
        for (int place = 0; place < taken.length; place++) {
            if (!taken[place]) {
                free.computeIfAbsent(keyBefore.apply(place), _ -> new ArrayDeque<>())
                        .add(place);
            }
        }
        for (int place = 0; place < origins.length; place++) {
            Deque<Integer> found = origins[place] == NEW ? free.get(keyAfter.apply(place)) : null;
            if (found != null && !found.isEmpty()) {
                origins[place] = found.remove();
                taken[origins[place]] = true;
            }
        }
    }
}
