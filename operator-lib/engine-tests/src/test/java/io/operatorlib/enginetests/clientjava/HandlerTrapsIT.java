package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.internal.queue.Priority;
import io.operatorlib.internal.queue.QueueMetrics;
import io.operatorlib.internal.queue.WorkQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Event handlers that are added late, are resynced, or are slow. */
class HandlerTrapsIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Informers informers = new Informers();
    private final TrapServer server = informers.server;

    @AfterEach
    void end() {
        informers.close();
    }

    @Test
    void t22_aHandlerThatIsAddedLateKnowsWhatIsInTheStore() throws InterruptedException {
        int rounds = 1_000;
        var informer = informers.started(server.informer());
        var stop = new AtomicBoolean();
        var changes = new Thread(() -> {
            for (int i = 0; !stop.get(); i++) {
                server.put("m" + i % 5, "v" + i);
                server.delete("m" + i % 5);
            }
        });
        changes.setDaemon(true);
        changes.start();
        var views = new ArrayList<Map<ResourceKey, StoredObject>>();
        for (int round = 0; round < rounds; round++) {
            var view = new HashMap<ResourceKey, StoredObject>();
            informer.add(change -> {
                assertThat(change.before()).isSameAs(view.remove(change.key()));
                if (change.after() != null) {
                    view.put(change.key(), change.after());
                }
            });
            views.add(view);
        }
        stop.set(true);
        changes.join();
        server.put("last", "1");
        var last = new ResourceKey("default", "last");
        assertThat(TrapServer.comes(() -> informer.store().get(last).isPresent()))
                .isTrue();
        Map<ResourceKey, StoredObject> stored = new HashMap<>();
        informer.add(change -> stored.put(change.key(), java.util.Objects.requireNonNull(change.after())));
        assertThat(views).hasSize(rounds).allSatisfy(view -> assertThat(view).isEqualTo(stored));
    }

    @Test
    void t23_nobodyIsToldAgainOfWhatHasNotChanged() {
        server.put("a", "1");
        var told = new AtomicInteger();
        informers.started(server.informer(_ -> told.incrementAndGet()));
        TrapServer.pass(Duration.ofSeconds(4));

        assertThat(told).hasValue(1);
    }

    @Test
    void t24_aSlowWorkerCostsOneEntryForEachObject() {
        int changes = 10_000;
        var queue = new WorkQueue<ResourceKey>(new RealScheduler(), Backoff.RECONCILE, QueueMetrics.NONE);
        for (int i = 0; i < changes; i++) {
            queue.add(new ResourceKey("default", "a"));
        }

        assertThat(queue.depth(Priority.NORMAL)).isEqualTo(1);
    }

    @Test
    void t25_syncedIsSaidAfterTheHandlersHaveBeenTold() {
        server.put("a", "1");
        var blocked = new CountDownLatch(1);
        var told = new AtomicInteger();
        Runnable tell = () -> {
            try {
                blocked.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            told.incrementAndGet();
        };
        var informer = server.informer(_ -> tell.run());
        informers.all.add(informer);
        informer.start();
        TrapServer.comes(() -> informer.store().size() == 1);
        assertThat(informer.synced()).isFalse();
        blocked.countDown();
        assertThat(TrapServer.comes(informer::synced)).isTrue();
    }

    @Test
    void t26_manyInformersAreStoppedInTheTimeOfOne() throws InterruptedException {
        server.put("a", "1");
        for (int i = 0; i < 20; i++) {
            informers.started(server.informer());
        }
        informers.all.forEach(Informer::stop);
        for (Informer informer : informers.all) {
            assertThat(informer.join(MINUTE)).isTrue();
        }
    }
}
