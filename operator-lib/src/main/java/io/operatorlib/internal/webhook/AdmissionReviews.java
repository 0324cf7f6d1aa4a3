package io.operatorlib.internal.webhook;

import static io.operatorlib.admission.AdmissionInternals.selectorOf;
import static io.operatorlib.admission.AdmissionInternals.settingsOf;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.internal.http.ReviewHandler;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.DeepValues;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.json.Nesting;
import io.operatorlib.internal.json.SplitJson;
import io.operatorlib.internal.json.TreeSize;
import io.operatorlib.internal.log.LogScope;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.secrets.SecretValues;
import io.operatorlib.spi.KubeApi;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Answers the AdmissionReviews of an API server. Thread-safe.
 *
 * <p><b>Guarantees.</b> A request that changes neither the spec nor watched metadata is allowed unchanged.
 * Only {@link AdmissionWebhook#validatesDeletion} gets deletions. A function that throws denies its
 * request only, and so does an object that {@linkplain Nesting nests too deeply}. A kind without a function is allowed with a warning: another release has registered it.
 */
public final class AdmissionReviews {
    private static final Logger LOG = Loggers.get(AdmissionReviews.class);
    private static final String API_VERSION = "admission.k8s.io/v1";
    private static final String KIND = "AdmissionReview";

    /** The review and its request are around the object and the old object. */
    private static final int LEVEL_OF_OBJECTS = 3;

    /** The memory of a review, as a multiple of its tree: the tree itself, and the decoded objects, which share its strings. */
    private static final double TREES_OF_REVIEW = 1.6;

    /** In addition for defaults, as a multiple of the object's tree: the spec before and after the function. */
    private static final double TREES_OF_EDIT = 1.2;

    private final List<AdmissionWebhook<?>> webhooks;
    private final List<String> excluded;
    private final Codec codec = new Codec();
    private final Optional<AdmissionLookups> lookups;

    /** For webhooks without lookups. */
    public AdmissionReviews(List<AdmissionWebhook<?>> webhooks) {
        this(webhooks, List.of(AdmissionRules.SYSTEM_NAMESPACE), null);
    }

    public AdmissionReviews(AdmissionRules rules, KubeApi kube) {
        this(rules.webhooks(), rules.excluded(), kube);
    }

    private AdmissionReviews(List<AdmissionWebhook<?>> webhooks, List<String> excluded, @Nullable KubeApi kube) {
        this.webhooks = List.copyOf(webhooks);
        this.excluded = excluded;
        this.lookups = Optional.ofNullable(kube).map(AdmissionLookups::new);
    }

    /** What answers the reviews of a phase on a server. */
    ReviewHandler handlerOf(AdmissionPhase phase) {
        return ReviewHandler.of(review -> answer(phase, review), body -> {
            long edited = phase == AdmissionPhase.DEFAULT
                    ? new SplitJson(body, LEVEL_OF_OBJECTS).estimate().largestPart()
                    : 0;
            return (long) (TREES_OF_REVIEW * TreeSize.estimate(body) + TREES_OF_EDIT * edited);
        });
    }

    /**
     * The answer to a review.
     *
     * @throws IllegalArgumentException if the text is no AdmissionReview
     */
    public String answer(AdmissionPhase phase, String review) {
        JsonObject request = requestOf(review);
        Optional<AdmissionWebhook<?>> webhook = findWebhook(phase, request);
        JsonObject response = exempt(phase, request, webhook) ? allowed() : respond(phase, request, webhook);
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
            JsonObject review = DeepValues.inReview(text).tree();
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

    private Optional<AdmissionWebhook<?>> findWebhook(AdmissionPhase phase, JsonObject request) {
        return webhooks.stream()
                .filter(webhook -> webhook.kind().kind().equals(Json.text(request, "kind", "kind"))
                        && webhook.kind().group().equals(Json.text(request, "kind", "group")))
                .filter(webhook -> isDeletion(request) ? phase.getsDeletions(webhook) : phase.usedBy(webhook))
                .findFirst();
    }

    private static boolean isDeletion(JsonObject request) {
        return Json.text(request, "operation").equals("DELETE");
    }

    /** The object to store, or to delete. */
    private static JsonObject subjectOf(JsonObject request) {
        return Json.object(request, isDeletion(request) ? "oldObject" : "object");
    }

    private static boolean changes(JsonObject request, String... path) {
        return !Json.equal(
                Json.at(Json.object(request, "object"), path), Json.at(Json.object(request, "oldObject"), path));
    }

    private static boolean changesSpec(JsonObject request, Optional<SelectedObjects> selected) {
        return selected.map(objects -> objects.changes(subjectOf(request), Json.object(request, "oldObject")))
                .orElseGet(() -> changes(request, "spec"));
    }

    private boolean isLeftOut(AdmissionPhase phase, JsonObject request, SelectedObjects selected) {
        return excluded.contains(Json.text(request, "namespace"))
                || !selected.matches(subjectOf(request))
                || (phase == AdmissionPhase.DEFAULT
                        && !Json.text(request, "operation").equals("CREATE"));
    }

    private boolean exempt(AdmissionPhase phase, JsonObject request, Optional<AdmissionWebhook<?>> webhook) {
        Optional<SelectedObjects> selected = webhook.flatMap(SelectedObjects::of);
        if (selected.isPresent() && isLeftOut(phase, request, selected.get())) {
            return true;
        }
        return switch (Json.text(request, "operation")) {
            // the object of the ConversionProbe has no spec, and is never stored
            case "CREATE" ->
                Json.flag(request, "dryRun")
                        && Json.at(request, "object", "metadata", "annotations", ConversionReviews.PROBE) != null;
            case "UPDATE" ->
                !changesSpec(request, selected)
                        && webhook.stream()
                                .flatMap(own -> settingsOf(own).metadataKeys().stream())
                                .noneMatch(key -> changes(request, "metadata", "labels", key)
                                        || changes(request, "metadata", "annotations", key));
            // the garbage collector repeats a deletion that was allowed
            case "DELETE" -> webhook.isEmpty() || Json.deleting(subjectOf(request));
            default -> true;
        };
    }

    private JsonObject respond(AdmissionPhase phase, JsonObject request, Optional<AdmissionWebhook<?>> found) {
        if (found.isEmpty()) {
            String kind = Json.text(request, "kind", "kind");
            return response(
                    request,
                    Verdict.allow().warnIf(true, "this release of the operator has no such webhook for " + kind));
        }
        AdmissionWebhook<?> webhook = found.get();
        return webhook.kind().version().equals(Json.text(request, "kind", "version"))
                ? call(phase, webhook, request)
                : deny(
                        503,
                        "ServiceUnavailable",
                        "this replica admits only " + webhook.kind() + ": try again after the operator's upgrade."
                                + " If this resource holds up that upgrade, apply the manifest of the previous release again, and then correct the resource");
    }

    private <S> JsonObject call(AdmissionPhase phase, AdmissionWebhook<S> webhook, JsonObject request) {
        try {
            // an edit of the object cannot correct its status
            subjectOf(request).asMap().forEach((member, value) -> {
                if (!member.equals("status")) {
                    Nesting.check(value, member);
                }
            });
        } catch (CodecException e) {
            return denyAsUndecodable(request, e); // in both phases, because no schema refuses it
        }
        var secrets = new ArrayList<JsonObject>();
        AdmissionRequest<S> typed;
        try {
            typed = withLookups(webhook, typed(webhook.kind(), request), secrets);
        } catch (CodecException e) {
            // after the defaults the API server checks the schema of a custom kind, and reports all errors at once
            return phase == AdmissionPhase.DEFAULT && selectorOf(webhook).isEmpty()
                    ? allowed()
                    : denyAsUndecodable(request, e);
        }
        try {
            var validator = isDeletion(request)
                    ? settingsOf(webhook).deletionValidator()
                    : settingsOf(webhook).validator();
            return phase == AdmissionPhase.DEFAULT
                    ? mutate(webhook, typed, request, secrets)
                    : response(request, result(validator.orElseThrow().apply(typed)));
        } catch (AdmissionLookups.FailedException e) {
            return deny(503, "ServiceUnavailable", String.valueOf(e.getMessage()));
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            SecretValues values = SecretValues.ofAll(secrets);
            var key = typed.key();
            LogScope.run(
                    values::conceal,
                    () -> LOG.error(
                            "an admission function failed webhook={} object={}", phase.nameOf(webhook), key, e));
            return deny(
                    500,
                    "InternalError",
                    "the webhook failed with " + e.getClass().getSimpleName() + ": see the log of the operator");
        }
    }

    private static JsonObject denyAsUndecodable(JsonObject request, CodecException why) {
        String advice = isDeletion(request) ? ". Correct the spec, and then delete the object" : "";
        return response(request, Verdict.allow().deny("spec", "cannot be decoded: " + why.getMessage() + advice));
    }

    private <S> AdmissionRequest<S> withLookups(
            AdmissionWebhook<S> webhook, AdmissionRequest<S> request, List<JsonObject> secrets) {
        for (WebhookSettings.Lookup<S, ?> lookup : settingsOf(webhook).lookups()) {
            request = lookups.orElseThrow().addTo(request, lookup, secrets);
        }
        return request;
    }

    private static <R> R result(@Nullable R value) {
        return Objects.requireNonNull(value, "the function returned null");
    }

    private <S> AdmissionRequest<S> typed(Kind<S, ?> kind, JsonObject request) {
        JsonObject object = subjectOf(request);
        JsonObject stored = Json.object(request, "oldObject");
        JsonElement status = Json.at(stored, "status");
        var key = new ResourceKey(Json.text(request, "namespace"), Json.text(object, "metadata", "name"));
        List<String> groups = Json.list(request, "userInfo", "groups").stream()
                .map(Json::text)
                .toList();
        var typed = AdmissionRequest.of(key, spec(kind, object))
                .by(Json.text(request, "userInfo", "username"), groups)
                .withReviewed(
                        codec.meta(object),
                        stored.isEmpty() ? null : codec.meta(stored),
                        status == null || Codec.isDefaultStatus(status)
                                ? null
                                : () -> codec.decode(kind.status(), status, "status"));
        try {
            return Json.at(request, "oldObject") instanceof JsonObject old ? typed.replacing(spec(kind, old)) : typed;
        } catch (CodecException _) {
            return typed; // the update repairs the object
        }
    }

    @SuppressWarnings("unchecked") // a kind has the type of its spec
    private <S> S spec(Kind<S, ?> kind, JsonObject object) {
        boolean whole = kind.spec() instanceof Class<?> type && KubernetesObject.class.isAssignableFrom(type);
        return (S)
                (whole
                        ? codec.decode(kind.spec(), object, "")
                        : codec.decode(kind.spec(), Json.object(object, "spec"), "spec"));
    }

    private <S> JsonObject mutate(
            AdmissionWebhook<S> webhook, AdmissionRequest<S> request, JsonObject review, List<JsonObject> secrets) {
        JsonObject sent = subjectOf(review);
        var patch = new JsonArray();
        settingsOf(webhook).defaulter().ifPresent(defaulter -> {
            Change change = encodeChange(defaulter, request, webhook.kind().spec());
            if (!Json.equal(change.before(), change.after())) {
                JsonElement spec = SpecChanges.apply(Json.object(sent, "spec"), change.before(), change.after());
                patch.add(set("/spec", spec));
                sent.add("spec", spec);
            }
        });
        settingsOf(webhook).editor().ifPresent(editor -> {
            Change change = encodeChange(editor, request, webhook.kind().spec());
            JsonObject edited = SpecChanges.applyByKeys(
                    sent, change.before().getAsJsonObject(), change.after().getAsJsonObject());
            patch.addAll(replace(sent, edited));
        });
        settingsOf(webhook).labeler().ifPresent(labeler -> {
            AdmissionRequest<S> defaulted =
                    patch.isEmpty() ? request : withLookups(webhook, typed(webhook.kind(), review), secrets);
            JsonObject before = Json.object(sent, "metadata", "labels");
            JsonObject after = before.deepCopy();
            new TreeMap<>(result(labeler.apply(defaulted))).forEach((name, value) -> {
                if (value == null) {
                    throw CodecException.ofNullInMap("metadata.labels." + name);
                }
                after.addProperty(name, value);
            });
            if (!after.equals(before)) {
                patch.add(set("/metadata/labels", after));
            }
        });
        JsonObject response = allowed();
        if (!patch.isEmpty()) {
            String text = patch.toString();
            Nesting.checkBody(text);
            response.addProperty("patchType", "JSONPatch");
            response.addProperty("patch", Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        }
        return response;
    }

    private record Change(JsonElement before, JsonElement after) {}

    /** Encodes the argument first, because the function may change model objects of client-java in place. */
    private <S> Change encodeChange(Function<AdmissionRequest<S>, S> function, AdmissionRequest<S> request, Type type) {
        JsonElement before;
        try {
            before = codec.encode(request.spec(), type);
        } catch (CodecException _) {
            // a null that the user has sent in a typed map, as a CRD may allow, is no mistake of the function
            before = codec.encodeWithNulls(request.spec(), type);
            return new Change(before, codec.encodeWithNulls(result(function.apply(request)), type));
        }
        return new Change(before, codec.encode(result(function.apply(request)), type));
    }

    /** The JSON patch from one object to another. */
    private static JsonArray replace(JsonObject sent, JsonObject wanted) {
        var patch = new JsonArray();
        wanted.asMap().forEach((field, value) -> {
            if (!Json.equal(sent.get(field), value)) {
                patch.add(set("/" + field, value));
            }
        });
        sent.keySet().stream().filter(field -> !wanted.has(field)).forEach(field -> {
            var operation = new JsonObject();
            operation.addProperty("op", "remove");
            operation.addProperty("path", "/" + field);
            patch.add(operation);
        });
        return patch;
    }

    private static JsonObject set(String path, JsonElement value) {
        var operation = new JsonObject();
        operation.addProperty("op", "add");
        operation.addProperty("path", path);
        operation.add("value", value);
        return operation;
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
        details.addProperty("name", Json.text(subjectOf(request), "metadata", "name"));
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
