package io.operatorlib.docs.resources;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.schema.QuantitySchemas;
import io.operatorlib.internal.schema.TypeLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A field of a custom resource, as its schema describes it.
 *
 * @param path for example {@code spec.storage.persistent.size}
 * @param required whether its object must have it
 * @param fixed whether it cannot be changed later
 */
record Field(String path, JsonObject schema, boolean required, boolean fixed) {
    /** The default that only the operator knows is the last sentence of a description. */
    private static final Pattern DEFAULT = Pattern.compile(" ?\\bDefault: (.+?)\\.$");

    /** A spec may name the fields that can be changed; all others are fixed. */
    private static final Pattern CHANGEABLE = Pattern.compile("only ([\\w, ]+) can be changed");

    private static final String FIXED = "cannot be changed";

    /** Sentences that a row replaces with one wording. */
    private static final Pattern CHANGE = Pattern.compile(" ?\\b(It c|C)an(not)? be changed[^.]*\\.");

    /** The fields below an object, in the order of the schema, each before those below it. */
    static List<Field> below(String path, JsonObject object) {
        var fields = new ArrayList<Field>();
        Matcher some = CHANGEABLE.matcher(text(object, "description"));
        List<String> changeable = some.find() ? List.of(some.group(1).split("(, | and )", -1)) : List.of();
        collect(fields, path, object, false, changeable);
        return fields;
    }

    private static void collect(
            List<Field> fields, String path, JsonObject object, boolean fixed, List<String> changeable) {
        if (!object.has("properties")) {
            return;
        }
        for (var property : object.getAsJsonObject("properties").entrySet()) {
            String name = property.getKey();
            var schema = property.getValue().getAsJsonObject();
            boolean stays = (fixed && !text(schema, "description").contains("Can be changed at any time"))
                    || text(schema, "description").toLowerCase(Locale.ROOT).contains(FIXED)
                    || (!changeable.isEmpty() && !changeable.contains(name));
            boolean required = object.has("required")
                    && object.getAsJsonArray("required").toString().contains('"' + name + '"');
            fields.add(new Field(path + "." + name, schema, required, stays));
            if (isOwn(schema)) {
                collect(fields, path + "." + name, schema, stays, List.of());
            }
        }
    }

    /** Kubernetes' own types come without descriptions: their fields are documented elsewhere. */
    private static boolean isOwn(JsonObject schema) {
        return schema.has("properties")
                && schema.getAsJsonObject("properties").entrySet().stream()
                        .map(property -> property.getValue().getAsJsonObject())
                        .anyMatch(below -> below.has("description") || isOwn(below));
    }

    /** Tells whether fields below this one have rows of their own. */
    boolean unfolded() {
        return isOwn(schema);
    }

    /** Tells whether it may have any value. */
    boolean open() {
        return schema.has("x-kubernetes-preserve-unknown-fields") && !QuantitySchemas.isQuantity(schema);
    }

    /** Tells whether both are objects with the same fields, down to their descriptions. */
    boolean hasFieldsOf(Field other) {
        return unfolded() && below("", schema).equals(below("", other.schema));
    }

    String row() {
        return row(type());
    }

    String row(String type) {
        String change = fixed ? " It cannot be changed." : "";
        return "| `" + path + "` | " + type + " | " + standard() + " | " + description() + change + " |";
    }

    String description() {
        String rest = DEFAULT.matcher(text(schema, "description")).replaceFirst("");
        return CHANGE.matcher(rest).replaceAll("").replace("|", "\\|");
    }

    private String standard() {
        if (required) {
            return "required";
        }
        if (schema.has("default")) {
            return "`" + shown(schema.get("default")) + "`";
        }
        Matcher said = DEFAULT.matcher(text(schema, "description"));
        return said.find() ? said.group(1) : "";
    }

    private String type() {
        if (schema.has("enum")) {
            return schema.getAsJsonArray("enum").asList().stream()
                    .map(value -> "`" + shown(value) + "`")
                    .collect(Collectors.joining(", "));
        }
        if (QuantitySchemas.isQuantity(schema)) {
            return "quantity";
        }
        if (open()) {
            return "any";
        }
        if (schema.has("x-kubernetes-int-or-string")) {
            return "integer or string";
        }
        if (schema.has("additionalProperties")) {
            return "map of " + text(schema.getAsJsonObject("additionalProperties"), "type") + "s";
        }
        if (schema.has("items")) {
            return "list of " + text(schema.getAsJsonObject("items"), "type") + "s";
        }
        return text(schema, "type") + bounds();
    }

    private String bounds() {
        Optional<String> least = number("minimum");
        Optional<String> most = number("maximum");
        if (least.isPresent() && most.isPresent()) {
            return ", " + least.get() + " to " + most.get();
        }
        return least.map(number -> ", at least " + number)
                .or(() -> most.map(number -> ", at most " + number))
                .orElse("");
    }

    private Optional<String> number(String name) {
        return Optional.ofNullable(schema.get(name))
                .filter(_ -> !TypeLimits.ofInt(schema, name))
                .map(value -> String.format(Locale.ROOT, "%,d", value.getAsLong()));
    }

    private static String shown(JsonElement value) {
        return value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    private static String text(JsonObject object, String name) {
        return object.has(name) ? object.get(name).getAsString() : "";
    }
}
