package io.operatorlib.enginetests.crd;

import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import testsupport.Await;

/** Waits until objects of a kind can be had: a server that has established a definition may need a moment more. */
final class Served {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(50);

    private Served() {}

    static void await(KubeApi api, KindRef kind, Scheduler scheduler) {
        Await.within(PATIENCE)
                .every(POLL)
                .onClock(scheduler::nanoTime, scheduler::sleep)
                .untilAsserted(ApiException.class, () -> new KubeClient(api).version(ListQuery.all(kind)));
    }
}
