package io.operatorlib.conversion;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A conversion to another version and back, with today's functions. It tells which values of a preserved body are still valid.
 *
 * <p>Suppose that the preserved body has a motto, and the object has none. If the release that wrote the annotation converted mottos,
 * a client has removed this one since. Otherwise the annotation has the only copy. Today's functions cannot tell these cases apart,
 * so {@link PreservedData} records the result of the writer's round trip.
 *
 * @param schema of the version in which the round trip begins and ends
 * @param other the schema of the other version
 */
record RoundTrip(SchemaNode schema, SchemaNode other, UnaryOperator<JsonObject> there, UnaryOperator<JsonObject> back)
        implements UnaryOperator<JsonObject> {
    @Override
    public JsonObject apply(JsonObject body) {
        return back.apply(there.apply(body));
    }

    /** Empty if the functions refuse the body. */
    Optional<JsonObject> tryOn(JsonObject body) {
        return tryOn(body, this);
    }

    private static Optional<JsonObject> tryOn(JsonObject body, UnaryOperator<JsonObject> function) {
        try {
            return Optional.of(function.apply(body));
        } catch (ConversionException _) {
            return Optional.empty();
        }
    }

    /** Tells whether today's functions make the same of a body as those that preserved it. */
    boolean reproduces(JsonObject preserved, JsonObject recorded) {
        return tryOn(preserved).filter(today -> Json.equal(today, recorded)).isPresent();
    }

    /**
     * Applies the changes since a body was preserved to that body.
     *
     * @param recorded the round trip of the release that preserved it
     * @param current the object, converted without the annotation
     */
    JsonObject merge(JsonObject preserved, JsonObject recorded, JsonObject current) {
        Optional<JsonObject> today = tryOn(preserved);
        if (Json.equal(today.orElse(null), recorded)) {
            return Merge.objects(schema, preserved, recorded, current);
        }
        var unedited = new ArrayList<@Nullable JsonElement>();
        today.ifPresent(unedited::add);
        tryOn(recorded).ifPresent(unedited::add);
        tryOn(recorded, body -> back.apply(other.addDefaults(there.apply(body))))
                .ifPresent(unedited::add);
        return Merge.objects(schema, preserved, alignMembers(schema, preserved, recorded, current, unedited), current);
    }

    /**
     * Adapts the recorded round trip where a value did not convert back, so that a new default or another result of the functions
     * does not count as a client's edit of that value.
     *
     * @param unedited what today's functions can show at this place of an object that no client has edited
     */
    private static @Nullable JsonElement align(
            SchemaNode schema,
            @Nullable JsonElement preserved,
            @Nullable JsonElement recorded,
            @Nullable JsonElement current,
            List<@Nullable JsonElement> unedited) {
        if (preserved == null || Json.equal(preserved, recorded)) {
            return recorded;
        }
        if (preserved instanceof JsonObject whole && current instanceof JsonObject now) {
            return alignMembers(
                    schema, whole, recorded instanceof JsonObject then ? then : new JsonObject(), now, unedited);
        }
        JsonObject entries = indexEntries(schema, preserved);
        JsonObject currentEntries = indexEntries(schema, current);
        if (entries.isEmpty() || currentEntries.isEmpty()) {
            return unedited.stream().anyMatch(each -> Json.equal(each, current)) ? current : recorded;
        }
        var indexed = new ArrayList<@Nullable JsonElement>();
        unedited.forEach(each -> indexed.add(indexEntries(schema, each)));
        var list = new JsonArray();
        indexEntries(schema, recorded)
                .asMap()
                .forEach((key, entry) -> list.add(
                        align(schema.entry(), entries.get(key), entry, currentEntries.get(key), select(indexed, key))));
        list.asList().removeIf(JsonElement::isJsonNull);
        return list;
    }

    private static JsonObject alignMembers(
            SchemaNode schema,
            JsonObject preserved,
            JsonObject recorded,
            JsonObject current,
            List<@Nullable JsonElement> unedited) {
        var names = new LinkedHashSet<>(preserved.keySet());
        names.addAll(recorded.keySet());
        var aligned = new JsonObject();
        for (String name : names) {
            JsonElement value = align(
                    schema.member(name),
                    preserved.get(name),
                    recorded.get(name),
                    current.get(name),
                    select(unedited, name));
            if (value != null) {
                aligned.add(name, value);
            }
        }
        return aligned;
    }

    private static List<@Nullable JsonElement> select(List<@Nullable JsonElement> objects, String name) {
        var members = new ArrayList<@Nullable JsonElement>();
        objects.forEach(each -> members.add(each instanceof JsonObject object ? object.get(name) : null));
        return members;
    }

    /** The entries of a list by their keys; empty for any other value. */
    private static JsonObject indexEntries(SchemaNode schema, @Nullable JsonElement value) {
        var index = new JsonObject();
        Map<String, JsonObject> entries =
                value instanceof JsonArray list && !schema.keys().isEmpty() ? Merge.byKey(schema.keys(), list) : null;
        if (entries != null) {
            entries.forEach(index::add);
        }
        return index;
    }
}
