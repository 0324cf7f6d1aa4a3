package io.operatorlib.enginetests.engine.caches;

import static io.operatorlib.enginetests.engine.caches.OtherKinds.CRDS;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.MONITOR;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.MONITORS;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.installMonitors;
import static io.operatorlib.enginetests.engine.caches.OtherKinds.monitor;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1beta1DeviceClass;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.UntypedKind;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A controller whose children have a kind that is not installed yet, or was removed. */
class MissingKindsTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private static V1ConfigMap page(Observed<GreetingSpec, GreetingStatus> seen) {
        return new V1ConfigMap()
                .metadata(seen.childMeta("page"))
                .data(Map.of("text", String.valueOf(seen.spec().text())));
    }

    @Test
    void aKindThatIsInstalledLaterOrRemovedIsNamedAndStopsNothingElse() {
        try (var world = new World()) {
            var served = new TreeSet<Boolean>();
            world.start(Controller.of(World.GREETING)
                    .owns(MONITOR)
                    .owns(V1ConfigMap.class)
                    .reconcile(seen -> {
                        served.add(seen.served(MONITOR));
                        return Plan.of(new GreetingStatus(seen.owned(MONITOR).size()))
                                .apply(monitor(seen))
                                .apply(page(seen));
                    }));
            world.greet("hello", "one");
            world.sim.eventually(World.SOON, "what is missing is named", () -> missing(world, "Redis"));
            assertThat(world.map("hello-page")).isPresent();
            assertThat(world.running.get(0).ready()).isTrue();
            assertThat(world.running.get(0).problems()).isEmpty();
            assertThat(served).containsExactly(false);

            installMonitors(world);
            world.settle("hello");
            assertThat(world.find(MONITORS + "/hello-monitor")).isPresent();
            world.sim.eventually(World.SOON, "it is observed", () -> served.contains(true));
            world.sim.pass(World.SOON);
            world.sim.quiet(LONG);

            world.delete(CRDS + "/redis.monitoring.example.com");
            world.sim.eventually(Duration.ofMinutes(1), "it is named again", () -> missing(world, "Redis"));
            assertThat(world.running.get(0).ready()).isTrue();
            world.patchGreeting("hello", "{'spec':{'text':'two'}}");
            world.sim.eventually(
                    World.SOON,
                    "the rest works on",
                    () -> Json.text(world.map("hello-page").orElseThrow(), "data", "text")
                            .equals("two"));

            installMonitors(world);
            world.settle("hello");
            assertThat(world.find(MONITORS + "/hello-monitor")).isPresent();
        }
    }

    @Test
    void aLostReplyForAKindThatIsNotInstalledDoesNotStopTheResource() {
        try (var world = new World()) {
            world.start(Controller.of(World.GREETING)
                    .owns(MONITOR)
                    .reconcile(seen ->
                            Plan.of(new GreetingStatus(0)).apply(monitor(seen)).apply(page(seen))));
            world.greet("hello", "one");
            world.sim.pass(World.SOON);
            var lost = ApiFault.LoseReplies.ofWrites();
            world.sim.begin(lost);
            world.patchGreeting("hello", "{'spec':{'text':'two'}}");
            world.sim.pass(Duration.ofSeconds(40));
            world.sim.end(lost);
            world.patchGreeting("hello", "{'spec':{'text':'three'}}");
            world.sim.pass(LONG);

            assertThat(Json.text(world.map("hello-page").orElseThrow(), "data", "text"))
                    .isEqualTo("three");
            assertThat(missing(world, "Redis")).isTrue();
        }
    }

    static Stream<ApiFault> failures() {
        return Stream.of(
                ApiFault.Refuse.tooManyRequests(Duration.ofSeconds(1)),
                ApiFault.Refuse.internalErrors(),
                new ApiFault.Refuse(request -> request.path().contains("monitoring"), 403, "Forbidden", Duration.ZERO),
                new ApiFault.Refuse(request -> request.path().equals("/apis"), 503, "Unavailable", Duration.ZERO),
                new ApiFault.Down(),
                new ApiFault.Partition());
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailedRequestDoesNotChangeWhetherAKindIsServed(ApiFault failure) {
        for (boolean installed : new boolean[] {false, true}) {
            try (var world = new World()) {
                if (installed) {
                    installMonitors(world);
                }
                var served = new TreeSet<Boolean>();
                world.start(Controller.of(World.GREETING).owns(MONITOR).reconcile(seen -> {
                    served.add(seen.served(MONITOR));
                    return Plan.of(new GreetingStatus(1)).requeueAfter(Duration.ofSeconds(2));
                }));
                world.greet("hello", "one");
                world.settle("hello");

                world.sim.begin(failure);
                world.sim.pass(Duration.ofSeconds(80));
                world.sim.end(failure);
                world.sim.pass(Duration.ofMinutes(1));

                assertThat(served).containsExactly(installed);
                assertThat(world.running.get(0).problems()).isEmpty();
            }
        }
    }

    @Test
    void aBuiltInKindThatIsOwnedByItsClassMayBeMissingToo() {
        try (var world = new World()) {
            var served = new TreeSet<Boolean>();
            world.start(Controller.of(World.GREETING)
                    .owns(V1beta1DeviceClass.class)
                    .reconcile(seen -> {
                        served.add(seen.served(UntypedKind.of("resource.k8s.io/v1beta1", "DeviceClass")));
                        return Plan.of(new GreetingStatus(1));
                    }));
            world.greet("hello", "one");
            world.settle("hello");

            assertThat(served).containsExactly(false);
        }
    }

    private static boolean missing(World world, String kind) {
        return world.conditionObject("hello", "Reconciled")
                .filter(condition -> Json.text(condition, "reason").equals("KindNotServed")
                        && Json.text(condition, "message").contains(kind))
                .isPresent();
    }

    @Test
    void aFinalizerIsRemovedThoughTheKindOfAChildIsGone() {
        try (var world = new World()) {
            installMonitors(world);
            world.start(Controller.of(World.GREETING)
                    .owns(MONITOR)
                    .reconcile(seen -> Plan.of(new GreetingStatus(1)).apply(monitor(seen)))
                    .cleanup("example.com/monitor", seen -> {
                        Plan<GreetingStatus> plan = Plan.withoutStatus();
                        for (var each : seen.owned(MONITOR)) {
                            plan = plan.delete(each);
                        }
                        return plan;
                    }));
            world.greet("hello", "one");
            world.settle("hello");
            world.delete(CRDS + "/redis.monitoring.example.com");
            world.deleteGreeting("hello");
            world.sim.eventually(
                    Duration.ofMinutes(1),
                    "it is gone",
                    () -> world.greeting("hello").isEmpty());
        }
    }
}
