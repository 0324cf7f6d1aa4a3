package io.operatorlib.testing.internal;

import com.google.gson.JsonObject;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The values that an operator has generated for Secrets in one run. They are learned from its requests. */
public final class GeneratedValues {
    /** The shortest value that {@code GeneratedSecret} makes. */
    private static final int SHORTEST = 8;

    /** The key and the Secret of each value, which is listed as text and in base64. */
    private final Map<String, String> sources = new LinkedHashMap<>();

    private Consumer<JsonObject> copies = _ -> {};

    /** Calls an observer with each object other than a Secret to which the operator writes a value. */
    public void observeCopies(Consumer<JsonObject> observer) {
        copies = observer;
    }

    /** Records a write of the operator that the API server has accepted. */
    public void recordWrite(ApiRequest request, String answer) {
        if ((!request.path().contains("/secrets") && findSource(request.body()).isEmpty())
                || request.query().containsKey("dryRun")
                || !answer.startsWith("{")) {
            return;
        }
        JsonObject object = Json.parse(answer);
        if (Json.text(object, "kind").equals("Secret")) {
            learn(object, request.body());
        } else if (!Json.uid(object).isEmpty() && findSource(answer).isPresent()) {
            copies.accept(object);
        }
    }

    private void learn(JsonObject secret, String sent) {
        for (String key : Json.text(secret, "metadata", "annotations", FieldTakeover.GENERATED_KEYS)
                .split(",", -1)) {
            String encoded = Json.text(secret, "data", key).replace("=", "");
            String plain = new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.ISO_8859_1);
            // a value that was not sent is the user's, and can be an ordinary word
            if (plain.length() >= SHORTEST && sent.contains(encoded)) {
                String source = key + " of Secret " + Json.key(secret);
                sources.putIfAbsent(encoded, source);
                sources.putIfAbsent(plain, source);
            }
        }
    }

    /** The key and the Secret of a value that a text contains. */
    public Optional<String> findSource(String text) {
        return sources.entrySet().stream()
                .filter(value -> text.contains(value.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** A text with the name of each value in its place. */
    public String conceal(String text) {
        String result = text;
        for (var value : sources.entrySet()) {
            result = result.replace(value.getKey(), "<" + value.getValue() + ">");
        }
        return result;
    }
}
