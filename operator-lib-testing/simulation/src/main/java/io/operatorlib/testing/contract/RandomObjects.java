package io.operatorlib.testing.contract;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.SchemaObjections;
import io.operatorlib.internal.schema.TypeLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Generates random objects of a kind that its schema allows, some with unknown fields.
 *
 * <p><b>Limits.</b> CEL rules are ignored, and a pattern is satisfied only if one of a few usual texts matches it. So the API
 * server can reject some of the objects, but a conversion must handle them.
 */
final class RandomObjects {
    /** One in this many objects has a field that is not in the schema. */
    private static final int UNKNOWN_FIELDS = 8;

    /** The name of that field. */
    static final String UNKNOWN_FIELD = "unknownField";

    private static final List<String> WORDS = List.of("a", "b", "c", "index", "v1", "A B", "ü", "", "0", "true");

    private static final List<String> FORMS = List.of(
            "1Gi",
            "100m",
            "3",
            "1h30m",
            "10s",
            "30m",
            "3.6.16",
            "v3.5.21",
            "abc",
            "a",
            "Ready",
            "/a",
            "https://example.com");

    private final Kind<?, ?> kind;
    private final JsonObject schema;
    private final SplittableRandom random;

    /**
     * A generator.
     *
     * @param kind the kind at the version of the objects
     */
    RandomObjects(Kind<?, ?> kind, JsonObject schema, SplittableRandom random) {
        this.kind = kind;
        this.schema = schema;
        this.random = random;
    }

    /** The next random object. */
    JsonObject next() {
        JsonObject object = bare();
        for (String member : List.of("spec", "status")) {
            if (random.nextInt(8) != 0 && Json.object(schema, "properties").has(member)) {
                JsonElement value = value(Json.object(schema, "properties", member));
                if (value instanceof JsonObject body && random.nextInt(UNKNOWN_FIELDS) == 0) {
                    body.add(UNKNOWN_FIELD, anything(3));
                }
                object.add(member, value);
            }
        }
        return object;
    }

    /**
     * An object without some of its fields, as the API server has it converted during a server-side apply. Field managers
     * own the members of objects and the items of lists with keys one by one, and anything else as a whole.
     */
    JsonObject incomplete(JsonObject object) {
        JsonObject copy = object.deepCopy();
        for (String member : List.of("spec", "status")) {
            thin(Json.object(copy, member), Json.object(schema, "properties", member), List.of());
        }
        return copy;
    }

    private void thin(JsonElement value, JsonObject of, List<JsonElement> keys) {
        List<JsonElement> itemKeys = Json.list(of, "x-kubernetes-list-map-keys");
        if (value instanceof JsonArray array && !itemKeys.isEmpty()) {
            array.forEach(item -> thin(item, Json.object(of, "items"), itemKeys));
        } else if (value instanceof JsonObject object && !of.has("x-kubernetes-map-type")) {
            object.keySet().removeIf(name -> !keys.contains(new JsonPrimitive(name)) && random.nextInt(3) == 0);
            object.asMap()
                    .forEach((name, inner) -> thin(
                            inner,
                            Json.at(of, "properties", name) instanceof JsonObject known
                                    ? known
                                    : Json.object(of, "additionalProperties"),
                            List.of()));
        }
    }

    /** The part of a path that the schema names: without the keys of maps, which are random. */
    String fieldOf(String path) {
        var named = new ArrayList<String>();
        JsonObject at = schema;
        for (String step : path.split("\\.")) {
            at = Json.object(at, "properties", step.replace("[]", ""));
            if (at.isEmpty()) {
                break;
            }
            at = step.endsWith("[]") ? Json.object(at, "items") : at;
            named.add(step);
        }
        return String.join(".", named);
    }

    /** An object that has only metadata. */
    JsonObject bare() {
        var metadata = new JsonObject();
        metadata.addProperty("name", "object-" + random.nextInt(1000));
        if (kind.namespaced()) {
            metadata.addProperty("namespace", "default");
        }
        metadata.addProperty("uid", Long.toHexString(random.nextLong()));
        metadata.addProperty("resourceVersion", String.valueOf(random.nextInt(1, 1_000_000)));
        metadata.addProperty("generation", random.nextInt(1, 100));
        if (random.nextBoolean()) {
            metadata.add("labels", texts());
        }
        if (random.nextBoolean()) {
            metadata.add("annotations", texts());
        }
        if (random.nextInt(4) == 0) {
            metadata.add("finalizers", Json.array(List.of("example.com/finalizer")));
        }
        var object = new JsonObject();
        object.addProperty("apiVersion", kind.apiVersion());
        object.addProperty("kind", kind.kind());
        object.add("metadata", metadata);
        return object;
    }

    private JsonObject texts() {
        var texts = new JsonObject();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            texts.addProperty("example.com/" + random.nextInt(9), word());
        }
        return texts;
    }

    private String word() {
        return WORDS.get(random.nextInt(WORDS.size()));
    }

    private JsonElement value(JsonObject of) {
        if (Json.flag(of, "x-kubernetes-int-or-string")) {
            return random.nextBoolean() ? new JsonPrimitive(random.nextInt(100)) : new JsonPrimitive(text(of));
        }
        List<JsonElement> choices = Json.list(of, "enum");
        if (!choices.isEmpty()) {
            return choices.get(random.nextInt(choices.size()));
        }
        return switch (Json.text(of, "type")) {
            case "object" -> object(of);
            case "array" -> array(of);
            case "integer" -> new JsonPrimitive(number(of));
            case "number" -> new JsonPrimitive(number(of) / 2.0);
            case "boolean" -> new JsonPrimitive(random.nextBoolean());
            case "string" -> new JsonPrimitive(text(of));
            default -> anything(3);
        };
    }

    private JsonObject object(JsonObject of) {
        var object = new JsonObject();
        var required = Json.list(of, "required");
        var members = List.copyOf(Json.object(of, "properties").entrySet());
        if (!members.isEmpty() && Json.number(0, of, "maxProperties") == 1) { // a sealed interface
            var variant = members.get(random.nextInt(members.size()));
            object.add(variant.getKey(), value(variant.getValue().getAsJsonObject()));
            return object;
        }
        for (var member : members) {
            JsonObject field = member.getValue().getAsJsonObject();
            if (required.contains(new JsonPrimitive(member.getKey())) || random.nextInt(3) == 0) {
                object.add(member.getKey(), value(field));
            } else if (field.has("default")) {
                object.add(member.getKey(), defaulted(field.get("default").deepCopy(), field));
            }
        }
        if (Json.at(of, "additionalProperties") instanceof JsonObject values) {
            for (int i = random.nextInt(3); i > 0; i--) {
                object.add("key" + random.nextInt(5), value(values));
            }
        }
        if (Json.flag(of, "x-kubernetes-preserve-unknown-fields") && random.nextBoolean()) {
            object.add("any" + random.nextInt(3), anything(2));
        }
        return object;
    }

    /** Adds the defaults inside of a value, as the API server does before it asks for a conversion. */
    private static JsonElement defaulted(JsonElement value, JsonObject of) {
        if (value instanceof JsonArray array) {
            array.forEach(entry -> defaulted(entry, Json.object(of, "items")));
        } else if (value instanceof JsonObject object) {
            JsonObject fields = Json.object(of, "properties");
            for (String name : fields.keySet()) {
                JsonElement fallback = Json.at(fields, name, "default");
                if (fallback != null && !object.has(name)) {
                    object.add(name, fallback.deepCopy());
                }
            }
            object.asMap()
                    .forEach((name, inner) -> defaulted(
                            inner,
                            fields.has(name) ? Json.object(fields, name) : Json.object(of, "additionalProperties")));
        }
        return value;
    }

    private JsonArray array(JsonObject of) {
        var array = new JsonArray();
        var keys = new HashSet<String>();
        for (int i = random.nextInt(4); i > 0; i--) {
            JsonElement entry = value(Json.object(of, "items"));
            var key = new StringBuilder();
            for (JsonElement name : Json.list(of, "x-kubernetes-list-map-keys")) {
                key.append(Json.text(entry, name.getAsString())).append('/');
            }
            boolean set = Json.text(of, "x-kubernetes-list-type").equals("set");
            if ((key.isEmpty() && !set) || keys.add(key.isEmpty() ? entry.toString() : key.toString())) {
                array.add(entry);
            }
        }
        return array;
    }

    private long number(JsonObject of) {
        long least = TypeLimits.ofInt(of, "minimum") ? 0 : Json.number(0, of, "minimum");
        long usual = Math.max(least, 0) + 1000;
        long most = TypeLimits.ofInt(of, "maximum") ? usual : Json.number(usual, of, "maximum");
        return random.nextLong(least, Math.max(least, most) + 1);
    }

    private String text(JsonObject of) {
        String formed = switch (Json.text(of, "format")) {
            case "date-time" ->
                Instant.EPOCH
                        .plus(Duration.ofSeconds(random.nextLong(2_000_000_000)))
                        .toString();
            case "date" -> "2017-11-28";
            case "uuid" -> new UUID(random.nextLong(), random.nextLong()).toString();
            case "byte" -> "AAEC";
            default -> "";
        };
        if (!formed.isEmpty()) {
            return formed;
        }
        if (!of.has("pattern") && !of.has("allOf")) {
            return word();
        }
        var fitting = FORMS.stream()
                .filter(form -> SchemaObjections.to(new JsonPrimitive(form), of).isEmpty())
                .toList();
        return fitting.isEmpty() ? word() : fitting.get(random.nextInt(fitting.size()));
    }

    /** Any JSON value with at most this depth. */
    JsonElement anything(int depth) {
        int choice = random.nextInt(depth == 0 ? 3 : 5);
        if (choice == 0) {
            return new JsonPrimitive(random.nextInt(1000));
        }
        if (choice == 1) {
            return new JsonPrimitive(word());
        }
        if (choice == 2) {
            return new JsonPrimitive(random.nextBoolean());
        }
        if (choice == 3) {
            var array = new JsonArray();
            for (int i = random.nextInt(3); i > 0; i--) {
                array.add(anything(depth - 1));
            }
            return array;
        }
        var object = new JsonObject();
        for (int i = random.nextInt(3); i > 0; i--) {
            object.add(word() + i, anything(depth - 1));
        }
        return object;
    }
}
