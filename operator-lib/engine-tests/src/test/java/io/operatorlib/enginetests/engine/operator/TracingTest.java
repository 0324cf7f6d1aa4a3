package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.spi.Tracing;
import io.operatorlib.testing.apiserver.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A tracer receives each reconcile, part by part. */
class TracingTest {
    private final List<String> told = new ArrayList<>();

    private World world(Tracing tracing) {
        var world = new World();
        world.start(
                Operator.named("greeter")
                        .controller(Controller.of(World.GREETING)
                                .owns(V1ConfigMap.class)
                                .reconcile(seen -> {
                                    if ("throw".equals(seen.spec().text())) {
                                        throw new IllegalStateException("as it was asked to");
                                    }
                                    return Plan.of(new GreetingStatus(0))
                                            .apply(new V1ConfigMap()
                                                    .metadata(seen.childMeta("page"))
                                                    .data(Map.of("a", "b")));
                                })),
                ports -> ports.environment().tracing(tracing));
        return world;
    }

    private Tracing.Trace trace(String controller, String namespace, String name) {
        told.add(controller + " " + namespace + "/" + name);
        return new Tracing.Trace() {
            @Override
            public void part(String what) {
                told.add("  " + what);
            }

            @Override
            public void end(String outcome, String problem) {
                told.add("= " + outcome + " " + problem);
            }
        };
    }

    @Test
    void anEmbeddedOperatorUsesItsOwnTracing() {
        serveOneGreeting(this::trace, Tracing.NONE);

        assertThat(told).contains("greeting default/hello");
    }

    @Test
    void theTracingOfTheEnvironmentWinsOverThatOfTheOperator() {
        serveOneGreeting((_, namespace, name) -> trace("operator", namespace, name), this::trace);

        assertThat(told).contains("greeting default/hello").doesNotContain("operator default/hello");
    }

    private static void serveOneGreeting(Tracing ofOperator, Tracing ofEnvironment) {
        var operator = Operator.named("greeter")
                .controller(Controller.of(World.GREETING).reconcile(_ -> Plan.of(new GreetingStatus(0))))
                .tracing(ofOperator)
                .withoutHttpServer();
        try (var world = new World()) {
            world.sim.operator(
                    () -> world.server.as(Caller.user("greeter", Caller.MASTERS)),
                    ports -> operator.serve(ports.environment().tracing(ofEnvironment)));
            world.greet("hello", "a");
            world.sim.pass(World.SOON);
        }
    }

    @Test
    void aReconcileIsToldWithItsPartsAndItsOutcome() {
        try (var world = world(this::trace)) {
            world.greet("hello", "a");
            world.settle("hello");
            assertThat(told)
                    .startsWith(
                            "greeting default/hello",
                            "  Look up own writes",
                            "  Observe",
                            "  Plan",
                            "  Apply ConfigMap hello-page",
                            "  Status",
                            "= done ");
            told.clear();
            world.patchGreeting("hello", "{'spec':{'text':'throw'}}");
            world.sim.eventually(
                    World.SOON,
                    "it fails",
                    () -> told.contains("= failed Plan: IllegalStateException: as it was asked to"));
        }
    }

    @Test
    void aHookThatThrowsAffectsNoReconcile() {
        try (var world = world((_, _, _) -> {
            throw new IllegalStateException("no exporter");
        })) {
            world.greet("hello", "a");
            world.settle("hello");
        }
    }
}
