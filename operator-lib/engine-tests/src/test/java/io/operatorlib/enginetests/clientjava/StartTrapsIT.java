package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.util.ClientBuilder;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ClientJavaKubeApi;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Command;
import testsupport.Slow;

/** What it costs to begin, each in a JVM of its own: memory for a long list, and classes that nobody needs. */
@Slow
class StartTrapsIT {
    private static final int PODS = 5_000;
    private static final int SIZE_OF_A_POD = 6_700;
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @TempDir
    Path folder;

    private HttpServer server;
    private ExecutorService threads;

    @BeforeEach
    void serve() throws IOException {
        threads = Executors.newCachedThreadPool(body -> {
            var thread = new Thread(body, "pods");
            thread.setDaemon(true);
            return thread;
        });
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        // only this path: during a list of over 30 seconds, the client's keep-alive asks for /livez
        server.createContext("/api/v1/pods", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 0);
                String query = String.valueOf(exchange.getRequestURI().getQuery());
                if (query.contains("sendInitialEvents=true")) {
                    stream(exchange.getResponseBody());
                }
                if (query.contains("watch=true")) {
                    TimeUnit.SECONDS.sleep(PATIENCE.toSeconds());
                } else {
                    pods(query, exchange.getResponseBody());
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    @AfterEach
    void end() {
        server.stop(0);
        threads.shutdownNow();
    }

    /** A list, in pages for whom asks for pages. */
    private static void pods(String query, OutputStream out) throws IOException {
        int limit = PODS;
        int from = 0;
        for (String pair : query.split("&")) {
            if (pair.startsWith("limit=")) {
                limit = Integer.parseInt(pair.substring("limit=".length()));
            } else if (pair.startsWith("continue=")) {
                from = Integer.parseInt(pair.substring("continue=".length()));
            }
        }
        int to = Math.min(PODS, from + limit);
        String more = to < PODS ? ",\"continue\":\"" + to + "\"" : "";
        write(
                out,
                "{\"kind\":\"PodList\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"9000\"" + more
                        + "},\"items\":[");
        for (int i = from; i < to; i++) {
            write(out, (i > from ? "," : "") + pod(i));
        }
        write(out, "]}");
    }

    /** All of them as events, and that they are all. */
    private static void stream(OutputStream out) throws IOException {
        for (int i = 0; i < PODS; i++) {
            write(out, "{\"type\":\"ADDED\",\"object\":" + pod(i) + "}\n");
        }
        write(
                out,
                "{\"type\":\"BOOKMARK\",\"object\":{\"metadata\":{\"resourceVersion\":\"9000\",\"annotations\":"
                        + "{\"k8s.io/initial-events-end\":\"true\"}}}}\n");
        out.flush();
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String pod(int number) {
        var pod = new StringBuilder(
                "{\"metadata\":{\"namespace\":\"default\",\"name\":\"pod-" + number
                        + "\",\"uid\":\"uid-" + number + "\",\"resourceVersion\":\"" + (1_000 + number)
                        + "\",\"labels\":{\"app\":\"web\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\",\"env\":[");
        for (int i = 0; pod.length() < SIZE_OF_A_POD - 300; i++) {
            pod.append(i > 0 ? "," : "")
                    .append("{\"name\":\"VARIABLE_" + i + "\",\"value\":\"value-" + number + "-" + i + "\"}");
        }
        return pod.append("]}]},\"status\":{\"phase\":\"Running\",\"podIP\":\"10.0.0.1\",\"conditions\":[{\"type\":"
                        + "\"Ready\",\"status\":\"True\"}]}}")
                .toString();
    }

    @Test
    void t47_fiveThousandPodsAreFollowedInAHeapOf64Megabytes() throws Exception {
        String output = run(List.of("-Xmx64m", "-XX:+ExitOnOutOfMemoryError"));

        assertThat(output).contains("synced " + PODS);
    }

    @Test
    void t48_theTableOfAllModelsIsNotFilledAtTheStart() throws Exception {
        Path classes = folder.resolve("classes");
        String log = "-Xlog:class+load:file=" + classes;
        run(List.of(log));

        assertThat(Files.readString(classes))
                .contains("io.operatorlib.internal.cache.Informer")
                .doesNotContain("io.kubernetes.client.util.ModelMapper ")
                .doesNotContain("io.kubernetes.client.util.Yaml ");
    }

    private String run(List<String> options) {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        try (var process = Command.java(Follower.class, options)
                .with(url)
                .log(folder.resolve("log"))
                .start()) {
            if (!process.endsWithin(PATIENCE)) {
                return "not synced after " + PATIENCE;
            }
            return process.output()
                    .lines()
                    .filter(line -> line.startsWith("synced") || line.contains("OutOfMemoryError"))
                    .findFirst()
                    .orElse("ended with code " + process.exitCode());
        }
    }

    /** The program of such a JVM: follows all pods, says how many there are, and ends. */
    static final class Follower {
        private Follower() {}

        public static void main(String[] args) {
            var scheduler = new RealScheduler();
            var client = new ClientBuilder()
                    .setBasePath(URI.create(args[0]).toString())
                    .build();
            int pods = follow(client, scheduler);
            System.out.println("synced " + pods + " pods");
            Runtime.getRuntime().halt(0);
        }

        private static int follow(io.kubernetes.client.openapi.ApiClient client, RealScheduler scheduler) {
            var informer = new Informer(
                    new KubeClient(new ClientJavaKubeApi(client)),
                    scheduler,
                    ListQuery.all(BuiltInKinds.of(V1Pod.class)),
                    List.of());
            informer.start();
            TrapServer.comes(informer::synced, PATIENCE);
            return informer.store().size();
        }
    }
}
