package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds the ways in which a client of a served spoke would lose values, or escape the rules of the hub. The start and the build refuse both.
 * Each problem is the rest of a sentence that begins with the CRD.
 */
public record ServedSpokes(CrdManifest crd) {
    /**
     * Names the fields of the spec that only the hub or only a served spoke has, if nothing converts them.
     *
     * @param unnamed whether the fields count that a schema keeps without naming them
     */
    public Optional<String> findLostFields(boolean unnamed) {
        var fields = new TreeSet<String>();
        var dropped = DroppedFields.in(crd.json());
        JsonObject hub = crd.schema(crd.storage());
        if (crd.convertsByPruning()) {
            for (String version : crd.served()) {
                fields.addAll(new LostFields(hub, dropped).findMissingIn(crd.schema(version)));
                fields.addAll(new LostFields(crd.schema(version), dropped).findMissingIn(hub));
            }
        }
        fields.removeIf(path -> !path.startsWith(".spec") || (!unnamed && path.endsWith(".*")));
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of("serves versions with different fields and has no conversion, so a client's write loses "
                        + String.join(", ", fields) + ": add a conversion, or give up their values with .dropping(\""
                        + String.join("\", \"", fields) + "\")");
    }

    /** The API server checks only the version of the request. A spoke's fields may have other names, so any rule of its own counts. */
    public Optional<String> findMissingRules() {
        return Json.objects(crd.schema(crd.storage()), RuleDiff.KEYWORD).stream()
                .findFirst()
                .flatMap(
                        rule -> crd.served().stream()
                                .filter(version -> Json.list(crd.schema(version), RuleDiff.KEYWORD)
                                        .isEmpty())
                                .findFirst()
                                .map(
                                        version ->
                                                "serves " + version + " without the rules of its hub " + crd.storage()
                                                        + ", so a client could store what they forbid: add each to that CrdVersion, as in .rule("
                                                        + rule.get("rule") + ", "
                                                        + new JsonPrimitive(Json.text(rule, "message"))
                                                        + "), or make it .unserved(). If no rule concerns its fields, add .rule(\"true\", \"always valid\")"));
    }
}
