package io.operatorlib.conversion;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import java.util.List;

/**
 * The schema of one place in an object.
 *
 * @param schema empty if the place has no schema
 */
record SchemaNode(JsonObject schema) {
    private static final SchemaNode UNKNOWN = new SchemaNode(new JsonObject());

    /** The schema of a whole object at the hub's version. */
    static SchemaNode ofHub(Kind<?, ?> kind) {
        return of(Crd.hub(kind), 0);
    }

    /** The schema of a whole object at another version. */
    static SchemaNode ofSpoke(Kind<?, ?> hub, Kind<?, ?> kind) {
        return of(Crd.hub(hub).spoke(CrdVersion.of(kind)), 1);
    }

    private static SchemaNode of(Crd crd, int version) {
        JsonObject tree =
                Json.objects(Json.parse(crd.json()), "spec", "versions").get(version);
        return new SchemaNode(Json.object(tree, "schema", "openAPIV3Schema"));
    }

    SchemaNode member(String name) {
        if (Json.at(schema, "properties", name) instanceof JsonObject known) {
            return new SchemaNode(known);
        }
        return at("additionalProperties");
    }

    SchemaNode entry() {
        return at("items");
    }

    private SchemaNode at(String name) {
        return Json.at(schema, name) instanceof JsonObject inner ? new SchemaNode(inner) : UNKNOWN;
    }

    /** The key fields of a list's entries; empty if the list is atomic. */
    List<String> keys() {
        return texts("x-kubernetes-list-map-keys");
    }

    List<String> required() {
        return texts("required");
    }

    /** A copy of an object with the defaults that the API server fills in. */
    JsonObject addDefaults(JsonObject object) {
        JsonObject copy = object.deepCopy();
        fillIn(copy);
        return copy;
    }

    private void fillIn(JsonElement value) {
        if (value instanceof JsonObject object) {
            Json.object(schema, "properties").asMap().forEach((name, property) -> {
                JsonElement preset = Json.at(property, "default");
                if (preset != null && !object.has(name)) {
                    object.add(name, preset.deepCopy());
                }
            });
            object.asMap().forEach((name, part) -> member(name).fillIn(part));
        } else if (value instanceof JsonArray list) {
            list.forEach(entry()::fillIn);
        }
    }

    private List<String> texts(String name) {
        return Json.list(schema, name).stream().map(JsonElement::getAsString).toList();
    }
}
