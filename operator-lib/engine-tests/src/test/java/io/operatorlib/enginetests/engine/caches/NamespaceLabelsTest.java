package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;

/** Namespaces that are selected by label while the operator runs. */
class NamespaceLabelsTest {
    private static final Duration LONG = Duration.ofMinutes(30);

    private final AtomicInteger polls = new AtomicInteger();
    private final Operator operator = Operator.named("greeter")
            .namespacesWithLabel("example.com/team", "web")
            .controller(Controller.of(World.GREETING)
                    .owns(V1ConfigMap.class)
                    .polls(Boolean.class, Duration.ofMinutes(1), _ -> polls.incrementAndGet() > 0)
                    .reconcile(seen -> Plan.of(new World.GreetingStatus(1))
                            .apply(new V1ConfigMap()
                                    .metadata(seen.childMeta("page"))
                                    .data(Map.of(
                                            "text",
                                            seen.spec().text() + " "
                                                    + seen.externalState(Boolean.class)
                                                            .known()
                                                            .orElse(false))))));

    private static void label(World world, String value) {
        world.patch("/api/v1/namespaces/default", "{'metadata':{'labels':{'example.com/team':" + value + "}}}");
    }

    private static String page(World world) {
        return world.map("hello-page")
                .map(map -> Json.text(map, "data", "text"))
                .orElse("");
    }

    @Test
    void resourcesAreReconciledAndPolledOnlyWhileTheirNamespaceHasTheLabel() {
        try (var world = new World()) {
            label(world, "'other'");
            world.greet("hello", "a");
            world.start(operator);
            world.sim.pass(LONG);
            assertThat(page(world)).isEmpty();
            assertThat(polls).hasValue(0);

            label(world, "'web'");
            world.settle("hello");
            assertThat(page(world)).isEqualTo("a true");

            label(world, "null");
            world.sim.pass(World.SOON);
            polls.set(0);
            world.patchGreeting("hello", "{'spec':{'text':'b'}}");
            world.greet("later", "a");
            world.sim.pass(LONG);
            assertThat(page(world)).isEqualTo("a true");
            assertThat(polls).hasValue(0);
            assertThat(world.running.get(0).problems()).isEmpty();
        }
    }

    @LargeOnly
    @Test
    void aLabelThatComesAndGoesQuicklyLosesNoResource() {
        for (long seed = 0; seed < 20; seed++) {
            try (var world = new World(seed)) {
                world.greet("hello", "a");
                world.start(operator);
                for (int i = 0; i <= 10; i++) {
                    label(world, i % 2 == 0 ? "'web'" : "null");
                    world.sim.pass(Duration.ofMillis(seed * i));
                }
                world.sim.pass(World.SOON);
                assertThat(page(world)).as("seed %d", seed).isEqualTo("a true");
            }
        }
    }

    @Test
    void aDryRunLeavesOutOtherNamespaces() throws InterruptedException {
        try (var world = new World()) {
            world.greet("hello", "a");
            var api = world.sim.client(world.server.as(Caller.ADMIN));
            assertThat(operator.dryRun(OperatorEnvironment.of(api, world.sim.scheduler()), World.SOON))
                    .isEqualTo("nothing would be done\n");
        }
    }

    @Test
    void theRolesAllowWatchingNamespacesAndASelectorIsNoLabel() {
        assertThat(operator.rbacManifests()).contains("resources: [namespaces]\n  verbs: [list, watch]");
        assertThatThrownBy(() -> operator.namespacesWithLabel("a", "b,c=d"))
                .hasMessageContaining("not the key and the value");
        assertThatThrownBy(() -> operator.namespacesWithLabel("example.com/team", "db"))
                .hasMessageContaining("only one value");
    }
}
