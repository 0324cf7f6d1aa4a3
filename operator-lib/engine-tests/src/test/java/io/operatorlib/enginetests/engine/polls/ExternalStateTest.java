package io.operatorlib.enginetests.engine.polls;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.ActionRejectedException;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.ExternalState;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.ValueInternals;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ExternalStateTest {
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    record Water(int level) {}

    sealed interface Pump extends ExternalAction {
        record Add(int amount) implements Pump {}

        record Drain() implements Pump {}
    }

    /** What is outside: it answers after a while, or not at all. */
    private static final class Tank {
        private final World world;
        private final AtomicInteger asked = new AtomicInteger();
        private int level;
        private int refused;
        private Duration answersAfter = Duration.ofMillis(20);
        private String broken = "";

        Tank(World world) {
            this.world = world;
        }

        Water look() throws InterruptedException {
            asked.incrementAndGet();
            int now = level;
            world.schedulerOfOperator().sleep(answersAfter);
            if (!broken.isEmpty()) {
                throw new IllegalStateException(broken);
            }
            return new Water(now);
        }
    }

    private static Controller<GreetingSpec, GreetingStatus> observing(Tank tank, List<ExternalState<Water>> seen) {
        return Controller.of(World.GREETING)
                .polls(Water.class, INTERVAL, _ -> tank.look())
                .handles(Pump.class, (act, _, _) -> {
                    tank.world.schedulerOfOperator().sleep(Duration.ofMillis(100));
                    if (act instanceof Pump.Add add) {
                        tank.level += add.amount();
                    } else {
                        tank.refused++;
                        throw new ActionRejectedException("Frozen", "the drain is frozen");
                    }
                    tank.world.sim.changed();
                })
                .reconcile(from -> {
                    ExternalState<Water> fact = from.externalState(Water.class);
                    seen.add(fact);
                    int level = fact.known().map(Water::level).orElse(-1);
                    var plan = Plan.of(new GreetingStatus(level));
                    return switch (String.valueOf(from.spec().text())) {
                        case "fill" -> fact.known().isPresent() && level < 3 ? plan.run(new Pump.Add(1)) : plan;
                        case "drain" -> plan.run(new Pump.Drain());
                        default -> plan;
                    };
                });
    }

    @Test
    void externalStateIsPolledAtOnceAndAgainAfterItsInterval() {
        try (var world = new World()) {
            var tank = new Tank(world);
            var seen = new ArrayList<ExternalState<Water>>();
            world.start(observing(tank, seen));
            world.greet("hello", "look");
            world.settle("hello");
            assertThat(seen.get(0)).isEqualTo(ExternalState.pending("not polled yet"));
            assertThat(seen.get(seen.size() - 1)).isEqualTo(ExternalState.known(new Water(0)));
            int before = tank.asked.get();
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(tank.asked.get() - before).isBetween(18, 21);
        }
    }

    @Test
    void onlyChangedStateCausesAReconcile() {
        try (var world = new World()) {
            var tank = new Tank(world);
            var seen = new ArrayList<ExternalState<Water>>();
            world.start(observing(tank, seen));
            world.greet("hello", "look");
            world.settle("hello");
            int before = seen.size();
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(seen).hasSize(before);
            tank.level = 2;
            world.sim.pass(INTERVAL.multipliedBy(2));
            assertThat(seen.get(seen.size() - 1)).isEqualTo(ExternalState.known(new Water(2)));
            assertThat(pages(world)).isEqualTo(2);
        }
    }

    @Test
    void afterAnActionTheStateIsUnknownUntilAPollThatBeganAfterIt() {
        for (int seed = 1; seed <= 10; seed++) {
            try (var world = new World(seed)) {
                var tank = new Tank(world);
                // longer than an act takes, so that observations overlap with acts
                tank.answersAfter = Duration.ofMillis(150);
                var seen = new ArrayList<ExternalState<Water>>();
                world.start(observing(tank, seen));
                world.sim.always(
                        "never filled too high", () -> assertThat(tank.level).isLessThanOrEqualTo(3));
                world.greet("hello", "fill");
                world.sim.pass(Duration.ofSeconds(1));
                world.patchGreeting("hello", "{'spec':{'pages':['wakes it up']}}");
                world.sim.eventually(World.SOON, "filled", () -> tank.level == 3);
                world.settle("hello");
                assertThat(seen).contains(ExternalState.pending("not polled since the last action"));
                assertThat(pages(world)).isEqualTo(3);
                world.sim.quiet(Duration.ofMinutes(1));
            }
        }
    }

    @Test
    void anActIsFollowedByANewObservationAtOnce() {
        try (var world = new World()) {
            var tank = new Tank(world);
            world.start(observing(tank, new ArrayList<>()));
            world.greet("hello", "look");
            world.settle("hello");
            long before = world.sim.elapsed().toMillis();
            world.patchGreeting("hello", "{'spec':{'text':'fill'}}");
            world.sim.eventually(World.SOON, "filled", () -> tank.level == 3);
            assertThat(world.sim.elapsed().toMillis() - before).isLessThan(INTERVAL.toMillis());
        }
    }

    record Temperature(int degrees) {}

    @Test
    void stateThatActionsNeverChangeIsPolledAtOnceIfOtherStateShowsTheirEffect() {
        try (var world = new World()) {
            var tank = new Tank(world);
            var seen = new ArrayList<ExternalState<Temperature>>();
            var controller = observing(tank, new ArrayList<>())
                    .polls(Temperature.class, Duration.ofHours(1), _ -> new Temperature(20));
            world.start(controller.reconcile(from -> {
                seen.add(from.externalState(Temperature.class));
                int level = from.externalState(Water.class)
                        .known()
                        .map(Water::level)
                        .orElse(99);
                var plan = Plan.of(new GreetingStatus(level));
                return level < Integer.parseInt(String.valueOf(from.spec().text())) ? plan.run(new Pump.Add(1)) : plan;
            }));
            world.greet("hello", "0");
            for (int level = 1; level <= 12; level++) {
                world.settle("hello");
                world.patchGreeting("hello", "{'spec':{'text':'" + level + "'}}");
                int filled = level;
                world.sim.eventually(
                        Duration.ofSeconds(2),
                        "filled to " + level + ", and the temperature is known again",
                        () -> tank.level == filled
                                && seen.get(seen.size() - 1).known().isPresent());
            }
        }
    }

    @Test
    void whatCannotBeObservedIsUnknownWithItsReason() {
        try (var world = new World()) {
            var tank = new Tank(world);
            tank.broken = "a leak";
            var seen = new ArrayList<ExternalState<Water>>();
            world.start(observing(tank, seen));
            world.greet("hello", "look");
            world.settle("hello", "False PollFailed");
            assertThat(seen.get(seen.size() - 1)).isEqualTo(ExternalState.unknown("a leak"));
            tank.broken = "";
            world.settle("hello");
            assertThat(seen.get(seen.size() - 1)).isEqualTo(ExternalState.known(new Water(0)));
        }
    }

    @Test
    void anObservationThatTakesTooLongIsGivenUpAndTriedAgain() {
        try (var world = new World()) {
            var tank = new Tank(world);
            tank.answersAfter = Duration.ofHours(1);
            var seen = new ArrayList<ExternalState<Water>>();
            world.start(observing(tank, seen));
            world.greet("hello", "look");
            world.sim.pass(Duration.ofSeconds(10));
            assertThat(seen.get(seen.size() - 1)).isEqualTo(ExternalState.unknown("no answer within 5000 ms"));
            tank.answersAfter = Duration.ZERO;
            world.sim.pass(Duration.ofSeconds(10));
            assertThat(seen.get(seen.size() - 1)).isEqualTo(ExternalState.known(new Water(0)));
            assertThat(world.running.get(0).healthy()).isTrue();
        }
    }

    @Test
    void aResourceThatIsGoneIsNotObservedAnyMore() {
        try (var world = new World()) {
            var tank = new Tank(world);
            world.start(observing(tank, new ArrayList<>()));
            world.greet("hello", "look");
            world.settle("hello");
            world.deleteGreeting("hello");
            world.sim.pass(Duration.ofSeconds(5));
            int before = tank.asked.get();
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(tank.asked.get()).isEqualTo(before);
        }
    }

    @Test
    void anActThatIsRefusedIsToldInTheConditionReconciled() {
        try (var world = new World()) {
            var outcomes = new ArrayList<Outcome>();
            var tank = new Tank(world);
            var controller = observing(tank, new ArrayList<>());
            var planner = ValueInternals.declarationsOf(controller).reconciler();
            world.start(controller.reconcile(from -> {
                outcomes.add(from.lastOutcome());
                return planner.reconcile(from);
            }));
            world.greet("hello", "drain");
            world.sim.eventually(
                    World.SOON,
                    "told",
                    () -> world.condition("hello", "Reconciled").equals("False Frozen"));
            assertThat(world.conditionObject("hello", "Reconciled")
                            .orElseThrow()
                            .get("message")
                            .getAsString())
                    .isEqualTo("Perform Drain[]: the drain is frozen");
            world.sim.pass(Duration.ofSeconds(10));
            assertThat(outcomes.get(0)).isEqualTo(new Outcome.None());
            assertThat(outcomes.get(outcomes.size() - 1)).isInstanceOfSatisfying(Outcome.Failed.class, failed -> {
                assertThat(failed.reason()).isEqualTo("Frozen");
                assertThat(failed.times()).isGreaterThan(3);
            });
        }
    }

    @Test
    void whatIsObservedWhileAnActIsRefusedIsNoReasonToTryItSooner() {
        try (var world = new World()) {
            var tank = new Tank(world);
            world.start(observing(tank, new ArrayList<>()));
            world.greet("hello", "drain");
            world.sim.pass(Duration.ofSeconds(10));
            // 50 ms and doubling
            assertThat(tank.refused).isBetween(5, 9);
        }
    }

    private static int pages(World world) {
        return world.greeting("hello")
                .orElseThrow()
                .getAsJsonObject("status")
                .get("pages")
                .getAsInt();
    }

    /** The action before the removal of the finalizer is run again and again only as often as the back-off allows. */
    @Test
    void anActionIsNotRepeatedAtOnceWhileItsFinalizerCannotBeRemoved() {
        for (ApiFault fault : List.of(ApiFault.Refuse.writes(), new ApiFault.FreezeWatches())) {
            try (var world = new World()) {
                var actions = new AtomicInteger();
                var finalizer = "demo.operatorlib.io/tank";
                world.start(Controller.of(World.GREETING)
                        .polls(Water.class, INTERVAL, _ -> new Water(1))
                        .handles(Pump.class, (_, _, _) -> actions.incrementAndGet())
                        .reconcile(_ -> Plan.of(new GreetingStatus(0)))
                        .cleanup(
                                finalizer,
                                _ -> Plan.<GreetingStatus>withoutStatus().run(new Pump.Add(1))));
                world.greet("hello", "hi");
                world.sim.pass(Duration.ofSeconds(10));
                world.sim.begin(fault);
                world.deleteGreeting("hello");
                world.sim.pass(Duration.ofSeconds(20));
                world.sim.end(fault);
                world.sim.pass(Duration.ofMinutes(2));
                assertThat(world.find("/apis/demo.operatorlib.io/v1/namespaces/default/greetings/hello"))
                        .isEmpty();
                assertThat(actions.get()).as("%s", fault).isBetween(1, 20);
            }
        }
    }
}
