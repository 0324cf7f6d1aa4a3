package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.store.Store;
import io.operatorlib.testing.apiserver.internal.store.Stored;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
        bindings(caller, namespace).forEach(binding -> findRules(binding).ifPresent(rules::addAll));
        return rules;
    }

    /** All rules of stored roles that apply to the caller in any namespace. */
    public List<JsonObject> rules(Caller caller) {
        List<JsonObject> bindings = bindings(caller, "");
        addBindings(caller, "rolebindings", "", bindings);
        return bindings.stream()
                .flatMap(binding -> findStoredRole(binding).stream())
                .flatMap(role -> aggregate(role, new HashSet<>()).stream())
                .toList();
    }

    /** The caller's bindings that apply in a namespace, or cluster-wide if the namespace is empty. */
    List<JsonObject> bindings(Caller caller, String namespace) {
        var bindings = new ArrayList<JsonObject>();
        addBindings(caller, "clusterrolebindings", "", bindings);
        if (!namespace.isEmpty()) {
            addBindings(caller, "rolebindings", namespace + "/", bindings);
        }
        return bindings;
    }

    private void addBindings(Caller caller, String plural, String prefix, List<JsonObject> bindings) {
        for (Stored stored : store.list(plural + GROUP, prefix).objects().values()) {
            JsonObject binding = stored.json();
            for (JsonElement subject : JsonValues.array(binding, "subjects")) {
                if (is(caller, subject.getAsJsonObject(), Meta.namespace(binding))) {
                    bindings.add(binding);
                    break;
                }
            }
        }
    }

    /** The rules that a binding grants; empty if its role is neither stored nor built in. */
    Optional<List<JsonObject>> findRules(JsonObject binding) {
        return findStoredRole(binding)
                .or(() -> BuiltInRoles.all().stream()
                        .filter(role -> Meta.name(role).equals(roleName(binding))
                                && Meta.namespace(role)
                                        .equals(bindsClusterRole(binding) ? "" : Meta.namespace(binding)))
                        .findFirst())
                .map(role ->
                        role.has("aggregationRule") ? aggregate(role, new HashSet<>()) : Json.objects(role, "rules"));
    }

    private Optional<JsonObject> findStoredRole(JsonObject binding) {
        return Optional.ofNullable(
                        bindsClusterRole(binding)
                                ? store.get("clusterroles" + GROUP, roleName(binding))
                                : store.get("roles" + GROUP, Meta.namespace(binding) + "/" + roleName(binding)))
                .map(Stored::json);
    }

    static String roleName(JsonObject binding) {
        return Json.text(binding, "roleRef", "name");
    }

    static boolean bindsClusterRole(JsonObject binding) {
        return Json.text(binding, "roleRef", "kind").equals("ClusterRole");
    }

    /** The rules of a role and of all that it aggregates. In Kubernetes a controller copies them into the role. */
    private List<JsonObject> aggregate(JsonObject role, Set<String> visited) {
        if (!visited.add(Meta.name(role))) {
            return List.of();
        }
        var rules = new ArrayList<>(Json.objects(role, "rules"));
        for (JsonObject selector : aggregationSelectors(role)) {
            var wanted = LabelSelector.of(selector);
            var stored = store.list("clusterroles" + GROUP, "").objects();
            Stream.concat(
                            stored.values().stream().map(Stored::json),
                            BuiltInRoles.all().stream()
                                    .filter(other ->
                                            Meta.namespace(other).isEmpty() && !stored.containsKey(Meta.name(other))))
                    .filter(other -> wanted.matches(other))
                    .forEach(other -> rules.addAll(aggregate(other, visited)));
        }
        return List.copyOf(rules);
    }

    static List<JsonObject> aggregationSelectors(JsonObject role) {
        return Json.objects(role, "aggregationRule", "clusterRoleSelectors");
    }

    private static boolean is(Caller caller, JsonObject subject, String namespace) {
        String name = Json.text(subject, "name");
        return switch (Json.text(subject, "kind")) {
            case "User" -> caller.name().equals(name);
            case "Group" -> caller.groups().contains(name);
            case "ServiceAccount" -> {
                String own = Json.text(subject, "namespace");
                yield caller.name()
                        .equals(Caller.serviceAccount(own.isEmpty() ? namespace : own, name)
                                .name());
            }
            default -> false;
        };
    }

    public static boolean covers(JsonObject rule, Attributes attributes) {
        List<String> verbs = JsonValues.strings(rule, "verbs");
        if (!verbs.contains("*") && !verbs.contains(attributes.verb())) {
            return false;
        }
        return attributes.path().isEmpty() ? coversResource(rule, attributes) : coversPath(rule, attributes.path());
    }

    private static boolean coversPath(JsonObject rule, String path) {
        return JsonValues.strings(rule, "nonResourceURLs").stream()
                .anyMatch(url ->
                        url.equals(path) || (url.endsWith("*") && path.startsWith(url.substring(0, url.length() - 1))));
    }

    private static boolean coversResource(JsonObject rule, Attributes attributes) {
        List<String> groups = JsonValues.strings(rule, "apiGroups");
        List<String> resources = JsonValues.strings(rule, "resources");
        List<String> names = JsonValues.strings(rule, "resourceNames");
        int slash = attributes.resource().indexOf('/');
        boolean resource = resources.contains("*")
                || resources.contains(attributes.resource())
                || (slash > 0 && resources.contains("*" + attributes.resource().substring(slash)));
        return resource
                && (groups.contains("*") || groups.contains(attributes.group()))
                && (names.isEmpty() || names.contains(attributes.name()));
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
