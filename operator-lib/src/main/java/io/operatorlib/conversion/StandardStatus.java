package io.operatorlib.conversion;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.internal.schema.SchemaObjections;
import java.util.List;

/**
 * Carries {@code observedGeneration} and {@code conditions} into another version. The library writes both, so an author's functions often know
 * nothing of them. Flux and Helm 4 read them in the version of the user's manifest, and take a resource without them for ready.
 *
 * <p><b>Guarantees.</b> A field that the author's function has set stays. The result has only what the schema of its version declares and accepts,
 * because the API server would otherwise refuse applies and updates in that version.
 */
final class StandardStatus {
    private static final List<String> FIELDS = List.of("observedGeneration", "conditions");

    private StandardStatus() {}

    /**
     * Returns the converted body with the two fields of the original one.
     *
     * @param schema the schema of the converted object
     */
    static JsonObject carryOver(JsonObject original, JsonObject converted, SchemaNode schema) {
        JsonObject result = converted;
        for (String name : FIELDS) {
            JsonElement value = Json.at(original, "status", name);
            if (value != null && Json.at(result, "status", name) == null) {
                result = addField(result, name, value, schema);
            }
        }
        return result;
    }

    /** A body with those of the two fields that the hub has, and that do not come from the author's function. */
    static JsonObject findHidden(JsonObject hub, JsonObject ofFunction) {
        var status = new JsonObject();
        FIELDS.stream()
                .filter(name -> Json.at(ofFunction, "status", name) == null)
                .forEach(name -> status.add(name, Json.at(hub, "status", name)));
        return Spoke.with(new JsonObject(), "status", status);
    }

    private static JsonObject addField(JsonObject body, String name, JsonElement value, SchemaNode schema) {
        SchemaNode ofStatus = schema.member("status");
        JsonObject before = Json.object(body, "status");
        boolean isNew = Json.at(body, "status") == null;
        if (!ofStatus.keeps(name) || (isNew && DefaultStatus.hasRule(schema.schema()))) {
            return body;
        }
        JsonObject status = Json.with(
                before, name, keepDeclared(value, ofStatus.member(name).entry()));
        List<String> known = isNew ? List.of() : SchemaObjections.toStored(before, ofStatus.schema());
        return known.containsAll(SchemaObjections.toStored(status, ofStatus.schema()))
                ? Spoke.with(body, "status", status)
                : body;
    }

    /** A version may have conditions of its own form, for example without {@code observedGeneration}. */
    private static JsonElement keepDeclared(JsonElement value, SchemaNode item) {
        JsonElement copy = value.deepCopy();
        if (copy instanceof JsonArray conditions && item.schema().has("properties")) {
            conditions.forEach(condition -> Json.object(condition).keySet().removeIf(name -> !item.keeps(name)));
        }
        return copy;
    }
}
