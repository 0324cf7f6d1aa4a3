package io.operatorlib.internal.engine.crds.migration;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.log.Loggers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Translates the field set of a manager from a spoke to the hub, so that it still owns the fields that were renamed or moved.
 *
 * <p><b>Flow.</b> The object is converted to the spoke, and back with and without the manager's fields. The manager owns the
 * fields of the hub that differ. A third conversion, without the manager's list items, shows which items it owns: removing
 * them in the second one would also remove what others own in these items.
 *
 * <p><b>Limits.</b> If a conversion fails, the paths stay as they are.
 *
 * @param spoke the entry of the CRD's {@code spec.versions}
 * @param hub the same for the hub
 */
record FieldSetTranslation(Conversion<?, ?> conversion, JsonObject spoke, JsonObject hub) {
    private static final Logger LOG = Loggers.get(FieldSetTranslation.class);
    private static final String ITSELF = ".";
    private static final String METADATA = "f:metadata";

    /** Translates a field set of a resource that was read in the hub's version. */
    JsonObject translate(JsonObject fields, JsonObject resource) {
        try {
            JsonObject old = convert(resource, spoke);
            JsonObject whole = convert(old, hub);
            if (Stream.of("spec", "status").allMatch(part -> Json.equal(old.get(part), whole.get(part)))) {
                return fields;
            }
            JsonObject translated = difference(
                    schemaOf(hub),
                    whole,
                    convert(remove(schemaOf(spoke), old, fields, false), hub),
                    convert(remove(schemaOf(spoke), old, fields, true), hub));
            return fields.has(METADATA) ? Json.with(translated, METADATA, fields.get(METADATA)) : translated;
        } catch (ConversionException e) {
            LOG.warn(
                    "a field manager keeps the paths of a retired version object={} problem=\"{}\"",
                    Json.key(resource),
                    e.getMessage());
            return fields;
        }
    }

    /** The result has no metadata, because its annotation would bring removed fields back. */
    private JsonObject convert(JsonElement object, JsonObject version) {
        JsonObject converted = Json.parse(conversion.convert(object.toString(), Json.text(version, "name")));
        converted.remove("metadata");
        return converted;
    }

    /** A value without the leaves of a field set. Items keep their keys, unless whole {@code items} are removed. */
    private static JsonElement remove(JsonObject schema, JsonElement value, JsonObject fields, boolean items) {
        var owned = new HashMap<String, JsonObject>();
        fields.asMap().forEach((edge, below) -> owned.put(normalize(edge), below.getAsJsonObject()));
        var members = new JsonObject();
        var elements = new JsonArray();
        parts(schema, value).forEach((edge, part) -> {
            JsonObject below = owned.get(edge);
            JsonElement left = part;
            if (below != null) {
                JsonObject inner = schemaAt(schema, edge);
                if (parts(inner, part).isEmpty() || (items && edge.startsWith("k:") && below.has(ITSELF))) {
                    return;
                }
                JsonObject withoutKeys = below.deepCopy();
                keys(schema).forEach(key -> withoutKeys.remove("f:" + key));
                left = remove(inner, part, withoutKeys, items);
            }
            if (value.isJsonArray()) {
                elements.add(left);
            } else {
                members.add(edge.substring(2), left);
            }
        });
        return value.isJsonArray() ? elements : members;
    }

    /** The field set of the leaves that differ in the second value, and of the items that the third one lacks. */
    private static JsonObject difference(
            JsonObject schema,
            JsonElement whole,
            @Nullable JsonElement withoutLeaves,
            @Nullable JsonElement withoutItems) {
        Map<String, JsonElement> leaves = parts(schema, withoutLeaves);
        Map<String, JsonElement> items = parts(schema, withoutItems);
        var fields = new JsonObject();
        parts(schema, whole).forEach((edge, part) -> {
            JsonObject inner = schemaAt(schema, edge);
            JsonObject below = difference(inner, part, leaves.get(edge), items.get(edge));
            if (edge.startsWith("k:") && !items.containsKey(edge)) {
                below.add(ITSELF, new JsonObject());
                keys(schema).forEach(key -> below.add("f:" + key, new JsonObject()));
            }
            if (!below.isEmpty() || (parts(inner, part).isEmpty() && !Json.equal(part, leaves.get(edge)))) {
                fields.add(edge, below);
            }
        });
        return fields;
    }

    /** The parts of a value that can have managers of their own, by their edges in a field set; empty for a leaf. */
    private static Map<String, JsonElement> parts(JsonObject schema, @Nullable JsonElement value) {
        var parts = new LinkedHashMap<String, JsonElement>();
        String listType = Json.text(schema, "x-kubernetes-list-type");
        if (value instanceof JsonObject object
                && !Json.text(schema, "x-kubernetes-map-type").equals("atomic")) {
            object.asMap().forEach((name, member) -> parts.put("f:" + name, member));
        } else if (value instanceof JsonArray list && listType.equals("set")) {
            list.forEach(element -> parts.put("v:" + element, element));
        } else if (value instanceof JsonArray list && listType.equals("map")) {
            for (JsonElement item : list) {
                var identity = new JsonObject();
                keys(schema).forEach(key -> identity.add(key, Json.at(item, key)));
                parts.put("k:" + identity, item);
            }
        }
        return parts;
    }

    /** Go and Gson escape different characters. */
    private static String normalize(String edge) {
        return edge.startsWith("k:") || edge.startsWith("v:")
                ? edge.substring(0, 2) + JsonParser.parseString(edge.substring(2))
                : edge;
    }

    private static List<String> keys(JsonObject schema) {
        return Json.list(schema, "x-kubernetes-list-map-keys").stream()
                .map(JsonElement::getAsString)
                .sorted()
                .toList();
    }

    private static JsonObject schemaOf(JsonObject version) {
        return Json.object(version, "schema", "openAPIV3Schema");
    }

    private static JsonObject schemaAt(JsonObject schema, String edge) {
        if (!edge.startsWith("f:")) {
            return Json.object(schema, "items");
        }
        return Json.at(schema, "properties", edge.substring(2)) instanceof JsonObject known
                ? known
                : Json.object(schema, "additionalProperties");
    }
}
