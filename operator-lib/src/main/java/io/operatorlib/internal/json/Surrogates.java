package io.operatorlib.internal.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Finds lone surrogates. Java stores a character such as an emoji as two surrogates, and {@code substring} can part them. UTF-8 has no
 * form for one alone, so it would become a question mark on its way to a server.
 */
public final class Surrogates {
    /** What is wrong with a field that {@link #findLone} has returned. */
    public static final String PROBLEM =
            "has half of a character (a lone surrogate), which UTF-8 cannot encode: cut texts only between code points";

    private Surrogates() {}

    /** The path of the first key or text with a lone surrogate, such as {@code spec.args[2]}, after the given path of the tree. */
    public static Optional<String> findLone(String root, JsonElement tree) {
        return findLone(tree)
                .map(path -> escapeLone(root.isEmpty() && path.startsWith(".") ? path.substring(1) : root + path));
    }

    private static Optional<String> findLone(JsonElement value) {
        if (value instanceof JsonObject object) {
            for (var member : object.entrySet()) {
                Optional<String> below = hasLone(member.getKey()) ? Optional.of("") : findLone(member.getValue());
                if (below.isPresent()) {
                    return Optional.of("." + member.getKey() + below.get());
                }
            }
        } else if (value instanceof JsonArray array) {
            for (int i = 0; i < array.size(); i++) {
                Optional<String> below = findLone(array.get(i));
                if (below.isPresent()) {
                    return Optional.of("[" + i + "]" + below.get());
                }
            }
        } else if (value instanceof JsonPrimitive primitive && hasLone(primitive.getAsString())) {
            return Optional.of("");
        }
        return Optional.empty();
    }

    /** The text of a message, with a backslash, a {@code u} and four digits for each lone surrogate. */
    public static String escapeLone(String text) {
        if (!hasLone(text)) {
            return text;
        }
        var escaped = new StringBuilder();
        text.codePoints()
                .forEach(point -> escaped.append(
                        isSurrogate(point)
                                ? "\\u" + HexFormat.of().toHexDigits((char) point)
                                : Character.toString(point)));
        return escaped.toString();
    }

    private static boolean hasLone(String text) {
        return text.codePoints().anyMatch(Surrogates::isSurrogate);
    }

    private static boolean isSurrogate(int point) {
        return point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
    }
}
