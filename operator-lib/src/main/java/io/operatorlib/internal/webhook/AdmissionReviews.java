package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.ConversionReviews;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.log.Loggers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Answers the AdmissionReviews of an API server. Thread-safe.
 *
 * <p><b>Guarantees.</b> A request that leaves the spec as it is, is allowed unchanged. A function that throws denies its
 * request only. A kind without a function is allowed with a warning: another release has registered it.
 */
public final class AdmissionReviews {
    private static final Logger LOG = Loggers.get(AdmissionReviews.class);
    private static final String API_VERSION = "admission.k8s.io/v1";
    private static final String KIND = "AdmissionReview";

    private final List<AdmissionWebhook<?>> webhooks;
    private final Codec codec = new Codec();

    public AdmissionReviews(List<AdmissionWebhook<?>> webhooks) {
        this.webhooks = List.copyOf(webhooks);
    }

    /**
     * The answer to a review.
     *
     * @throws IllegalArgumentException if the text is no AdmissionReview
     */
    public String answer(AdmissionPhase phase, String review) {
        JsonObject request = requestOf(review);
        JsonObject response = exempt(request) ? allowed() : respond(phase, request);
        response.addProperty("uid", Json.text(request, "uid"));
        var answer = new JsonObject();
        answer.addProperty("apiVersion", API_VERSION);
        answer.addProperty("kind", KIND);
        answer.add("response", response);
        return answer.toString();
    }

    private static JsonObject requestOf(String text) {
        String expected = "expected an " + KIND + " of " + API_VERSION + " with request.uid";
        try {
            JsonObject review = Json.parse(text);
            if (!Json.text(review, "apiVersion").equals(API_VERSION)
                    || !Json.text(review, "kind").equals(KIND)
                    || Json.text(review, "request", "uid").isEmpty()) {
                throw new IllegalArgumentException(expected);
            }
            return Json.object(review, "request");
        } catch (CodecException e) {
            throw new IllegalArgumentException(expected + ": " + e.getMessage(), e);
        }
    }

    private static boolean exempt(JsonObject request) {
        return switch (Json.text(request, "operation")) {
            // the object of the ConversionProbe has no spec, and is never stored
            case "CREATE" ->
                Json.flag(request, "dryRun")
                        && Json.at(request, "object", "metadata", "annotations", ConversionReviews.PROBE) != null;
            case "UPDATE" -> Json.equal(Json.at(request, "object", "spec"), Json.at(request, "oldObject", "spec"));
            default -> true;
        };
    }

    private JsonObject respond(AdmissionPhase phase, JsonObject request) {
        String kind = Json.text(request, "kind", "kind");
        for (AdmissionWebhook<?> webhook : webhooks) {
            if (phase.usedBy(webhook)
                    && webhook.kind().kind().equals(kind)
                    && webhook.kind().group().equals(Json.text(request, "kind", "group"))) {
                return webhook.kind().version().equals(Json.text(request, "kind", "version"))
                        ? call(phase, webhook, request)
                        : deny(
                                503,
                                "ServiceUnavailable",
                                "this replica admits only " + webhook.kind()
                                        + ": try again after the operator's upgrade");
            }
        }
        return response(
                request, Verdict.allow().warnIf(true, "this release of the operator has no such webhook for " + kind));
    }

    private <S> JsonObject call(AdmissionPhase phase, AdmissionWebhook<S> webhook, JsonObject request) {
        AdmissionRequest<S> typed;
        try {
            typed = typed(webhook.kind(), request);
        } catch (CodecException e) {
            // after the defaults the API server checks the schema, and reports all errors at once
            return phase == AdmissionPhase.DEFAULT
                    ? allowed()
                    : response(request, Verdict.allow().deny("spec", "cannot be decoded: " + e.getMessage()));
        }
        try {
            return phase == AdmissionPhase.DEFAULT
                    ? applyDefaults(webhook, typed, Json.object(request, "object", "spec"))
                    : response(request, result(webhook.validator().orElseThrow().apply(typed)));
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            LOG.error("an admission function failed webhook={} object={}", phase.nameOf(webhook), typed.key(), e);
            return deny(
                    500,
                    "InternalError",
                    "the webhook failed with " + e.getClass().getSimpleName() + ": see the log of the operator");
        }
    }

    private static <R> R result(@Nullable R value) {
        return Objects.requireNonNull(value, "the function returned null");
    }

    private <S> AdmissionRequest<S> typed(Kind<S, ?> kind, JsonObject request) {
        JsonObject object = Json.object(request, "object");
        var key = new ResourceKey(Json.text(request, "namespace"), Json.text(object, "metadata", "name"));
        List<String> groups = Json.list(request, "userInfo", "groups").stream()
                .map(Json::text)
                .toList();
        var typed = AdmissionRequest.of(key, spec(kind, object)).by(Json.text(request, "userInfo", "username"), groups);
        try {
            return Json.at(request, "oldObject") instanceof JsonObject old ? typed.replacing(spec(kind, old)) : typed;
        } catch (CodecException e) {
            return typed; // the update repairs the object
        }
    }

    @SuppressWarnings("unchecked") // a kind has the type of its spec
    private <S> S spec(Kind<S, ?> kind, JsonObject object) {
        return (S) codec.decode(kind.spec(), Json.object(object, "spec"), "spec");
    }

    private <S> JsonObject applyDefaults(AdmissionWebhook<S> webhook, AdmissionRequest<S> request, JsonObject sent) {
        // encoded first, because the function may change model objects of client-java in place
        JsonElement before = codec.encode(request.spec(), webhook.kind().spec());
        S spec = result(webhook.defaulter().orElseThrow().apply(request));
        JsonElement after = codec.encode(spec, webhook.kind().spec());
        JsonObject response = allowed();
        if (!Json.equal(before, after)) {
            String patch =
                    "[{\"op\":\"add\",\"path\":\"/spec\",\"value\":" + SpecChanges.apply(sent, before, after) + "}]";
            response.addProperty("patchType", "JSONPatch");
            response.addProperty("patch", Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.UTF_8)));
        }
        return response;
    }

    private static JsonObject response(JsonObject request, Verdict verdict) {
        JsonObject response = verdict.allowed() ? allowed() : invalid(request, verdict);
        // warnings become HTTP headers, and the API server drops those with control characters
        response.add(
                "warnings",
                Json.array(verdict.warnings().stream()
                        .map(text -> text.replaceAll("\\p{Cc}", " "))
                        .toList()));
        return response;
    }

    /** A denial in the form of a schema violation; kubectl prints its details instead of its message. */
    private static JsonObject invalid(JsonObject request, Verdict verdict) {
        var causes = new JsonArray();
        var messages = new ArrayList<String>();
        verdict.denials().forEach((field, message) -> {
            var cause = new JsonObject();
            cause.addProperty("reason", "FieldValueInvalid");
            cause.addProperty("field", field);
            cause.addProperty("message", message);
            causes.add(cause);
            messages.add(field + ": " + message);
        });
        var details = new JsonObject();
        details.addProperty("group", Json.text(request, "kind", "group"));
        details.addProperty("kind", Json.text(request, "kind", "kind"));
        details.addProperty("name", Json.text(request, "object", "metadata", "name"));
        details.add("causes", causes);
        JsonObject response = deny(422, "Invalid", String.join("; ", messages));
        response.getAsJsonObject("status").add("details", details);
        return response;
    }

    private static JsonObject allowed() {
        var response = new JsonObject();
        response.addProperty("allowed", true);
        return response;
    }

    private static JsonObject deny(int code, String statusReason, String message) {
        var status = new JsonObject();
        status.addProperty("code", code);
        status.addProperty("reason", statusReason);
        status.addProperty("message", message);
        var response = new JsonObject();
        response.addProperty("allowed", false);
        response.add("status", status);
        return response;
    }
}
