package io.operatorlib.internal.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.VirtualScheduler;
import org.junit.jupiter.api.Test;

class WaitingWorkersTest {
    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final WaitingWorkers takers = new WaitingWorkers();

    @Test
    void theWorkerWithTheEarliestTimeoutIsCalledLast() {
        var first = scheduler.gate();
        var second = scheduler.gate();
        var third = scheduler.gate();
        takers.add(second, 20);
        takers.add(first, 10);
        takers.add(third, 30);

        assertThat(takers.wakeOne()).containsSame(third);
        assertThat(takers.wakeOne()).containsSame(second);
        assertThat(takers.anyBy(10)).isTrue();
        assertThat(takers.anyBy(9)).isFalse();
        assertThat(takers.wakeOne()).containsSame(first);
        assertThat(takers.wakeOne()).isEmpty();
    }

    @Test
    void aWorkerThatHasLeftIsNotCalled() {
        var here = scheduler.gate();
        var left = scheduler.gate();
        takers.add(here, 10);
        takers.add(left, 20);
        takers.remove(left);

        assertThat(takers.wakeAll()).containsExactly(here);
        assertThat(takers.wakeOne()).isEmpty();
    }
}
