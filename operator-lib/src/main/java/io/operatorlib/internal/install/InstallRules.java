package io.operatorlib.internal.install;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.access.RbacManifests;
import io.operatorlib.internal.access.RequiredPermission;
import io.operatorlib.internal.access.RequiredPermission.Need;
import io.operatorlib.internal.access.RequiredPermissions;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The RBAC rules of an installation, by the place of their role. All cluster-wide rules share one role, so that an
 * installation that is narrowed to some namespaces leaves no wider role behind.
 *
 * @param own for the operator's namespace, by the name of their Role
 * @param watched for each watched namespace; none if the operator watches all
 * @param elsewhere for the namespaces that the operator's code names
 */
record InstallRules(
        JsonArray cluster, Map<String, JsonArray> own, JsonArray watched, Map<String, JsonArray> elsewhere) {
    private static final String WATCHED = "operatorlib-watched-namespace";

    static InstallRules of(OperatorDefinition operator, boolean allNamespaces) {
        String watched = allNamespaces ? "" : WATCHED;
        var needed = operator.permissions().apply(allNamespaces ? List.of() : List.of(WATCHED));
        var rules = new TreeMap<String, JsonArray>();
        without(needed, operator.settings().withheld()).stream()
                .collect(Collectors.groupingBy(each -> Objects.requireNonNullElse(each.namespace(), watched)))
                .forEach((place, there) -> rules.put(place, RbacManifests.ruleTrees(there)));
        operator.settings().granted().forEach(rules.computeIfAbsent(watched, _ -> new JsonArray())::add);
        JsonArray cluster = take(rules, "");
        if (allNamespaces) {
            operator.settings().grantedIfClusterWide().forEach(cluster::add);
        }
        JsonArray own = take(rules, OperatorDefinition.OWN_NAMESPACE);
        operator.settings().grantedInOwnNamespace().stream()
                .filter(rule -> cluster.asList().stream().noneMatch(wider -> covers(wider.getAsJsonObject(), rule)))
                .forEach(own::add);
        return new InstallRules(cluster, groupByRole(operator, own), take(rules, WATCHED), rules);
    }

    private static boolean covers(JsonObject wider, JsonObject rule) {
        return Json.list(wider, "resourceNames").isEmpty()
                && Stream.of("apiGroups", "resources", "verbs")
                        .allMatch(field -> Json.list(wider, field).containsAll(Json.list(rule, field)));
    }

    private static Map<String, JsonArray> groupByRole(OperatorDefinition operator, JsonArray own) {
        InstallSettings settings = operator.settings();
        // the operator may watch its own namespace, which then has a Role with the given name
        String rest = settings.roleName().isEmpty() ? operator.instance() : settings.roleName() + "-own";
        var roles = new TreeMap<String, JsonArray>();
        for (JsonElement rule : own) {
            Json.list(rule, "resources").stream()
                    .map(JsonElement::getAsString)
                    .collect(Collectors.groupingBy(
                            resource -> settings.ownRoles().getOrDefault(resource, rest)))
                    .forEach((role, resources) -> roles.computeIfAbsent(role, _ -> new JsonArray())
                            .add(Json.with(rule.getAsJsonObject().deepCopy(), "resources", Json.array(resources))));
        }
        return roles;
    }

    private static List<RequiredPermission> without(RequiredPermissions needed, List<String> withheld) {
        var optional = needed.of(Need.IF_PLANNED).stream().map(Object::toString).toList();
        for (String permission : withheld) {
            if (!optional.contains(permission)) {
                throw new IllegalStateException("\"" + permission
                        + "\" cannot be withheld: it is always needed, or not granted. Choose among " + optional);
            }
        }
        return needed.of(Need.values()).stream()
                .filter(each -> each.need() != Need.IF_PLANNED || !withheld.contains(each.toString()))
                .toList();
    }

    private static JsonArray take(Map<String, JsonArray> rules, String place) {
        return Objects.requireNonNullElseGet(rules.remove(place), JsonArray::new);
    }

    /** As the templates of the chart read them. */
    Map<String, Object> fields() {
        return new TreeMap<>(Map.of("cluster", cluster, "own", own, "watched", watched, "elsewhere", elsewhere));
    }
}
