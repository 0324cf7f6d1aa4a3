package io.operatorlib.conversion;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A three-way merge, which applies a client's changes to a partial view of an object to the whole object.
 *
 * <p><b>Flow.</b> Three values are traversed together: the whole object ({@code base}), the part that the client saw
 * ({@code shown}) and what the client wrote ({@code written}). All three are in the version of the whole object.
 *
 * <p><b>Guarantees.</b>
 *
 * <ul>
 *   <li>A field that the client wrote back unchanged keeps its value from {@code base}.
 *   <li>The client's changes, additions and deletions are applied.
 *   <li>A field that the client did not see is kept, even if the client changed its siblings or deleted all of them.
 *       The exception is a remainder that lacks a required member: then the enclosing object counts as deleted.
 *   <li>A list with keys in its schema is merged entry by entry. A deleted entry is removed with all its fields. An
 *       entry that the client did not see keeps its place after its predecessor. Any other list is atomic.
 * </ul>
 *
 * <p><b>Limits.</b> A list with a missing or duplicate key is atomic.
 */
final class Merge {
    /** Whether the entries of an atomic list are known to be in their former places. */
    private final boolean byPosition;

    private Merge(boolean byPosition) {
        this.byPosition = byPosition;
    }

    /** Returns the merged object. */
    static JsonObject objects(SchemaNode schema, JsonObject base, JsonObject shown, JsonObject written) {
        return new Merge(false).members(schema, base, shown, written);
    }

    /**
     * Merges a view that has regained preserved values. No client has replaced a list here, so each list keeps its hidden fields.
     *
     * @throws ConversionException if an atomic list with hidden fields has another length now
     */
    static JsonObject regained(SchemaNode schema, JsonObject base, JsonObject without, JsonObject with) {
        return new Merge(true).members(schema, base, without, with);
    }

    private @Nullable JsonElement values(
            SchemaNode schema, @Nullable JsonElement base, @Nullable JsonElement shown, @Nullable JsonElement written) {
        if (Json.equal(shown, written)) {
            return base == null ? null : base.deepCopy();
        }
        if (base instanceof JsonObject whole) {
            if (written == null) {
                return remainder(schema, whole, object(shown));
            }
            if (written instanceof JsonObject edited) {
                return members(schema, whole, object(shown), edited);
            }
        }
        if (base instanceof JsonArray whole && (written == null || written instanceof JsonArray)) {
            JsonArray merged = entries(schema, whole, array(shown), array(written));
            if (merged != null) {
                return merged.isEmpty() && written == null ? null : merged;
            }
            if (byPosition && shown != null && !Json.equal(base, shown)) {
                return positions(schema, whole, array(shown), array(written));
            }
        }
        return written == null ? null : written.deepCopy();
    }

    private JsonArray positions(SchemaNode schema, JsonArray base, JsonArray shown, JsonArray written) {
        if (base.size() != shown.size() || base.size() != written.size()) {
            throw new ConversionException("", "two versions have different entries in a list without keys");
        }
        var merged = new JsonArray();
        for (int i = 0; i < base.size(); i++) {
            merged.add(values(schema.entry(), base.get(i), shown.get(i), written.get(i)));
        }
        return merged;
    }

    private static JsonObject object(@Nullable JsonElement value) {
        return value instanceof JsonObject object ? object : new JsonObject();
    }

    private static JsonArray array(@Nullable JsonElement value) {
        return value instanceof JsonArray array ? array : new JsonArray();
    }

    private JsonObject members(SchemaNode schema, JsonObject base, JsonObject shown, JsonObject written) {
        var names = new LinkedHashSet<>(base.keySet());
        names.addAll(written.keySet());
        var merged = new JsonObject();
        for (String name : names) {
            JsonElement value = values(schema.member(name), base.get(name), shown.get(name), written.get(name));
            if (value != null) {
                merged.add(name, value);
            }
        }
        return merged;
    }

    /** The remainder of an object after the client has deleted all members that it saw. */
    private @Nullable JsonObject remainder(SchemaNode schema, JsonObject base, JsonObject shown) {
        JsonObject left = members(schema, base, shown, new JsonObject());
        boolean deleted = schema.required().stream().anyMatch(name -> base.has(name) && !left.has(name));
        return left.isEmpty() || deleted ? null : left;
    }

    /** Merges the entries of a list with keys. Returns null if the list is atomic. */
    private @Nullable JsonArray entries(SchemaNode schema, JsonArray base, JsonArray shown, JsonArray written) {
        List<String> keys = schema.keys();
        if (keys.isEmpty()) {
            return null;
        }
        var whole = byKey(keys, base);
        var seen = byKey(keys, shown);
        var edited = byKey(keys, written);
        if (whole == null || seen == null || edited == null) {
            return null;
        }
        var order = new ArrayList<>(edited.keySet());
        int place = 0;
        for (String key : whole.keySet()) {
            if (edited.containsKey(key)) {
                place = order.indexOf(key) + 1;
            } else if (!seen.containsKey(key)) {
                order.add(place++, key);
            }
        }
        var merged = new JsonArray();
        for (String key : order) {
            JsonObject entry = edited.get(key);
            JsonObject before = whole.get(key);
            merged.add(
                    entry == null || before == null
                            ? (entry == null ? object(before) : entry).deepCopy()
                            : members(schema.entry(), before, object(seen.get(key)), entry));
        }
        return merged;
    }

    /** A list's entries by their keys, in their order; null if a key is missing or duplicate. */
    static @Nullable Map<String, JsonObject> byKey(List<String> keys, JsonArray list) {
        var entries = new LinkedHashMap<String, JsonObject>();
        for (JsonElement entry : list) {
            if (!(entry instanceof JsonObject object)) {
                return null;
            }
            var key = new ArrayList<String>();
            for (String name : new TreeSet<>(keys)) {
                JsonElement value = Json.at(object, name);
                if (value == null) {
                    return null;
                }
                key.add(value.toString());
            }
            if (entries.put(String.join(",", key), object) != null) {
                return null;
            }
        }
        return entries;
    }
}
