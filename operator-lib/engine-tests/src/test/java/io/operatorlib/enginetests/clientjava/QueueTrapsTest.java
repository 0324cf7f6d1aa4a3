package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.queue.Backoff;
import io.operatorlib.internal.queue.QueueMetrics;
import io.operatorlib.internal.queue.WorkQueue;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Back-off that shrinks, a rate that all objects share, delayed adds that are dropped. */
class QueueTrapsTest {
    private static final int FAILURES = 10_000;
    private static final int OBJECTS = 1_000;
    private static final int DELAYED = 20_000;

    @Test
    void t2_theBackOffNeverShrinks() {
        Duration before = Duration.ZERO;
        for (int failure = 1; failure <= FAILURES; failure++) {
            Duration delay = Backoff.RECONCILE.delay(failure);
            assertThat(delay).isGreaterThanOrEqualTo(before);
            before = delay;
        }
    }

    @Test
    void t3_aThousandObjectsThatFailOnceDoNotWaitForEachOther() throws InterruptedException {
        try (var sim = Sim.seeded(1)) {
            var queue = new WorkQueue<Integer>(sim.scheduler(), Backoff.RECONCILE, QueueMetrics.NONE);
            for (int i = 0; i < OBJECTS; i++) {
                queue.retry(i);
            }
            for (int i = 0; i < OBJECTS; i++) {
                queue.done(queue.take().orElseThrow());
            }
            assertThat(sim.elapsed()).isLessThanOrEqualTo(Backoff.RECONCILE.first());
        }
    }

    @Test
    @Timeout(120) // if a key is lost, the wait for it never ends
    void t4_noneOfManyDelayedAddsIsLost() throws InterruptedException {
        var queue = new WorkQueue<Integer>(new RealScheduler(), Backoff.RECONCILE, QueueMetrics.NONE);
        for (int i = 0; i < DELAYED; i++) {
            queue.addAfter(i, Duration.ofMillis(10));
        }
        Set<Integer> arrived = new HashSet<>();
        while (arrived.size() < DELAYED) {
            int key = queue.take().orElseThrow();
            arrived.add(key);
            queue.done(key);
        }
    }
}
