package compatibility.gate;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * CustomResourceDefinitions as lines: one for each, for each version and for each field, with its type and limits.
 * Descriptions and messages are left out. The lines hold all that is needed to make the definitions again.
 */
final class CrdLines {
    private static final List<String> EXPLAINING =
            List.of("description", "message", "messageExpression", "deprecationWarning");
    private static final Pattern FIELD = Pattern.compile("\\.([^.\\[{]+)|(\\[])|(\\{})");

    private CrdLines() {}

    /** @param manifests in YAML, as an operator prints them */
    static SortedSet<String> of(String manifests) {
        SortedSet<String> lines = new TreeSet<>();
        for (Object manifest : new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(manifests)) {
            JsonObject crd = new Gson().toJsonTree(manifest).getAsJsonObject();
            JsonObject spec = crd.getAsJsonObject("spec");
            String name = spec.getAsJsonObject("names").get("plural").getAsString();
            if (spec.has("conversion")) {
                spec.getAsJsonObject("conversion").remove("webhook"); // where it is reached is up to the installation
            }
            for (JsonElement each : spec.remove("versions").getAsJsonArray()) {
                JsonObject version = each.getAsJsonObject();
                JsonObject schema = version.remove("schema").getAsJsonObject();
                String start = name + " " + version.get("name").getAsString();
                lines.add(start + " " + plain(version));
                addField(start + " ", schema.getAsJsonObject("openAPIV3Schema"), lines);
            }
            lines.add(name + " " + plain(spec));
        }
        return lines;
    }

    private static JsonElement plain(JsonObject explained) {
        EXPLAINING.forEach(explained::remove);
        return explained;
    }

    private static void addField(String path, JsonObject schema, SortedSet<String> lines) {
        JsonElement properties = schema.remove("properties");
        if (properties != null) {
            properties
                    .getAsJsonObject()
                    .asMap()
                    .forEach((name, field) -> addField(path + "." + name, field.getAsJsonObject(), lines));
        }
        if (schema.get("items") instanceof JsonObject items) {
            addField(path + "[]", items, lines);
            schema.remove("items");
        }
        if (schema.get("additionalProperties") instanceof JsonObject values) {
            addField(path + "{}", values, lines);
            schema.remove("additionalProperties");
        }
        if (schema.get("x-kubernetes-validations") instanceof JsonArray rules) {
            rules.forEach(rule -> plain(rule.getAsJsonObject()));
        }
        JsonElement type = schema.remove("type");
        JsonElement limits = plain(schema);
        lines.add(path
                + (path.endsWith(" ") ? ". " : " ")
                + (type == null ? "any" : type.getAsString())
                + (schema.isEmpty() ? "" : " " + limits));
    }

    /** The definitions that the lines were made of, by their names. */
    static SortedMap<String, JsonObject> parse(Collection<String> lines) {
        SortedMap<String, JsonObject> specs = new TreeMap<>();
        SortedMap<String, JsonObject> versions = new TreeMap<>();
        for (String line : lines) {
            String[] parts = line.split(" ", 5);
            if (parts[1].startsWith("{")) {
                specs.put(parts[0], json(line.substring(line.indexOf('{'))));
            } else if (parts[2].startsWith("{")) {
                versions.computeIfAbsent(parts[0] + " " + parts[1], _ -> new JsonObject())
                        .asMap()
                        .putAll(json(line.substring(line.indexOf('{'))).asMap());
            } else {
                JsonObject version = versions.computeIfAbsent(parts[0] + " " + parts[1], _ -> new JsonObject());
                JsonObject field = at(child(child(version, "schema"), "openAPIV3Schema"), parts[2]);
                if (!parts[3].equals("any")) {
                    field.addProperty("type", parts[3]);
                }
                if (parts.length > 4) {
                    field.asMap().putAll(json(parts[4]).asMap());
                }
            }
        }
        specs.forEach((name, spec) -> {
            JsonArray all = new JsonArray();
            versions.forEach((version, tree) -> {
                if (version.startsWith(name + " ")) {
                    all.add(tree);
                }
            });
            spec.add("versions", all);
        });
        SortedMap<String, JsonObject> definitions = new TreeMap<>();
        specs.forEach((name, spec) -> {
            JsonObject definition = new JsonObject();
            definition.add("spec", spec);
            definitions.put(name, definition);
        });
        return definitions;
    }

    private static JsonObject json(String text) {
        return JsonParser.parseString(text).getAsJsonObject();
    }

    private static JsonObject at(JsonObject schema, String path) {
        JsonObject field = schema;
        Matcher steps = FIELD.matcher(path);
        while (steps.find()) {
            field = steps.group(1) != null
                    ? child(child(field, "properties"), steps.group(1))
                    : child(field, steps.group(2) != null ? "items" : "additionalProperties");
        }
        return field;
    }

    private static JsonObject child(JsonObject parent, String name) {
        Map<String, JsonElement> members = parent.asMap();
        return members.computeIfAbsent(name, _ -> new JsonObject()).getAsJsonObject();
    }
}
