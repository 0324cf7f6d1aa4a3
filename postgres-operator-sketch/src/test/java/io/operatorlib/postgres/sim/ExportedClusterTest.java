package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** A user exports a PostgresCluster with its Secret, and applies both to another Kubernetes cluster. */
@LargeOnly
class ExportedClusterTest {
    private static final String RESOURCE = TestCluster.CLUSTERS + "/" + TestCluster.NAME;
    private static final String SECRET = "/api/v1/namespaces/default/secrets/" + TestCluster.NAME + "-passwords";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void theClusterStartsWithItsRememberedImageAndItsPasswordsWithoutAQuestion() {
        JsonObject resource;
        JsonObject secret;
        try (var sim = Sim.seeded(1)) {
            var original = new TestCluster(sim, TestCluster.shippedRole());
            original.create(1);
            original.converges();
            resource = export(original.cluster(), RESOURCE);
            secret = export(original.cluster(), SECRET);
        }
        // as after an upgrade of the operator
        Json.object(resource, "metadata", "annotations")
                .addProperty("remembered.operatorlib.io/default-image", "postgres:former");

        try (var sim = Sim.seeded(2)) {
            SimCluster cluster = new TestCluster(sim, TestCluster.shippedRole()).cluster();
            sim.eventually(
                    PATIENCE,
                    "clusters are served",
                    () -> cluster.get(TestCluster.CLUSTERS).isPresent());
            List.of(secret, resource).forEach(cluster::create);
            sim.eventually(
                    PATIENCE,
                    "the cluster is ready",
                    () -> SimCluster.holds(cluster.get(RESOURCE).orElseThrow(), "Ready"));

            assertThat(cluster.list(TestCluster.PODS))
                    .singleElement()
                    .asString()
                    .contains("postgres:former");
            assertThat(export(cluster, SECRET).get("data")).isEqualTo(secret.get("data"));
        }
    }

    private static JsonObject export(SimCluster cluster, String path) {
        JsonObject object = cluster.get(path).orElseThrow().deepCopy();
        object.remove("status");
        Json.object(object, "metadata").keySet().retainAll(Set.of("name", "namespace", "labels", "annotations"));
        return object;
    }
}
