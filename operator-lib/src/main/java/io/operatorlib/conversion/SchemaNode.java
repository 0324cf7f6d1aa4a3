package io.operatorlib.conversion;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.SchemaDefaults;
import java.util.List;

/**
 * The schema of one place in an object.
 *
 * @param schema empty if the place has no schema
 */
record SchemaNode(JsonObject schema) {
    private static final SchemaNode UNKNOWN = new SchemaNode(new JsonObject());

    /** The schema of a whole object in one version of a CRD. */
    static SchemaNode of(Crd crd, Kind<?, ?> kind) {
        var manifest = new CrdManifest(Json.parse(crd.json()));
        if (crd.versions().stream()
                .noneMatch(version -> KindRef.of(version.kind()).equals(KindRef.of(kind)))) {
            throw new IllegalArgumentException(
                    kind + " is not a version of the CRD " + crd.name() + ", which has " + manifest.versions());
        }
        return new SchemaNode(manifest.schema(kind.version()));
    }

    SchemaNode member(String name) {
        if (Json.at(schema, "properties", name) instanceof JsonObject known) {
            return new SchemaNode(known);
        }
        return at("additionalProperties");
    }

    /** Tells whether the API server keeps a member with this name. */
    boolean keeps(String name) {
        return !member(name).schema().isEmpty() || Json.flag(schema, "x-kubernetes-preserve-unknown-fields");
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
        return SchemaDefaults.fillIn(schema, object);
    }

    private List<String> texts(String name) {
        return Json.list(schema, name).stream().map(JsonElement::getAsString).toList();
    }
}
