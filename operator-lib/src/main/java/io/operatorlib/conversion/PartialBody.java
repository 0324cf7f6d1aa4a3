package io.operatorlib.conversion;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Reduces a preserved body to the members that do not convert back. Of {@code {text: "a long text", folder: "f"}}, only the folder
 * is needed if the other version has the text.
 *
 * <p>{@link Merge} takes a member from the object itself if the member is the same in the preserved body and in its round trip.
 * Such a member can be left out, or have any other value. So a partial body needs no other reader than a whole one, and earlier
 * releases read it too.
 *
 * <p><b>Guarantees.</b> The user's functions are tried on the partial body. It is used only if its round trip loses the same as
 * that of the whole body.
 *
 * <p><b>Limits.</b> A list stays whole if it does not convert back and has no keys, or if the functions change its order. Release
 * 0.2.0 runs its own functions on a partial body, and they may need more of it than today's do.
 */
final class PartialBody {
    /** A smaller body stays whole: reducing it saves little, and takes four more conversions. */
    private static final int MIN_CHARACTERS = 4096;

    /** Longer than constants, times and quantities, for which {@link #STAND_IN} would be no valid value. */
    private static final int MAX_TEXT = 64;

    /** Replaces a long text that has to be present. It is also valid as Base64 and as a URI. */
    private static final JsonPrimitive STAND_IN = new JsonPrimitive("SeeOther");

    /** Whether each field stays with a short value, for functions that refuse an absent field or fill it in. */
    private final boolean keepsAllFields;

    private PartialBody(boolean keepsAllFields) {
        this.keepsAllFields = keepsAllFields;
    }

    /** @param roundTrip converts a body to the other version and back, as the reader of the annotation will */
    static JsonObject reduce(SchemaNode schema, JsonObject body, UnaryOperator<JsonObject> roundTrip) {
        if (body.toString().length() < MIN_CHARACTERS) {
            return body;
        }
        for (boolean keepsAllFields : List.of(false, true)) {
            try {
                JsonObject back = roundTrip.apply(body);
                JsonObject partial = body.deepCopy();
                JsonObject expected = back.deepCopy();
                new PartialBody(keepsAllFields).reduceMembers(schema, partial, expected, List.of());
                JsonObject actual = roundTrip.apply(partial);
                if (Json.equal(removeEmpty(actual.deepCopy()), removeEmpty(expected))
                        && Json.equal(Merge.objects(schema, partial, actual, back), body)) {
                    return partial;
                }
            } catch (ConversionException _) {
                // the functions need more of the body
            }
        }
        return body;
    }

    /**
     * Removes from an object and from its round trip what they have in common. A required member stays, because {@link Merge}
     * recognizes by it that a client has deleted the object.
     *
     * @param keys not empty for an entry of a list, whose deletion is recognized by these
     */
    private void reduceMembers(SchemaNode schema, JsonObject body, JsonObject back, List<String> keys) {
        for (String name : List.copyOf(body.keySet())) {
            JsonElement value = body.get(name);
            JsonElement returned = back.get(name);
            if (keys.contains(name)) {
                continue;
            }
            if (Json.equal(value, returned)) {
                if (isKept(schema, name) && (keys.isEmpty() || keepsAllFields)) {
                    body.add(name, shorten(schema.member(name), value));
                    back.add(name, body.get(name).deepCopy());
                } else {
                    body.remove(name);
                    back.remove(name);
                }
            } else if (value instanceof JsonObject object && returned instanceof JsonObject other) {
                reduceMembers(schema.member(name), object, other, List.of());
            } else if (value instanceof JsonArray list && returned instanceof JsonArray other) {
                reduceEntries(schema.member(name), list, other);
            }
        }
    }

    private void reduceEntries(SchemaNode schema, JsonArray body, JsonArray back) {
        Map<String, JsonObject> entries = Merge.byKey(schema.keys(), body);
        Map<String, JsonObject> returned = Merge.byKey(schema.keys(), back);
        if (schema.keys().isEmpty() || entries == null || returned == null) {
            return;
        }
        var order = new ArrayList<>(entries.keySet());
        boolean hidesEntries = order.retainAll(returned.keySet());
        if (!order.equals(List.copyOf(returned.keySet()))) {
            return;
        }
        body.asList().clear();
        back.asList().clear();
        entries.forEach((key, entry) -> {
            JsonObject other = returned.get(key);
            if (other == null) {
                body.add(entry);
            } else if (hidesEntries || !Json.equal(entry, other)) { // a hidden entry is placed by its predecessors
                reduceMembers(schema.entry(), entry, other, schema.keys());
                body.add(entry);
                back.add(other);
            }
        });
    }

    private boolean isKept(SchemaNode schema, String name) {
        return keepsAllFields
                ? Json.at(schema.schema(), "properties", name) != null
                : schema.required().contains(name);
    }

    /** A small value of the same type. A list or a map keeps one entry, because the codec leaves out an empty one. */
    private JsonElement shorten(SchemaNode schema, JsonElement value) {
        if (value instanceof JsonObject object) {
            var small = new JsonObject();
            object.keySet().stream()
                    .sorted()
                    .filter(name -> !schema.schema().has("properties") || isKept(schema, name))
                    .limit(schema.schema().has("properties") ? object.size() : 1)
                    .forEach(name -> small.add(name, shorten(schema.member(name), object.get(name))));
            return small;
        }
        if (value instanceof JsonArray list) {
            var small = new JsonArray();
            list.asList().stream().limit(1).forEach(entry -> small.add(shorten(schema.entry(), entry)));
            return small;
        }
        return value instanceof JsonPrimitive text
                        && text.isString()
                        && text.getAsString().length() > MAX_TEXT
                ? STAND_IN
                : value;
    }

    /** The codec leaves out a collection that the reduction has emptied. */
    private static JsonElement removeEmpty(JsonElement value) {
        if (value instanceof JsonObject object) {
            object.asMap().values().forEach(PartialBody::removeEmpty);
            object.asMap().values().removeIf(part -> part.equals(new JsonObject()) || part.equals(new JsonArray()));
        } else if (value instanceof JsonArray list) {
            list.forEach(PartialBody::removeEmpty);
        }
        return value;
    }
}
