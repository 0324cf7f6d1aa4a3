package io.operatorlib.postgres.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.Slow;

/** One operator has 100 clusters. In 99 of them an instance is silent, so that each poll takes a second. All times are simulated. */
@Slow
class FailoverInCrowdTest {
    private static final String CLUSTERS = "/apis/postgres.operatorlib.io/v1beta1/namespaces/fleet/postgresclusters";
    private static final String PODS = "/api/v1/namespaces/fleet/pods";

    enum Loss {
        POD_DELETED,
        PRIMARY_SILENT,
        SWITCHOVER
    }

    @ParameterizedTest
    @EnumSource
    void aFailoverTakesAtMostTwiceItsUsualTime(Loss loss) {
        Duration usual = timeFailover(loss, 0);
        Duration crowded = timeFailover(loss, 99);

        assertThat(crowded).isLessThanOrEqualTo(usual.multipliedBy(2));
    }

    private static KubeApi hideFleet(KubeApi api) {
        UnaryOperator<ApiRequest> narrow = request -> request.path().equals("/api/v1/pods")
                ? request.with("fieldSelector", "metadata.namespace!=fleet")
                : request;
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return api.send(narrow.apply(request));
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(narrow.apply(request));
            }
        };
    }

    /** No kubelet runs their pods, which only get an address. */
    private static void createSick(Sim sim, SimCluster cluster, int count) {
        cluster.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"fleet\"}}");
        for (int i = 0; i < count; i++) {
            cluster.create(CLUSTERS, """
                    {"apiVersion": "postgres.operatorlib.io/v1beta1", "kind": "PostgresCluster", "metadata": {"name": "sick-%d"},
                     "spec": {"instances": 1, "storage": {"emptyDir": {}}}}""".formatted(i));
        }
        sim.pass(Duration.ofSeconds(2));
        int addresses = 0;
        for (JsonObject pod : cluster.list(PODS)) {
            cluster.patch(
                    PODS + "/" + Json.text(pod, "metadata", "name") + "/status",
                    "{\"status\": {\"phase\": \"Running\", \"podIP\": \"10.9.0." + ++addresses + "\"}}");
        }
        sim.pass(Duration.ofSeconds(8));
    }

    private static Duration timeFailover(Loss loss, int sick) {
        try (var sim = Sim.seeded(1)) {
            sim.allowRepeatedEffects();
            var cluster = new TestCluster(sim, TestCluster.shippedRole(), FailoverInCrowdTest::hideFleet);
            cluster.create(3);
            cluster.converges();
            cluster.instances().silence = Duration.ofSeconds(1);
            createSick(sim, cluster.cluster(), sick);
            assertThat(cluster.instances().waitedFor).hasSize(sick);

            Duration began = sim.elapsed();
            String former = cluster.primary().name;
            switch (loss) {
                case POD_DELETED -> cluster.losePrimary();
                case PRIMARY_SILENT -> cluster.still(cluster.running(former), true);
                case SWITCHOVER -> cluster.switchOver();
            }
            sim.eventually(
                    Duration.ofMinutes(5),
                    "another instance is the primary",
                    () -> cluster.world()
                            .primary()
                            .filter(next -> !next.name.equals(former))
                            .isPresent());
            cluster.commits();
            return sim.elapsed().minus(began);
        }
    }
}
