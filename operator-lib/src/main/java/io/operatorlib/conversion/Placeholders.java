package io.operatorlib.conversion;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.SchemaObjections;
import io.operatorlib.internal.schema.TypeSchemas;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Values that stand in for the absent fields of an incomplete object while a typed function converts it. */
final class Placeholders {
    /** Texts that the usual patterns, and the usual parsers in a conversion function, accept. */
    static final List<String> TEXTS =
            List.of("1", "a", "1.0.0", "a:1", "a/a", "https://a.example", "1s", "1Gi", "v1", "A");

    private static final Map<String, String> FORMATS = Map.of(
            "date-time", "2001-01-01T00:00:00Z",
            "date", "2001-01-01",
            "uuid", "10000000-0000-4000-8000-000000000000",
            "byte", "MTEx");

    private static final Pattern LAST_DIGIT = Pattern.compile("\\d(?!\\d)");

    private final int firstText;
    private final boolean varied;
    private final List<String> invented = new ArrayList<>();

    /**
     * One way to fill an object.
     *
     * @param firstText the index of the text that is tried first
     * @param varied whether each placeholder is {@link #other} than usual
     */
    Placeholders(int firstText, boolean varied) {
        this.firstText = firstText;
        this.varied = varied;
    }

    /** The paths of the fields that were filled without a default. */
    List<String> invented() {
        return invented;
    }

    /** Tells whether a value lacks a field that is required or has a default. */
    static boolean lacks(JsonElement value, SchemaNode node) {
        if (node.schema().isEmpty()) {
            return false;
        }
        if (value instanceof JsonArray array) {
            return array.asList().stream().anyMatch(item -> lacks(item, node.entry()));
        }
        return value instanceof JsonObject object
                && (!absent(object, node).isEmpty()
                        || object.entrySet().stream()
                                .anyMatch(member -> lacks(member.getValue(), member(node, member.getKey()))));
    }

    private static List<String> absent(JsonObject object, SchemaNode node) {
        JsonObject properties = Json.object(node.schema(), "properties");
        if (object.isEmpty() && Json.number(0, node.schema(), "maxProperties") == 1) { // a sealed interface
            return properties.keySet().stream().limit(1).toList();
        }
        List<String> required = node.required();
        return properties.keySet().stream()
                .filter(name -> Json.at(object, name) == null
                        && (required.contains(name) || Json.at(properties, name, "default") != null)
                        && otherNames(properties, name).noneMatch(object::has))
                .toList();
    }

    private static Stream<String> otherNames(JsonObject properties, String name) {
        return Json.list(properties, name, TypeSchemas.OTHER_NAMES).stream().map(Json::text);
    }

    private static SchemaNode member(SchemaNode node, String name) {
        JsonObject properties = Json.object(node.schema(), "properties");
        return node.member(
                properties.has(name)
                        ? name
                        : properties.keySet().stream()
                                .filter(known -> otherNames(properties, known).anyMatch(name::equals))
                                .findFirst()
                                .orElse(name));
    }

    /** A copy of a value with all fields that it {@link #lacks}. */
    JsonElement complete(JsonElement value, SchemaNode node, String path) {
        if (value instanceof JsonArray array) {
            var items = new JsonArray();
            array.forEach(item -> items.add(complete(item, node.entry(), path + "[]")));
            return items;
        }
        if (!(value instanceof JsonObject object)) {
            return value;
        }
        var whole = new JsonObject();
        object.asMap()
                .forEach((name, inner) -> whole.add(name, complete(inner, member(node, name), path + "." + name)));
        for (String name : absent(object, node)) {
            SchemaNode field = node.member(name);
            JsonElement given = Json.at(field.schema(), "default");
            if (given == null) {
                invented.add(path + "." + name);
            }
            JsonElement usual = given == null ? invent(field.schema()) : given;
            whole.add(name, complete(varied ? otherPlaceholder(usual, field) : usual, field, path + "." + name));
        }
        return whole;
    }

    private JsonElement invent(JsonObject schema) {
        String format = FORMATS.get(Json.text(schema, "format"));
        Stream<JsonElement> candidates = switch (Json.text(schema, "type")) {
            case "object" -> Stream.of(new JsonObject());
            case "array" -> Stream.of(new JsonArray());
            case "boolean" -> Stream.of(new JsonPrimitive(false));
            case "integer", "number" ->
                Stream.of(
                                1L,
                                Json.number(0, schema, "minimum") + 1,
                                Json.number(0, schema, "minimum"),
                                Json.number(0, schema, "maximum"))
                        .map(JsonPrimitive::new);
            default ->
                Stream.concat(
                                Stream.ofNullable(format),
                                Stream.concat(TEXTS.stream().skip(firstText), TEXTS.stream()))
                        .map(JsonPrimitive::new);
        };
        List<JsonElement> all =
                Stream.concat(Json.list(schema, "enum").stream(), candidates).toList();
        return all.stream().filter(value -> fits(value, schema)).findFirst().orElse(all.get(0));
    }

    private JsonElement otherPlaceholder(JsonElement usual, SchemaNode node) {
        if (usual instanceof JsonArray array) {
            var other = new JsonArray();
            if (array.isEmpty()) {
                other.add(invent(node.entry().schema()));
            }
            return other;
        }
        if (usual instanceof JsonObject map && node.schema().has("additionalProperties")) {
            var other = new JsonObject();
            if (map.isEmpty()) {
                other.add("1", invent(node.member("1").schema()));
            }
            return other;
        }
        return other(usual, node);
    }

    /** A value of the same form in which each scalar is another one, as far as the schema allows. */
    static JsonElement other(JsonElement value, SchemaNode node) {
        if (value instanceof JsonArray array) {
            var items = new JsonArray();
            array.forEach(item -> items.add(other(item, node.entry())));
            return items;
        }
        if (value instanceof JsonObject object) {
            var members = new JsonObject();
            object.asMap().forEach((name, inner) -> members.add(name, other(inner, member(node, name))));
            return members;
        }
        if (!(value instanceof JsonPrimitive scalar)) {
            return value;
        }
        return Stream.<JsonElement>concat(Json.list(node.schema(), "enum").stream(), neighbours(scalar))
                .filter(candidate -> !Json.equal(candidate, scalar) && fits(candidate, node.schema()))
                .findFirst()
                .orElse(scalar);
    }

    private static Stream<JsonPrimitive> neighbours(JsonPrimitive scalar) {
        if (scalar.isBoolean()) {
            return Stream.of(new JsonPrimitive(!scalar.getAsBoolean()));
        }
        if (scalar.isNumber()) {
            BigDecimal number = scalar.getAsBigDecimal();
            return Stream.of(number.add(number), number.add(BigDecimal.ONE), number.subtract(BigDecimal.ONE))
                    .map(JsonPrimitive::new);
        }
        // another last digit in each number, or another letter, keeps the syntax of a version, a time or an address
        String text = scalar.getAsString();
        return Stream.of(
                        LAST_DIGIT
                                .matcher(text)
                                .replaceAll(digit -> digit.group().equals("1") ? "2" : "1"),
                        text.replaceFirst("\\d", text.matches("\\D*1.*") ? "2" : "1"),
                        text.replaceFirst("[b-zA-Z]$", "a"),
                        text + "a")
                .map(JsonPrimitive::new);
    }

    /** The codec refuses a number beyond its Java type, for which a schema may have only a format. */
    private static boolean fitsFormat(JsonElement value, JsonObject schema) {
        int bits = Json.text(schema, "format").equals("int32") ? Integer.SIZE : Long.SIZE;
        return !(Json.text(schema, "type").equals("integer")
                        && value instanceof JsonPrimitive number
                        && number.isNumber())
                || number.getAsBigDecimal().toBigInteger().bitLength() < bits;
    }

    private static boolean fits(JsonElement value, JsonObject schema) {
        try {
            return fitsFormat(value, schema)
                    && SchemaObjections.to(value, schema).isEmpty();
        } catch (PatternSyntaxException _) {
            return true;
        }
    }
}
