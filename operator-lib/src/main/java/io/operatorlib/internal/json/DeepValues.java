package io.operatorlib.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * An object whose values below the limit of {@link Nesting} are set aside as text, so that it can be changed without losing them.
 * A conversion needs that: the API server fails a whole list if one object is not converted, and stores what the conversion returns.
 *
 * <p><b>Flow.</b> A string takes the place of each object or list below the limit → the caller works on the tree → {@link #restore}
 * puts the text back wherever that string is, also inside JSON that has itself become a string.
 *
 * <p><b>Guarantees.</b> Equal values get equal placeholders. A placeholder is at least as long as its value is in an annotation, so an
 * annotation that has room for the one has room for the other.
 */
public final class DeepValues {
    private static final String PREFIX = "operatorlib-deep-";

    /** 128 bits of SHA-256. */
    private static final int DIGITS = 32;

    private final String prefix;
    private final Map<String, String> byHash = new HashMap<>();
    private final JsonObject tree;
    private final Set<String> required;

    private DeepValues(String text, int around) {
        // a user's string must not pass for a placeholder, and no text contains its own hash
        this.prefix = text.contains(PREFIX) ? PREFIX + hash(text) + "-" : PREFIX;
        this.tree = Json.parse(setAside(text, around));
        this.required = Set.copyOf(byHash.keySet());
    }

    /**
     * Reads one object.
     *
     * @throws CodecException if the text is anything else
     */
    public static DeepValues inObject(String text) {
        return new DeepValues(text, 0);
    }

    /**
     * Reads an AdmissionReview. Its objects are still too deep afterwards, but unlike those of {@link Json#parse}, they are equal only
     * if all their values are.
     *
     * @throws CodecException if the text is no JSON object
     */
    public static DeepValues inReview(String text) {
        return new DeepValues(text, 3); // the review, its request, and one level beyond the limit
    }

    /** The tree with the placeholders. It belongs to the caller. */
    public JsonObject tree() {
        return tree;
    }

    /** Also sets aside the deep values of an annotation that has a JSON object with objects as its members. */
    public void includeAnnotation(String name) {
        JsonObject annotations = Json.object(tree, "metadata", "annotations");
        String text = Json.text(annotations, name);
        if (Nesting.isTooDeep(text)) {
            annotations.addProperty(name, setAside(text, 1));
        }
    }

    /** @param around the levels that do not count */
    private String setAside(String text, int around) {
        if (!Nesting.isTooDeep(text)) {
            return text;
        }
        int deepest = Nesting.DEEPEST + around;
        var levels = new Levels();
        var shallow = new StringBuilder(text.length());
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            int step = levels.take(text.charAt(i));
            if (step > 0 && levels.open() == deepest + 1) {
                shallow.append(text, from, i);
                from = i;
            } else if (step < 0 && levels.open() == deepest) {
                String value = text.substring(from, i + 1);
                String hash = hash(value);
                byHash.put(hash, value);
                shallow.append('"').append(pad(hash, value)).append('"');
                from = i + 1;
            }
        }
        return shallow.append(text, from, text.length()).toString();
    }

    private String pad(String hash, String value) {
        return prefix + hash + "_".repeat(Math.max(0, escape(value).getBytes(UTF_8).length - DIGITS));
    }

    private static String hash(String text) {
        return Hashing.sha256().hashString(text, UTF_8).toString().substring(0, DIGITS);
    }

    private static String escape(String text) {
        String quoted = new JsonPrimitive(text).toString();
        return quoted.substring(1, quoted.length() - 1);
    }

    /**
     * The text of a tree that was made from {@link #tree}, with the whole values.
     *
     * @throws CodecException if a placeholder was changed or lost, so that the result would lack a value
     */
    public String restore(JsonObject result) {
        String text = result.toString();
        if (byHash.isEmpty()) {
            return text;
        }
        var missing = new HashSet<>(required);
        var whole = new StringBuilder(text.length());
        int from = 0;
        for (int at = text.indexOf(prefix); at >= 0; at = text.indexOf(prefix, at + 1)) {
            String hash = text.substring(at + prefix.length(), Math.min(text.length(), at + prefix.length() + DIGITS));
            String value = byHash.get(hash);
            if (value == null) {
                continue; // a user's text
            }
            int start = at - 1;
            while (start > from && text.charAt(start - 1) == '\\') {
                start--;
            }
            String quote = text.substring(start, at);
            String placeholder = quote + pad(hash, value) + quote;
            if (!quote.endsWith("\"") || !text.startsWith(placeholder, start)) {
                throw lost();
            }
            // each string around the placeholder has doubled the length of its quotation marks
            for (int length = 1; length < quote.length(); length *= 2) {
                value = escape(value);
            }
            whole.append(text, from, start).append(value);
            from = start + placeholder.length();
            missing.remove(hash);
        }
        if (!missing.isEmpty()) {
            throw lost();
        }
        return whole.append(text, from, text.length()).toString();
    }

    private static CodecException lost() {
        return new CodecException(
                "",
                "a value nests more than " + Nesting.DEEPEST + " levels deep, and the converter does not pass it on as"
                        + " it is: flatten this value in the stored version, or remove it");
    }
}
