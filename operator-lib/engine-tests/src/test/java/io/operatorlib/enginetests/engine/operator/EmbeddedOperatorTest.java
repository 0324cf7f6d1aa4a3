package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.KubeConfig;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.operatorlib.Controller;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.Schedulers;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator in a program that has a {@code main}, an API client, threads and metrics of its own. */
class EmbeddedOperatorTest {
    private static final Operator OPERATOR = Operator.named("greeter")
            .crd(Crd.hub(World.GREETING))
            .controller(Controller.of(World.GREETING)
                    .owns(V1ConfigMap.class)
                    .reconcile(seen -> Plan.of(new GreetingStatus(1))
                            .apply(new V1ConfigMap()
                                    .metadata(seen.childMeta("page"))
                                    .data(Map.of("a", "b")))));

    @Test
    void withoutItsPermissionsItIsNotReadyAndNamesThem() {
        try (var world = new World()) {
            var served = new ArrayList<RunningOperator>();
            world.sim.operator(
                    () -> world.server.as(Caller.user("greeter")),
                    ports -> served.add(OPERATOR.withoutHttpServer().serve(ports.environment())));
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(served.get(0).ready()).isFalse();
            assertThat(served.get(0).problems())
                    .contains("permission is missing: list greetings.demo.operatorlib.io")
                    .contains("permission is missing: watch configmaps");
            assertThat(served.get(0).httpAddress()).isEmpty();
        }
    }

    @Test
    void twoOperatorsOfOneProcessWorkAndStopIndependently() throws InterruptedException {
        try (var world = new World()) {
            var api = world.sim.client(world.server.as(Caller.ADMIN));
            var served = Stream.of("default", "kube-public")
                    .map(namespace -> OPERATOR.namespaces(List.of(namespace))
                            .withoutHttpServer()
                            .serve(OperatorEnvironment.of(api, world.sim.scheduler())))
                    .toList();
            world.sim.eventually(
                    World.SOON, "both are ready", () -> served.stream().allMatch(RunningOperator::ready));
            assertThat(served.get(1).stop(World.SOON)).isTrue();
            world.greet("hello", "a");
            world.settle("hello");
            assertThat(served).extracting(RunningOperator::ready).containsExactly(true, false);
        }
    }

    @Test
    void itUsesTheClientTheThreadsAndTheRegistryOfTheProgram(@TempDir Path folder) throws Exception {
        var scheduler = Schedulers.system();
        var threads = ConcurrentHashMap.<Thread>newKeySet();
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        var server = ApiServer.create(scheduler);
        try (var https = ApiServerHttps.start(server, scheduler, ApiServerHttps.Listen.loopback())) {
            Path kubeconfig = folder.resolve("kubeconfig");
            https.writeKubeconfig(kubeconfig);
            try (var reader = Files.newBufferedReader(kubeconfig)) {
                var client = ClientBuilder.kubeconfig(KubeConfig.loadKubeConfig(reader))
                        .build();
                var environment = OperatorEnvironment.of(KubeApis.of(client), Schedulers.system(body -> {
                            var thread = new Thread(body);
                            thread.setDaemon(false);
                            threads.add(thread);
                            return thread;
                        }))
                        .meterRegistry(registry);
                RunningOperator running = OPERATOR.httpPort(0)
                        .metrics(meters -> Gauge.builder("shop.open", () -> 1).register(meters))
                        .serve(environment);
                try {
                    while (!running.ready()) {
                        assertThat(running.healthy()).isTrue();
                        scheduler.sleep(Duration.ofMillis(10));
                    }
                    int port = running.httpAddress().orElseThrow().getPort();
                    assertThat(get(port, "/readyz")).startsWith("ok");
                    assertThat(get(port, "/metrics")).contains("shop_open 1.0", "controller_runtime_reconcile_total");
                    assertThat(threads).isNotEmpty().noneMatch(Thread::isDaemon);
                } finally {
                    assertThat(running.stop(Duration.ofSeconds(60))).isTrue();
                }
                for (Thread thread : Set.copyOf(threads)) {
                    thread.join(Duration.ofSeconds(60).toMillis());
                }
                assertThat(List.copyOf(threads)).as("threads after the end").noneMatch(Thread::isAlive);
            }
        }
    }

    private static String get(int port, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}
