package io.operatorlib.internal.yaml;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.SpecialCharacters;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Writes a JSON tree as YAML in block style. A string is unquoted only if no YAML parser could read it as another type.
 * Otherwise it is quoted as in JSON, with escapes for the characters that YAML forbids or takes for line breaks.
 */
public final class YamlWriter {
    private static final Pattern PLAIN =
            Pattern.compile("[A-Za-z][A-Za-z0-9_./-]*|[0-9]+(\\.[0-9]+){2,}|[1-9][0-9]*([KMGTPE]i|[hms])");

    /** Parsers look this far for the colon after a key, unless a question mark announces it. */
    private static final int LONGEST_SIMPLE_KEY = 1000;

    // YAML 1.1 reads these as a boolean or as null
    private static final Set<String> RESERVED = Set.of("y", "n", "yes", "no", "true", "false", "on", "off", "null");

    private YamlWriter() {}

    /** One document. */
    public static String of(JsonObject tree) {
        if (tree.isEmpty()) {
            return "{}\n";
        }
        var out = new StringBuilder();
        members(out, tree, "");
        return out.toString();
    }

    private static void members(StringBuilder out, JsonObject object, String indent) {
        for (var member : object.entrySet()) {
            String key = text(member.getKey());
            out.append(indent)
                    .append(key.length() > LONGEST_SIMPLE_KEY ? "? " + key + "\n" + indent : key)
                    .append(':');
            value(out, member.getValue(), indent);
        }
    }

    private static void value(StringBuilder out, JsonElement value, String indent) {
        if (value instanceof JsonObject object && !object.isEmpty()) {
            out.append('\n');
            members(out, object, indent + "  ");
        } else if (value instanceof JsonArray array && !array.isEmpty()) {
            out.append('\n');
            array.forEach(element -> element(out, element, indent));
        } else {
            out.append(' ').append(scalar(value)).append('\n');
        }
    }

    private static void element(StringBuilder out, JsonElement element, String indent) {
        out.append(indent).append('-');
        if (element instanceof JsonObject object && !object.isEmpty()) {
            var inner = new StringBuilder();
            members(inner, object, indent + "  ");
            // the first member goes on the line of the dash
            out.append(' ').append(inner.substring(indent.length() + 2));
        } else {
            value(out, element, indent + "  ");
        }
    }

    private static String scalar(JsonElement value) {
        return value instanceof JsonPrimitive primitive && primitive.isString()
                ? text(primitive.getAsString())
                : value.toString(); // numbers, booleans, null, {} and []
    }

    /** A string as it stands in a document, in block or flow style. */
    public static String text(String text) {
        if (PLAIN.matcher(text).matches() && !RESERVED.contains(text.toLowerCase(Locale.ROOT))) {
            return text;
        }
        var quoted = new StringBuilder();
        new JsonPrimitive(text).toString().codePoints().forEach(point -> {
            boolean forbidden =
                    SpecialCharacters.isUnsafeInYaml(point) || Character.getType(point) == Character.SURROGATE;
            quoted.append(forbidden ? String.format("\\u%04x", point) : Character.toString(point));
        });
        return quoted.toString();
    }
}
