package io.operatorlib.internal.schema;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The status {@code observedGeneration: 0}, which the hub of a CRD gives to a resource until the operator reports one. Flux and
 * Helm 4 take a resource without a status for ready, and wait for one with an older generation.
 *
 * <p>Reconcilers never see it, so a CRD that gets or loses it has not changed for its author, and needs no new revision.
 */
public final class DefaultStatus {
    private static final JsonObject VALUE = Json.parse("{\"observedGeneration\":0}");

    /** The keywords of a schema that neither refuse the value nor state another default. */
    private static final Set<String> HARMLESS =
            Set.of("type", "format", "description", "nullable", "properties", "x-kubernetes-preserve-unknown-fields");

    private DefaultStatus() {}

    /**
     * Adds it to the schema of a version, with two exceptions. A rule on the status may not hold for it, and the API server would then refuse
     * the CRD or each update. And the default of a field in the status would make it look like a status that a plan has reported.
     */
    public static void addTo(JsonObject schema) {
        JsonObject status = Json.object(schema, "properties", "status");
        boolean hasDefault = Json.object(status, "properties").asMap().values().stream()
                .anyMatch(field -> Json.object(field).has("default"));
        if (!hasRule(schema) && !hasDefault) {
            status.add("default", VALUE.deepCopy());
        }
    }

    /** Tells whether the schema of a version has a validation rule about the status as a whole. */
    public static boolean hasRule(JsonObject schema) {
        return Json.object(schema, "properties", "status").has(RuleDiff.KEYWORD)
                || Json.objects(schema, RuleDiff.KEYWORD).stream()
                        .anyMatch(rule -> Json.text(rule, "rule").contains(".status"));
    }

    /** Adds it to the hub of an author's manifest, unless the API server would prune or refuse it, or the author has another default. */
    public static void addToGiven(CrdManifest crd) {
        JsonObject schema = crd.schema(crd.storage());
        JsonObject status = Json.object(schema, "properties", "status");
        JsonObject field = Json.object(status, "properties", "observedGeneration");
        boolean isKept = field.isEmpty()
                ? Json.flag(status, "x-kubernetes-preserve-unknown-fields")
                : Json.text(field, "type").equals("integer");
        if (isKept
                && Json.at(crd.entry(crd.storage()), "subresources", "status") != null
                && HARMLESS.containsAll(status.keySet())
                && HARMLESS.containsAll(field.keySet())) {
            addTo(schema);
        }
    }

    /** Tells whether the hub of a CRD has it. */
    public static boolean isIn(CrdManifest crd) {
        return is(Json.at(crd.schema(crd.storage()), "properties", "status", "default"));
    }

    /** Tells whether a resource has a status that somebody has written. */
    public static boolean isReplacedIn(JsonObject resource) {
        return resource.has("status") && !is(resource.get("status"));
    }

    static boolean is(@Nullable JsonElement value) {
        return Json.equal(VALUE, value);
    }

    /** Removes it from the schema of a version, and returns that schema. */
    public static JsonObject removeFrom(JsonObject schema) {
        JsonObject status = Json.object(schema, "properties", "status");
        if (is(status.get("default"))) {
            status.remove("default");
        }
        return schema;
    }
}
