package io.operatorlib.testing.internal.state;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import java.util.regex.Pattern;

/**
 * Identifies an object across runs.
 *
 * @param name with {@code *} for a random part
 * @param index tells objects with the same such name apart, from 1
 */
public record ObjectId(String group, String kind, String namespace, String name, int index) {
    static final Pattern UID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Kubernetes makes random suffixes of these characters. */
    private static final Pattern SUFFIX = Pattern.compile("(?<=-)[bcdfghjklmnpqrstvwxz2456789]{5}$");

    public static ObjectId of(JsonObject object) {
        ResourceKey key = Json.key(object);
        return new ObjectId(
                Json.text(object, "apiVersion").replaceFirst("/?[^/]*$", ""),
                Json.text(object, "kind"),
                key.namespace(),
                key.name(),
                1);
    }

    /** The name with {@code *} for a UUID and for a suffix of Kubernetes. */
    public static String namePattern(String name) {
        return SUFFIX.matcher(UID.matcher(name).replaceAll("*")).replaceAll("*");
    }

    /** The ID with {@code *} for the part of the name that is evidently random. */
    public static ObjectId patternOf(JsonObject object) {
        ObjectId id = of(object);
        String prefix = Json.text(object, "metadata", "generateName");
        return id.with(namePattern(prefix.isEmpty() ? id.name() : prefix + "*"), 1);
    }

    ObjectId with(String otherName, int otherIndex) {
        return new ObjectId(group, kind, namespace, otherName, otherIndex);
    }

    @Override
    public String toString() {
        return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name + (index == 1 ? "" : " #" + index);
    }
}
