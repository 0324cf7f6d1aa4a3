package io.operatorlib.enginetests.http;

import com.google.common.base.Stopwatch;
import io.operatorlib.Kind;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import testsupport.Await;

/** Users who apply and list Pages in both versions, and never repeat a request. */
final class PageClients implements AutoCloseable {
    private static final int CLIENTS = 20;
    private static final int BURST = 150;

    /** 40 requests in a second leave two cores enough time to start the operator's pods. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final KubeApi api;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicLong slowestMillis = new AtomicLong();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    PageClients(KubeApi api) {
        this.api = api;
    }

    int requests() {
        return requests.get();
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    /** The time of the slowest good reply since the last call. If it is near a webhook's 10 seconds, the machine is overloaded. */
    long takeSlowestMillis() {
        return slowestMillis.getAndSet(0);
    }

    /** Keeps all clients at work during a step. */
    void workDuring(Runnable step) {
        var over = new AtomicBoolean();
        var clients = startAll(CLIENTS, client -> {
            Await.pause(PAUSE.multipliedBy(client).dividedBy(CLIENTS));
            for (int round = client; !over.get(); round++) {
                send(apply(version(round), "steady-" + client, "round " + round));
                send(ApiRequest.of(Method.GET, path(version(round + 1))).with("limit", "20"));
                Await.pause(PAUSE);
            }
        });
        try {
            step.run();
        } finally {
            over.set(true);
            clients.join();
        }
    }

    /** Applies many new Pages at the same moment. They are dry runs, which pass all webhooks and leave the operator no work. */
    void burst() {
        var together = new Phaser(BURST);
        startAll(BURST, client -> {
                    together.arriveAndAwaitAdvance();
                    send(apply(version(client), "burst-" + client, "new").with("dryRun", "All"));
                })
                .join();
    }

    private CompletableFuture<Void> startAll(int number, IntConsumer client) {
        return CompletableFuture.allOf(IntStream.range(0, number)
                .mapToObj(each -> CompletableFuture.runAsync(() -> client.accept(each), threads))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static Kind<?, ?> version(int turn) {
        return turn % 2 == 0 ? PageOperator.PAGE : PageOperator.OLD_PAGE;
    }

    static String path(Kind<?, ?> version) {
        return "/apis/" + version.apiVersion() + "/namespaces/default/pages";
    }

    static ApiRequest apply(Kind<?, ?> version, String name, String text) {
        String field = version.equals(PageOperator.PAGE) ? "text" : "content";
        return ApiRequest.of(Method.PATCH, path(version) + "/" + name)
                .with("fieldManager", "user")
                .with("force", "true")
                .withBody("application/apply-patch+yaml", """
                        {"apiVersion": "%s", "kind": "Page", "metadata": {"name": "%s"}, "spec": {"%s": "%s"}}
                        """.formatted(version.apiVersion(), name, field, text));
    }

    private void send(ApiRequest request) {
        requests.incrementAndGet();
        var watch = Stopwatch.createStarted();
        try (ApiResponse response = api.send(request)) {
            String text = response.text();
            if (!response.ok() || (request.method().mutating() && !text.contains("\"admitted\":\"true\""))) {
                failures.add(LocalTime.now(ZoneOffset.UTC) + " " + request + ": " + text.strip());
            } else {
                slowestMillis.accumulateAndGet(watch.elapsed().toMillis(), Math::max);
            }
        } catch (KubeApi.NoReplyException e) {
            failures.add(LocalTime.now(ZoneOffset.UTC) + " " + request + ": " + e.getMessage());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
