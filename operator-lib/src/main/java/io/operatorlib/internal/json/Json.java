package io.operatorlib.internal.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Pure functions on JSON trees. They never change their arguments. */
public final class Json {
    private Json() {}

    /**
     * Reads one JSON object. What lies far below the limit of {@link Nesting} is left out.
     *
     * @throws CodecException if the text is anything else
     */
    public static JsonObject parse(String text) {
        try {
            if (Nesting.parse(text) instanceof JsonObject object) {
                return object;
            }
        } catch (JsonParseException e) {
            throw new CodecException("", "malformed JSON: " + e.getMessage(), e);
        }
        throw new CodecException("", "not a JSON object");
    }

    /** The value at a path of member names; null if there is none, or if it is the JSON null. */
    public static @Nullable JsonElement at(JsonElement root, String... path) {
        JsonElement here = root;
        for (String name : path) {
            if (!(here instanceof JsonObject object)) {
                return null;
            }
            here = object.get(name);
        }
        return here == null || here.isJsonNull() ? null : here;
    }

    /** The string at a path; empty if there is none. */
    public static String text(JsonElement root, String... path) {
        return at(root, path) instanceof JsonPrimitive primitive ? primitive.getAsString() : "";
    }

    /** The integer at a path; the default if there is none. */
    public static long number(long fallback, JsonElement root, String... path) {
        return at(root, path) instanceof JsonPrimitive primitive && primitive.isNumber()
                ? primitive.getAsLong()
                : fallback;
    }

    /** The boolean at a path; false if there is none. */
    public static boolean flag(JsonElement root, String... path) {
        return at(root, path) instanceof JsonPrimitive primitive && primitive.isBoolean() && primitive.getAsBoolean();
    }

    /** The object at a path; an empty one if there is none. */
    public static JsonObject object(JsonElement root, String... path) {
        return at(root, path) instanceof JsonObject object ? object : new JsonObject();
    }

    /** The elements of the array at a path; none if there is no array. */
    public static List<JsonElement> list(JsonElement root, String... path) {
        return at(root, path) instanceof JsonArray array ? List.copyOf(array.asList()) : List.of();
    }

    /** The objects in the array at a path. */
    public static List<JsonObject> objects(JsonElement root, String... path) {
        if (!(at(root, path) instanceof JsonArray array)) {
            return List.of();
        }
        var objects = new ArrayList<JsonObject>(array.size());
        for (JsonElement element : array) {
            if (element instanceof JsonObject object) {
                objects.add(object);
            }
        }
        return Collections.unmodifiableList(objects);
    }

    /** The namespace and name of a Kubernetes object. */
    public static ResourceKey key(JsonObject object) {
        return new ResourceKey(text(object, "metadata", "namespace"), text(object, "metadata", "name"));
    }

    /** The UID of a Kubernetes object; empty if it has none yet. */
    public static String uid(JsonObject object) {
        return text(object, "metadata", "uid");
    }

    /** The resource version of a Kubernetes object; empty if it has none yet. */
    public static String resourceVersion(JsonObject object) {
        return text(object, "metadata", "resourceVersion");
    }

    /** Tells whether a Kubernetes object is being deleted. */
    public static boolean deleting(JsonObject object) {
        return !text(object, "metadata", "deletionTimestamp").isEmpty();
    }

    /** A copy of an object with one member added or replaced. */
    public static JsonObject with(JsonObject object, String name, JsonElement value) {
        JsonObject copy = object.deepCopy();
        copy.add(name, value);
        return copy;
    }

    /** The result of applying a merge patch (RFC 7396) to a value. */
    public static JsonElement merged(@Nullable JsonElement target, JsonElement patch) {
        if (!(patch instanceof JsonObject changes)) {
            return patch.deepCopy();
        }
        JsonObject result = target instanceof JsonObject object ? object.deepCopy() : new JsonObject();
        for (var change : changes.entrySet()) {
            if (change.getValue().isJsonNull()) {
                result.remove(change.getKey());
            } else {
                result.add(change.getKey(), merged(result.get(change.getKey()), change.getValue()));
            }
        }
        return result;
    }

    /**
     * The merge patch (RFC 7396) that turns one object into another; empty if they are equal. A member that is null in
     * the goal is removed, because a merge patch cannot set a null.
     */
    public static JsonObject diff(JsonObject from, JsonObject goal) {
        var patch = new JsonObject();
        for (var member : from.entrySet()) {
            if (at(goal, member.getKey()) == null && !member.getValue().isJsonNull()) {
                patch.add(member.getKey(), JsonNull.INSTANCE);
            }
        }
        for (var member : goal.entrySet()) {
            JsonElement before = from.get(member.getKey());
            JsonElement after = member.getValue();
            if (after.isJsonNull()) {
                continue;
            }
            if (before instanceof JsonObject b && after instanceof JsonObject a) {
                JsonObject inner = diff(b, a);
                if (!inner.isEmpty()) {
                    patch.add(member.getKey(), inner);
                }
            } else if (before == null || !equal(before, after)) {
                patch.add(member.getKey(), after.deepCopy());
            }
        }
        return patch;
    }

    /** Tells whether two values are equal. The order of members does not matter, and numbers are compared by value. */
    @SuppressWarnings("ReferenceEquality") // a tree that is compared with itself needs no walk
    public static boolean equal(@Nullable JsonElement a, @Nullable JsonElement b) {
        if (a == b || a == null || b == null) {
            return a == b;
        }
        if (a instanceof JsonObject x && b instanceof JsonObject y) {
            if (x.size() != y.size()) {
                return false;
            }
            for (var member : x.entrySet()) {
                if (!equal(member.getValue(), y.get(member.getKey()))) {
                    return false;
                }
            }
            return true;
        }
        if (a instanceof JsonArray x && b instanceof JsonArray y) {
            if (x.size() != y.size()) {
                return false;
            }
            for (int i = 0; i < x.size(); i++) {
                if (!equal(x.get(i), y.get(i))) {
                    return false;
                }
            }
            return true;
        }
        if (a instanceof JsonPrimitive x && b instanceof JsonPrimitive y && x.isNumber() && y.isNumber()) {
            return x.getAsBigDecimal().compareTo(y.getAsBigDecimal()) == 0;
        }
        return a.equals(b);
    }

    /** Tells whether an object anywhere in a value has a member that is null. */
    public static boolean hasNull(JsonElement json) {
        if (json instanceof JsonObject object) {
            for (JsonElement member : object.asMap().values()) {
                if (member.isJsonNull() || hasNull(member)) {
                    return true;
                }
            }
        }
        return json instanceof JsonArray list && list.asList().stream().anyMatch(Json::hasNull);
    }

    /** An array of strings. */
    public static JsonArray array(Iterable<String> texts) {
        var array = new JsonArray();
        StreamSupport.stream(texts.spliterator(), false).forEach(array::add);
        return array;
    }
}
