package io.operatorlib.benchmarks;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.operatorlib.Operator;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** A simulated cluster for one measurement of {@link Growth}, which counts CPU time and the operators' requests. */
final class Stage implements AutoCloseable {
    static final KindRef PAGES = KindRef.of(Ours.PAGE);

    private static final Duration PATIENCE = Duration.ofMinutes(10);

    final Sim sim = Sim.seeded(1);
    final ApiServer server = ApiServer.create(sim.scheduler());
    final KubeClient user = new KubeClient(server.as(Caller.ADMIN));
    final PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong statuses = new AtomicLong();
    private Duration began = Duration.ZERO;
    private int processes;

    Stage() {
        post(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                Crd.hub(Ours.PAGE).json());
        server.observe(request -> {
            if (request.caller().equals("operator") && !request.resource().equals("leases")) {
                requests.incrementAndGet();
                if (request.changed() && request.subresource().equals("status")) {
                    statuses.incrementAndGet();
                }
            }
        });
    }

    private void post(String path, String body) {
        user.send(ApiRequest.of(ApiRequest.Method.POST, path).withBody("application/json", body));
    }

    void namespace(String name) {
        post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + name + "\"}}");
    }

    void pages(String namespace, int count) {
        for (int i = 0; i < count; i++) {
            String page = "{\"metadata\":{\"name\":\"p" + i + "\"},\"spec\":{\"text\":\"v1\"}}";
            user.create(PAGES, namespace, Json.parse(page), "user");
        }
    }

    SimProcess start(Operator operator) {
        return sim.process(
                "operator-" + processes++,
                () -> server.as(Caller.user("operator", Caller.MASTERS)),
                ports -> operator.start(ports.environment().meterRegistry(meters)));
    }

    void awaitStatuses(int count) {
        await(() -> statuses.get() >= count);
    }

    void await(BooleanSupplier reached) {
        // Sim.eventually would look only after a write
        for (int seconds = 0; !reached.getAsBoolean(); seconds++) {
            if (seconds == PATIENCE.toSeconds()) {
                throw new IllegalStateException("the work is not done after " + PATIENCE);
            }
            sim.pass(Duration.ofSeconds(1));
        }
        sim.pass(Duration.ofSeconds(10));
    }

    /** What came before is not measured. */
    void begin() {
        System.gc();
        requests.set(0);
        began = processCpu();
    }

    Duration cpu() {
        return processCpu().minus(began);
    }

    long requests() {
        return requests.get();
    }

    private static Duration processCpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    @Override
    public void close() {
        sim.close();
    }
}
