package io.operatorlib.enginetests.engine.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import testsupport.Slow;

class StatusTest {
    private static final Controller<GreetingSpec, GreetingStatus> CONTROLLER = Controller.of(World.GREETING)
            .reconcile(seen -> Plan.of(new GreetingStatus(3))
                    .condition(Condition.ready(
                            "yes".equals(seen.spec().text()),
                            "Said",
                            String.valueOf(seen.spec().text()))));

    @Test
    void theStatusIsWrittenOnceWithTheGenerationAndTheEnginesOwnCondition() {
        try (var world = new World()) {
            world.start(CONTROLLER);
            world.greet("hello", "yes");
            world.settle("hello");
            var status = world.greeting("hello").orElseThrow().getAsJsonObject("status");
            assertThat(status.get("pages").getAsInt()).isEqualTo(3);
            assertThat(status.get("observedGeneration").getAsInt()).isEqualTo(1);
            assertThat(world.condition("hello", "Ready")).isEqualTo("True Said");
            assertThat(world.sim.effects()).hasSize(1);
        }
    }

    @Test
    void aStatusEditedByHandIsRepairedWithAllItsFields() {
        try (var world = new World()) {
            world.start(CONTROLLER);
            world.greet("hello", "yes");
            world.settle("hello");
            var before = world.greeting("hello").orElseThrow().get("status");
            world.patchStatus("hello", "{'status':{'pages':99,'conditions':[]}}");
            world.settle("hello");
            world.patchStatus("hello", "{'status':null}");
            world.settle("hello");
            var after = world.greeting("hello").orElseThrow().getAsJsonObject("status");
            assertThat(after.get("pages").getAsInt()).isEqualTo(3);
            assertThat(after.keySet()).isEqualTo(before.getAsJsonObject().keySet());
            world.sim.quiet(Duration.ofMinutes(5));
        }
    }

    /** A status that the API server refuses, or that cannot be encoded. */
    @Test
    void aStatusThatCannotBeWrittenIsReportedInReconciledAndAnEvent() {
        var late = Kind.of("demo.operatorlib.io", "v1", "Late", GreetingSpec.class, Behind.class);
        var refused = Controller.of(late)
                .reconcile(_ -> Plan.of(new Behind(Duration.ofSeconds(90)))
                        .condition(new Condition("Ready", Condition.Status.TRUE, "", "an empty reason")));
        var unencodable = Controller.of(late).reconcile(_ -> Plan.of(new Behind(Duration.ofSeconds(-90))));
        for (var controller : List.of(refused, unencodable)) {
            try (var world = new World()) {
                world.post(
                        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                        Crd.hub(late).json());
                world.start(controller);
                String path = "/apis/demo.operatorlib.io/v1/namespaces/default/lates";
                world.post(
                        path,
                        "{'apiVersion':'demo.operatorlib.io/v1','kind':'Late','metadata':{'name':'a'},'spec':{}}");
                world.sim.pass(Duration.ofSeconds(5));
                var reconciled = Json.objects(world.find(path + "/a").orElseThrow(), "status", "conditions").stream()
                        .filter(condition -> Json.text(condition, "type").equals("Reconciled"))
                        .findFirst()
                        .orElseThrow();
                assertThat(reconciled.get("status").getAsString()).isEqualTo("False");
                assertThat(reconciled.get("message").getAsString()).startsWith("Status: ");
                assertThat(world.items("/apis/events.k8s.io/v1/namespaces/default/events"))
                        .singleElement()
                        .satisfies(event ->
                                assertThat(event.get("reason").getAsString()).isEqualTo("StatusRefused"));
                world.sim.pass(Duration.ofMinutes(1));
                world.sim.quiet(Duration.ofMinutes(5));
            }
        }
    }

    record Behind(Duration behind) {}

    /** For example a CRD that was written by hand without the status subresource. */
    @Test
    void aFailureThatNoStatusCanShowIsReportedInAnEvent() {
        try (var world = new World()) {
            var crd = JsonParser.parseString(Crd.hub(World.GREETING).json()).getAsJsonObject();
            var version = crd.getAsJsonObject("spec")
                    .getAsJsonArray("versions")
                    .get(0)
                    .getAsJsonObject();
            assertThat(version.remove("subresources")).isNotNull();
            world.delete("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/greetings.demo.operatorlib.io");
            world.sim.pass(Duration.ofSeconds(1));
            world.post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd.toString());
            world.start(Controller.of(World.GREETING).reconcile(_ -> {
                throw new IllegalStateException("out of greetings");
            }));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofMinutes(1));
            assertThat(world.items("/apis/events.k8s.io/v1/namespaces/default/events"))
                    .singleElement()
                    .satisfies(
                            event -> assertThat(event.get("note").getAsString()).isEqualTo("Plan: out of greetings"));
        }
    }

    @Test
    void aConditionThatTheApiServerWouldRefuseFailsWhereItIsMade() {
        assertThatThrownBy(() -> Condition.ready(true, "image-pull", "text"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("image-pull")
                .hasMessageContaining("message");
        assertThatThrownBy(() -> Condition.unknown("", "Unknown", "text")).isInstanceOf(IllegalArgumentException.class);
        var made = new Condition("Ready", Condition.Status.TRUE, "two words", "text");
        assertThatThrownBy(() -> Plan.of(1).condition(made)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aReasonThatIsASentenceBecomesAPartOfTheMessage() {
        try (var world = new World()) {
            world.start(Controller.of(World.GREETING)
                    .handles(Refused.class, (_, _, _) -> {
                        throw new ActionRejectedException("not on Sundays", "closed");
                    })
                    .reconcile(_ -> Plan.of(new GreetingStatus(0)).run(new Refused())));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofSeconds(5));
            assertThat(world.condition("hello", "Reconciled")).isEqualTo("False Failed");
            assertThat(world.conditionObject("hello", "Reconciled")
                            .orElseThrow()
                            .toString())
                    .contains("not on Sundays: closed");
        }
    }

    record Refused() implements ExternalAction {}

    @Test
    void theTimeOfTheLastTransitionChangesWithTheStatusOfTheConditionOnly() {
        try (var world = new World()) {
            world.start(CONTROLLER);
            world.greet("hello", "no");
            world.settle("hello");
            String first = transition(world);
            world.sim.pass(Duration.ofMinutes(1));
            world.patchGreeting("hello", "{'spec':{'text':'not at all'}}");
            world.settle("hello");
            assertThat(message(world)).isEqualTo("not at all");
            assertThat(transition(world)).isEqualTo(first);
            world.patchGreeting("hello", "{'spec':{'text':'yes'}}");
            world.settle("hello");
            assertThat(transition(world)).isGreaterThan(first);
        }
    }

    private static String transition(World world) {
        return world.conditionObject("hello", "Ready")
                .orElseThrow()
                .get("lastTransitionTime")
                .getAsString();
    }

    private static String message(World world) {
        return world.conditionObject("hello", "Ready")
                .orElseThrow()
                .get("message")
                .getAsString();
    }

    @Test
    void aConditionThatIsNoLongerNamedGoes() {
        try (var world = new World()) {
            world.start(Controller.of(World.GREETING).reconcile(seen -> {
                var plan = Plan.of(new GreetingStatus(0));
                return "odd".equals(seen.spec().text())
                        ? plan.condition(Condition.of("Odd", true, "Odd", "odd"))
                        : plan;
            }));
            world.greet("hello", "odd");
            world.settle("hello");
            assertThat(world.condition("hello", "Odd")).isEqualTo("True Odd");
            world.patchGreeting("hello", "{'spec':{'text':'even'}}");
            world.settle("hello");
            assertThat(world.condition("hello", "Odd")).isEmpty();
        }
    }

    @Test
    void t5_aReconcilerThatThrowsOrReturnsNullIsAFailedAttemptAndItsKeyComesBack() {
        try (var world = new World()) {
            var calls = new AtomicInteger();
            world.start(Controller.of(World.GREETING).reconcile(_ -> switch (calls.incrementAndGet()) {
                case 1 -> throw new IllegalStateException("first");
                case 2 -> nothing();
                case 3 -> throw new StackOverflowError();
                default -> Plan.of(new GreetingStatus(0));
            }));
            world.greet("hello", "a");
            world.settle("hello");
            assertThat(calls.get()).isGreaterThanOrEqualTo(4);
            assertThat(world.running.get(0).healthy()).isTrue();
        }
    }

    @SuppressWarnings("NullAway") // what an author's code may do whom nobody checks
    private static Plan<GreetingStatus> nothing() {
        return null;
    }

    @Test
    void aFailureWhoseWordsDifferEachTimeIsNotTriedAgainWithoutBackOff() {
        try (var world = new World()) {
            var calls = new AtomicInteger();
            world.start(Controller.of(World.GREETING).reconcile(_ -> {
                throw new IllegalStateException("number " + calls.incrementAndGet());
            }));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofMinutes(5));
            assertThat(calls.get()).isBetween(10, 20);
        }
    }

    @Test
    void anObjectThatCannotBeDecodedIsNamedAndStopsNothingElse() {
        try (var world = new World()) {
            world.start(Controller.of(World.STRICT).reconcile(_ -> Plan.of(new GreetingStatus(1))));
            world.greet("broken", "not a number");
            world.greet("fine", "7");
            world.settle("fine");
            assertThat(world.condition("broken", "Reconciled")).isEqualTo("False Undecodable");
            assertThat(world.conditionObject("broken", "Reconciled")
                            .orElseThrow()
                            .get("message")
                            .getAsString())
                    .contains("Greeting default/broken")
                    .contains("spec.text");
            world.patchGreeting("broken", "{'spec':{'text':'8'}}");
            world.settle("broken");
        }
    }

    @Slow
    @Test
    void t3_aThousandObjectsThatFailOnceAreAllTriedAgainWithinTheirOwnBackOff() {
        try (var world = new World()) {
            var tried = new HashSet<String>();
            var again = new HashSet<String>();
            world.start(Controller.of(World.GREETING).reconcile(seen -> {
                if (tried.add(seen.meta().name())) {
                    throw new IllegalStateException("the first try fails");
                }
                again.add(seen.meta().name());
                return Plan.withoutStatus();
            }));
            for (int i = 0; i < 1_000; i++) {
                world.greet("hello-" + i, "a");
            }
            // each has two status writes of 5 ms, on four workers; a shared rate limit would take minutes
            world.sim.eventually(Duration.ofSeconds(3), "all are tried again", () -> again.size() == 1_000);
        }
    }
}
