package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.ApiError;
import io.operatorlib.testing.apiserver.internal.Json;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import java.util.ArrayList;
import java.util.List;

/** Authorization by the stored roles and bindings. Requests that no rule allows are denied. */
public final class Rbac {
    private static final String GROUP = ".rbac.authorization.k8s.io";

    private final Store store;

    public Rbac(Store store) {
        this.store = store;
    }

    /**
     * The attributes of a request that is to be authorized.
     *
     * @param resource with its subresource after a slash; empty for a path
     * @param path a path that belongs to no resource; empty for a resource
     */
    public record Attributes(String verb, String group, String resource, String namespace, String name, String path) {
        static Attributes of(Call call) {
            return new Attributes(
                    call.verb(), call.group(), call.qualifiedResource(), call.namespace(), call.name(), "");
        }

        static Attributes ofPath(String verb, String path) {
            return new Attributes(verb, "", "", "", "", path);
        }
    }

    public boolean allows(Caller caller, Attributes attributes) {
        return caller.groups().contains(Caller.MASTERS)
                || rules(caller, attributes.namespace()).stream().anyMatch(rule -> covers(rule, attributes));
    }

    /** All rules that apply to the caller in a namespace, or cluster-wide if the namespace is empty. */
    List<JsonObject> rules(Caller caller, String namespace) {
        var rules = new ArrayList<JsonObject>();
        store.list("clusterrolebindings" + GROUP, "")
                .objects()
                .values()
                .forEach(binding -> addRules(caller, binding.json(), "", rules));
        if (!namespace.isEmpty()) {
            store.list("rolebindings" + GROUP, namespace + "/")
                    .objects()
                    .values()
                    .forEach(binding -> addRules(caller, binding.json(), namespace, rules));
        }
        return rules;
    }

    /** All rules that apply to the caller in any namespace. */
    public List<JsonObject> rules(Caller caller) {
        List<JsonObject> rules = rules(caller, "");
        store.list("rolebindings" + GROUP, "")
                .objects()
                .values()
                .forEach(binding ->
                        addRules(caller, binding.json(), Json.string(Meta.of(binding.json()), "namespace"), rules));
        return rules;
    }

    private void addRules(Caller caller, JsonObject binding, String namespace, List<JsonObject> rules) {
        boolean bound = false;
        for (JsonElement subject : Json.array(binding, "subjects")) {
            bound |= is(caller, subject.getAsJsonObject(), namespace);
        }
        if (!bound) {
            return;
        }
        JsonObject role = Json.object(binding, "roleRef");
        String name = Json.string(role, "name");
        Stored found = Json.string(role, "kind").equals("ClusterRole")
                ? store.get("clusterroles" + GROUP, name)
                : store.get("roles" + GROUP, namespace + "/" + name);
        if (found == null) {
            return;
        }
        addRules(found.json(), rules);
    }

    private void addRules(JsonObject role, List<JsonObject> rules) {
        Json.array(role, "rules").forEach(rule -> rules.add(rule.getAsJsonObject()));
        for (JsonElement selector : Json.array(Json.object(role, "aggregationRule"), "clusterRoleSelectors")) {
            var wanted = LabelSelector.of(selector.getAsJsonObject());
            store.list("clusterroles" + GROUP, "").objects().values().stream()
                    .filter(other -> wanted.matches(other.json()))
                    .forEach(other ->
                            Json.array(other.json(), "rules").forEach(rule -> rules.add(rule.getAsJsonObject())));
        }
    }

    private static boolean is(Caller caller, JsonObject subject, String namespace) {
        String name = Json.string(subject, "name");
        return switch (Json.string(subject, "kind")) {
            case "User" -> caller.name().equals(name);
            case "Group" -> caller.groups().contains(name);
            case "ServiceAccount" -> {
                String own = Json.string(subject, "namespace");
                yield caller.name()
                        .equals(Caller.serviceAccount(own.isEmpty() ? namespace : own, name)
                                .name());
            }
            default -> false;
        };
    }

    public static boolean covers(JsonObject rule, Attributes attributes) {
        List<String> verbs = Json.strings(rule, "verbs");
        if (!verbs.contains("*") && !verbs.contains(attributes.verb())) {
            return false;
        }
        return attributes.path().isEmpty() ? coversResource(rule, attributes) : coversPath(rule, attributes.path());
    }

    private static boolean coversPath(JsonObject rule, String path) {
        return Json.strings(rule, "nonResourceURLs").stream()
                .anyMatch(url ->
                        url.equals(path) || (url.endsWith("*") && path.startsWith(url.substring(0, url.length() - 1))));
    }

    private static boolean coversResource(JsonObject rule, Attributes attributes) {
        List<String> groups = Json.strings(rule, "apiGroups");
        List<String> resources = Json.strings(rule, "resources");
        List<String> names = Json.strings(rule, "resourceNames");
        int slash = attributes.resource().indexOf('/');
        boolean resource = resources.contains("*")
                || resources.contains(attributes.resource())
                || (slash > 0 && resources.contains("*" + attributes.resource().substring(slash)));
        return resource
                && (groups.contains("*") || groups.contains(attributes.group()))
                && (names.isEmpty() || (!attributes.name().isEmpty() && names.contains(attributes.name())));
    }

    /** Throws Kubernetes' Forbidden error if the request is not allowed. */
    public void check(Caller caller, Call call) {
        Attributes attributes = Attributes.of(call);
        if (!allows(caller, attributes)) {
            String where = call.namespace().isEmpty()
                    ? "at the cluster scope"
                    : "in the namespace \"" + call.namespace() + "\"";
            throw ApiError.forbidden(
                    call.group(),
                    call.resource(),
                    call.name(),
                    "User \"" + caller.name() + "\" cannot " + call.verb() + " resource \"" + call.qualifiedResource()
                            + "\" in API group \"" + call.group() + "\" " + where);
        }
    }

    public void checkPath(Caller caller, String verb, String path) {
        if (!allows(caller, Attributes.ofPath(verb, path))) {
            throw ApiError.forbiddenPath(
                    "forbidden: User \"" + caller.name() + "\" cannot " + verb + " path \"" + path + "\"");
        }
    }
}
