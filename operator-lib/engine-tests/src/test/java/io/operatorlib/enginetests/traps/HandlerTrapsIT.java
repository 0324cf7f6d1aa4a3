package io.operatorlib.enginetests.traps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.kubernetes.client.informer.cache.ProcessorListener;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.ResourceKey;
import io.operatorlib.enginetests.traps.InformerPair.Counting;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Event handlers that are added late, are resynced, or are slow. */
class HandlerTrapsIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final InformerPair informers = new InformerPair();
    private final TrapServer server = informers.server;

    @AfterEach
    void end() {
        informers.close();
    }

    @Test
    void t22_aHandlerThatIsAddedLateKnowsWhatIsInTheStore() throws InterruptedException {
        int rounds = 1_000;
        var theirs = informers.theirs(Duration.ZERO);
        informers.start(theirs);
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
        var theirViews = new ArrayList<Map<String, V1ConfigMap>>();
        for (int round = 0; round < rounds; round++) {
            var view = new HashMap<ResourceKey, StoredObject>();
            informer.add(change -> {
                assertThat(change.before()).isSameAs(view.remove(change.key()));
                if (change.after() != null) {
                    view.put(change.key(), change.after());
                }
            });
            views.add(view);
            if (round % 20 == 0) { // each of theirs is a thread for ever
                theirViews.add(late(theirs));
            }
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

        TrapServer.comes(() -> theirViews.stream().allMatch(view -> view.containsKey("last")));
        long wrong =
                theirViews.stream().filter(view -> view.size() != stored.size()).count();
        SideBySide.tell("T22", wrong + " of " + theirViews.size() + " see ghosts", "0 of " + rounds);
    }

    private static Map<String, V1ConfigMap> late(SharedIndexInformer<V1ConfigMap> informer) {
        var view = new ConcurrentHashMap<String, V1ConfigMap>();
        informer.addEventHandler(new ResourceEventHandler<>() {
            @Override
            public void onAdd(V1ConfigMap map) {
                view.put(map.getMetadata().getName(), map);
            }

            @Override
            public void onUpdate(V1ConfigMap before, V1ConfigMap after) {
                view.put(after.getMetadata().getName(), after);
            }

            @Override
            public void onDelete(V1ConfigMap map, boolean finalStateUnknown) {
                view.remove(map.getMetadata().getName());
            }
        });
        return view;
    }

    @Test
    void t23_nobodyIsToldAgainOfWhatHasNotChanged() {
        server.put("a", "1");
        var often = new Counting();
        var seldom = new Counting();
        var theirs = informers.theirs(Duration.ofSeconds(1));
        theirs.addEventHandlerWithResyncPeriod(often, 1_000);
        theirs.addEventHandlerWithResyncPeriod(seldom, MINUTE.toMillis());
        informers.start(theirs);
        var told = new AtomicInteger();
        informers.started(server.informer(change -> told.incrementAndGet()));
        TrapServer.comes(() -> seldom.told.get() > 1, Duration.ofSeconds(4));

        assertThat(told).hasValue(1);
        SideBySide.tell(
                "T23",
                "who asked to be told again each minute was told " + seldom.told + " times in 4 s",
                "there is no telling again");
    }

    @Test
    void t24_aSlowWorkerCostsOneEntryForEachObject() {
        int changes = 10_000;
        var blocked = new CountDownLatch(1);
        var handled = new AtomicInteger();
        var listener = new ProcessorListener<V1ConfigMap>(
                new Counting() {
                    @Override
                    public void onUpdate(V1ConfigMap before, V1ConfigMap after) {
                        try {
                            blocked.await();
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                        }
                        handled.incrementAndGet();
                    }
                },
                0);
        var map = new V1ConfigMap().metadata(new V1ObjectMeta().name("a"));
        var thread = new Thread(listener);
        thread.setDaemon(true);
        thread.start();
        var queue = new WorkQueue<ResourceKey>(new RealScheduler(), Backoff.RECONCILE, QueueMetrics.NONE);
        for (int i = 0; i < changes; i++) {
            listener.add(new ProcessorListener.UpdateNotification<>(map, map));
            queue.add(new ResourceKey("default", "a"));
        }
        blocked.countDown();
        TrapServer.comes(() -> handled.get() == changes);
        thread.interrupt();

        assertThat(queue.depth(Priority.NORMAL)).isEqualTo(1);
        SideBySide.tell("T24", handled + " entries for one object", queue.depth(Priority.NORMAL) + " entry");
    }

    @Test
    void t25_syncedIsSaidAfterTheHandlersHaveBeenTold() {
        server.put("a", "1");
        var blocked = new CountDownLatch(1);
        var told = new AtomicInteger();
        Runnable tell = () -> {
            try {
                blocked.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            told.incrementAndGet();
        };
        var theirs = informers.theirs(Duration.ZERO);
        theirs.addEventHandler(new Counting() {
            @Override
            public void onAdd(V1ConfigMap map) {
                tell.run();
            }
        });
        theirs.run();
        boolean before = TrapServer.comes(theirs::hasSynced, Duration.ofSeconds(2)) && told.get() == 0;
        var informer = server.informer(change -> tell.run());
        informers.ours.add(informer);
        informer.start();
        TrapServer.comes(() -> informer.store().size() == 1);
        assertThat(informer.synced()).isFalse();
        blocked.countDown();
        assertThat(TrapServer.comes(informer::synced)).isTrue();
        SideBySide.tell("T25", "synced before its handler was told: " + before, "after");
    }

    @Test
    void t26_manyInformersAreStoppedInTheTimeOfOne() throws InterruptedException {
        server.put("a", "1");
        var theirs = informers.theirs(Duration.ZERO);
        theirs.addEventHandler(new Counting() {
            @Override
            public void onAdd(V1ConfigMap map) {
                long end =
                        new RealScheduler().nanoTime() + Duration.ofSeconds(2).toNanos();
                while (new RealScheduler().nanoTime() < end) {
                    Thread.onSpinWait();
                }
            }
        });
        informers.start(theirs);
        var scheduler = new RealScheduler();
        long began = scheduler.nanoTime();
        theirs.stop();
        var theirTime = Duration.ofNanos(scheduler.nanoTime() - began);

        for (int i = 0; i < 20; i++) {
            informers.started(server.informer());
        }
        long oursBegan = scheduler.nanoTime();
        informers.ours.forEach(Informer::stop);
        for (Informer informer : informers.ours) {
            assertThat(informer.join(MINUTE)).isTrue();
        }
        var time = Duration.ofNanos(scheduler.nanoTime() - oursBegan);
        SideBySide.tell("T26", "1 takes " + theirTime.toMillis() + " ms", "20 take " + time.toMillis() + " ms");
    }
}
