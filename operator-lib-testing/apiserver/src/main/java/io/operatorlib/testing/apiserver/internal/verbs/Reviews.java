package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Answers access reviews and token reviews. They are not stored. */
final class Reviews {
    private final Rbac rbac;
    private final Ownership ownership;
    private final Function<String, Optional<Caller>> authenticator;

    Reviews(Rbac rbac, Ownership ownership, Function<String, Optional<Caller>> authenticator) {
        this.rbac = rbac;
        this.ownership = ownership;
        this.authenticator = authenticator;
    }

    /** Whether objects of the kind are reviews. */
    static boolean isReview(ServedKind kind) {
        return kind.group().equals("authorization.k8s.io") || kind.group().equals("authentication.k8s.io");
    }

    Reply create(Caller caller, Call call, ServedKind kind) {
        if (!call.verb().equals("create")) {
            throw ApiError.methodNotAllowed("the server does not allow this method on the requested resource");
        }
        Options options = Options.of(call, "CreateOptions");
        JsonObject review = BodyParser.object(call, kind, options).object();
        JsonObject spec = Json.object(review, "spec");
        JsonObject status = switch (kind.kind()) {
            case "SelfSubjectAccessReview" -> access(caller, spec);
            case "SubjectAccessReview", "LocalSubjectAccessReview" ->
                access(new Caller(Json.text(spec, "user"), JsonValues.strings(spec, "groups")), spec);
            case "SelfSubjectRulesReview" -> rules(caller, Json.text(spec, "namespace"));
            case "SelfSubjectReview" -> userInfo("userInfo", caller);
            case "TokenReview" -> token(Json.text(spec, "token"));
            default -> throw ApiError.notImplemented(kind.kind());
        };
        Managers.Writer writer = Managers.Writer.update(options, "");
        JsonObject owned = ownership.track(kind, new JsonObject(), review, writer);
        return Reply.of(201, JsonValues.with(owned, "status", status), false);
    }

    private JsonObject access(Caller caller, JsonObject spec) {
        JsonObject resource = Json.object(spec, "resourceAttributes");
        JsonObject path = Json.object(spec, "nonResourceAttributes");
        if (resource.isEmpty() == path.isEmpty()) {
            throw ApiError.invalid(
                    "authorization.k8s.io",
                    "",
                    "",
                    List.of(Cause.invalid(
                            "spec",
                            JsonNull.INSTANCE,
                            "exactly one of nonResourceAttributes or resourceAttributes must be specified")));
        }
        Rbac.Attributes attributes = path.isEmpty()
                ? new Rbac.Attributes(
                        Json.text(resource, "verb"),
                        Json.text(resource, "group"),
                        qualified(resource),
                        Json.text(resource, "namespace"),
                        Json.text(resource, "name"),
                        "")
                : Rbac.Attributes.ofPath(Json.text(path, "verb"), Json.text(path, "path"));
        var status = new JsonObject();
        status.addProperty("allowed", rbac.allows(caller, attributes));
        return status;
    }

    private static String qualified(JsonObject attributes) {
        String subresource = Json.text(attributes, "subresource");
        return Json.text(attributes, "resource") + (subresource.isEmpty() ? "" : "/" + subresource);
    }

    private JsonObject rules(Caller caller, String namespace) {
        var resources = new JsonArray();
        var paths = new JsonArray();
        if (caller.groups().contains(Caller.MASTERS)) {
            resources.add(rule("apiGroups", "resources"));
            paths.add(rule("nonResourceURLs"));
        }
        for (JsonObject rule : rbac.rules(caller, namespace)) {
            (rule.has("nonResourceURLs") ? paths : resources).add(rule);
        }
        var status = new JsonObject();
        status.add("resourceRules", resources);
        status.add("nonResourceRules", paths);
        status.addProperty("incomplete", false);
        return status;
    }

    private static JsonObject rule(String... names) {
        var rule = new JsonObject();
        rule.add("verbs", JsonValues.arrayOf(List.of("*")));
        for (String name : names) {
            rule.add(name, JsonValues.arrayOf(List.of("*")));
        }
        return rule;
    }

    private JsonObject token(String token) {
        Optional<Caller> caller = authenticator.apply(token);
        JsonObject status = caller.map(user -> userInfo("user", user)).orElseGet(JsonObject::new);
        JsonElement is = new JsonPrimitive(caller.isPresent());
        status.add("authenticated", is);
        return status;
    }

    private static JsonObject userInfo(String name, Caller caller) {
        var user = new JsonObject();
        user.addProperty("username", caller.name());
        user.add("groups", JsonValues.arrayOf(caller.groups()));
        var status = new JsonObject();
        status.add(name, user);
        return status;
    }
}
