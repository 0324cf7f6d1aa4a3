package io.operatorlib.quickstart;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Optional;

/** Reads the conditions in the status of a resource. */
public final class Conditions {
    private Conditions() {}

    /** The condition of this type; empty before the resource has one. */
    public static Optional<JsonObject> find(JsonObject resource, String type) {
        return Json.objects(resource, "status", "conditions").stream()
                .filter(condition -> Json.text(condition, "type").equals(type))
                .findFirst();
    }

    /** Tells whether the condition is true, for whichever generation. */
    public static boolean isTrue(JsonObject resource, String type) {
        return find(resource, type)
                .filter(condition -> Json.text(condition, "status").equals("True"))
                .isPresent();
    }

    /** The condition as {@code REASON: MESSAGE}; an empty string if there is none. */
    public static String describe(JsonObject resource, String type) {
        return find(resource, type)
                .map(condition -> Json.text(condition, "reason") + ": " + Json.text(condition, "message"))
                .orElse("");
    }
}
