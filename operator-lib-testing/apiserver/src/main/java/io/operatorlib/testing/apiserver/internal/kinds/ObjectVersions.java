package io.operatorlib.testing.apiserver.internal.kinds;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Webhooks;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Converts the objects of one definition between its versions, by the conversion webhook or by changing {@code
 * apiVersion} only.
 *
 * <p><b>Guarantees.</b> From a webhook's answer, only labels and annotations of the metadata are taken, as on a real
 * server. An answer that renames or omits an object or has the wrong version is an error, and nothing is converted.
 */
public final class ObjectVersions {
    private static final List<String> OF_THE_WEBHOOK = List.of("labels", "annotations");
    private static final List<String> SAME = List.of("name", "namespace", "uid");

    private final Set<String> known;
    private final JsonObject conversion;
    private final Supplier<Webhooks> webhooks;
    private final UnaryOperator<JsonObject> pruning;

    /**
     * Creates the converter of one definition.
     *
     * @param known the versions of the definition, each with its group; objects in other versions cannot be read
     * @param conversion its {@code spec.conversion}; empty for none
     * @param pruning removes the fields that the storage version lacks
     */
    ObjectVersions(
            Set<String> known, JsonObject conversion, Supplier<Webhooks> webhooks, UnaryOperator<JsonObject> pruning) {
        this.known = known;
        this.conversion = conversion;
        this.webhooks = webhooks;
        this.pruning = pruning;
    }

    /** The converter of a kind with a single version. */
    static ObjectVersions alike() {
        return new ObjectVersions(Set.of(), new JsonObject(), () -> Webhooks.NONE, UnaryOperator.identity());
    }

    /** Tells whether the definition has a version, served or not. */
    public boolean includes(String apiVersion) {
        return known.contains(apiVersion);
    }

    /** Converts objects to a version; objects that have it already are returned unchanged. */
    public List<JsonObject> convert(String apiVersion, String kind, List<JsonObject> objects) {
        for (JsonObject object : objects) {
            String from = Json.text(object, "apiVersion");
            if (!from.equals(apiVersion) && !known.contains(from)) {
                throw ApiError.unforeseen("request to convert CR from an invalid group/version: " + from);
            }
        }
        if (!Json.text(conversion, "strategy").equals("Webhook")) {
            return objects.stream()
                    .map(object -> has(apiVersion, object) ? object : JsonValues.with(object, "apiVersion", apiVersion))
                    .toList();
        }
        var others = new JsonArray();
        objects.stream().filter(object -> !has(apiVersion, object)).forEach(others::add);
        if (others.isEmpty()) {
            return objects;
        }
        String from = Json.text(others.get(0).getAsJsonObject(), "apiVersion");
        String failure = "conversion webhook for " + from + ", Kind=" + kind + " failed: ";
        List<JsonElement> answer = ask(apiVersion, others, failure).asList();
        if (answer.size() != others.size()) {
            throw ApiError.unforeseen("conversion webhook for " + from + ", Kind=" + kind + " returned " + answer.size()
                    + " objects, expected " + others.size());
        }
        var converted = new ArrayList<JsonObject>();
        int next = 0;
        for (JsonObject object : objects) {
            converted.add(has(apiVersion, object) ? object : checked(object, answer.get(next++), apiVersion, failure));
        }
        return List.copyOf(converted);
    }

    /** Converts an object to the storage version. It loses the fields that the schema of that version lacks. */
    JsonObject convertForStorage(String apiVersion, String kind, JsonObject object) {
        return has(apiVersion, object)
                ? object
                : pruning.apply(convert(apiVersion, kind, List.of(object)).get(0));
    }

    private static boolean has(String apiVersion, JsonObject object) {
        return Json.text(object, "apiVersion").equals(apiVersion);
    }

    private JsonArray ask(String apiVersion, JsonArray objects, String failure) {
        var request = new JsonObject();
        byte[] question = (apiVersion + objects).getBytes(StandardCharsets.UTF_8);
        request.addProperty("uid", UUID.nameUUIDFromBytes(question).toString());
        request.addProperty("desiredAPIVersion", apiVersion);
        request.add("objects", objects);
        var review = new JsonObject();
        review.addProperty("kind", "ConversionReview");
        review.addProperty("apiVersion", "apiextensions.k8s.io/v1");
        review.add("request", request);
        JsonObject response;
        try {
            String text = webhooks.get().ask(Json.object(conversion, "webhook", "clientConfig"), review.toString());
            JsonElement answer = JsonValues.parse(text).value();
            if (!(answer instanceof JsonObject object)
                    || !Json.text(object, "kind").equals("ConversionReview")) {
                throw ApiError.unforeseen(failure + "the answer is no ConversionReview");
            }
            response = Json.object(object, "response");
        } catch (IOException | JsonValues.MalformedException e) {
            throw ApiError.unforeseen(failure + e.getMessage());
        }
        if (!Json.text(response, "uid").equals(Json.text(request, "uid"))) {
            throw ApiError.unforeseen(failure + "the answer is to another request");
        }
        JsonObject result = Json.object(response, "result");
        if (!Json.text(result, "status").equals("Success")) {
            throw ApiError.unforeseen(failure + Json.text(result, "message"));
        }
        return JsonValues.array(response, "convertedObjects");
    }

    private static JsonObject checked(JsonObject before, JsonElement answer, String apiVersion, String failure) {
        if (!(answer instanceof JsonObject after)
                || !has(apiVersion, after)
                || !Json.text(after, "kind").equals(Json.text(before, "kind"))) {
            throw ApiError.unforeseen(failure + "the answer has an object of another version or kind");
        }
        JsonObject metadata = JsonValues.shallow(Meta.of(before));
        for (String name : SAME) {
            if (!Json.text(Meta.of(after), name).equals(Json.text(metadata, name))) {
                throw ApiError.unforeseen(failure + "metadata." + name + " was changed");
            }
        }
        for (String name : OF_THE_WEBHOOK) {
            JsonElement given = Meta.of(after).get(name);
            if (given == null) {
                metadata.remove(name);
            } else {
                metadata.add(name, given);
            }
        }
        return JsonValues.with(after, "metadata", metadata);
    }
}
