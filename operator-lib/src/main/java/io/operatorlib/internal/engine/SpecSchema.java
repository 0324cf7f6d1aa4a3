package io.operatorlib.internal.engine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * The schema of a spec, or of a part of it.
 *
 * @param json empty for a field that the CRD does not have
 */
record SpecSchema(JsonObject json) {
    static SpecSchema of(JsonObject crd, String version) {
        return new SpecSchema(Json.objects(crd, "spec", "versions").stream()
                .filter(each -> Json.text(each, "name").equals(version))
                .map(each -> Json.object(each, "schema", "openAPIV3Schema", "properties", "spec"))
                .findFirst()
                .orElseGet(JsonObject::new));
    }

    /** The paths of the fields that this schema lacks, except those that have the default of the installed schema. */
    List<String> findUnknown(String path, JsonElement value, SpecSchema installed) {
        var found = new ArrayList<String>();
        if (json.isEmpty()) {
            return installed.isDefault(value) ? List.of() : List.of(path);
        }
        if (value instanceof JsonObject object) {
            object.asMap()
                    .forEach((name, part) ->
                            found.addAll(field(name).findUnknown(path + "." + name, part, installed.field(name))));
        } else if (value instanceof JsonArray list) {
            for (int i = 0; i < list.size(); i++) {
                found.addAll(items().findUnknown(path + "[" + i + "]", list.get(i), installed.items()));
            }
        }
        return found;
    }

    /** The paths of the fields of this schema that had a declared value, and are now absent or have their default. */
    List<String> findLost(String path, JsonElement before, JsonElement now) {
        var found = new ArrayList<String>();
        if (before instanceof JsonObject former && now instanceof JsonObject object) {
            former.asMap().forEach((name, part) -> {
                SpecSchema field = field(name);
                if (!field.json.isEmpty() && !field.isDefault(part)) {
                    JsonElement left = object.get(name);
                    found.addAll(
                            left == null || field.isDefault(left)
                                    ? List.of(path + "." + name)
                                    : field.findLost(path + "." + name, part, left));
                }
            });
        } else if (before instanceof JsonArray former && now instanceof JsonArray list) {
            for (int i = 0; i < Math.min(former.size(), list.size()); i++) {
                found.addAll(items().findLost(path + "[" + i + "]", former.get(i), list.get(i)));
            }
        }
        return found;
    }

    private boolean isDefault(JsonElement value) {
        JsonElement preset = json.get("default");
        return preset != null && Json.equal(fillDefaults(preset.deepCopy()), value);
    }

    /** The API server also fills in the defaults within a default. */
    private JsonElement fillDefaults(JsonElement value) {
        if (value instanceof JsonObject object) {
            Json.object(json, "properties").asMap().forEach((name, schema) -> {
                JsonElement preset = Json.at(schema, "default");
                if (preset != null && !object.has(name)) {
                    object.add(name, preset.deepCopy());
                }
            });
            object.asMap().forEach((name, part) -> field(name).fillDefaults(part));
        } else if (value instanceof JsonArray list) {
            list.forEach(items()::fillDefaults);
        }
        return value;
    }

    private SpecSchema field(String name) {
        return Json.at(json, "properties", name) instanceof JsonObject named
                ? new SpecSchema(named)
                : part("additionalProperties");
    }

    private SpecSchema items() {
        return part("items");
    }

    private SpecSchema part(String keyword) {
        if (json.get(keyword) instanceof JsonObject described) {
            return new SpecSchema(described);
        }
        var undescribed = new JsonObject();
        if (Json.flag(json, "x-kubernetes-preserve-unknown-fields")
                || Json.flag(json, "x-kubernetes-embedded-resource")) {
            undescribed.addProperty("x-kubernetes-preserve-unknown-fields", true);
        }
        return new SpecSchema(undescribed);
    }
}
