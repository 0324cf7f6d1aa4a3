package io.operatorlib.internal.engine.crds;

import io.operatorlib.crd.Crd;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The threads that keep {@link InstalledCrds} current, one for each CRD.
 *
 * <p><b>Guarantees.</b> A CRD that was incomplete counts as complete only after its objects have been listed again: the API server
 * had removed the missing fields from what it sent.
 *
 * <p><b>Limits.</b> The operator learns of a change by a watch. kube-apiserver 1.34 applies a changed schema some 15 ms after
 * it has sent that event. If the event takes longer, a status that is written in between removes the fields of that object.
 */
public final class CrdFollowers {
    /** For lists of many objects. After it, the caches catch up while objects are reconciled again. */
    private static final Duration LISTED = Duration.ofMinutes(1);

    private final Scheduler scheduler;
    private final Caches caches;
    private final InstalledCrds installed;
    private final ResourceHolds holds;
    private final List<Scheduler.Task> tasks = new ArrayList<>();
    private boolean stopped;

    public CrdFollowers(Scheduler scheduler, Caches caches, InstalledCrds installed, ResourceHolds holds) {
        this.scheduler = scheduler;
        this.caches = caches;
        this.installed = installed;
        this.holds = holds;
    }

    /** Starts to follow the registered CRDs. */
    public synchronized void start(KubeApi api, CrdRegistration registration) {
        if (stopped) {
            return;
        }
        for (Crd crd : registration.crds()) {
            var follower =
                    new CrdFollower(api, scheduler, registration.fieldManager(), registration.policy(), listenTo(crd));
            CrdFollower.Source source = () -> registration.preparation().prepared(crd);
            tasks.add(scheduler.fork("crd-" + crd.kind().plural(), () -> {
                try {
                    follower.follow(source.get(), source);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            }));
        }
    }

    private CrdFollower.Listener listenTo(Crd crd) {
        KindRef hub = KindRef.of(crd.kind());
        return new CrdFollower.Listener() {
            @Override
            public void read(String json) {
                installed.update(hub, json);
            }

            @Override
            public void incomplete(String problem) {
                installed.markIncomplete(hub, problem);
            }

            @Override
            public void missing(String problem) {
                installed.markMissing(hub, problem);
            }

            @Override
            public void complete() throws InterruptedException {
                for (KindRef version : InstalledCrds.listVersions(crd)) {
                    if (relist(version)) {
                        holds.findGuard(version)
                                .ifPresent(guard -> guard.recordLosses(
                                        key -> caches.of(version).get(key).map(StoredObject::json)));
                    }
                }
                installed.markComplete(hub);
            }
        };
    }

    private boolean relist(KindRef kind) throws InterruptedException {
        boolean listed = true;
        for (Caches.KindCache cache : caches.holding(kind)) {
            for (Informer informer : cache.informers()) {
                listed &= informer.awaitRelisted(informer.relist(), LISTED);
            }
        }
        return listed;
    }

    /** Interrupts the threads, and returns them. */
    public synchronized List<Scheduler.Task> stop() {
        stopped = true;
        tasks.forEach(Scheduler.Task::interrupt);
        return List.copyOf(tasks);
    }
}
