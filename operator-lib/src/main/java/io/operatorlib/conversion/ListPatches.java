package io.operatorlib.conversion;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a round trip removes from lists without keys. Such a list is one value, so its hidden fields return only if a client has
 * left it unchanged. A checksum tells that as well as a copy of the list does.
 *
 * <p><b>Format.</b> {@code {"<checksum>": {"3": {"folder": ["f"]}}}} sets the folder of the fourth entry. The checksum is the SHA-256
 * of the list's path and of its round trip. In a patch, an object descends by name or index, {@code [value]} sets a value,
 * {@code []} removes a member, and {@code "+3"} has the entries to insert before an index.
 */
record ListPatches(JsonObject json) {
    /** Finds the patches, and replaces each of their lists in {@code body} by its round trip. */
    static ListPatches extract(SchemaNode schema, JsonObject body, JsonObject back) {
        var returned = new JsonObject();
        replaceLists(schema, back.deepCopy(), "", (path, list) -> {
            returned.add(path, list);
            return list;
        });
        var patches = new JsonObject();
        replaceLists(schema, body, "", (path, list) -> {
            if (returned.get(path) instanceof JsonArray other && !Json.equal(list, other)) {
                patches.add(checksum(path, other), diff(other, list));
                return other;
            }
            return list;
        });
        return new ListPatches(patches);
    }

    /** A body in which each unchanged list has its hidden fields again. */
    JsonObject restore(SchemaNode schema, JsonObject body) {
        if (json.isEmpty()) {
            return body;
        }
        JsonObject whole = body.deepCopy();
        replaceLists(
                schema,
                whole,
                "",
                (path, list) -> apply(json.get(checksum(path, list)), list) instanceof JsonArray all ? all : list);
        return whole;
    }

    private static void replaceLists(
            SchemaNode schema, JsonObject object, String path, BiFunction<String, JsonArray, JsonArray> change) {
        for (var member : object.entrySet()) {
            SchemaNode inner = schema.member(member.getKey());
            String at = path + new JsonPrimitive(member.getKey());
            if (member.getValue() instanceof JsonObject part) {
                replaceLists(inner, part, at, change);
            } else if (member.getValue() instanceof JsonArray list) {
                Map<String, JsonObject> entries = inner.keys().isEmpty() ? null : Merge.byKey(inner.keys(), list);
                if (entries == null) {
                    member.setValue(change.apply(at, list));
                } else {
                    entries.forEach((key, entry) -> replaceLists(inner.entry(), entry, at + "[" + key + "]", change));
                }
            }
        }
    }

    static JsonElement diff(@Nullable JsonElement from, @Nullable JsonElement to) {
        if (from instanceof JsonObject before && to instanceof JsonObject after) {
            var patch = new JsonObject();
            Sets.union(before.keySet(), after.keySet()).stream()
                    .filter(name -> !Json.equal(before.get(name), after.get(name)))
                    .forEach(name -> patch.add(name, diff(before.get(name), after.get(name))));
            return patch;
        }
        if (from instanceof JsonArray before && to instanceof JsonArray after && before.size() <= after.size()) {
            return diffEntries(before, after);
        }
        var replacement = new JsonArray();
        if (to != null) {
            replacement.add(to);
        }
        return replacement;
    }

    /** Any pairing of the entries gives a correct patch. Pairing similar ones gives a short one. */
    private static JsonObject diffEntries(JsonArray before, JsonArray after) {
        var patch = new JsonObject();
        int index = 0;
        int hidden = after.size() - before.size();
        for (JsonElement entry : after) {
            if (hidden > 0 && (index == before.size() || !isSimilar(before.get(index), entry))) {
                patch.asMap()
                        .computeIfAbsent("+" + index, _ -> new JsonArray())
                        .getAsJsonArray()
                        .add(entry);
                hidden--;
            } else {
                if (!Json.equal(before.get(index), entry)) {
                    patch.add(String.valueOf(index), diff(before.get(index), entry));
                }
                index++;
            }
        }
        return patch;
    }

    private static boolean isSimilar(JsonElement before, JsonElement after) {
        return Json.equal(before, after)
                || 2 * diff(before, after).toString().length()
                        < after.toString().length();
    }

    /** Changes the value in place where it can. A patch that does not fit, which another client wrote, changes nothing. */
    static @Nullable JsonElement apply(@Nullable JsonElement patch, @Nullable JsonElement value) {
        if (patch instanceof JsonArray replacement) {
            return replacement.isEmpty() ? null : replacement.get(0).deepCopy();
        }
        if (patch instanceof JsonObject parts && value instanceof JsonObject object) {
            parts.asMap().forEach((name, part) -> object.asMap().compute(name, (_, old) -> apply(part, old)));
        } else if (patch instanceof JsonObject parts && value instanceof JsonArray list) {
            var all = new JsonArray();
            for (int i = 0; i <= list.size(); i++) {
                Json.list(parts, "+" + i).forEach(all::add);
                JsonElement entry = i < list.size() ? apply(parts.get(String.valueOf(i)), list.get(i)) : null;
                if (entry != null) {
                    all.add(entry);
                }
            }
            return all;
        }
        return value;
    }

    static String checksum(String path, JsonElement value) {
        return Hashing.sha256()
                .hashString(path + normalize(value), StandardCharsets.UTF_8)
                .toString();
    }

    /** The API server sorts members, and writes {@code 1.0} as {@code 1}. */
    private static String normalize(JsonElement value) {
        if (value instanceof JsonObject object) {
            return object.keySet().stream()
                    .sorted()
                    .map(name -> new JsonPrimitive(name) + ":" + normalize(object.get(name)))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof JsonArray list) {
            return list.asList().stream().map(ListPatches::normalize).collect(Collectors.joining(",", "[", "]"));
        }
        return value instanceof JsonPrimitive number && number.isNumber()
                ? number.getAsBigDecimal().stripTrailingZeros().toString()
                : value.toString();
    }
}
