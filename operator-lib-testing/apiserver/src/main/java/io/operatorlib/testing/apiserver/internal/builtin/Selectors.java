package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.internal.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates label selectors in objects. */
final class Selectors {
    private Selectors() {}

    /** Whether a valid selector selects the labels; an empty one selects none. */
    static boolean matches(JsonObject selector, @Nullable JsonElement labels) {
        JsonObject given = Json.object(labels);
        JsonObject wanted = Json.object(selector, "matchLabels");
        List<JsonObject> expressions = Json.objects(selector, "matchExpressions");
        if (wanted.isEmpty() && expressions.isEmpty()) {
            return false;
        }
        return wanted.asMap().entrySet().stream()
                        .allMatch(entry -> entry.getValue().equals(given.get(entry.getKey())))
                && expressions.stream().allMatch(expression -> matchesExpression(expression, given));
    }

    private static boolean matchesExpression(JsonObject expression, JsonObject labels) {
        String key = Json.string(expression, "key");
        List<String> values = Json.strings(expression, "values");
        return switch (Json.string(expression, "operator")) {
            case "In" -> labels.has(key) && values.contains(Json.string(labels, key));
            case "NotIn" -> !labels.has(key) || !values.contains(Json.string(labels, key));
            case "Exists" -> labels.has(key);
            default -> !labels.has(key);
        };
    }
}
