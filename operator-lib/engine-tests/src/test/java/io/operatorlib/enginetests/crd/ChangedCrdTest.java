package io.operatorlib.enginetests.crd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Somebody else changes or deletes the CRD while the operator runs. */
class ChangedCrdTest {
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String NAME = CRDS + "/greetings.demo.operatorlib.io";
    private static final Duration LONG = Duration.ofMinutes(20);

    /** The status depends on a field that an older CRD does not have. */
    private static final Controller<GreetingSpec, GreetingStatus> PAGES = Controller.of(World.GREETING)
            .reconcile(seen -> Plan.of(
                    new GreetingStatus(requireNonNull(seen.spec().pages()).size())));

    private static Operator operator(CrdPolicy policy) {
        return Operator.named("greeter")
                .crd(Crd.hub(World.GREETING))
                .crdPolicy(policy)
                .controller(PAGES);
    }

    /** The CRD of an earlier release, which did not know the field {@code pages}. */
    private static String older() {
        JsonObject crd = Json.parse(Crd.hub(World.GREETING).json());
        JsonObject version = Json.objects(crd, "spec", "versions").get(0);
        assertThat(properties(version).remove("pages")).isNotNull();
        return crd.toString();
    }

    private static JsonObject properties(JsonObject version) {
        return Json.object(version, "schema", "openAPIV3Schema", "properties", "spec", "properties");
    }

    private static void applyOlder(World world) {
        JsonObject patch = new JsonObject();
        patch.add("spec", Json.parse(older()).get("spec"));
        world.patch(NAME, patch.toString());
    }

    private static boolean hasPages(World world) {
        return world.find(NAME)
                .filter(crd ->
                        properties(Json.objects(crd, "spec", "versions").get(0)).has("pages"))
                .isPresent();
    }

    private static void greet(World world, String name) {
        world.greet(name, "one");
        world.patchGreeting(name, "{'spec':{'pages':['a','b']}}");
    }

    private static int pagesIn(World world, String name) {
        return Json.list(world.greeting(name).orElseThrow(), "spec", "pages").size();
    }

    private static void assertCounted(World world, int pages) {
        world.sim.eventually(
                World.SOON,
                "the status counts " + pages,
                () -> Json.number(-1, world.greeting("hello").orElseThrow(), "status", "pages") == pages);
    }

    @Test
    void anOlderCrdIsReplacedAndNoFieldIsLost() {
        try (var world = new World()) {
            world.start(operator(CrdPolicy.APPLY));
            greet(world, "hello");
            assertCounted(world, 2);

            applyOlder(world);
            world.sim.eventually(World.SOON, "the CRD has the field again", () -> hasPages(world));
            world.sim.pass(World.SOON);
            assertThat(pagesIn(world, "hello")).isEqualTo(2);
            assertThat(world.running.get(0).ready()).isTrue();
            assertThat(world.running.get(0).problems()).isEmpty();
            world.patchGreeting("hello", "{'spec':{'pages':['a','b','c']}}");
            assertCounted(world, 3);
            world.sim.quiet(LONG);
        }
    }

    @Test
    void anOperatorThatMustNotReplaceItWritesNothingAndNamesTheFields() {
        try (var world = new World()) {
            world.start(operator(CrdPolicy.CHECK));
            greet(world, "hello");
            greet(world, "other");
            assertCounted(world, 2);
            world.sim.pass(World.SOON);

            applyOlder(world);
            world.sim.eventually(
                    World.SOON, "it is not ready", () -> !world.running.get(0).ready());
            assertThat(world.running.get(0).problems())
                    .singleElement()
                    .asString()
                    .contains("greetings.demo.operatorlib.io", ".spec.pages", "apply the CRD of this release");
            world.patchStatus("hello", "{'status':{'pages':7}}"); // which removes the field of this one
            world.sim.pass(Duration.ofMinutes(5));
            assertThat(Json.number(0, world.greeting("hello").orElseThrow(), "status", "pages"))
                    .as("no write of the operator")
                    .isEqualTo(7);

            world.patch(NAME, Crd.hub(World.GREETING).json());
            world.sim.eventually(
                    World.SOON, "it is ready again", () -> world.running.get(0).ready());
            assertThat(pagesIn(world, "other")).isEqualTo(2);
            world.settle("hello", "False SpecPruned");
            world.patchGreeting("hello", "{'spec':{'text':'two'}}");
            assertCounted(world, 0);
            world.sim.quiet(LONG);
        }
    }

    @Test
    void aProgramThatReplacesItAgainAndAgainIsNamedAndMeetsGrowingPauses() {
        try (var world = new World()) {
            world.start(operator(CrdPolicy.APPLY));
            greet(world, "hello");
            assertCounted(world, 2);
            world.sim.allowRepeatedEffects();
            for (int i = 0; i < 5; i++) {
                applyOlder(world);
                world.sim.eventually(Duration.ofMinutes(1), "it is restored", () -> hasPages(world));
            }
            applyOlder(world);
            world.sim.eventually(
                    World.SOON,
                    "it is named",
                    () -> !world.running.get(0).problems().isEmpty());
            assertThat(world.running.get(0).problems().get(0))
                    .matches("the CRD greetings.demo.operatorlib.io was replaced by unknown for the \\dth time and is"
                            + " restored in (16|32) s: .*");
            world.sim.eventually(Duration.ofMinutes(1), "it is restored", () -> hasPages(world));
            assertThat(pagesIn(world, "hello")).isEqualTo(2);
        }
    }

    @Test
    void aDeletedCrdIsCreatedAgain() {
        try (var world = new World()) {
            world.start(operator(CrdPolicy.APPLY));
            greet(world, "hello");
            assertCounted(world, 2);

            world.delete(NAME);
            world.sim.eventually(
                    World.SOON, "it is not ready", () -> !world.running.get(0).ready());
            world.sim.eventually(Duration.ofMinutes(1), "the CRD is there again", () -> hasPages(world));
            world.sim.eventually(
                    Duration.ofMinutes(1),
                    "it is ready",
                    () -> world.running.get(0).ready());
            greet(world, "hello");
            assertCounted(world, 2);
            world.sim.quiet(LONG);
        }
    }

    private static void deleteCrdOfLeader(World world) {
        world.start(operator(CrdPolicy.APPLY).leaderElection(LeaderElection.lease("greeter")));
        greet(world, "hello");
        assertCounted(world, 2);
        world.delete(NAME);
        world.sim.eventually(
                World.SOON, "it is not ready", () -> !world.running.get(0).ready());
    }

    @Test
    void aLeaderWaitsForHalfAMinuteBeforeItCreatesADeletedCrdAgain() {
        try (var world = new World()) {
            deleteCrdOfLeader(world);
            world.sim.pass(Duration.ofSeconds(29));
            assertThat(hasPages(world)).isFalse();
            assertThat(world.running.get(0).problems()).anyMatch(problem -> problem.contains("was deleted"));

            world.sim.eventually(Duration.ofSeconds(6), "the CRD is there again", () -> hasPages(world));
            greet(world, "hello");
            assertCounted(world, 2);
        }
    }

    @Test
    void crdsThatAreDeletedTogetherReturnTogether() {
        var notes = Kind.of("example.com", "v1", "Note", World.GreetingSpec.class, World.GreetingStatus.class);
        String second = NAME.substring(0, NAME.lastIndexOf('/')) + "/notes.example.com";
        try (var world = new World()) {
            world.start(operator(CrdPolicy.APPLY).crd(Crd.hub(notes)).leaderElection(LeaderElection.lease("greeter")));
            greet(world, "hello");
            assertCounted(world, 2);

            world.delete(NAME);
            world.delete(second);
            world.sim.pass(Duration.ofSeconds(29));
            assertThat(world.find(second)).isEmpty();

            world.sim.pass(Duration.ofSeconds(11));
            assertThat(world.find(second)).isPresent();
            assertThat(hasPages(world)).isTrue();
        }
    }

    @Test
    void aLeaderGoesOnAtOnceWhenItsDeletedCrdIsAppliedAgain() {
        try (var world = new World()) {
            deleteCrdOfLeader(world);
            world.sim.pass(Duration.ofSeconds(5));
            world.post(
                    NAME.substring(0, NAME.lastIndexOf('/')),
                    Crd.hub(World.GREETING).json());
            world.sim.eventually(
                    Duration.ofSeconds(5),
                    "it is ready",
                    () -> world.running.get(0).ready());
        }
    }

    @Test
    void aCrdThatSaysMoreStays() {
        try (var world = new World()) {
            world.start(operator(CrdPolicy.APPLY));
            greet(world, "hello");
            assertCounted(world, 2);
            JsonObject more = Json.parse(Crd.hub(World.GREETING).json());
            properties(Json.objects(more, "spec", "versions").get(0))
                    .add("colour", Json.parse("{\"type\":\"string\"}"));
            world.patch(NAME, more.toString());
            world.sim.quiet(LONG);
            assertThat(world.running.get(0).ready()).isTrue();
            assertThat(world.find(NAME).orElseThrow().toString()).contains("colour");
        }
    }

    record CardSpec(String text, @Nullable String colour) {}

    @Test
    void childrenOfAnIncompleteCrdAreNotWrittenEither() {
        var kind = Kind.<CardSpec, Void>of("demo.operatorlib.io", "v1", "Card", CardSpec.class, Void.class);
        String path = "/apis/demo.operatorlib.io/v1/namespaces/default/cards/hello-card";
        try (var world = new World()) {
            world.start(Operator.named("greeter")
                    .crd(Crd.hub(kind))
                    .crdPolicy(CrdPolicy.APPLY)
                    .controller(Controller.of(World.GREETING)
                            .owns(kind)
                            .reconcile(seen -> Plan.of(
                                            new GreetingStatus(seen.owned(kind).size()))
                                    .apply(kind.object(
                                            seen.childMeta("card"),
                                            new CardSpec(
                                                    String.valueOf(seen.spec().text()), null))))));
            world.greet("hello", "one");
            world.settle("hello");
            world.patch(path, "{'spec':{'colour':'red'}}");
            world.sim.pass(World.SOON);

            JsonObject older = Json.parse(Crd.hub(kind).json());
            assertThat(properties(Json.objects(older, "spec", "versions").get(0))
                            .remove("colour"))
                    .isNotNull();
            world.patch(CRDS + "/cards.demo.operatorlib.io", older.toString());
            world.sim.pass(Duration.ofMillis(100));
            world.patchGreeting("hello", "{'spec':{'text':'two'}}");
            world.sim.eventually(
                    World.SOON,
                    "the child follows after the CRD was restored",
                    () -> Json.text(world.find(path).orElseThrow(), "spec", "text")
                            .equals("two"));
            assertThat(Json.text(world.find(path).orElseThrow(), "spec", "colour"))
                    .isEqualTo("red");
        }
    }
}
