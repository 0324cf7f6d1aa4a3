package io.operatorlib.benchmarks;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.engine.places.ThreadCeiling;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.testing.cluster.internal.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Measures the memory of an operator whose waiting calls have reached the ceiling of threads. 1,500 resources are edited while each
 * write of a ConfigMap takes 25 seconds, so every waiting reconcile has a thread, an observation and a TLS connection. Fails unless the
 * ceiling is reached and the threads end afterwards.
 */
public final class ThreadsAtCeiling {
    private static final int RESOURCES = 1500;
    private static final KindRef PAGES = KindRef.of(Ours.PAGE);

    /** Within the deadline of a request. A plan has two such writes, because the ceiling is reached only after half a minute. */
    private static final Duration SLOW_WRITE = Duration.ofSeconds(25);

    private static final Duration AT_CEILING = Duration.ofMinutes(1);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The JVM and the HTTP client start a few threads of their own. */
    private static final int SPARE_THREADS = 10;

    private ThreadsAtCeiling() {}

    /** The operator of pages, with a second ConfigMap for each. */
    public static final class Replica {
        private Replica() {}

        public static void main(String[] args) {
            Operator.named("ours")
                    .controller(Controller.of(Ours.PAGE)
                            .owns(V1ConfigMap.class)
                            .reconcile(seen -> Ours.reconcile(seen)
                                    .apply(new V1ConfigMap()
                                            .metadata(seen.childMeta("copy"))
                                            .data(Map.of(
                                                    "text", seen.spec().text().repeat(1000))))))
                    .httpPort(0)
                    .run();
        }
    }

    public static void main(String[] args) throws Exception {
        Path folder = Files.createTempDirectory("benchmark");
        try (var server = new Server()) {
            new CrdRegistrar(server.api(), new RealScheduler(), "benchmark").register(Crd.hub(Ours.PAGE));
            var client = new KubeClient(server.api());
            for (int i = 0; i < RESOURCES; i++) {
                String page = "{\"metadata\":{\"name\":\"p" + i + "\"},\"spec\":{\"text\":\"v1\"}}";
                client.create(PAGES, "default", Json.parse(page), "user");
            }
            Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig());
            try (var operator = new OperatorProcess(Replica.class, Work.OPTIONS, kubeconfig, folder)) {
                measure(server, client, operator);
            }
        } finally {
            Folders.delete(folder);
        }
    }

    private static void measure(Server server, KubeClient client, OperatorProcess operator) throws Exception {
        System.out.println("| phase | threads | resident | peak |\n|---|---|---|---|");
        await(operator, () -> server.writes() >= 3L * RESOURCES);
        long usual = operator.threads();
        report("before", operator);

        server.delayConfigMaps(SLOW_WRITE);
        for (int i = 0; i < RESOURCES; i++) {
            client.mergePatch(
                    PAGES, new ResourceKey("default", "p" + i), Json.parse("{\"spec\":{\"text\":\"v2\"}}"), "user");
        }
        await(operator, () -> operator.threads() >= usual - SPARE_THREADS + ThreadCeiling.THREADS);
        Thread.sleep(AT_CEILING.toMillis());
        report("at the ceiling", operator);

        server.delayConfigMaps(Duration.ZERO);
        await(operator, () -> server.writes() >= 6L * RESOURCES && operator.threads() <= usual + SPARE_THREADS);
        report("afterwards", operator);
    }

    private static void report(String phase, OperatorProcess operator) throws IOException {
        System.out.printf(
                Locale.ROOT,
                "| %s | %d | %d MiB | %d MiB |%n",
                phase,
                operator.threads(),
                operator.residentMegabytes(),
                operator.peakMegabytes());
    }

    private static void await(OperatorProcess operator, Callable<Boolean> reached) throws Exception {
        long began = System.nanoTime();
        while (!reached.call()) {
            if (!operator.alive() || System.nanoTime() - began > PATIENCE.toNanos()) {
                throw new IllegalStateException("the operator does not get there:\n" + operator.log());
            }
            Thread.sleep(100);
        }
    }
}
