package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.Schedulers;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each thread without which an operator cannot work makes it unhealthy when it dies, with the reason. */
@Timeout(120)
class DeadThreadsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "operator",
                "informer-greetings",
                "supervisor-greeting",
                "poller-greeting",
                "lease-greeter",
                "conversion",
                "events-greetings"
            })
    void theProblemsNameTheThreadAndTheError(String thread) throws InterruptedException {
        Scheduler real = Schedulers.system();
        var victim = new LinkedBlockingQueue<Thread>();
        var failing = (Scheduler) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Scheduler.class}, (_, method, arguments) -> {
                    if (Thread.currentThread().getName().equals(thread)) {
                        victim.add(Thread.currentThread());
                        throw new NoSuchMethodError("an older library");
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        Operator operator = Operator.named("greeter")
                .crd(Crd.hub(World.GREETING))
                .controller(Controller.of(World.GREETING)
                        .polls(Integer.class, World.SOON, _ -> 1)
                        .reconcile(_ -> Plan.of(new World.GreetingStatus(1))))
                .withoutHttpServer();
        operator = switch (thread) {
            case "lease-greeter" -> operator.leaderElection(LeaderElection.lease("greeter"));
            case "conversion" ->
                operator.webhookServer(
                        ConversionServer.at("https://127.0.0.1", "greeter").port(0));
            case "events-greetings" ->
                operator.options(ControllerOptions.of(World.GREETING).eventSource(_ -> {}));
            default -> operator;
        };
        RunningOperator running =
                operator.serve(OperatorEnvironment.of(ApiServer.create(real).as(Caller.ADMIN), failing));
        try {
            victim.take().join();
            assertThat(running.healthy()).isFalse();
            assertThat(running.problems())
                    .anyMatch(line -> line.contains(thread + " has died") && line.contains("an older library"));
        } finally {
            boolean _ = running.stop(Duration.ZERO);
        }
    }
}
