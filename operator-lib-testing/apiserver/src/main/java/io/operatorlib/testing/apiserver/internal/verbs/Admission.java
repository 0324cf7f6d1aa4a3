package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.Webhooks;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.cel.MatchConditions;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.patch.JsonPatch;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Asks the admission webhooks of the cluster about one request.
 *
 * <p><b>Flow.</b> The mutating webhooks change the object, one after the other → the server validates it → the validating
 * webhooks accept or refuse it.
 *
 * <p><b>Limits.</b> A webhook with the reinvocation policy {@code IfNeeded} is called again only after a change by another webhook. The
 * deletion of a collection calls none. Only objects of custom kinds are converted to the version of a webhook.
 */
final class Admission {
    private static final String GROUP = ".admissionregistration.k8s.io";
    private static final String MUTATING = "mutatingwebhookconfigurations";
    private static final String VALIDATING = "validatingwebhookconfigurations";

    /** Lets every request pass. */
    static final Admission NONE = new Admission(Optional.empty());

    /** The request, and what is needed to ask about it. */
    private record Request(Store store, Supplier<Webhooks> client, Caller caller, Call call, ServedKind kind) {}

    private final Optional<Request> request;
    private final List<String> warnings = new ArrayList<>();

    private Admission(Optional<Request> request) {
        this.request = request;
    }

    /** The admission of a request: {@link #NONE} where the cluster has no webhooks, or they must not be asked. */
    static Admission of(Store store, Supplier<Webhooks> client, Caller caller, Call call, ServedKind kind) {
        boolean any = store.any(MUTATING + GROUP, "") || store.any(VALIDATING + GROUP, "");
        boolean asked = call.mutating() && any && !kind.group().equals(GROUP.substring(1));
        return asked ? new Admission(Optional.of(new Request(store, client, caller, call, kind))) : NONE;
    }

    /** Warnings of the webhooks, for the reply. */
    List<String> warnings() {
        return warnings;
    }

    /**
     * The object as the mutating webhooks change it. In a second and last round, those with the policy {@code IfNeeded} are called again if
     * another one has changed the object since their call.
     *
     * @param old the object before an update; empty for a creation
     */
    JsonObject mutated(JsonObject object, JsonObject old) {
        List<JsonObject> webhooks = webhooks(MUTATING);
        var called = new BitSet();
        var outdated = new BitSet();
        JsonObject now = object;
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < webhooks.size(); i++) {
                JsonObject webhook = webhooks.get(i);
                if ((round == 0 || outdated.get(i)) && matches(webhook, now, old)) {
                    called.clear(i);
                    JsonObject changed = mutate(webhook, now, old);
                    if (!changed.equals(now)) {
                        outdated.or(called);
                    }
                    called.set(i, Json.text(webhook, "reinvocationPolicy").equals("IfNeeded"));
                    now = changed;
                }
            }
        }
        return now;
    }

    private JsonObject mutate(JsonObject webhook, JsonObject object, JsonObject old) {
        String version = version(webhook, operation(object, old)).orElseThrow();
        JsonObject sent = converted(object, version);
        JsonElement patch = ask(webhook, review(sent, converted(old, version), version));
        ServedKind kind = request.orElseThrow().kind();
        return patch.isJsonNull()
                ? object
                : kind.rules().defaulted(converted(JsonPatch.apply(sent, patch), kind.version()));
    }

    /**
     * Asks the validating webhooks.
     *
     * @param object empty for a deletion
     * @param old empty for a creation
     */
    void check(JsonObject object, JsonObject old) {
        for (JsonObject webhook : webhooks(VALIDATING)) {
            if (matches(webhook, object, old)) {
                String version = version(webhook, operation(object, old)).orElseThrow();
                ask(webhook, review(converted(object, version), converted(old, version), version));
            }
        }
    }

    private List<JsonObject> webhooks(String resource) {
        var all = new ArrayList<JsonObject>();
        request.ifPresent(its -> its.store()
                .list(resource + GROUP, "")
                .objects()
                .values()
                .forEach(configuration -> JsonValues.array(configuration.json(), "webhooks")
                        .forEach(webhook -> all.add(webhook.getAsJsonObject()))));
        return all;
    }

    private static String operation(JsonObject object, JsonObject old) {
        return object.isEmpty() ? "DELETE" : old.isEmpty() ? "CREATE" : "UPDATE";
    }

    /** The version in which a webhook receives the objects; empty if none of its rules matches the request. */
    private Optional<String> version(JsonObject webhook, String operation) {
        ServedKind kind = request.orElseThrow().kind();
        List<String> versions = JsonValues.array(webhook, "rules").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(rule -> matches(rule, operation))
                .flatMap(rule -> JsonValues.strings(rule, "apiVersions").stream())
                .toList();
        if (versions.contains("*") || versions.contains(kind.version())) {
            return Optional.of(kind.version());
        }
        return Json.text(webhook, "matchPolicy").equals("Exact")
                ? Optional.empty()
                : versions.stream().findFirst().map(other -> kind.custom() ? other : kind.version());
    }

    private JsonObject converted(JsonObject object, String version) {
        ServedKind kind = request.orElseThrow().kind();
        return object.isEmpty() || !kind.custom()
                ? object
                : kind.versions()
                        .convert(kind.group() + "/" + version, kind.kind(), List.of(object))
                        .get(0);
    }

    private boolean matches(JsonObject webhook, JsonObject object, JsonObject old) {
        var selected = LabelSelector.of(Json.object(webhook, "objectSelector"));
        return version(webhook, operation(object, old)).isPresent()
                && (selected.matches(object) || selected.matches(old))
                && inNamespace(Json.object(webhook, "namespaceSelector"), object);
    }

    private boolean matches(JsonObject rule, String operation) {
        Request its = request.orElseThrow();
        String scope = Json.text(rule, "scope");
        return contains(rule, "operations", operation)
                && contains(rule, "apiGroups", its.kind().group())
                && JsonValues.strings(rule, "resources").stream().anyMatch(this::named)
                && (scope.equals("*")
                        || scope.equals("Namespaced") == its.kind().namespaced());
    }

    private static boolean contains(JsonObject rule, String field, String value) {
        List<String> values = JsonValues.strings(rule, field);
        return values.contains("*") || values.contains(value);
    }

    /** Tells whether a pattern such as {@code pods}, {@code pods/*}, or one for the status of all resources, names the resource. */
    private boolean named(String pattern) {
        Call call = request.orElseThrow().call();
        String[] parts = pattern.split("/", 2);
        boolean resource = parts[0].equals("*") || parts[0].equals(call.resource());
        boolean main = parts.length == 1;
        return resource
                && (main ? call.subresource().isEmpty() : parts[1].equals("*") || parts[1].equals(call.subresource()));
    }

    private boolean inNamespace(JsonObject selector, JsonObject object) {
        Request its = request.orElseThrow();
        boolean isNamespace = its.kind().resource().equals("namespaces");
        if (!its.kind().namespaced() && !isNamespace) {
            return true;
        }
        Stored namespace = its.store().get("namespaces", its.call().namespace());
        JsonObject labelled =
                isNamespace && !object.isEmpty() ? object : namespace == null ? new JsonObject() : namespace.json();
        return LabelSelector.of(selector).matches(labelled);
    }

    /** Asks a webhook, and returns its patch; JSON null if it has none. Throws if it refuses the request. */
    private JsonElement ask(JsonObject webhook, JsonObject review) {
        String name = Json.text(webhook, "name");
        JsonObject response;
        try {
            if (!conditionsHold(webhook, review)) {
                return JsonNull.INSTANCE;
            }
            String answer =
                    request.orElseThrow().client().get().ask(Json.object(webhook, "clientConfig"), review.toString());
            response = response(answer, Json.text(review, "request", "uid"));
        } catch (IOException | JsonValues.MalformedException e) {
            if (Json.text(webhook, "failurePolicy").equals("Ignore")) {
                return JsonNull.INSTANCE;
            }
            throw ApiError.internal(
                    "failed calling webhook \"" + name + "\": failed to call webhook: " + e.getMessage());
        }
        warnings.addAll(JsonValues.strings(response, "warnings"));
        if (!new JsonPrimitive(true).equals(response.get("allowed"))) {
            throw ApiError.denied(name, Json.object(response, "status"));
        }
        return patch(name, response);
    }

    private static boolean conditionsHold(JsonObject webhook, JsonObject review) throws IOException {
        List<String> expressions = JsonValues.array(webhook, "matchConditions").asList().stream()
                .map(condition -> Json.text(condition.getAsJsonObject(), "expression"))
                .toList();
        try {
            return expressions.isEmpty() || MatchConditions.hold(expressions, Json.object(review, "request"));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static JsonObject response(String answer, String uid) throws IOException, JsonValues.MalformedException {
        JsonObject response = JsonValues.parse(answer).value() instanceof JsonObject review
                ? Json.object(review, "response")
                : new JsonObject();
        if (!Json.text(response, "uid").equals(uid)) {
            throw new IOException("received invalid webhook response: expected response.uid=\"" + uid + "\", got \""
                    + Json.text(response, "uid") + "\"");
        }
        return response;
    }

    private static JsonElement patch(String name, JsonObject response) {
        String patch = Json.text(response, "patch");
        try {
            return patch.isEmpty()
                    ? JsonNull.INSTANCE
                    : JsonValues.parse(new String(Base64.getDecoder().decode(patch), StandardCharsets.UTF_8))
                            .value();
        } catch (IllegalArgumentException | JsonValues.MalformedException e) {
            throw ApiError.internal("failed calling webhook \"" + name
                    + "\": received undecodable patch in webhook response: " + e.getMessage());
        }
    }

    private JsonObject review(JsonObject object, JsonObject old, String version) {
        Request its = request.orElseThrow();
        Call call = its.call();
        ServedKind kind = its.kind();
        JsonObject named = object.isEmpty() ? old : object;
        var asked = new JsonObject();
        byte[] content = (call.request() + object.toString() + old).getBytes(StandardCharsets.UTF_8);
        asked.addProperty("uid", UUID.nameUUIDFromBytes(content).toString());
        asked.add("kind", type(kind, version, "kind", kind.kind()));
        asked.add("requestKind", type(kind, kind.version(), "kind", kind.kind()));
        asked.add("resource", type(kind, version, "resource", kind.plural()));
        asked.add("requestResource", type(kind, kind.version(), "resource", kind.plural()));
        if (!call.subresource().isEmpty()) {
            asked.addProperty("subResource", call.subresource());
            asked.addProperty("requestSubResource", call.subresource());
        }
        asked.addProperty("name", Meta.name(named));
        if (kind.namespaced()) {
            asked.addProperty("namespace", call.namespace());
        }
        asked.addProperty("operation", operation(object, old));
        var user = new JsonObject();
        user.addProperty("username", its.caller().name());
        user.add("groups", JsonValues.arrayOf(its.caller().groups()));
        asked.add("userInfo", user);
        asked.add("object", object.isEmpty() ? JsonNull.INSTANCE : object);
        asked.add("oldObject", old.isEmpty() ? JsonNull.INSTANCE : old);
        asked.addProperty("dryRun", call.request().query().containsKey("dryRun"));
        var review = new JsonObject();
        review.addProperty("kind", "AdmissionReview");
        review.addProperty("apiVersion", "admission.k8s.io/v1");
        review.add("request", asked);
        return review;
    }

    private static JsonObject type(ServedKind kind, String version, String field, String name) {
        var type = new JsonObject();
        type.addProperty("group", kind.group());
        type.addProperty("version", version);
        type.addProperty(field, name);
        return type;
    }
}
