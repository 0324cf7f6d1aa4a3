package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * Transfers the changes that a function made to a typed spec into the JSON that the user sent. Fields that the type lacks,
 * and the user's spelling of unchanged values, stay as they are. Pure.
 *
 * <p><b>Limits.</b> A changed element of a list whose length also changes loses its unknown fields.
 */
final class SpecChanges {
    private SpecChanges() {}

    /**
     * The sent value with the changes.
     *
     * @param before the sent value, decoded and encoded again
     * @param after the encoded result of the function
     */
    static JsonElement apply(@Nullable JsonElement sent, @Nullable JsonElement before, JsonElement after) {
        if (sent instanceof JsonObject raw && before instanceof JsonObject from && after instanceof JsonObject to) {
            JsonObject result = raw.deepCopy();
            from.keySet().stream().filter(name -> !to.has(name)).forEach(result::remove);
            to.asMap().forEach((name, value) -> {
                if (!Json.equal(from.get(name), value)) {
                    result.add(name, apply(raw.get(name), from.get(name), value));
                }
            });
            return result;
        }
        if (sent instanceof JsonArray raw
                && before instanceof JsonArray from
                && after instanceof JsonArray to
                && raw.size() == from.size()) {
            var result = new JsonArray();
            for (int i = 0; i < to.size(); i++) {
                result.add(element(raw, from, to, i));
            }
            return result;
        }
        return after;
    }

    private static JsonElement element(JsonArray sent, JsonArray before, JsonArray after, int index) {
        // an unchanged element is usually still in its place, so the search begins there
        for (int i = 0; i < before.size(); i++) {
            int place = (index + i) % before.size();
            if (Json.equal(before.get(place), after.get(index))) {
                return sent.get(place);
            }
        }
        return before.size() == after.size()
                ? apply(sent.get(index), before.get(index), after.get(index))
                : after.get(index);
    }
}
