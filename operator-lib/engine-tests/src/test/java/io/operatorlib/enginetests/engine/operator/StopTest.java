package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.engine.monitor.ForwardingScheduler;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A stop that arrives while the operator is still starting its threads. */
class StopTest {
    @Test
    void noReconcileIsAtWorkAfterAStopThatHasSucceeded() {
        try (var world = new World()) {
            var atWork = new AtomicInteger();
            var afterStop = new ArrayList<String>();
            world.sim.operator(() -> world.server.as(Caller.ADMIN), ports -> {
                var scheduler = new PreemptedScheduler(ports.scheduler());
                var running = Operator.named("greeter")
                        .crd(Crd.hub(World.GREETING))
                        .controller(Controller.of(World.GREETING).reconcile(_ -> {
                            atWork.incrementAndGet();
                            pause(scheduler, 10);
                            atWork.decrementAndGet();
                            return Plan.withoutStatus();
                        }))
                        .start(OperatorEnvironment.of(ports.kubeApi(), scheduler));
                ports.scheduler().fork("stopper", () -> {
                    try {
                        scheduler.sleep(Duration.ofSeconds(5));
                        afterStop.add(running.stop(Duration.ofSeconds(20)) + ", at work: " + atWork);
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
            });
            world.sim.pass(Duration.ofSeconds(2));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofMinutes(1));

            assertThat(afterStop).containsExactly("true, at work: 0");
        }
    }

    private static void pause(Scheduler scheduler, int seconds) {
        try {
            scheduler.sleep(Duration.ofSeconds(seconds));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** A thread that forks a worker loses the processor before the call returns. */
    private record PreemptedScheduler(Scheduler delegate) implements ForwardingScheduler {
        @Override
        public Task fork(String name, Runnable body) {
            Task task = delegate.fork(name, body);
            if (name.startsWith("reconcile-")) {
                pause(delegate, 8);
            }
            return task;
        }
    }
}
