package io.operatorlib.testing.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.patch.JsonPatch;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Gives a webhook with {@code edits} its own results once more, and records what it then changes. */
public final class SecondEdits {
    private final Map<String, String> changedAgain = new TreeMap<>();
    private boolean tried;

    /** Whether a webhook has changed any object. */
    public boolean wereTried() {
        return tried;
    }

    /** For each resource, such as {@code pods}, what a second call has done, as in "changes spec.volumes of". */
    public Map<String, String> listChangedAgain() {
        return new TreeMap<>(changedAgain);
    }

    /**
     * Repeats a review with the object as the first answer has changed it.
     *
     * @param defaults sets the API server's defaults, which a reinvocation and a copy have too
     */
    void repeat(UnaryOperator<String> webhook, JsonObject review, String answer, UnaryOperator<JsonObject> defaults) {
        JsonObject request = Json.object(review, "request");
        String resource = Json.text(request, "resource", "resource");
        applyAnswer(Json.object(request, "object"), answer).map(defaults).ifPresent(once -> {
            tried = true;
            String second = webhook.apply(Json.with(review, "request", Json.with(request, "object", once))
                    .toString());
            if (!Json.flag(Json.parse(second), "response", "allowed")) {
                changedAgain.putIfAbsent(resource, "rejects");
            }
            applyAnswer(once, second)
                    .map(defaults)
                    .filter(twice -> !Json.equal(once, twice))
                    .ifPresent(twice ->
                            changedAgain.putIfAbsent(resource, "changes " + findDifference("", once, twice) + " of"));
        });
    }

    /** Empty if the answer has no patch. */
    private static Optional<JsonObject> applyAnswer(JsonObject object, String answer) {
        return Optional.of(Json.text(Json.parse(answer), "response", "patch"))
                .filter(patch -> !patch.isEmpty())
                .map(patch -> new String(Base64.getDecoder().decode(patch), StandardCharsets.UTF_8))
                .map(patch -> JsonPatch.apply(object, JsonParser.parseString(patch)));
    }

    /** The path of the first value that differs. */
    private static String findDifference(String path, JsonElement once, JsonElement twice) {
        if (once instanceof JsonObject one && twice instanceof JsonObject other) {
            var names = new TreeSet<>(one.keySet());
            names.addAll(other.keySet());
            for (String name : names) {
                String inner = path.isEmpty() ? name : path + "." + name;
                if (!one.has(name) || !other.has(name)) {
                    return inner;
                }
                if (!Json.equal(one.get(name), other.get(name))) {
                    return findDifference(inner, one.get(name), other.get(name));
                }
            }
        } else if (once instanceof JsonArray one && twice instanceof JsonArray other && one.size() == other.size()) {
            for (int i = 0; i < one.size(); i++) {
                if (!Json.equal(one.get(i), other.get(i))) {
                    return findDifference(path + "[" + i + "]", one.get(i), other.get(i));
                }
            }
        }
        return path;
    }
}
