package io.operatorlib.benchmarks;

import io.operatorlib.ResourceKey;
import io.operatorlib.crd.Crd;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The benchmark's user: creates pages, changes them, and watches the results. */
final class Pages implements AutoCloseable {
    private static final KindRef PAGES = KindRef.of(Ours.PAGE);
    private static final int THREADS = 8;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final KubeClient client;
    private final RealScheduler scheduler = new RealScheduler();
    private final int count;
    private final Informer pages;
    private final Set<String> ready = ConcurrentHashMap.newKeySet();

    Pages(KubeApi api, int count) throws InterruptedException {
        this.client = new KubeClient(api);
        this.count = count;
        new CrdRegistrar(api, scheduler, "benchmark").register(Crd.hub(Ours.PAGE));
        pages = new Informer(client, scheduler, ListQuery.all(PAGES), List.of(this::pageChanged));
        pages.start();
        inParallel(i -> client.create(
                PAGES,
                "default",
                Json.parse("{\"metadata\":{\"name\":\"" + name(i) + "\"},\"spec\":{\"text\":\"v1\"}}"),
                "user"));
    }

    private static String name(int i) {
        return "p" + i;
    }

    private void pageChanged(Change change) {
        var after = change.after();
        if (after != null && !Json.text(after.json(), "status", "text").isEmpty()) {
            ready.add(after.key().name());
        }
    }

    private void inParallel(IntConsumer each) throws InterruptedException {
        var pool = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<?>> all = IntStream.range(0, count)
                    .<Future<?>>mapToObj(i -> pool.submit(() -> each.accept(i)))
                    .toList();
            for (Future<?> one : all) {
                one.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            pool.shutdownNow();
        }
    }

    void change(int i, String text) {
        client.mergePatch(
                PAGES,
                new ResourceKey("default", name(i)),
                Json.parse("{\"spec\":{\"text\":\"" + text + "\"}}"),
                "user");
    }

    /** Waits until every page has a status. Returns false after the timeout. */
    boolean awaitReady() throws InterruptedException {
        long end = scheduler.nanoTime() + TIMEOUT.toNanos();
        while (ready.size() < count) {
            if (scheduler.nanoTime() > end) {
                return false;
            }
            scheduler.sleep(Duration.ofMillis(2));
        }
        return true;
    }

    int ready() {
        return ready.size();
    }

    @Override
    public void close() {
        pages.stop();
    }
}
