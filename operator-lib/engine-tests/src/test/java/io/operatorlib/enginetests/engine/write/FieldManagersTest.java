package io.operatorlib.enginetests.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.spi.ApiRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Several controllers of one operator that apply to the same object, and what other releases have applied to it. */
class FieldManagersTest {
    private static final Kind<GreetingSpec, GreetingStatus> FAREWELL =
            Kind.of("demo.operatorlib.io", "v1", "Farewell", GreetingSpec.class, GreetingStatus.class);
    private static final String SHARED = "/api/v1/namespaces/default/configmaps/shared";
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Applies one entry to the ConfigMap that both controllers share. */
    private static Controller<GreetingSpec, GreetingStatus> applying(
            Kind<GreetingSpec, GreetingStatus> kind, String key) {
        return Controller.of(kind)
                .reconcile(seen -> Plan.of(new GreetingStatus(0))
                        .apply(new V1ConfigMap()
                                .metadata(new V1ObjectMeta().name("shared").namespace("default"))
                                .data(Map.of(key, String.valueOf(seen.spec().text()))))
                        .requeueAfter(INTERVAL));
    }

    private static World world() {
        var world = new World();
        world.post(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                Crd.hub(FAREWELL).json());
        world.greet("hello", "a");
        world.post(
                "/apis/demo.operatorlib.io/v1/namespaces/default/farewells",
                "{'apiVersion':'demo.operatorlib.io/v1','kind':'Farewell','metadata':{'name':'bye'},"
                        + "'spec':{'text':'b'}}");
        return world;
    }

    private static void start(World world, boolean both) {
        var operator = Operator.named("greeter").controller(applying(World.GREETING, "greeting"));
        world.start(both ? operator.controller(applying(FAREWELL, "farewell")) : operator);
    }

    /** What a release with one field manager for all controllers sends. */
    private static void applyAs(World world, String manager, String data) {
        world.send(
                ApiRequest.Method.PATCH,
                SHARED,
                Map.of("fieldManager", manager, "force", "true"),
                "application/apply-patch+yaml",
                "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'shared'},'data':" + data + "}");
    }

    private static JsonObject data(World world) {
        return world.find(SHARED).orElseThrow().getAsJsonObject("data");
    }

    private static List<String> managers(World world) {
        var names = new ArrayList<String>();
        world.find(SHARED)
                .orElseThrow()
                .getAsJsonObject("metadata")
                .getAsJsonArray("managedFields")
                .forEach(entry ->
                        names.add(entry.getAsJsonObject().get("manager").getAsString()));
        return names;
    }

    @Test
    void controllersThatApplyToTheSameObjectKeepEachOthersFields() {
        try (var world = world()) {
            start(world, true);
            world.sim.eventually(
                    World.SOON,
                    "both have applied",
                    () -> world.find(SHARED)
                            .filter(map -> map.getAsJsonObject("data").size() == 2)
                            .isPresent());
            world.sim.pass(Duration.ofSeconds(5));
            world.sim.quiet(Duration.ofMinutes(5));
            assertThat(data(world).keySet()).containsExactlyInAnyOrder("greeting", "farewell");
        }
    }

    @Test
    void whatAnEarlierReleaseHasAppliedIsTakenOverWithoutLosingOrKeepingAField() {
        for (String before : List.of("'greeting':'a'", "'farewell':'b'")) {
            try (var world = world()) {
                applyAs(world, "greeter", "{" + before + ",'dropped':'by the new release'}");
                String kept = before.split("'", -1)[1];
                world.sim.always(
                        "no field is lost",
                        () -> assertThat(data(world).keySet()).contains(kept));
                start(world, true);
                world.sim.pass(Duration.ofMinutes(5));
                assertThat(data(world).keySet()).containsExactlyInAnyOrder("greeting", "farewell");
                assertThat(managers(world))
                        .containsExactlyInAnyOrder(
                                "greeter/greetings.demo.operatorlib.io", "greeter/farewells.demo.operatorlib.io");
                world.sim.quiet(Duration.ofMinutes(5));
            }
        }
    }

    /** During a rolling upgrade a replica of the earlier release can lead once more. */
    @Test
    void whatAnEarlierReleaseAppliesAfterTheLaterOneIsTakenOverToo() {
        try (var world = world()) {
            start(world, true);
            world.sim.pass(Duration.ofMinutes(5));
            applyAs(world, "greeter", "{'greeting':'a','dropped':'x'}");
            applyAs(world, "greeter", "{'farewell':'b'}");
            assertThat(data(world).keySet()).containsExactlyInAnyOrder("greeting", "farewell");
            applyAs(world, "greeter", "{'greeting':'a','dropped':'x'}");
            world.sim.pass(Duration.ofMinutes(5));
            assertThat(data(world).keySet()).containsExactlyInAnyOrder("greeting", "farewell");
            assertThat(managers(world)).doesNotContain("greeter");
        }
    }

    @Test
    void anOperatorWithOneControllerLeftTakesOverWhatItsControllersHaveApplied() {
        try (var world = world()) {
            applyAs(world, "greeter/greetings.demo.operatorlib.io", "{'greeting':'old'}");
            applyAs(world, "greeter/farewells.demo.operatorlib.io", "{'farewell':'b'}");
            applyAs(world, "greeter-of-somebody-else", "{'other':'c'}");
            start(world, false);
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(data(world).keySet()).containsExactlyInAnyOrder("greeting", "other");
            assertThat(managers(world)).containsExactlyInAnyOrder("greeter", "greeter-of-somebody-else");
        }
    }
}
