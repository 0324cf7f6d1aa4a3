package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.Map;
import java.util.TreeMap;

/** How neighbours mark what they write: in the name of each object, key, condition and container, and as
 * the text of a {@code message}. */
public final class Marks {
    /** Valid in all kinds of names. */
    public static final String MARK = "sim-neighbour";

    /** The image of the injected sidecar. Simulated container runtimes run it as a program that does nothing. */
    public static final String SIDECAR_IMAGE = MARK + "-proxy:1";

    private Marks() {}

    /** Whether a text is derived from something that a neighbour has written, such as a copy of labels. */
    public static boolean areIn(String text) {
        return text.contains(MARK);
    }

    /** The JSON of an object or a list as it would be without neighbours. */
    public static String removedFrom(String json) {
        if (!json.contains(MARK)) {
            return json;
        }
        JsonObject object = Json.parse(json);
        boolean _ = remove(object);
        if (!object.has("items") && Json.text(object, "kind").endsWith("List")) {
            object.add("items", new JsonArray());
        }
        return object.toString();
    }

    /** Removes the marks, and tells whether the value had nothing else. */
    private static boolean remove(JsonElement value) {
        if (value instanceof JsonObject object) {
            return object.entrySet()
                            .removeIf(field -> isMarked(field.getKey(), field.getValue()) || remove(field.getValue()))
                    && object.isEmpty();
        }
        return value instanceof JsonArray array
                && array.asList().removeIf(item -> name(item).contains(MARK) || remove(item))
                && array.isEmpty();
    }

    private static boolean isMarked(String key, JsonElement value) {
        return key.contains(MARK) || (key.equals("message") && value.equals(new JsonPrimitive(MARK)));
    }

    private static String name(JsonElement item) {
        return item instanceof JsonObject object
                ? Json.text(object, "name") + Json.text(object, "type") + Json.text(object, "metadata", "name")
                : "";
    }

    /** The marked parts of an object by their paths, in which items of lists are named. */
    static Map<String, JsonElement> in(JsonObject object) {
        var found = new TreeMap<String, JsonElement>();
        collect("", object, found);
        return found;
    }

    private static void collect(String path, JsonElement value, Map<String, JsonElement> found) {
        if (value instanceof JsonObject object) {
            object.asMap().forEach((key, field) -> {
                String next = path.isEmpty() ? key : path + "." + key;
                if (isMarked(key, field)) {
                    found.put(next, field);
                } else if (!key.equals("managedFields")) {
                    collect(next, field, found);
                }
            });
        } else if (value instanceof JsonArray array) {
            for (var item : array) {
                if (name(item).contains(MARK)) {
                    found.put(path + "[" + name(item) + "]", item);
                }
            }
        }
    }
}
