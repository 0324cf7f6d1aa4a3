package io.operatorlib.crashtest.internal.install;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.Manifest;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.testing.apiserver.ApiServerInternals;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the roles that manifests expect of every cluster, so that their absence is not blamed on the operator. */
record DefaultRoles(ClusterClient cluster) {
    private static final String CLUSTER_ROLES = "/apis/rbac.authorization.k8s.io/v1/clusterroles";

    /** A role reaches {@code admin} through {@code view} and {@code edit}. */
    private static final int AGGREGATION_DEPTH = 3;

    void complete(Installation installation) {
        List<Manifest> all = Stream.concat(installation.shipped().stream(), installation.setup().stream())
                .toList();
        Set<String> bound = all.stream()
                .filter(each -> each.object().has("roleRef"))
                .map(each -> Json.text(each.object(), "roleRef", "name"))
                .collect(Collectors.toCollection(HashSet::new));
        all.stream()
                .filter(each -> each.kind().endsWith("Role") && !each.object().has("aggregationRule"))
                .forEach(each -> bound.remove(each.name()));
        // without aggregation a real server's "edit" is empty, and any operator could bind it
        boolean binds = all.stream()
                .flatMap(each -> Json.objects(each.object(), "rules").stream())
                .anyMatch(rule -> Json.list(rule, "apiGroups").stream()
                        .map(Json::text)
                        .anyMatch("rbac.authorization.k8s.io"::equals));
        if ((bound.isEmpty() && !binds) || installation.operator() == null) {
            return;
        }
        ApiServerInternals.builtInRoles().forEach(cluster::ensure);
        for (int pass = 0; pass < AGGREGATION_DEPTH; pass++) {
            List<JsonObject> stored = Json.objects(cluster.get(CLUSTER_ROLES), "items");
            stored.stream().filter(role -> role.has("aggregationRule")).forEach(role -> aggregate(role, stored));
        }
    }

    /** No controller of the test cluster does this. */
    private void aggregate(JsonObject role, List<JsonObject> stored) {
        var rules = new JsonArray();
        Json.objects(role, "aggregationRule", "clusterRoleSelectors").stream()
                .map(LabelSelector::of)
                .flatMap(selector -> stored.stream().filter(other -> selector.matches(other)))
                .flatMap(other -> Json.list(other, "rules").stream())
                .distinct()
                .forEach(rules::add);
        cluster.sendWithRetries(
                ApiRequest.of(Method.PATCH, CLUSTER_ROLES + "/" + Json.key(role).name())
                        .withBody("application/merge-patch+json", "{\"rules\":" + rules + "}"));
    }
}
