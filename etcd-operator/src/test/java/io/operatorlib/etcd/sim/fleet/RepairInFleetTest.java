package io.operatorlib.etcd.sim.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.EtcdOperator;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.ModelContainerRuntime;
import io.operatorlib.etcd.model.ModelEtcdClient;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.kubelet.Kubelet;
import io.operatorlib.testing.cluster.kubelet.KubeletSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The cluster "db" replaces a member and grows while 99 others are slow. On a quiet day that takes 2 and 6 simulated seconds. */
@LargeOnly
class RepairInFleetTest {
    private static final int OTHERS = 99;
    private static final String CLUSTERS = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdclusters";
    private static final String FLEET = CLUSTERS.replace("default", StandIns.NAMESPACE);
    private static final String PODS = "/api/v1/namespaces/default/pods";

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);
    private final EtcdModel model = new EtcdModel(sim.scheduler(), sim::changed);
    private final StandIns others = new StandIns();

    /** Shows the kubelet only the pods of "db". */
    private record DefaultPodsOnly(KubeApi api) implements KubeApi {
        @Override
        public ApiResponse send(ApiRequest request) {
            return api.send(narrow(request));
        }

        @Override
        public ApiWatch watch(ApiRequest request) {
            return api.watch(narrow(request));
        }

        private static ApiRequest narrow(ApiRequest all) {
            return all.path().equals("/api/v1/pods")
                    ? new ApiRequest(
                            all.method(),
                            PODS,
                            all.query(),
                            all.contentType(),
                            all.body(),
                            all.deadline(),
                            all.notAfter())
                    : all;
        }
    }

    @BeforeEach
    void createAll() {
        var runtime = new ModelContainerRuntime(model, sim.scheduler());
        var node = KubeletSettings.ofNode("node").events(false);
        cluster.program(
                "kubelet",
                ports -> new Kubelet(
                                new DefaultPodsOnly(ports.kubeApi()), ports.scheduler(), runtime.containers(), node)
                        .run());
        cluster.operator(ports -> {
            var _ = EtcdOperator.ofClusters(others.clientBeside(new ModelEtcdClient(model, ports), ports.scheduler()))
                    .start(ports.environment());
        });
        pass(5);
        cluster.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"" + StandIns.NAMESPACE + "\"}}");
        create(CLUSTERS, "db");
        for (int i = 0; i < OTHERS; i++) {
            create(FLEET, "c" + i);
        }
        assertWithin(60, () -> {
            others.startPods(cluster, sim.scheduler().now());
            return countReady(CLUSTERS) == 1 && countReady(FLEET) == OTHERS;
        });
        pass(5);
    }

    @AfterEach
    void close() {
        sim.close();
    }

    @Slow
    @Test
    void aZoneOutageOfTheOthersHardlyDelaysIt() {
        others.zoneIsDown = true;
        assertWithin(20, () -> countReady(FLEET) == 0);
        pass(10);

        assertThatItRepairsAndGrowsWithin(16);
    }

    @Test
    void afterARestartItIsComparedBeforeTheOthers() {
        others.hashing = Duration.ofSeconds(10);
        others.mostHashes = 0;
        sim.crash();
        pass(30);

        assertThatItRepairsAndGrowsWithin(10);
        assertThat(others.mostHashes)
                .as("the others go on with all but one place")
                .isEqualTo(3);
    }

    private void assertThatItRepairsAndGrowsWithin(int seconds) {
        String lost = listMembers().get(0);
        cluster.delete(PODS + "/" + lost);
        assertWithin(seconds, () -> !listMembers().contains(lost) && serves(3));

        cluster.patch(CLUSTERS + "/db", "{\"spec\": {\"size\": 5}}");
        assertWithin(seconds, () -> serves(5));
        assertThat(model.violations()).isEmpty();
    }

    private boolean serves(int size) {
        var voters = model.running(process -> process.applied().votes(process.id()) && model.canRead(process));
        return listMembers().size() == size && voters.size() == size && countReady(CLUSTERS) == 1;
    }

    /** Asks only every two seconds, because listing the fleet after each step would take most of the time. */
    private void assertWithin(int seconds, BooleanSupplier holds) {
        for (int waited = 0; !holds.getAsBoolean(); waited += 2) {
            assertThat(waited).as("seconds").isLessThan(seconds);
            pass(2);
        }
    }

    private void create(String collection, String name) {
        cluster.create(collection, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdCluster", "metadata": {"name": "%s"},
                 "spec": {"size": 3, "version": "3.6.18", "legacyDefaults": true}}""".formatted(name));
    }

    private List<String> listMembers() {
        return cluster.list(PODS).stream()
                .map(pod -> Json.text(pod, "metadata", "name"))
                .toList();
    }

    private long countReady(String collection) {
        return cluster.list(collection).stream()
                .filter(one -> SimCluster.holds(one, "Ready"))
                .count();
    }

    private void pass(int seconds) {
        sim.pass(Duration.ofSeconds(seconds));
    }
}
