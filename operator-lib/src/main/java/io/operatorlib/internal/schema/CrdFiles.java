package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1JSONSchemaProps;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlReader;
import java.util.List;
import java.util.Set;

/**
 * Reads the CRDs in a file that a person or another generator has written. Values that the API server does not store, such as an empty
 * description, are left out, so that the file equals the CRD that was installed from it.
 */
public final class CrdFiles {
    public static final String KIND = "CustomResourceDefinition";

    private static final String API_VERSION = "apiextensions.k8s.io/v1";

    private static final String IF_PATCH = ". It looks like a patch: if it is one, use the output of kubectl kustomize";

    /** The keywords of a schema whose values are data, in which an empty text has a meaning. */
    private static final Set<String> DATA = Set.of("default", "example");

    /** The default of the API server. */
    private static final int WEBHOOK_PORT = 443;

    private CrdFiles() {}

    /**
     * The CRDs among the documents of a text in YAML or JSON.
     *
     * @throws IllegalArgumentException if the text or one of its CRDs is malformed
     */
    public static List<CrdManifest> parse(String text) {
        return listDocuments(text).stream().map(CrdFiles::normalize).toList();
    }

    /** The documents that have the kind of a CRD, which may be patches or malformed. */
    public static List<JsonObject> listDocuments(String text) {
        return YamlReader.KUBECTL.objects(text).stream()
                .filter(object -> Json.text(object, "kind").equals(KIND))
                .toList();
    }

    /** The CRD with this name. The message of a failure names the others. */
    public static CrdManifest find(String text, String name) {
        List<CrdManifest> all = parse(text);
        List<CrdManifest> named =
                all.stream().filter(crd -> crd.name().equals(name)).distinct().toList();
        require(
                !named.isEmpty(),
                "the manifest has no CRD " + name
                        + (all.isEmpty()
                                ? ", and no other " + KIND
                                : ", only "
                                        + all.stream().map(CrdManifest::name).toList()
                                        + ": correct the group or the plural of the Kind"));
        require(named.size() == 1, "the manifest has different CRDs named " + name + ": keep one of them");
        return named.get(0);
    }

    /**
     * The CRD in a document, which is changed in place.
     *
     * @throws IllegalArgumentException if it is incomplete or malformed
     */
    public static CrdManifest normalize(JsonObject json) {
        var crd = new CrdManifest(json);
        String subject = "the CRD " + crd.name();
        require(
                Json.text(json, "apiVersion").equals(API_VERSION),
                subject + " must have the apiVersion " + API_VERSION);
        JsonObject spec = Json.object(json, "spec");
        require(
                crd.name().equals(Json.text(spec, "names", "plural") + "." + Json.text(spec, "group")),
                subject + " must be named after its spec.names.plural and spec.group"
                        + (spec.has("group") ? "" : IF_PATCH));
        List<JsonObject> versions = Json.objects(spec, "versions");
        require(
                versions.stream()
                                .filter(version -> Json.flag(version, "storage"))
                                .count()
                        == 1,
                subject + " needs exactly one version with storage: true");
        require(
                !crd.versions().contains("")
                        && Set.copyOf(crd.versions()).size()
                                == Json.list(spec, "versions").size(),
                subject + " needs a different name for each entry of spec.versions");
        for (String version : crd.versions()) {
            require(
                    !crd.schema(version).isEmpty(),
                    subject + " needs schema.openAPIV3Schema in its version " + version);
            normalizeSchema(crd.schema(version), subject + ", " + version + " ");
            removeEmpty(crd.entry(version));
            removeEmpty(Json.object(crd.entry(version), "subresources"));
            for (JsonObject column : Json.objects(crd.entry(version), "additionalPrinterColumns")) {
                removeEmpty(column);
                column.asMap().remove("priority", new JsonPrimitive(0));
            }
        }
        removeEmpty(spec);
        Json.object(spec, "conversion", "webhook", "clientConfig", "service")
                .asMap()
                .putIfAbsent("port", new JsonPrimitive(WEBHOOK_PORT));
        return crd;
    }

    private static void normalizeSchema(JsonElement element, String place) {
        require(element.isJsonObject(), place + ": expected a schema, such as {type: string}");
        JsonObject schema = element.getAsJsonObject();
        removeEmpty(schema);
        for (String keyword : schema.keySet()) {
            require(
                    V1JSONSchemaProps.openapiFields.contains(keyword),
                    place.strip() + ": Kubernetes has no keyword " + keyword
                            + "; check its spelling and its indentation, or remove it");
        }
        schema.asMap()
                .forEach((keyword, value) -> require(
                        hasItsForm(keyword, value),
                        place.strip() + ": the value of " + keyword
                                + " has the wrong form; check its indentation and its quotes"));
        Json.objects(schema, RuleDiff.KEYWORD).forEach(CrdFiles::removeEmpty);
        Json.object(schema, "properties").asMap().forEach((name, inner) -> normalizeSchema(inner, place + "." + name));
        if (schema.get("items") instanceof JsonObject items) {
            normalizeSchema(items, place + "[]");
        }
        if (schema.get("additionalProperties") instanceof JsonObject values) {
            normalizeSchema(values, place + "{}");
        }
        for (String junctor : List.of("allOf", "anyOf", "oneOf")) {
            Json.objects(schema, junctor).forEach(CrdFiles::normalizeConstraint);
        }
        normalizeConstraint(Json.object(schema, "not"));
    }

    /** The schemas of {@code oneOf} and its like are compared as a whole, and often name a property without a value. */
    private static void normalizeConstraint(JsonObject schema) {
        JsonObject properties = Json.object(schema, "properties");
        properties.asMap().replaceAll((_, inner) -> inner.isJsonNull() ? new JsonObject() : inner);
        if (properties.isEmpty()) {
            schema.remove("properties");
        }
        removeEmpty(schema);
    }

    private static boolean hasItsForm(String keyword, JsonElement value) {
        return switch (keyword) {
            case "properties", "items", "not" -> value.isJsonObject();
            case "enum", "allOf", "anyOf", "oneOf", RuleDiff.KEYWORD -> value.isJsonArray();
            case "required", "x-kubernetes-list-map-keys" ->
                value instanceof JsonArray names && names.asList().stream().allMatch(JsonElement::isJsonPrimitive);
            case "type", "format", "pattern" -> value.isJsonPrimitive();
            case "minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems" ->
                value instanceof JsonPrimitive bound && bound.isNumber();
            case "multipleOf" -> value instanceof JsonPrimitive factor && factor.isNumber() && factor.getAsDouble() > 0;
            default -> true;
        };
    }

    private static void removeEmpty(JsonObject object) {
        object.entrySet()
                .removeIf(member -> member.getValue().isJsonNull()
                        || (!DATA.contains(member.getKey())
                                && (member.getValue().equals(new JsonPrimitive(""))
                                        || member.getValue().equals(new JsonArray()))));
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
