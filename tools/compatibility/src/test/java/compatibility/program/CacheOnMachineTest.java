package compatibility.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.operatorlib.KubeApis;
import io.operatorlib.Ports;
import io.operatorlib.RunningOperator;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.spi.Tracing;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.LeftOut;
import io.operatorlib.testing.apiproxy.ApiHarm;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiproxy.Rule;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The operator with a local cluster on this machine, and a proxy between the two. */
@Timeout(30)
class CacheOnMachineTest {
    @RegisterExtension
    static final LeftOut LEFT_OUT = new LeftOut();

    private static final String CACHES = "/apis/example.com/v1/namespaces/default/caches";

    private final Scheduler scheduler = new MachineScheduler();

    @Test
    void itPublishesAHostThoughRequestsFail(@TempDir Path folder) throws Exception {
        Path hosts = Files.createDirectory(folder.resolve("hosts"));
        try (var cluster = start(folder.resolve("cluster"));
                var proxy = ApiProxy.before(cluster.kubeconfig())) {
            proxy.writeKubeconfig(folder.resolve("proxied"));
            Rule refused = proxy.on("patch", "services").first(2).meet(ApiFault.Refuse.internalErrors());
            Rule conflicts = ApiHarm.CONFLICTS.begin(proxy, call -> call.verb().equals("update"));
            var writes = new AtomicInteger();
            var reconciles = new AtomicInteger();
            var meters = new SimpleMeterRegistry();
            Tracing tracing = (controller, namespace, name) -> {
                reconciles.incrementAndGet();
                return Tracing.Trace.NONE;
            };
            KubeApi kube = new CountingKubeApi(KubeApis.fromKubeconfig(folder.resolve("proxied")), writes);
            RunningOperator running = CacheOperator.operator(
                            new HostsFolder(hosts), seen -> new CacheAgent.Members(new TreeMap<>()))
                    .start(new Ports(kube, scheduler, meters, tracing));
            try {
                await(() -> created(cluster.admin()));
                await(() -> refused.met() == 2);
                conflicts.end();
                await(() -> Files.exists(hosts.resolve("shop.example.com")));
                assertThat(writes).hasValueGreaterThan(5);
                assertThat(reconciles).hasPositiveValue();
                assertThat(meters.find("cache.replicas").gauge()).isNotNull();
                assertThat(running.healthy()).isTrue();
            } finally {
                running.stop(Duration.ofSeconds(10));
            }
        }
    }

    private static LocalCluster start(Path folder) {
        try {
            return LocalCluster.start(LocalClusterOptions.in(folder));
        } catch (IllegalStateException e) {
            LEFT_OUT.say("the operator of caches on a local cluster: " + e.getMessage());
            return Assumptions.abort(e.getMessage());
        }
    }

    private static boolean created(KubeApi admin) {
        var shop = ApiRequest.of(ApiRequest.Method.POST, CACHES).withBody("application/json", """
                {"apiVersion": "example.com/v1", "kind": "Cache", "metadata": {"name": "shop"},
                 "spec": {"replicas": 1, "hosts": ["shop.example.com"]}}""");
        try (var reply = admin.send(shop)) {
            return reply.ok();
        }
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            scheduler.sleep(Duration.ofMillis(20));
        }
    }
}
