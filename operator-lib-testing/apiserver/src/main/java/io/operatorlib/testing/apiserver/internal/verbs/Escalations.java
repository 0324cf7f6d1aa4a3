package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.verbs.Rbac.Attributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses privilege escalation: a role or a binding that grants what its writer may not do. The verb {@code escalate} on the role
 * lifts that for a role, and {@code bind} for a binding.
 *
 * <p><b>Limits.</b> A real cluster has roles that a test has not. A write whose verdict depends on such a role is allowed.
 */
public final class Escalations {
    private static final String GROUP = "rbac.authorization.k8s.io";

    private static final List<Attributes> EVERYTHING =
            List.of(new Attributes("*", "*", "*", "", "", ""), Attributes.ofPath("*", "*"));

    /** Any writer may change these, or the garbage collector would need all permissions. Labels are not among them. */
    private static final List<String> FREE_METADATA =
            List.of("ownerReferences", "finalizers", "managedFields", "resourceVersion");

    private final Rbac rbac;
    private final Map<String, Refusal> firstRefusals = new ConcurrentHashMap<>();

    /**
     * A refused write.
     *
     * @param object such as {@code RoleBinding shop/team}
     * @param missing the permissions that it grants, and that its writer lacks
     * @param exemption the permission with which the write would be allowed
     */
    public record Refusal(String object, List<Attributes> missing, Attributes exemption) {}

    Escalations(Rbac rbac) {
        this.rbac = rbac;
    }

    /** The first write of a user that was refused. */
    public Optional<Refusal> findRefusal(String user) {
        return Optional.ofNullable(firstRefusals.get(user));
    }

    static boolean concerns(Caller caller, Call call) {
        return call.group().equals(GROUP) && call.mutating() && !caller.groups().contains(Caller.MASTERS);
    }

    /**
     * Throws Kubernetes' error if a write is an escalation.
     *
     * @param before empty for a creation
     */
    void check(Caller caller, Call call, JsonObject next, JsonObject before) {
        boolean binding = call.resource().endsWith("bindings");
        // a POST has no name in its path, so "escalate" with resourceNames does not cover it
        Attributes exemption = binding
                ? new Attributes(
                        "bind",
                        GROUP,
                        Rbac.bindsClusterRole(next) ? "clusterroles" : "roles",
                        call.namespace(),
                        Rbac.roleName(next),
                        "")
                : new Attributes("escalate", GROUP, call.resource(), call.namespace(), call.name(), "");
        if (JsonValues.same(omitFreeMetadata(next), omitFreeMetadata(before))
                || rbac.allows(caller, exemption)
                || rbac.bindings(caller, call.namespace()).stream().anyMatch(this::bindsUnknownSystemRole)) {
            return;
        }
        List<JsonObject> granted = binding ? resolve(call, next) : Json.objects(next, "rules");
        List<JsonObject> held = rbac.rules(caller, call.namespace());
        List<Attributes> missing = findMissing(
                granted.stream().flatMap(rule -> split(rule).stream()).toList(), held);
        String why = "user \"" + caller.name() + "\" (groups=" + quote(caller.groups())
                + ") is attempting to grant RBAC permissions not currently held:\n" + format(missing);
        if (missing.isEmpty()
                && Stream.of(next, before)
                        .anyMatch(role -> !Rbac.aggregationSelectors(role).isEmpty())) {
            missing = findMissing(EVERYTHING, held);
            why = "must have cluster-admin privileges to use the aggregationRule";
        }
        if (!missing.isEmpty()) {
            String object = Json.text(next, "kind") + " " + new ResourceKey(call.namespace(), Meta.name(next));
            firstRefusals.putIfAbsent(caller.name(), new Refusal(object, missing, exemption));
            throw ApiError.forbidden(GROUP, call.resource(), Meta.name(next), why);
        }
    }

    private static JsonObject omitFreeMetadata(JsonObject object) {
        JsonObject meta = JsonValues.shallow(Meta.of(object));
        FREE_METADATA.forEach(meta::remove);
        return JsonValues.with(object, "metadata", meta);
    }

    private boolean bindsUnknownSystemRole(JsonObject binding) {
        return Rbac.roleName(binding).startsWith("system:")
                && rbac.findRules(binding).isEmpty();
    }

    /** The rules of a binding's role. A ClusterRole that the test lacks may come with the cluster, or with another project. */
    private List<JsonObject> resolve(Call call, JsonObject binding) {
        Optional<List<JsonObject>> rules = rbac.findRules(binding);
        if (rules.isEmpty() && !Rbac.bindsClusterRole(binding) && !bindsUnknownSystemRole(binding)) {
            // Kubernetes gives the name of the role, with the resource of the binding
            throw ApiError.notFound(GROUP, call.resource(), Rbac.roleName(binding));
        }
        return rules.orElse(List.of());
    }

    /** The single permissions of a rule. A wildcard stays one, so only a wildcard covers it. */
    private static List<Attributes> split(JsonObject rule) {
        var permissions = new ArrayList<Attributes>();
        List<String> names = JsonValues.strings(rule, "resourceNames");
        for (String verb : JsonValues.strings(rule, "verbs")) {
            for (String group : JsonValues.strings(rule, "apiGroups")) {
                for (String resource : JsonValues.strings(rule, "resources")) {
                    for (String name : names.isEmpty() ? List.of("") : names) {
                        permissions.add(new Attributes(verb, group, resource, "", name, ""));
                    }
                }
            }
            JsonValues.strings(rule, "nonResourceURLs").forEach(path -> permissions.add(Attributes.ofPath(verb, path)));
        }
        return permissions;
    }

    private static List<Attributes> findMissing(List<Attributes> granted, List<JsonObject> held) {
        return granted.stream()
                .distinct()
                .filter(permission -> held.stream().noneMatch(rule -> Rbac.covers(rule, permission)))
                .toList();
    }

    /** Permissions as Kubernetes lists them: a line for each resource. */
    private static String format(List<Attributes> permissions) {
        var verbs = new TreeMap<String, List<String>>();
        for (Attributes one : permissions) {
            String target = one.path().isEmpty()
                    ? "APIGroups:[\"" + one.group() + "\"], Resources:[\"" + one.resource() + "\"]"
                            + (one.name().isEmpty() ? "" : ", ResourceNames:[\"" + one.name() + "\"]")
                    : "NonResourceURLs:[\"" + one.path() + "\"]";
            verbs.computeIfAbsent(target, _ -> new ArrayList<>()).add(one.verb());
        }
        return verbs.entrySet().stream()
                .map(line -> "{" + line.getKey() + ", Verbs:" + quote(line.getValue()) + "}")
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static String quote(List<String> words) {
        return words.stream().map(word -> "\"" + word + "\"").collect(Collectors.joining(" ", "[", "]"));
    }
}
