package io.operatorlib.testing.internal.gc;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.internal.injection.MissedEvents;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class GarbageCollectorTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final List<KindRef> KINDS = List.of(
            new KindRef("", "v1", "ConfigMap", "configmaps", true), new KindRef("", "v1", "Secret", "secrets", true));

    @Test
    void anOwnerInAnotherNamespaceIsNoneAndAClusterScopedDependentOfANamespacedOwnerIsKept() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.collectGarbage();
            String uid = Json.uid(cluster.create(MAPS, "{\"metadata\": {\"name\": \"owner\"}}"));
            String child = """
                    {"metadata": {"name": "child", "ownerReferences":
                      [{"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": "%s"}]}}""".formatted(uid);
            String elsewhere = "/api/v1/namespaces/kube-public/secrets";
            String roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
            List.of(SECRETS, elsewhere, roles).forEach(collection -> cluster.create(collection, child));
            sim.pass(Duration.ofSeconds(5));
            assertThat(cluster.get(SECRETS + "/child")).isPresent();
            assertThat(cluster.get(elsewhere + "/child")).isEmpty();

            cluster.delete(MAPS + "/owner");
            sim.pass(Duration.ofSeconds(5));
            assertThat(cluster.get(SECRETS + "/child")).isEmpty();
            assertThat(cluster.get(roles + "/child")).isPresent();
        }
    }

    @Test
    void deletingACrdCollectsTheChildrenOfItsResources() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.collectGarbage();
            String crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
            cluster.create(crds, """
                    {"metadata": {"name": "shops.example.com"}, "spec": {"group": "example.com", "scope": "Cluster",
                      "names": {"kind": "Shop", "plural": "shops"}, "versions": [
                        {"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}""");
            String uid = Json.uid(cluster.create("/apis/example.com/v1/shops", """
                    {"apiVersion": "example.com/v1", "kind": "Shop", "metadata": {"name": "owner"}}"""));
            cluster.create(SECRETS, """
                    {"metadata": {"name": "child", "ownerReferences":
                      [{"apiVersion": "example.com/v1", "kind": "Shop", "name": "owner", "uid": "%s"}]}}""".formatted(uid));
            sim.pass(Duration.ofSeconds(5));
            assertThat(cluster.get(SECRETS + "/child")).isPresent();

            cluster.delete(crds + "/shops.example.com");
            sim.pass(Duration.ofSeconds(5));

            assertThat(cluster.get(SECRETS + "/child")).isEmpty();
        }
    }

    @Test
    void anOrphanIsKeptAlthoughItsCachedVersionStillNamesTheDeletedOwner() {
        var report = MissedEvents.of("orphan", 1, sim -> {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var owner = cluster.create(MAPS, """
                    {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "owner", "finalizers": ["orphan"]}}""");
            cluster.create(SECRETS, """
                    {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "child", "ownerReferences":
                      [{"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": "%s"}]}}""".formatted(Json.uid(owner)));
            cluster.operator(ports -> new GarbageCollector(ports.kubeApi(), ports.scheduler(), () -> KINDS).run());
            sim.pass(Duration.ofMinutes(2));
            cluster.delete(MAPS + "/owner");
            sim.pass(Duration.ofMinutes(2));
            assertThat(cluster.get(MAPS + "/owner")).isEmpty();
            assertThat(cluster.get(SECRETS + "/child")).isPresent();
        });
        assertThat(report.orThrow().runs()).isPositive();
    }
}
