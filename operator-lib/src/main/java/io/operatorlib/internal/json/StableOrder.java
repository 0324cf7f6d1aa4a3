package io.operatorlib.internal.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeMap;

/**
 * Gives sets and maps the same order in every JVM. {@code Set.of} and {@code Map.of} are shuffled at each start, and the
 * hash code of an enum constant changes, too. A child that is made of them would change with each restart of the operator.
 *
 * <p>An order that is stable already is kept, because sorting it would change the children of running operators.
 */
public final class StableOrder {
    private StableOrder() {}

    /** The JSON form of a value, sorted if the value is a set or a map without a stable order. */
    public static JsonElement of(Object value, JsonElement json) {
        return lacking(value) ? sorted(json) : json;
    }

    static boolean lacking(Object value) {
        Set<?> keys = value instanceof Map<?, ?> map ? map.keySet() : value instanceof Set<?> set ? set : Set.of();
        if (keys.size() < 2
                || value instanceof EnumSet
                || value instanceof EnumMap
                || !value.getClass().getName().startsWith("java.util.")
                || keys.spliterator().hasCharacteristics(Spliterator.ORDERED)) {
            return false;
        }
        boolean byHashCode = value instanceof HashSet || value instanceof HashMap;
        return !byHashCode || !keys.stream().allMatch(key -> key instanceof String || key instanceof Number);
    }

    static JsonElement sorted(JsonElement json) {
        if (json instanceof JsonObject object) {
            var sorted = new JsonObject();
            new TreeMap<>(object.asMap()).forEach(sorted::add);
            return sorted;
        }
        var sorted = new JsonArray();
        json.getAsJsonArray().asList().stream()
                .sorted(Comparator.comparing(JsonElement::toString))
                .forEach(sorted::add);
        return sorted;
    }
}
