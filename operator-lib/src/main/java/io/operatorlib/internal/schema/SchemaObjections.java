package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Validates a value against a structural schema: types, required fields, enums, bounds, patterns, duplicates.
 *
 * <h2>Limits</h2>
 *
 * <p>Formats and rules in the Common Expression Language are left to the API server.
 */
public final class SchemaObjections {
    private final List<String> found = new ArrayList<>();

    private final BiPredicate<String, String> matches;

    private SchemaObjections(BiPredicate<String, String> matches) {
        this.matches = matches;
    }

    /** Returns the violations, each with the path of its field; empty if the value is valid. */
    public static List<String> to(JsonElement value, JsonObject schema) {
        return find(value, schema, SchemaObjections::matchInJava);
    }

    /** The same for an object of a cluster. Its schema may have patterns that only Go can evaluate, which are left to the API server. */
    public static List<String> toStored(JsonObject object, JsonObject schema) {
        return find(object, schema, (pattern, text) -> {
            try {
                return pattern.contains("[:") || matchInJava(pattern, text);
            } catch (PatternSyntaxException | StackOverflowError _) {
                return true;
            }
        });
    }

    private static boolean matchInJava(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).find();
    }

    private static List<String> find(JsonElement value, JsonObject schema, BiPredicate<String, String> matches) {
        var validator = new SchemaObjections(matches);
        validator.check(value, schema, "");
        return validator.found;
    }

    private void violation(String path, String what) {
        found.add((path.isEmpty() ? "" : (path.startsWith(".") ? path.substring(1) : path) + " ") + what);
    }

    private void check(JsonElement value, JsonObject schema, String path) {
        if (value.isJsonNull()) {
            // the server drops a null that has a default
            if (!Json.flag(schema, "nullable")
                    && !schema.has("default")
                    && !Json.text(schema, "type").isEmpty()) {
                violation(path, "must not be null");
            }
            return;
        }
        if (!typed(value, schema)) {
            violation(path, "must be of type " + Json.text(schema, "type"));
            return;
        }
        List<JsonElement> values = Json.list(schema, "enum");
        if (!values.isEmpty() && values.stream().noneMatch(one -> Json.equal(one, value))) {
            violation(path, "must be one of " + values);
        }
        Json.objects(schema, "allOf").forEach(part -> check(value, part, path));
        List<JsonObject> alternatives = Json.objects(schema, "anyOf");
        if (!alternatives.isEmpty()
                && alternatives.stream()
                        .noneMatch(one -> find(value, one, matches).isEmpty())) {
            check(value, alternatives.get(0), path);
        }
        if (value instanceof JsonObject object) {
            members(object, schema, path);
        } else if (value instanceof JsonArray array) {
            entries(array, schema, path);
        } else if (value instanceof JsonPrimitive primitive) {
            simple(primitive, schema, path);
        }
    }

    private static boolean typed(JsonElement value, JsonObject schema) {
        if (Json.flag(schema, QuantitySchemas.INT_OR_STRING)) {
            return value instanceof JsonPrimitive primitive && (primitive.isString() || whole(primitive));
        }
        return switch (Json.text(schema, "type")) {
            case "object" -> value.isJsonObject();
            case "array" -> value.isJsonArray();
            case "string" -> value instanceof JsonPrimitive primitive && primitive.isString();
            case "boolean" -> value instanceof JsonPrimitive primitive && primitive.isBoolean();
            case "number" -> value instanceof JsonPrimitive primitive && primitive.isNumber();
            case "integer" -> value instanceof JsonPrimitive primitive && whole(primitive);
            default -> true;
        };
    }

    private static boolean whole(JsonPrimitive primitive) {
        return primitive.isNumber()
                && primitive.getAsBigDecimal().stripTrailingZeros().scale() <= 0;
    }

    private void members(JsonObject object, JsonObject schema, String path) {
        count(object.size(), schema, "Properties", path);
        JsonObject properties = Json.object(schema, "properties");
        for (JsonElement name : Json.list(schema, "required")) {
            String required = name.getAsString();
            if (!object.has(required) && !Json.object(properties, required).has("default")) {
                violation(path + "." + required, "is required");
            }
        }
        JsonElement others = Json.at(schema, "additionalProperties");
        for (var member : object.entrySet()) {
            String at = path + "." + member.getKey();
            if (Json.at(properties, member.getKey()) instanceof JsonObject known) {
                check(member.getValue(), known, at);
            } else if (others instanceof JsonObject known) {
                check(member.getValue(), known, at);
            }
        }
    }

    private void entries(JsonArray array, JsonObject schema, String path) {
        count(array.size(), schema, "Items", path);
        String type = Json.text(schema, "x-kubernetes-list-type");
        List<JsonElement> keys = Json.list(schema, "x-kubernetes-list-map-keys");
        Set<JsonElement> seen = new HashSet<>();
        for (int i = 0; i < array.size(); i++) {
            String at = path + "[" + i + "]";
            JsonElement entry = array.get(i);
            if (Json.at(schema, "items") instanceof JsonObject items) {
                check(entry, items, at);
            }
            if ((type.equals("set") && !seen.add(entry)) || (type.equals("map") && !seen.add(key(entry, keys)))) {
                violation(at, "is a duplicate");
            }
        }
    }

    private static JsonElement key(JsonElement entry, List<JsonElement> names) {
        var key = new JsonArray();
        names.forEach(name -> key.add(Json.at(entry, name.getAsString())));
        return key;
    }

    private void simple(JsonPrimitive value, JsonObject schema, String path) {
        if (value.isString()) {
            String text = value.getAsString();
            count(text.codePointCount(0, text.length()), schema, "Length", path);
            String pattern = Json.text(schema, "pattern");
            if (!pattern.isEmpty() && !matches.test(pattern, text)) {
                violation(path, "must match " + pattern);
            }
        } else if (value.isNumber()) {
            bounds(value.getAsBigDecimal(), schema, path);
        }
    }

    private void bounds(BigDecimal value, JsonObject schema, String path) {
        BigDecimal least = number(schema, "minimum");
        BigDecimal most = number(schema, "maximum");
        BigDecimal factor = number(schema, "multipleOf");
        if (least != null && value.compareTo(least) < (Json.flag(schema, "exclusiveMinimum") ? 1 : 0)) {
            violation(path, "is below the minimum of " + least);
        }
        if (most != null && value.compareTo(most) > (Json.flag(schema, "exclusiveMaximum") ? -1 : 0)) {
            violation(path, "is above the maximum of " + most);
        }
        if (factor != null && value.remainder(factor).signum() != 0) {
            violation(path, "must be a multiple of " + factor);
        }
    }

    private void count(int size, JsonObject schema, String what, String path) {
        if (size < Json.number(0, schema, "min" + what)) {
            violation(path, "has fewer than " + Json.text(schema, "min" + what));
        }
        if (size > Json.number(Long.MAX_VALUE, schema, "max" + what)) {
            violation(path, "has more than " + Json.text(schema, "max" + what));
        }
    }

    private static @Nullable BigDecimal number(JsonObject schema, String keyword) {
        return schema.get(keyword) instanceof JsonPrimitive primitive && primitive.isNumber()
                ? primitive.getAsBigDecimal()
                : null;
    }
}
