package io.operatorlib.enginetests.engine.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.testing.SimulationFailure;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Plans that differ each time although nothing has changed. */
class RepeatedWritesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The first write, one that answers it, and then one after each delay: 2, 4, 8 and 16 seconds, and so on. */
    private static final int WRITES_IN_A_MINUTE = 7;

    private static final Controller<GreetingSpec, GreetingStatus> TIME_IN_STATUS = Controller.of(World.GREETING)
            .reconcile(seen -> Plan.of(new GreetingStatus((int) (seen.now().toEpochMilli() % 1_000_000))));

    private static final Controller<GreetingSpec, GreetingStatus> TIME_IN_CONDITION = Controller.of(World.GREETING)
            .reconcile(seen ->
                    Plan.of(new GreetingStatus(0)).condition(Condition.ready(true, "Fine", "at " + seen.now())));

    private static final Controller<GreetingSpec, GreetingStatus> TIME_IN_CHILD = Controller.of(World.GREETING)
            .owns(V1ConfigMap.class)
            .reconcile(seen -> Plan.of(new GreetingStatus(0))
                    .apply(new V1ConfigMap()
                            .metadata(seen.childMeta("page"))
                            .data(Map.of("time", seen.now().toString()))));

    private static final Controller<GreetingSpec, GreetingStatus> TIME_IN_CHILD_BEFORE_A_FAILURE = Controller.of(
                    World.GREETING)
            .owns(V1ConfigMap.class)
            .reconcile(seen -> Plan.of(new GreetingStatus(0))
                    .apply(new V1ConfigMap()
                            .metadata(seen.childMeta("page"))
                            .data(Map.of("time", seen.now().toString())))
                    .apply(new V1ConfigMap().metadata(seen.childMeta("page").name("Not A Name"))));

    private static int writesInAMinute(Controller<GreetingSpec, GreetingStatus> controller) {
        try (var world = new World()) {
            world.sim.allowRepeatedEffects();
            world.start(controller);
            world.greet("hello", "a");
            world.sim.pass(MINUTE);
            return world.sim.effects().size();
        }
    }

    @Test
    void aStatusThatDiffersByItselfIsWrittenLessAndLessOften() {
        assertThat(writesInAMinute(TIME_IN_STATUS)).isBetween(2, WRITES_IN_A_MINUTE);
        assertThat(writesInAMinute(TIME_IN_CONDITION)).isBetween(2, WRITES_IN_A_MINUTE);
    }

    @Test
    void aChildThatDiffersByItselfIsWrittenLessAndLessOften() {
        assertThat(writesInAMinute(TIME_IN_CHILD)).isBetween(2, WRITES_IN_A_MINUTE + 2);
    }

    @Test
    void aChildThatDiffersByItselfDoesNotShortenTheBackOffOfAFailure() {
        // one write of the child and one of the status for each attempt: 50 ms after the first one, and doubling
        assertThat(writesInAMinute(TIME_IN_CHILD_BEFORE_A_FAILURE)).isBetween(2, 24);
    }

    @Test
    void whileItIsDelayedAnyOtherChangeIsAnsweredAtOnce() {
        try (var world = new World()) {
            world.sim.allowRepeatedEffects();
            world.start(Controller.of(World.GREETING)
                    .reconcile(seen -> Plan.of(
                                    new GreetingStatus((int) (seen.now().toEpochMilli() % 1_000_000)))
                            .condition(Condition.ready(
                                    true, "Fine", String.valueOf(seen.spec().text())))));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofMinutes(10));
            world.patchGreeting("hello", "{'spec':{'text':'b'}}");
            world.sim.pass(Duration.ofMillis(100));
            assertThat(world.conditionObject("hello", "Ready")
                            .orElseThrow()
                            .get("message")
                            .getAsString())
                    .isEqualTo("b");
        }
    }

    @Test
    void aPlanThatAsksForAnIntervalIsMadeAtThatInterval() {
        try (var world = new World()) {
            world.sim.allowRepeatedEffects();
            world.start(Controller.of(World.GREETING)
                    .reconcile(
                            seen -> Plan.of(new GreetingStatus((int) (seen.now().toEpochMilli() % 1_000_000)))
                                    .requeueAfter(Duration.ofSeconds(30))));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofHours(1));
            int before = world.sim.effects().size();
            world.sim.pass(Duration.ofHours(1));
            assertThat(world.sim.effects().size() - before).isBetween(118, 130);
        }
    }

    /** Many plans are carried out one object at a time, and each reconcile is caused by the write of the one before. */
    @Test
    void oneObjectAfterTheOtherIsProgressAndNotDelayed() {
        try (var world = new World()) {
            world.start(Controller.of(World.GREETING).owns(V1ConfigMap.class).reconcile(seen -> {
                int there = seen.owned(V1ConfigMap.class).size();
                var plan = Plan.of(new GreetingStatus(there));
                return there < 50 ? plan.apply(new V1ConfigMap().metadata(seen.childMeta("page-" + there))) : plan;
            }));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofSeconds(2));
            assertThat(world.maps()).hasSize(50);
        }
    }

    @Test
    void everySimulationNamesTheObjectThatIsWrittenAgainAndAgain() {
        for (var controller : java.util.List.of(TIME_IN_STATUS, TIME_IN_CONDITION, TIME_IN_CHILD)) {
            try (var world = new World()) {
                world.start(controller);
                world.greet("hello", "a");
                assertThatThrownBy(() -> world.sim.pass(MINUTE))
                        .isInstanceOf(SimulationFailure.class)
                        .hasMessageContaining("nothing is written again and again without a reason")
                        .hasMessageContaining("default/hello")
                        .hasMessageContaining("was written 5 times")
                        .hasMessageContaining("Changed by the last write: ");
            }
        }
    }
}
