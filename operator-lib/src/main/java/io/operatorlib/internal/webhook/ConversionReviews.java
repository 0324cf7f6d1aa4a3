package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionException;
import io.operatorlib.conversion.ConversionInternals;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers the API server's ConversionReviews ({@code apiextensions.k8s.io/v1}). Either all objects of a review are
 * converted, or none. A failure names the first object that could not be converted, and the field. Safe for use by many
 * threads.
 */
public final class ConversionReviews {
    /** The annotation of a probe object, which tests the webhook. A conversion sets it to {@link #CONVERTED}. */
    public static final String PROBE = "operatorlib.io/conversion-probe";

    /** The value of {@link #PROBE} after a conversion. */
    public static final String CONVERTED = "converted";

    private static final String API_VERSION = "apiextensions.k8s.io/v1";
    private static final String KIND = "ConversionReview";

    private final Map<String, Conversion<?, ?>> byKind = new LinkedHashMap<>();

    private ConversionReviews() {}

    /** Creates a handler for the reviews of these kinds. */
    public static ConversionReviews of(List<Conversion<?, ?>> conversions) {
        var reviews = new ConversionReviews();
        for (Conversion<?, ?> conversion : conversions) {
            Kind<?, ?> hub = conversion.hub();
            if (reviews.byKind.put(hub.group() + "/" + hub.kind(), conversion) != null) {
                throw new IllegalArgumentException("two conversions of " + hub.kind() + " in " + hub.group());
            }
        }
        return reviews;
    }

    /**
     * Answers one review.
     *
     * @throws IllegalArgumentException if the text is not a review, so that no answer is possible
     */
    public String answer(String review) {
        JsonObject request = request(review);
        var answer = new JsonObject();
        answer.addProperty("apiVersion", API_VERSION);
        answer.addProperty("kind", KIND);
        answer.add("response", response(request));
        return answer.toString();
    }

    private static JsonObject request(String text) {
        JsonObject review;
        try {
            review = Json.parse(text);
        } catch (CodecException e) {
            throw new IllegalArgumentException("not a " + KIND + ": " + e.getMessage(), e);
        }
        if (!isText(review, "apiVersion", API_VERSION) || !isText(review, "kind", KIND)) {
            throw new IllegalArgumentException("not a " + KIND + " of " + API_VERSION);
        }
        JsonObject request = Json.object(review, "request");
        if (Json.text(request, "uid").isEmpty()) {
            throw new IllegalArgumentException("the " + KIND + " has no request.uid");
        }
        return request;
    }

    private static boolean isText(JsonObject object, String name, String value) {
        return Json.text(object, name).equals(value);
    }

    private JsonObject response(JsonObject request) {
        var response = new JsonObject();
        response.add("uid", request.get("uid"));
        var result = new JsonObject();
        try {
            response.add("convertedObjects", convertObjects(request));
            result.addProperty("status", "Success");
        } catch (ConversionException e) {
            response.add("convertedObjects", new JsonArray());
            result.addProperty("status", "Failure");
            result.addProperty("message", e.getMessage());
        }
        response.add("result", result);
        return response;
    }

    private JsonArray convertObjects(JsonObject request) {
        String wanted = Json.text(request, "desiredAPIVersion");
        JsonElement objects = Json.at(request, "objects");
        if (objects != null && !objects.isJsonArray()) {
            throw new ConversionException("request.objects", "must be a list");
        }
        var converted = new JsonArray();
        for (JsonElement element : Json.list(request, "objects")) {
            if (!(element instanceof JsonObject object)) {
                throw new ConversionException("request.objects", "must be a list of objects");
            }
            converted.add(convert(object, wanted));
        }
        return converted;
    }

    private static JsonObject markProbe(JsonObject converted) {
        if (Json.at(converted, "metadata", "annotations", PROBE) != null) {
            Json.object(converted, "metadata", "annotations").addProperty(PROBE, CONVERTED);
        }
        return converted;
    }

    private JsonObject convert(JsonObject object, String wanted) {
        String apiVersion = Json.text(object, "apiVersion");
        String kind = Json.text(object, "kind");
        try {
            int slash = apiVersion.indexOf('/');
            Conversion<?, ?> conversion = byKind.get(slash < 0 ? "" : apiVersion.substring(0, slash) + "/" + kind);
            if (conversion == null) {
                throw new ConversionException(
                        "kind", "there is no conversion of \"" + kind + "\" in \"" + apiVersion + "\" here");
            }
            if (Codec.isDefaultStatus(object.get("status"))) {
                object.remove("status"); // a conversion would take it for a report of the operator
            }
            return markProbe(ConversionInternals.convert(conversion, object, wanted));
        } catch (ConversionException e) {
            throw ConversionInternals.fail(
                    kind + " " + Json.key(object) + " cannot be converted from " + apiVersion + " to " + wanted + ": "
                            + e.getMessage(),
                    e);
        } catch (RuntimeException | StackOverflowError e) {
            throw ConversionInternals.fail(
                    kind + " " + Json.key(object) + " cannot be converted to " + wanted + ": " + e, e);
        }
    }
}
