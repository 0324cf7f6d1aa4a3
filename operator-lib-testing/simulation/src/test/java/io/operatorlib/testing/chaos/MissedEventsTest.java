package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.BuggyOperator.RoomSpec;
import io.operatorlib.testing.chaos.BuggyOperator.RoomStatus;
import io.operatorlib.testing.internal.BlindSpot;
import io.operatorlib.testing.internal.injection.MissedEvents;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;
import testsupport.Slow;

/** The engine tolerates missed watch events, and each of its safeguards is necessary for that. */
@Execution(ExecutionMode.CONCURRENT)
@LargeOnly
class MissedEventsTest {
    private static final String KITCHEN = "/apis/zoo.operatorlib.io/v1/namespaces/default/rooms/kitchen";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String DOOR = MAPS + "/kitchen-door";

    /** Creates one ConfigMap with a random name, unless there is one. */
    private static Plan<RoomStatus> createsOneWithRandomName(
            Observed<RoomSpec, RoomStatus> seen, RandomGenerator chance) {
        var plan = Plan.of(new RoomStatus(1));
        var there = seen.owned(V1ConfigMap.class);
        var data = Map.of("colour", seen.spec().colour());
        return there.isEmpty()
                ? plan.create(new V1ConfigMap()
                        .metadata(seen.childMeta("part-" + chance.nextInt(1_000_000)))
                        .data(data))
                : plan.patch(there.get(0), Map.of("data", data));
    }

    /** Deletes a ConfigMap with the wrong colour, unless a user made it, and creates a missing one. */
    private static Plan<RoomStatus> deletesWrongColour(Observed<RoomSpec, RoomStatus> seen) {
        var plan = Plan.of(new RoomStatus(1));
        var there = seen.owned(V1ConfigMap.class);
        var data = Map.of("colour", seen.spec().colour());
        if (there.isEmpty()) {
            return plan.create(
                    new V1ConfigMap().metadata(seen.childMeta("door")).data(data));
        }
        var live = there.get(0).getData();
        return live.containsKey("by") || live.containsValue(seen.spec().colour()) ? plan : plan.delete(there.get(0));
    }

    private static ChaosScenario<SimCluster> scenario(
            String name,
            Safeguards safeguards,
            Function<RandomGenerator, Reconciler<RoomSpec, RoomStatus>> reconciler) {
        return ChaosScenario.of(name, ports -> {
                    var _ = Operator.named("zoo")
                            .crd(Crd.hub(BuggyOperator.ROOM))
                            .controller(Controller.of(BuggyOperator.ROOM)
                                    .owns(V1ConfigMap.class)
                                    .reconcile(
                                            reconciler.apply(ports.scheduler().random())))
                            .start(OperatorEnvironment.of(safeguards.apply(ports.kubeApi()), ports.scheduler()));
                })
                .given("""
                        {"apiVersion": "zoo.operatorlib.io/v1", "kind": "Room",
                         "metadata": {"name": "kitchen", "namespace": "default"}, "spec": {"colour": "white"}}""")
                .eventually("one part of the colour", MissedEventsTest::onePart);
    }

    private static boolean onePart(SimCluster cluster) {
        var desired = cluster.get(KITCHEN).map(room -> colour(room, "spec"));
        var parts = cluster.list(MAPS).stream()
                .filter(map -> map.getAsJsonObject("metadata")
                        .get("name")
                        .getAsString()
                        .startsWith("kitchen-"))
                .map(map -> colour(map, "data"))
                .toList();
        return desired.isPresent() && parts.equals(List.of(desired.get()));
    }

    private static String colour(JsonObject object, String part) {
        return object.getAsJsonObject(part).get("colour").getAsString();
    }

    private static ChaosScenario<SimCluster> createsOneWithRandomName(Safeguards safeguards) {
        return scenario(
                        "creates one with a random name, " + safeguards,
                        safeguards,
                        chance -> seen -> createsOneWithRandomName(seen, chance))
                .patch("paint it blue", KITCHEN, "{\"spec\": {\"colour\": \"blue\"}}");
    }

    private static ChaosScenario<SimCluster> deletesWrongColour(Safeguards safeguards) {
        return scenario(
                        "deletes the wrong colour, " + safeguards,
                        safeguards,
                        _ -> MissedEventsTest::deletesWrongColour)
                .edit("a user paints it blue", cluster -> byHand(cluster, "blue"))
                .eventually("the object of the user exists", MissedEventsTest::isTheUsers);
    }

    private static boolean isTheUsers(SimCluster cluster) {
        return cluster.get(KITCHEN).map(room -> colour(room, "spec")).equals(Optional.of("white"))
                || cluster.get(DOOR)
                        .filter(door -> door.getAsJsonObject("data").has("by"))
                        .isPresent();
    }

    /** A user replaces the ConfigMap by one of his own, and then changes the colour of the room. */
    private static void byHand(SimCluster cluster, String colour) {
        var uid = cluster.get(KITCHEN).orElseThrow().getAsJsonObject("metadata").get("uid");
        cluster.delete(DOOR);
        cluster.apply(DOOR, """
                {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kitchen-door", "ownerReferences": [
                    {"apiVersion": "zoo.operatorlib.io/v1", "kind": "Room", "name": "kitchen", "controller": true,
                     "uid": %s}]},
                 "data": {"colour": "%s", "by": "a user"}}
                """.formatted(uid, colour));
        cluster.patch(KITCHEN, "{\"spec\": {\"colour\": \"" + colour + "\"}}");
    }

    static List<ChaosScenario<SimCluster>> tolerated() {
        return List.of(
                BuggyOperator.SOUND.scenario(),
                createsOneWithRandomName(Safeguards.ALL),
                deletesWrongColour(Safeguards.ALL),
                createsOneWithRandomName(Safeguards.NO_DELETE_PRECONDITIONS));
    }

    @ParameterizedTest
    @MethodSource("tolerated")
    @Slow
    void theFinalStateIsTheSameWhicheverEventIsMissed(ChaosScenario<SimCluster> scenario) {
        var report = played(scenario).orThrow();
        assertThat(report.runs())
                .isEqualTo(BlindSpot.Way.values().length * report.moments().size())
                .isPositive();
    }

    @Test
    void aRunWhoseFaultIsNotInjectedFails() {
        var first = new AtomicBoolean(true);
        var scenario = BuggyOperator.SOUND.scenario();
        var report = MissedEvents.of("ends early", 1, 100, sim -> {
            if (first.getAndSet(false)) {
                var _ = new ScenarioRun<>(scenario).start(sim);
            }
        });
        assertThat(report.failures()).hasSize(report.runs()).isNotEmpty();
        assertThat(report.line()).contains(" 0 faults injected");
    }

    @ShortCase
    @Test
    void aRandomFaultThatFindsNothingToAffectIsNotCountedAsInjected() {
        var scenario = BuggyOperator.SOUND.scenario().fault(Fault.deletion(cluster -> cluster, MAPS + "-none"));
        var schedule = Schedule.parse("""
                10 5 1 one of the configmaps-none is deleted
                20 5 1 conflict
                30 5 1 conflict
                31 1 1 paint it blue
                60 5 1 crashes at writes""");
        var result = RunResult.of(new Check<>("idle", scenario, List.of()), 1, schedule, null);
        assertThat(result.failure()).isEmpty();
        assertThat(result.coverage().table(scenario.faults()))
                .startsWith("4 faults planned, 1 injected\n")
                .containsPattern("(?m)^conflict .* 1 of 2$");
    }

    @Test
    void withoutReadYourWritesASecondObjectIsCreated() {
        var report = played(createsOneWithRandomName(Safeguards.NO_READ_YOUR_WRITES));
        assertThat(report.failures()).hasSizeGreaterThanOrEqualTo(2);
        assertThat(ways(report)).contains(BlindSpot.Way.HELD);
    }

    @Test
    void withStaleListsASecondObjectIsCreated() {
        var report = played(createsOneWithRandomName(Safeguards.STALE_LISTS));
        assertThat(report.failures()).hasSizeGreaterThanOrEqualTo(4);
        var ways = ways(report);
        assertThat(ways).containsAnyOf(BlindSpot.Way.STALE_SOON, BlindSpot.Way.STALE_LATER);
        assertThat(ways).doesNotContain(BlindSpot.Way.HELD, BlindSpot.Way.SKIPPED);
    }

    @Test
    void withoutDeletePreconditionsAnObjectOfAUserIsDeleted() {
        var scenario = deletesWrongColour(Safeguards.NO_DELETE_PRECONDITIONS);
        var report = MissedEvents.of(
                "deletes the wrong colour, by name",
                1,
                sim -> new ScenarioRun<>(scenario).playEdits(sim, scenario.editNames()));
        System.out.println(report.line());
        assertThat(report.failures())
                .hasSizeGreaterThanOrEqualTo(2)
                .allSatisfy(failure -> assertThat(failure.message()).contains("the object of the user exists"));
    }

    private static FaultReport played(ChaosScenario<SimCluster> scenario) {
        var report = Chaos.of(1).missedEvents(scenario);
        assertThat(report.injected()).isEqualTo(report.runs());
        System.out.println(report.line());
        return report;
    }

    private static Set<BlindSpot.Way> ways(FaultReport report) {
        return report.failures().stream()
                .map(failure -> ((BlindSpot) failure.point()).way())
                .collect(Collectors.toSet());
    }
}
