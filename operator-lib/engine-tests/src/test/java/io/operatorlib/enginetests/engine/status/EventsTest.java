package io.operatorlib.enginetests.engine.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault.Refuse;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class EventsTest {
    private static final String EVENTS = "/apis/events.k8s.io/v1/namespaces/default/events";

    /** Warns of each of the spec's pages. */
    private static Controller<GreetingSpec, GreetingStatus> warning() {
        return Controller.of(World.GREETING).reconcile(seen -> {
            var plan = Plan.of(new GreetingStatus(0)).event("Greeted", "hello");
            for (String page : Objects.requireNonNull(seen.spec().pages())) {
                plan = plan.warningEvent("PageMissing", page + " is missing");
            }
            return plan;
        });
    }

    private static List<JsonObject> warnings(World world) {
        return world.items(EVENTS).stream()
                .filter(event -> event.get("type").getAsString().equals("Warning"))
                .toList();
    }

    private static World world() {
        var world = new World();
        world.start(warning());
        world.greet("hello", "a");
        world.settle("hello");
        return world;
    }

    private static void missing(World world, String pages) {
        world.patchGreeting("hello", "{'spec':{'pages':" + pages + "}}");
        world.sim.pass(Duration.ofSeconds(10));
    }

    @Test
    void anEventThatARestartedOperatorEmitsAgainIsNoWriteInASteadyState() {
        try (var world = world()) {
            world.sim.crash();
            world.sim.quiet(Duration.ofMinutes(10));
            assertThat(world.items(EVENTS)).hasSize(1);
        }
    }

    @Test
    void anEventNamesItsReporterItsReasonAndItsObject() {
        try (var world = world()) {
            var events = world.items(EVENTS);
            assertThat(events).hasSize(1);
            JsonObject event = events.get(0);
            assertThat(event.get("reason").getAsString()).isEqualTo("Greeted");
            assertThat(event.get("note").getAsString()).isEqualTo("hello");
            assertThat(event.get("action").getAsString()).isEqualTo("Reconcile");
            assertThat(event.get("reportingController").getAsString()).isEqualTo("greeter");
            assertThat(event.getAsJsonObject("regarding").get("name").getAsString())
                    .isEqualTo("hello");
            assertThat(world.items("/api/v1/namespaces/default/events"))
                    .as("kubectl describe finds it")
                    .hasSize(1);
        }
    }

    @Test
    void anEventThatSuccessivePlansRepeatIsWrittenOnce() {
        try (var world = world()) {
            missing(world, "['a.html']");
            for (int i = 0; i < 5; i++) {
                world.patchGreeting("hello", "{'spec':{'text':'" + i + "'}}");
                world.sim.pass(Duration.ofMinutes(2));
            }
            assertThat(warnings(world)).hasSize(1);
            assertThat(world.sim.effects().stream().filter(effect -> effect.contains("/events")))
                    .hasSize(2);
            world.sim.quiet(Duration.ofMinutes(20));
        }
    }

    @Test
    void whatComesAndGoesIsASeriesThatIsWrittenNowAndThenOnly() {
        try (var world = world()) {
            for (int i = 0; i < 60; i++) {
                missing(world, "['a.html']");
                missing(world, "[]");
            }
            assertThat(warnings(world)).hasSize(1);
            var series = warnings(world).get(0).getAsJsonObject("series");
            assertThat(series.get("count").getAsInt()).isBetween(30, 60);
            assertThat(world.sim.effects().stream().filter(effect -> effect.contains("/events")))
                    .as("twenty minutes")
                    .hasSizeBetween(4, 7);
        }
    }

    @Test
    void afterARestartNothingIsToldTwice() {
        try (var world = world()) {
            missing(world, "['a.html']");
            world.sim.crash();
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(world.items(EVENTS)).hasSize(2);
            assertThat(warnings(world).get(0).has("series")).isFalse();
        }
    }

    @Test
    void anEventThatTheServerHasForgottenIsToldAnewWhenItIsNotedAgain() {
        try (var world = world()) {
            missing(world, "['a.html']");
            missing(world, "[]");
            String name = warnings(world)
                    .get(0)
                    .getAsJsonObject("metadata")
                    .get("name")
                    .getAsString();
            world.delete(EVENTS + "/" + name);
            world.sim.pass(Duration.ofMinutes(10));
            missing(world, "['a.html']");
            assertThat(warnings(world)).hasSize(1);
        }
    }

    /** The API limits the length in bytes, and the name of the reporter like that of a label. */
    @Test
    void longTextsAndNamesAreShortenedToWhatTheApiAccepts() {
        for (String name : List.of("an-operator-with-a-name-of-".repeat(6), "Betrieb für Grüße")) {
            try (var world = new World()) {
                world.start(Operator.named(name)
                        .controller(Controller.of(World.GREETING)
                                .reconcile(_ ->
                                        Plan.of(new GreetingStatus(0)).event("Grüße".repeat(25), "ü€😀".repeat(200)))));
                world.greet("hello", "a");
                world.settle("hello");
                assertThat(world.items(EVENTS)).hasSize(1);
                var event = world.items(EVENTS).get(0);
                assertThat(event.get("note").getAsString())
                        .startsWith("ü€😀ü€😀")
                        .hasSizeGreaterThan(400);
                assertThat(event.get("reportingController").getAsString()).hasSizeBetween(17, 63);
            }
        }
    }

    @Test
    void anEventThatCannotBeWrittenFailsNoPlanAndIsToldWithALaterOne() {
        try (var world = world()) {
            var refusal = new Refuse(request -> request.path().contains("/events"), 403, "Forbidden", Duration.ZERO);
            world.sim.begin(refusal);
            missing(world, "['a.html']");
            assertThat(world.condition("hello", "Reconciled")).isEqualTo("True Reconciled");
            assertThat(warnings(world)).isEmpty();
            world.sim.end(refusal);
            world.patchGreeting("hello", "{'spec':{'text':'b'}}");
            world.sim.pass(Duration.ofSeconds(10));
            assertThat(warnings(world)).hasSize(1);
        }
    }

    @Test
    void anEventHasTheTimeOfItsLastOccurrenceInTheFieldByWhichKubectlSorts() {
        try (var world = world()) {
            for (String page : List.of("b", "c", "a", "b")) {
                world.sim.pass(Duration.ofMinutes(3));
                missing(world, "['" + page + "']");
            }
            assertThat(world.items("/api/v1/namespaces/default/events").stream()
                            .sorted(Comparator.comparing(event -> Json.text(event, "lastTimestamp")))
                            .map(event -> Json.text(event, "message") + " x" + event.get("count")))
                    .containsExactly("hello x1", "c is missing x1", "a is missing x1", "b is missing x2");
        }
    }

    @Test
    void withARoleForOnlyTheNewerApiEventsAreWrittenThere() {
        try (var world = new World()) {
            String rbac = "/apis/rbac.authorization.k8s.io/v1/";
            world.post(rbac + "clusterroles", """
                    {'metadata':{'name':'greeter'},'rules':[{'resources':['*'],'verbs':['*'],
                     'apiGroups':['events.k8s.io','demo.operatorlib.io','apiextensions.k8s.io']}]}""");
            world.post(rbac + "clusterrolebindings", """
                    {'metadata':{'name':'greeter'},'subjects':[{'kind':'User','name':'greeter'}],
                     'roleRef':{'apiGroup':'rbac.authorization.k8s.io','kind':'ClusterRole','name':'greeter'}}""");
            Caller greeter = Caller.user("greeter");
            var use = world.server.roleUse(greeter);
            world.sim.operator(() -> world.server.as(greeter), ports -> {
                var _ = Operator.named("greeter").controller(warning()).start(ports.environment());
            });
            world.greet("hello", "a");
            for (String page : List.of("a", "b", "a")) {
                world.sim.pass(Duration.ofMinutes(3));
                missing(world, "['" + page + "']");
            }

            assertThat(warnings(world)).hasSize(2).anyMatch(event -> event.has("series"));
            assertThat(world.server.requests())
                    .filteredOn(request -> request.status() == 403)
                    .hasSize(1);
            assertThat(use.forbidden()).isEmpty();
            world.sim.crash();
            world.sim.quiet(Duration.ofMinutes(10));

            world.delete(rbac + "clusterrolebindings/greeter");
            assertThat(use.forbidden()).as("without the other permission").isNotEmpty();
        }
    }
}
