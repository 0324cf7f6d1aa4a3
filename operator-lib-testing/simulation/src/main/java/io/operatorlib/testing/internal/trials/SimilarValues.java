package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Makes up another value for a field, which has a good chance to be valid. */
public final class SimilarValues {
    private static final Pattern LAST_DIGIT = Pattern.compile("\\d(?=\\D*$)");
    private static final Pattern LAST_LETTER = Pattern.compile("\\p{Alpha}(?=\\P{Alpha}*$)");

    private SimilarValues() {}

    /** Replaces the last digit, or else the last letter, by its neighbour: {@code 10Gi} becomes {@code 11Gi}. */
    private static String change(String text) {
        return (LAST_DIGIT.matcher(text).find() ? LAST_DIGIT : LAST_LETTER)
                .matcher(text)
                .replaceFirst(last ->
                        String.valueOf((char) (last.group().charAt(0) + ("9zZ".contains(last.group()) ? -1 : 1))));
    }

    /** The same for the value of a key of a ConfigMap or a Secret. */
    public static String changeData(JsonObject object, String key) {
        String stored = Json.text(object, "data", key);
        if (!Json.text(object, "kind").equals("Secret")) {
            return change(stored);
        }
        String text = new String(Base64.getDecoder().decode(stored), StandardCharsets.ISO_8859_1);
        return Base64.getEncoder().encodeToString(change(text).getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Copies of a value, each with one text or number changed or one list emptied, by the path of that field.
     *
     * @param flips whether booleans are changed too
     */
    public static Map<String, JsonElement> changeEach(
            String path, JsonObject schema, JsonElement value, boolean flips) {
        var copies = new LinkedHashMap<String, JsonElement>();
        if (value instanceof JsonObject object) {
            object.asMap()
                    .forEach((name, field) -> changeEach(
                                    path + "." + name, Json.object(schema, "properties", name), field, flips)
                            .forEach((inner, changed) ->
                                    copies.put(inner, Json.with(object.deepCopy(), name, changed))));
        } else if (value instanceof JsonArray list && !list.isEmpty()) {
            int last = list.size() - 1;
            changeEach(path + "[" + last + "]", Json.object(schema, "items"), list.get(last), flips)
                    .forEach((inner, changed) -> {
                        JsonArray copy = list.deepCopy();
                        copy.set(last, changed);
                        copies.put(inner, copy);
                    });
            copies.put(path, new JsonArray());
        } else if (schema.has("enum")) {
            Json.list(schema, "enum").stream()
                    .filter(other -> !other.equals(value))
                    .findFirst()
                    .ifPresent(other -> copies.put(path, other));
        } else if (value instanceof JsonPrimitive single && !single.isBoolean()) {
            copies.put(
                    path,
                    single.isString()
                            ? new JsonPrimitive(change(single.getAsString()))
                            : new JsonPrimitive(single.getAsLong() + 1));
        } else if (flips && value instanceof JsonPrimitive flag) {
            copies.put(path, new JsonPrimitive(!flag.getAsBoolean()));
        }
        return copies;
    }
}
