package io.operatorlib.internal.access;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.access.RequiredPermission.Need;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The RBAC roles of an operator, in YAML: for each need a ClusterRole, and a Role in each namespace in which something is needed.
 * Pure functions.
 */
public final class RbacManifests {
    private static final String MIGRATION =
            "# Storage migration rewrites the objects of all namespaces. Bind this role before you retire a version.\n";
    private static final String ESCALATION = """
            # The API server lets the operator write roles and bindings only if it has all their permissions itself.
            # Otherwise add "bind" on each role that it binds, and "escalate" on each that it writes, with resourceNames.
            """;

    private final RequiredPermissions permissions;
    private final String name;
    private final List<String> namespaces;

    public RbacManifests(RequiredPermissions permissions, String name, List<String> namespaces) {
        this.permissions = permissions;
        this.name = name;
        this.namespaces = List.copyOf(namespaces);
    }

    /** The roles, one document each. */
    public String yaml() {
        var documents = new ArrayList<String>();
        add(documents, name, Need.ALWAYS, Need.AT_TIMES);
        add(documents, name + "-plans", Need.IF_PLANNED);
        add(documents, name + "-migration", Need.MIGRATION);
        return String.join("---\n", documents);
    }

    private void add(List<String> documents, String role, Need... needs) {
        boolean plans = needs[0] == Need.IF_PLANNED;
        String comment = plans ? adviceOnRoles(permissions.of(needs)) : needs[0] == Need.MIGRATION ? MIGRATION : "";
        var needed = groupByPlace(permissions.of(needs));
        for (String place : new TreeSet<>(needed.keySet())) {
            documents.add(comment + formatHeader(role, place) + formatRules(needed.get(place)));
        }
    }

    private ListMultimap<String, RequiredPermission> groupByPlace(List<RequiredPermission> some) {
        ListMultimap<String, RequiredPermission> byPlace = ArrayListMultimap.create();
        some.forEach(permission -> permission.places(namespaces).forEach(place -> byPlace.put(place, permission)));
        return byPlace;
    }

    /** These verbs let the operator grant itself anything, so only its author can decide on them. */
    private static String adviceOnRoles(List<RequiredPermission> planned) {
        boolean writesRbac = planned.stream().anyMatch(each -> each.group().equals("rbac.authorization.k8s.io"));
        return writesRbac ? ESCALATION : "";
    }

    private static String formatHeader(String role, String namespace) {
        return "apiVersion: rbac.authorization.k8s.io/v1\nkind: " + (namespace.isEmpty() ? "ClusterRole" : "Role")
                + "\nmetadata:\n  name: " + YamlWriter.text(role)
                + (namespace.isEmpty() ? "" : "\n  namespace: " + YamlWriter.text(namespace)) + "\nrules:\n";
    }

    private static String formatRules(List<RequiredPermission> some) {
        var text = new StringBuilder();
        rules(some)
                .forEach((rule, resources) -> text.append("- apiGroups: [\"" + rule.group() + "\"]\n")
                        .append("  resources: [" + String.join(", ", resources) + "]\n")
                        .append(
                                rule.object().isEmpty()
                                        ? ""
                                        : "  resourceNames: [" + YamlWriter.text(rule.object()) + "]\n")
                        .append("  verbs: [" + String.join(", ", rule.verbs()) + "]\n"));
        return text.toString();
    }

    /** The rules of one role with these permissions. */
    public static JsonArray ruleTrees(List<RequiredPermission> some) {
        var trees = new JsonArray();
        rules(some).forEach((rule, resources) -> {
            var tree = new JsonObject();
            tree.add("apiGroups", Json.array(List.of(rule.group())));
            tree.add("resources", Json.array(resources));
            if (!rule.object().isEmpty()) {
                tree.add("resourceNames", Json.array(List.of(rule.object())));
            }
            tree.add("verbs", Json.array(rule.verbs()));
            trees.asList().stream()
                    .map(JsonElement::getAsJsonObject)
                    .filter(other -> differOnlyInGroups(tree, other))
                    .findFirst()
                    .ifPresentOrElse(
                            other -> other.getAsJsonArray("apiGroups").add(rule.group()), () -> trees.add(tree));
        });
        return trees;
    }

    /** Such rules become one, as for the two groups that serve Events. */
    private static boolean differOnlyInGroups(JsonObject one, JsonObject other) {
        return Stream.of("resources", "resourceNames", "verbs")
                .allMatch(field -> Objects.equals(one.get(field), other.get(field)));
    }

    private record Rule(String group, String object, List<String> verbs) {}

    /** The rules with their resources. Resources of a group with the same verbs share a rule. */
    private static Map<Rule, Set<String>> rules(List<RequiredPermission> some) {
        var verbs = new LinkedHashMap<List<String>, Set<String>>();
        for (RequiredPermission each : some) {
            verbs.computeIfAbsent(List.of(each.group(), each.resource(), each.object()), _ -> new LinkedHashSet<>())
                    .add(each.verb());
        }
        var rules = new LinkedHashMap<Rule, Set<String>>();
        verbs.forEach((about, allowed) -> rules.computeIfAbsent(
                        new Rule(about.get(0), about.get(2), List.copyOf(allowed)), _ -> new TreeSet<>())
                .add(about.get(1)));
        return rules;
    }
}
