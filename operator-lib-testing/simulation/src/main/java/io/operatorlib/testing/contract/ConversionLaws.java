package io.operatorlib.testing.contract;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.conversion.ConversionException;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The laws that every conversion between two versions must obey. Each law is a function that describes how an object violates
 * it, if it does.
 *
 * @param annotation the annotation that preserves the fields that the other version cannot express
 */
record ConversionLaws(To convert, String annotation) {
    /** The beginning of the violation by an object that the conversion refuses. */
    static final String NOT_CONVERTED = "the object cannot be converted: ";

    /** The conversion to test. */
    @FunctionalInterface
    interface To {
        String version(String object, String version);
    }

    private JsonObject to(JsonObject object, String version) {
        return Json.parse(convert.version(object.toString(), version));
    }

    /** Checks a law. A conversion that throws violates it. */
    static Optional<String> broken(Function<JsonObject, Optional<String>> law, JsonObject object) {
        try {
            return law.apply(object);
        } catch (ConversionException e) {
            return Optional.of(NOT_CONVERTED + e.getMessage());
        } catch (RuntimeException e) {
            return Optional.of("the conversion throws " + e);
        }
    }

    /** An object does not change on the way to the other version and back, and its metadata never changes. */
    Optional<String> survives(JsonObject object, String own, String other) {
        JsonObject there = to(object, other);
        JsonElement metadata = unkept(there).get("metadata");
        if (!Json.equal(metadata, unkept(object).get("metadata"))) {
            return Optional.of("the conversion changes metadata other than the annotation " + annotation + ": "
                    + difference("metadata", object.get("metadata"), there.get("metadata")));
        }
        String version = Json.text(there, "apiVersion");
        if (!version.endsWith("/" + other) || !Json.text(there, "kind").equals(Json.text(object, "kind"))) {
            return Optional.of("the conversion to " + other + " returned: " + version + " " + Json.text(there, "kind"));
        }
        JsonObject back = to(there, own);
        return Json.equal(back, object)
                ? Optional.empty()
                : Optional.of("the object is not the same after a conversion to " + other + " and back: "
                        + difference("", object, back));
    }

    /** An object that lacks fields, even required ones, is converted and comes back unchanged. */
    Optional<String> survivesIncomplete(JsonObject object, String own, String other) {
        return broken(it -> survives(it, own, other), object)
                .map(violation ->
                        violation + ". A server-side apply has such incomplete objects converted: the functions"
                                + " must accept any value that the schema allows, and untyped ones any absent field");
    }

    /** The other version expresses every field that is not declared as inexpressible. */
    Optional<String> isExpressed(JsonObject object, String own, String other, Set<String> inexpressible) {
        return undeclared(object, own, other, inexpressible)
                .findFirst()
                .map(field -> other + " cannot express a field of " + own
                        + " (if that is intended, return it from inexpressible()): " + field + " of " + own + " in "
                        + other);
    }

    /** The paths of an object that violate {@link #isExpressed}. */
    Stream<String> undeclared(JsonObject object, String own, String other, Set<String> inexpressible) {
        JsonObject back = to(unkept(to(object, other)), own);
        return missing("", body(object), body(back))
                .filter(path -> !path.contains(RandomObjects.UNKNOWN_FIELD))
                .filter(path ->
                        inexpressible.stream().noneMatch(known -> under(path, known, " of " + own + " in " + other)));
    }

    private static boolean under(String path, String known, String suffix) {
        if (!known.endsWith(suffix)) {
            return false;
        }
        String field = known.substring(0, known.length() - suffix.length());
        return path.equals(field) || path.startsWith(field + ".") || path.startsWith(field + "[]");
    }

    /** The paths, without list indices, of the fields that are missing or different after the conversion. */
    private static Stream<String> missing(String path, JsonElement was, @Nullable JsonElement is) {
        if (Json.equal(was, is) || (is == null && isEmpty(was))) {
            return Stream.empty();
        }
        if (was instanceof JsonObject a && (is == null || is instanceof JsonObject)) {
            return a.entrySet().stream()
                    .flatMap(member -> missing(
                            path.isEmpty() ? member.getKey() : path + "." + member.getKey(),
                            member.getValue(),
                            is == null ? null : ((JsonObject) is).get(member.getKey())));
        }
        if (was instanceof JsonArray a && is instanceof JsonArray b && a.size() == b.size()) {
            return IntStream.range(0, a.size()).boxed().flatMap(at -> missing(path + "[]", a.get(at), b.get(at)));
        }
        return Stream.of(path);
    }

    /** Whether a value is an empty object or list, which means the same as no value. */
    private static boolean isEmpty(JsonElement value) {
        return (value instanceof JsonObject object && object.isEmpty())
                || (value instanceof JsonArray array && array.isEmpty());
    }

    /**
     * After an edit through an old version, its client reads what it wrote, and the fields that it cannot see are preserved.
     * Fields that the hub cannot express are not compared.
     */
    Optional<String> survivesAnEdit(
            JsonObject hubObject, String hub, String spoke, Set<String> inexpressible, long seed) {
        JsonObject shown = to(hubObject, spoke);
        JsonObject edited = RandomEdits.edited(shown, new SplittableRandom(seed));
        JsonObject after;
        try {
            after = to(edited, hub);
        } catch (ConversionException _) {
            return Optional.empty(); // the conversion rejected the edit, and the client gets the error
        }
        JsonObject read = to(after, spoke);
        // an empty object that has only invisible fields means the same as none
        JsonElement wrote = withoutEmpty(body(edited));
        JsonElement reads = withoutEmpty(body(read));
        boolean otherwise = Stream.concat(missing("", wrote, reads), missing("", reads, wrote))
                .anyMatch(path ->
                        inexpressible.stream().noneMatch(known -> under(path, known, " of " + spoke + " in " + hub)));
        if (otherwise) {
            return Optional.of(
                    "a client of " + spoke + " does not read what it wrote: " + difference("", wrote, reads));
        }
        JsonObject seen = to(unkept(shown), hub);
        JsonObject wanted = to(unkept(edited), hub);
        return lost("", body(hubObject), body(seen), body(wanted), body(after))
                .map(field -> "an edit through " + spoke + " removed a field that it cannot see: " + field);
    }

    /** The path of a field that the client could not see, whose object it did not remove, and which is missing now. */
    private static Optional<String> lost(
            String path, JsonObject whole, JsonObject seen, JsonObject wanted, JsonObject after) {
        for (var member : whole.entrySet()) {
            String name = member.getKey();
            JsonElement here = member.getValue();
            if (!seen.has(name) && !wanted.has(name) && !Json.equal(here, after.get(name))) {
                return Optional.of(path + "." + name);
            }
            if (here instanceof JsonObject inner
                    && seen.get(name) instanceof JsonObject innerSeen
                    && wanted.get(name) instanceof JsonObject innerWanted
                    && after.get(name) instanceof JsonObject innerAfter) {
                Optional<String> found = lost(path + "." + name, inner, innerSeen, innerWanted, innerAfter);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static JsonElement withoutEmpty(JsonElement value) {
        if (value instanceof JsonObject object) {
            var some = new JsonObject();
            for (var member : object.entrySet()) {
                JsonElement inner = withoutEmpty(member.getValue());
                if (!isEmpty(inner)) {
                    some.add(member.getKey(), inner);
                }
            }
            return some;
        }
        if (value instanceof JsonArray array) {
            var all = new JsonArray();
            array.forEach(entry -> all.add(withoutEmpty(entry)));
            return all;
        }
        return value;
    }

    private static JsonObject body(JsonObject object) {
        JsonObject body = object.deepCopy();
        List.of("apiVersion", "kind", "metadata").forEach(body::remove);
        return body;
    }

    private JsonObject unkept(JsonObject object) {
        JsonObject copy = object.deepCopy();
        JsonObject annotations = Json.object(copy, "metadata", "annotations");
        if (annotations.remove(annotation) != null && annotations.isEmpty()) {
            copy.getAsJsonObject("metadata").remove("annotations");
        }
        return copy;
    }

    /** The first path at which two values differ, with both values. */
    static String difference(String path, @Nullable JsonElement was, @Nullable JsonElement is) {
        if (was instanceof JsonObject a && is instanceof JsonObject b) {
            var names = new ArrayList<>(a.keySet());
            b.keySet().stream().filter(name -> !a.has(name)).forEach(names::add);
            for (String name : names) {
                if (!Json.equal(a.get(name), b.get(name))) {
                    return difference(path.isEmpty() ? name : path + "." + name, a.get(name), b.get(name));
                }
            }
        }
        if (was instanceof JsonArray a && is instanceof JsonArray b && a.size() == b.size()) {
            for (int i = 0; i < a.size(); i++) {
                if (!Json.equal(a.get(i), b.get(i))) {
                    return difference(path + "[" + i + "]", a.get(i), b.get(i));
                }
            }
        }
        return path + " was " + shown(was) + " and is " + shown(is) + " now";
    }

    private static String shown(@Nullable JsonElement value) {
        return value == null ? "unset" : value.toString();
    }
}
