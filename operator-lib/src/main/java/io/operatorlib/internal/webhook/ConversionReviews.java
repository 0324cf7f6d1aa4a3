package io.operatorlib.internal.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionException;
import io.operatorlib.conversion.ConversionInternals;
import io.operatorlib.internal.http.ReviewHandler;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.DeepValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.SplitJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers the API server's ConversionReviews ({@code apiextensions.k8s.io/v1}). Either all objects of a review are
 * converted, or none. A failure names the first object that could not be converted, and the field. Safe for use by many
 * threads.
 *
 * <p><b>Guarantees.</b> Only one object of a review is parsed at a time. One that nests too deeply to be decoded is converted all
 * the same, with its {@link DeepValues}, because a failure would break each list of its kind.
 */
public final class ConversionReviews implements ReviewHandler {
    /** The annotation of a probe object, which tests the webhook. A conversion sets it to {@link #CONVERTED}. */
    public static final String PROBE = "operatorlib.io/conversion-probe";

    /** The value of {@link #PROBE} after a conversion. */
    public static final String CONVERTED = "converted";

    private static final String API_VERSION = "apiextensions.k8s.io/v1";
    private static final String KIND = "ConversionReview";

    /** The review, its request and the list are around each object. */
    private static final int LEVEL_OF_OBJECTS = 4;

    /** The tree of an object, and the decoded and encoded forms of its round trip, which share its strings. */
    private static final int TREES_OF_OBJECT = 3;

    /** A typed function runs several times on an object that lacks required fields, and the results are compared. */
    private static final int TREES_OF_INCOMPLETE_OBJECT = 7;

    /** An answer is larger than its review where the annotation repeats a body, with escaped quotation marks. */
    private static final int ANSWER_PER_BYTE = 3;

    private static final byte[] COMMA = {','};

    private final Map<String, Conversion<?, ?>> byKind = new LinkedHashMap<>();
    private final UndeclaredFields undeclared;

    private ConversionReviews(UndeclaredFields undeclared) {
        this.undeclared = undeclared;
    }

    /** Creates a handler for the reviews of these kinds. */
    public static ConversionReviews of(List<Conversion<?, ?>> conversions) {
        return of(conversions, new UndeclaredFields(List.of()));
    }

    static ConversionReviews of(List<Conversion<?, ?>> conversions, UndeclaredFields undeclared) {
        var reviews = new ConversionReviews(undeclared);
        for (Conversion<?, ?> conversion : conversions) {
            Kind<?, ?> hub = conversion.hub();
            if (reviews.byKind.put(hub.group() + "/" + hub.kind(), conversion) != null) {
                throw new IllegalArgumentException("two conversions of " + hub.kind() + " in " + hub.group());
            }
        }
        return reviews;
    }

    /** Only parsing tells whether an object is incomplete. So a review waits for that much memory, but is not refused for it. */
    @Override
    public long estimateMemory(byte[] body, long most) {
        SplitJson.Sizes trees = new SplitJson(body, LEVEL_OF_OBJECTS).estimate();
        long beside = trees.outline() + (long) ANSWER_PER_BYTE * body.length;
        return Math.max(
                beside + TREES_OF_OBJECT * trees.largestPart(),
                Math.min(most, beside + TREES_OF_INCOMPLETE_OBJECT * trees.largestPart()));
    }

    @Override
    public List<byte[]> answer(byte[] body, long most) {
        long forObject = most - (long) ANSWER_PER_BYTE * body.length;
        var review = new SplitJson(body, LEVEL_OF_OBJECTS);
        try {
            return respond(review, request(review.parseOutline()), forObject);
        } catch (CodecException e) {
            throw new IllegalArgumentException("not a " + KIND + ": " + e.getMessage(), e);
        }
    }

    private static JsonObject request(JsonObject review) {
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

    private List<byte[]> respond(SplitJson review, JsonObject request, long memory) {
        var answer = new ArrayList<byte[]>();
        answer.add(("{\"apiVersion\":\"" + API_VERSION + "\",\"kind\":\"" + KIND + "\",\"response\":{\"uid\":"
                        + request.get("uid") + ",\"convertedObjects\":[")
                .getBytes(UTF_8));
        var result = new JsonObject();
        try {
            answer.addAll(convertObjects(review, request, memory));
            result.addProperty("status", "Success");
        } catch (ConversionException e) {
            result.addProperty("status", "Failure");
            result.addProperty("message", e.getMessage());
        }
        answer.add(("],\"result\":" + result + "}}").getBytes(UTF_8));
        return answer;
    }

    /** The converted objects, with commas between them. */
    private List<byte[]> convertObjects(SplitJson review, JsonObject request, long memory) {
        String wanted = Json.text(request, "desiredAPIVersion");
        JsonElement objects = Json.at(request, "objects");
        if (objects != null && !objects.isJsonArray()) {
            throw new ConversionException("request.objects", "must be a list");
        }
        var converted = new ArrayList<byte[]>();
        for (JsonElement element : Json.list(request, "objects")) {
            if (!(element instanceof JsonObject reference)) {
                throw new ConversionException("request.objects", "must be a list of objects");
            }
            if (!converted.isEmpty()) {
                converted.add(COMMA);
            }
            boolean mayBeIncomplete = TREES_OF_INCOMPLETE_OBJECT * review.estimatePart(reference) <= memory;
            var object = DeepValues.inObject(review.readPart(reference));
            converted.add(convert(object, wanted, mayBeIncomplete).getBytes(UTF_8));
        }
        return converted;
    }

    private static JsonObject markProbe(JsonObject converted) {
        if (Json.at(converted, "metadata", "annotations", PROBE) != null) {
            Json.object(converted, "metadata", "annotations").addProperty(PROBE, CONVERTED);
        }
        return converted;
    }

    private String convert(DeepValues deep, String wanted, boolean mayBeIncomplete) {
        JsonObject object = deep.tree();
        String apiVersion = Json.text(object, "apiVersion");
        String kind = Json.text(object, "kind");
        try {
            int slash = apiVersion.indexOf('/');
            Conversion<?, ?> conversion = byKind.get(slash < 0 ? "" : apiVersion.substring(0, slash) + "/" + kind);
            if (conversion == null) {
                throw new ConversionException(
                        "kind", "there is no conversion of \"" + kind + "\" in \"" + apiVersion + "\" here");
            }
            if (!mayBeIncomplete && ConversionInternals.isIncomplete(conversion, object)) {
                throw new ConversionException(
                        "spec",
                        "lacks required fields, as it does during a server-side apply, and then is too large for the"
                                + " operator's heap: raise the memory limit of the operator's pod, or use a patch");
            }
            JsonObject converted = markProbe(ConversionInternals.convert(conversion, deep, wanted));
            undeclared.removeFrom(converted);
            return deep.restore(converted);
        } catch (ConversionException | CodecException e) {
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
