package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator starts in a thread of its own, so a stop can arrive before all of its other threads exist. */
@Timeout(120)
class StopDuringStartTest {
    private static final Operator OPERATOR = Operator.named("greeter")
            .crd(Crd.hub(World.GREETING))
            .controller(Controller.of(World.GREETING)
                    .owns(V1ConfigMap.class)
                    .polls(Integer.class, World.SOON, _ -> 1)
                    .reconcile(_ -> Plan.withoutStatus()))
            .options(ControllerOptions.of(World.GREETING).eventSource(_ -> new CountDownLatch(1).await()))
            .withoutHttpServer();

    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

    @ParameterizedTest
    @ValueSource(strings = {"gate", "informer-greetings", "poller-greeting", "supervisor-greeting", "events-greetings"})
    void noThreadOutlivesAStopThatArrivesBefore(String step) throws Exception {
        var server = ApiServer.create(new RealScheduler()).as(Caller.ADMIN);
        RunningOperator running = OPERATOR.serve(OperatorEnvironment.of(server, pauseStartBefore(step)));

        reached.get();
        boolean _ = running.stop(Duration.ZERO);
        stopped.complete(true);

        for (Thread thread = threads.poll(); thread != null; thread = threads.poll()) {
            thread.join(Duration.ofSeconds(20).toMillis());
            assertThat(thread.isAlive()).as(thread.getName()).isFalse();
        }
    }

    /** @param step the name of a thread to fork, or of another method of the scheduler: the caches create the first gate */
    private Scheduler pauseStartBefore(String step) {
        var real = new RealScheduler(this::createThread, InstantSource.system());
        return (Scheduler) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Scheduler.class}, (_, method, arguments) -> {
                    Object next = method.getName().equals("fork") ? arguments[0] : method.getName();
                    if (Thread.currentThread().getName().equals("operator") && next.equals(step)) {
                        reached.complete(true);
                        stopped.join(); // like code that computes, this does not react to an interrupt
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private Thread createThread(Runnable body) {
        var thread = new Thread(body);
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }
}
