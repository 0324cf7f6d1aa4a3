package io.operatorlib.internal.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * The characters that a Java string can have, but that do not reach a server as they are.
 *
 * <ul>
 *   <li>A <em>lone surrogate</em>. Java stores a character such as an emoji as two surrogates, and {@code substring} can part them.
 *       UTF-8 has no form for one alone, so it would become a question mark.
 *   <li>A character that is <em>unsafe in YAML</em>. JSON needs no escape for it, but a YAML parser refuses it, or takes it for a line
 *       break, as with U+0085.
 * </ul>
 */
public final class SpecialCharacters {
    /** What is wrong with a field that {@link #findLoneSurrogate} has returned. */
    public static final String LONE_SURROGATE =
            "has half of a character (a lone surrogate), which UTF-8 cannot encode: cut texts only between code points";

    private SpecialCharacters() {}

    /** The characters below U+0020, and U+2028 and U+2029, are not among these, because writers of JSON escape them. */
    public static boolean isUnsafeInYaml(int point) {
        return (point >= 0x7f && point <= 0x9f) || point == 0xfeff || point == 0xfffe || point == 0xffff;
    }

    /** The path of the first key or text with a lone surrogate, such as {@code spec.args[2]}, after the given path of the tree. */
    public static Optional<String> findLoneSurrogate(String root, JsonElement tree) {
        return find(tree, SpecialCharacters::isSurrogate).map(path -> join(root, path));
    }

    /** The path of the first key or text with a character that is unsafe in YAML. */
    public static Optional<String> findUnsafeInYaml(JsonElement tree) {
        return find(tree, SpecialCharacters::isUnsafeInYaml).map(path -> join("", path));
    }

    private static String join(String root, String path) {
        return escapeLoneSurrogates(root.isEmpty() && path.startsWith(".") ? path.substring(1) : root + path);
    }

    private static Optional<String> find(JsonElement value, IntPredicate special) {
        if (value instanceof JsonObject object) {
            for (var member : object.entrySet()) {
                Optional<String> below = member.getKey().codePoints().anyMatch(special)
                        ? Optional.of("")
                        : find(member.getValue(), special);
                if (below.isPresent()) {
                    return Optional.of("." + member.getKey() + below.get());
                }
            }
        } else if (value instanceof JsonArray array) {
            for (int i = 0; i < array.size(); i++) {
                Optional<String> below = find(array.get(i), special);
                if (below.isPresent()) {
                    return Optional.of("[" + i + "]" + below.get());
                }
            }
        } else if (value instanceof JsonPrimitive primitive
                && primitive.getAsString().codePoints().anyMatch(special)) {
            return Optional.of("");
        }
        return Optional.empty();
    }

    /** The text of a message, with a backslash, a {@code u} and four digits for each lone surrogate. */
    public static String escapeLoneSurrogates(String text) {
        if (text.codePoints().noneMatch(SpecialCharacters::isSurrogate)) {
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

    private static boolean isSurrogate(int point) {
        return point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
    }
}
