package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.operatorlib.crd.Default;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;

/** Default values in schemas. The API server refuses a CRD with a default that its own schema does not allow. */
public final class SchemaDefaults {
    private SchemaDefaults() {}

    /** Adds the default of a property, if it has one. */
    static void add(JsonObject schema, SchemaProperty property, String path) {
        Optional<String> declared = Optional.ofNullable(property.annotations().getAnnotation(Default.class))
                .map(Default::value)
                .or(() -> property.inBean() ? Fabric8Annotations.defaultOf(property.annotations()) : Optional.empty());
        if (declared.isPresent()) {
            add(schema, parse(declared.get(), schema, path), path, "@Default(\"" + declared.get() + "\")");
        } else {
            property.computedDefault().ifPresent(value -> add(schema, value, path, "the default " + value));
        }
    }

    private static void add(JsonObject schema, JsonElement value, String path, String name) {
        List<String> violations = SchemaObjections.to(value, schema);
        if (!violations.isEmpty()) {
            throw new IllegalArgumentException(
                    name + " of " + path + " does not fit: " + violations.get(0).strip());
        }
        schema.add("default", value);
    }

    private static JsonElement parse(String text, JsonObject schema, String path) {
        boolean intOrString = Json.flag(schema, QuantitySchemas.INT_OR_STRING);
        boolean plain = Json.text(schema, "type").equals("string") || (intOrString && !text.matches("-?[0-9]+"));
        if (plain && !text.startsWith("\"")) {
            return new JsonPrimitive(text);
        }
        try {
            return JsonParser.parseString(text);
        } catch (JsonParseException e) {
            throw new IllegalArgumentException("@Default of " + path + " is not JSON: " + text, e);
        }
    }

    /** A copy of an object with the defaults that the API server fills in. */
    public static JsonObject fillIn(JsonObject schema, JsonObject object) {
        JsonObject copy = object.deepCopy();
        fillInPlace(schema, copy);
        return copy;
    }

    private static void fillInPlace(JsonObject schema, JsonElement value) {
        if (value instanceof JsonObject object) {
            JsonObject properties = Json.object(schema, "properties");
            properties.asMap().forEach((name, property) -> {
                JsonElement preset = Json.at(property, "default");
                if (preset != null && !object.has(name)) {
                    object.add(name, preset.deepCopy());
                }
            });
            object.asMap()
                    .forEach((name, part) -> fillInPlace(
                            properties.get(name) instanceof JsonObject known
                                    ? known
                                    : Json.object(schema, "additionalProperties"),
                            part));
        } else if (value instanceof JsonArray list) {
            list.forEach(entry -> fillInPlace(Json.object(schema, "items"), entry));
        }
    }
}
