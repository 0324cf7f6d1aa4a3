package io.operatorlib.enginetests.engine.polls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.EventSource;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Events that are pushed from outside Kubernetes. */
class ExternalEventsTest {
    private static final ResourceKey HELLO = new ResourceKey("default", "hello");
    private static final Duration MOMENT = Duration.ofSeconds(5);

    private final AtomicInteger reconciles = new AtomicInteger();
    private final Operator counting = Operator.named("greeter")
            .controller(Controller.of(World.GREETING).reconcile(_ -> {
                reconciles.incrementAndGet();
                return Plan.of(new World.GreetingStatus(1));
            }));
    private final World world = new World();

    @AfterEach
    void end() {
        world.close();
    }

    @Test
    void aBurstOfEventsCausesOneReconcileAndUnknownResourcesCauseNone() {
        world.start(counting);
        world.greet("hello", "a");
        world.settle("hello");
        reconciles.set(0);
        RunningOperator running = world.running.get(0);
        world.sim.operators().get(0).run("callback", () -> {
            for (int i = 0; i < 100; i++) {
                assertThat(running.trigger(World.GREETING, HELLO)).isTrue();
                assertThat(running.trigger(World.GREETING, new ResourceKey("default", "no-" + i)))
                        .isTrue();
            }
        });
        world.sim.pass(MOMENT);
        assertThat(reconciles).hasValue(1);
        assertThat(running.explain("greetings", HELLO).orElseThrow()).contains("an external event");
        assertThatThrownBy(() -> running.trigger(Kind.builtIn(V1Pod.class), HELLO))
                .hasMessageContaining("no controller");
    }

    @Test
    void anEventDuringAPollCausesAnotherPoll() {
        var outside = new AtomicInteger(1);
        world.start(Controller.of(World.GREETING)
                .polls(Integer.class, Duration.ofHours(1), _ -> {
                    int read = outside.get();
                    world.schedulerOfOperator().sleep(Duration.ofSeconds(2));
                    return read;
                })
                .reconcile(seen -> Plan.of(new World.GreetingStatus(
                        seen.externalState(Integer.class).known().orElse(0)))));
        world.greet("hello", "a");
        world.settle("hello");
        for (int value = 2; value <= 3; value++) {
            outside.set(value);
            assertThat(world.running.get(0).trigger(World.GREETING, HELLO)).isTrue();
            world.patchGreeting(
                    "hello", "{'spec':{'text':'" + value + "'}}"); // its reconcile must not put the poll off
            world.sim.pass(Duration.ofSeconds(1));
        }
        world.sim.pass(MOMENT);
        assertThat(Json.number(0, world.greeting("hello").orElseThrow(), "status", "pages"))
                .isEqualTo(3);
    }

    private SimProcess serve(String name, Function<Scheduler, EventSource> source) {
        SimProcess process = world.sim.process(
                name,
                () -> world.server.as(Caller.ADMIN),
                ports -> world.running.add(counting.options(
                                ControllerOptions.of(World.GREETING).eventSource(source.apply(ports.scheduler())))
                        .leaderElection(LeaderElection.lease("greeter")
                                .namespace("default")
                                .identity(name))
                        .withoutHttpServer()
                        .serve(ports.environment())));
        world.sim.pass(MOMENT);
        return process;
    }

    @Test
    void aSourceRunsOnlyInTheLeader() {
        var consuming = new ArrayList<String>();
        var processes = new ArrayList<SimProcess>();
        world.greet("hello", "a");
        for (String name : List.of("a", "b")) {
            processes.add(serve(name, scheduler -> trigger -> {
                consuming.add(name);
                try {
                    while (true) {
                        scheduler.sleep(Duration.ofSeconds(10));
                        trigger.accept(HELLO);
                    }
                } finally {
                    consuming.remove(name);
                }
            }));
        }
        assertThat(consuming).containsExactly("a");
        assertThat(world.running.get(1).trigger(World.GREETING, HELLO)).isFalse();

        processes.get(0).begin(new ApiFault.Refuse(_ -> true, 503, "ServiceUnavailable", Duration.ZERO));
        world.sim.pass(Duration.ofMinutes(1));
        assertThat(consuming).containsExactly("b");
        assertThat(world.running.get(0).trigger(World.GREETING, HELLO)).isFalse();
        reconciles.set(0);
        world.sim.pass(Duration.ofMinutes(1));
        assertThat(reconciles).hasValue(6);
    }

    @Test
    void aSourceThatFailsIsRestartedWithGrowingDelays() {
        var starts = new ArrayList<Duration>();
        serve("a", _ -> _ -> {
            starts.add(world.sim.elapsed());
            throw new IOException("the broker is down");
        });
        world.sim.pass(Duration.ofSeconds(150));
        assertThat(starts)
                .extracting(at -> at.minus(starts.get(0)).toSeconds())
                .containsExactly(0L, 1L, 3L, 7L, 15L, 31L, 63L, 123L);
        assertThat(world.running.get(0).healthy()).isTrue();
    }
}
