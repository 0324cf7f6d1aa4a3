package io.operatorlib.enginetests.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.enginetests.Faults;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import testsupport.Sampled;
import testsupport.Samples;

/** The reconcile after own writes is left out only where that changes no result. */
class SkippedReconcilesTest {
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";
    private static final Duration SETTLING = Duration.ofMinutes(4);

    private final AtomicInteger calls = new AtomicInteger();

    /** What a reconciler reads beside its spec. Each part shows in its plan. */
    private enum Part {
        CHILDREN,
        SECRET,
        STATUS,
        OUTCOME
    }

    private static Plan<GreetingStatus> plan(Observed<GreetingSpec, GreetingStatus> seen, Set<Part> parts) {
        String text = String.valueOf(seen.spec().text());
        var read = new ArrayList<Object>();
        for (Part part : parts) {
            read.add(
                    switch (part) {
                        case CHILDREN ->
                            seen.owned(V1ConfigMap.class).stream()
                                    .map(V1ConfigMap::getData)
                                    .toList();
                        case SECRET ->
                            seen.watched(V1Secret.class).stream()
                                    .map(secret -> secret.getMetadata().getLabels())
                                    .toList();
                        case STATUS -> seen.status();
                        case OUTCOME -> seen.lastOutcome() instanceof Outcome.Done;
                    });
        }
        return Plan.of(new GreetingStatus(text.length()))
                .apply(new V1ConfigMap().metadata(seen.childMeta("page")).data(Map.of("text", text)))
                .condition(Condition.ready(true, "Read", read.toString()));
    }

    private void start(World world, boolean skips, Reconciler<GreetingSpec, GreetingStatus> reconciler) {
        var operator = Operator.named("greeter")
                .controller(Controller.of(World.GREETING)
                        .owns(V1ConfigMap.class)
                        .watches(V1Secret.class, (greeting, secret) -> true)
                        .reconcile(seen -> {
                            calls.incrementAndGet();
                            return reconciler.reconcile(seen);
                        }));
        world.start(
                skips
                        ? operator
                        : operator.options(ControllerOptions.of(World.GREETING).reconcileAfterOwnWrites()));
    }

    private int callsForOneEdit(boolean skips, Consumer<Observed<GreetingSpec, GreetingStatus>> reading) {
        try (var world = new World()) {
            start(world, skips, seen -> {
                reading.accept(seen);
                return plan(seen, Set.of());
            });
            world.greet("hello", "a");
            world.settle("hello");
            calls.set(0);
            world.patchGreeting("hello", "{'spec':{'text':'bb'}}");
            world.settle("hello");
            return calls.get();
        }
    }

    @Test
    void anEditCostsOneCallIfTheReconcilerReadsNothingThatItWrites() {
        assertThat(callsForOneEdit(true, seen -> {})).isEqualTo(1);
        assertThat(callsForOneEdit(true, seen -> seen.watched(V1Secret.class))).isEqualTo(1);
        assertThat(callsForOneEdit(false, seen -> {})).isGreaterThan(1);
    }

    @Test
    void aReconcilerThatReadsWhatItsWritesChangeIsCalledAgain() {
        List<Consumer<Observed<GreetingSpec, GreetingStatus>>> readings = List.of(
                seen -> seen.owned(V1ConfigMap.class),
                seen -> seen.owned(V1ConfigMap.class, "absent"),
                Observed::status,
                Observed::resource,
                Observed::lastOutcome,
                Observed::now,
                Observed::nonce);
        assertThat(readings)
                .allSatisfy(
                        reading -> assertThat(callsForOneEdit(true, reading)).isGreaterThan(1));
    }

    @Test
    void aPlanThatAsksForAnIntervalKeepsIt() {
        try (var world = new World()) {
            start(world, true, seen -> plan(seen, Set.of()).requeueAfter(Duration.ofMinutes(1)));
            world.greet("hello", "a");
            world.sim.pass(Duration.ofSeconds(150));
            assertThat(calls).hasValue(3);
        }
    }

    @Test
    @Sampled
    void editsAndFaultsEndInTheSameStateWithAndWithoutSkipping() {
        int saved = 0;
        for (int seed = 0; seed < Samples.size("operatorlib.seeds.skipping", 4, 64); seed++) {
            calls.set(0);
            List<String> without = states(seed, false);
            int all = calls.getAndSet(0);
            assertThat(states(seed, true)).as("seed %d", seed).isEqualTo(without);
            saved += all - calls.get();
        }
        assertThat(saved).isPositive();
    }

    /** The state after each round of edits, which come so close together that they meet the operator's writes. */
    private List<String> states(int seed, boolean skips) {
        var parts = EnumSet.allOf(Part.class);
        parts.removeIf(part -> ((seed >> List.of(Part.values()).indexOf(part)) & 1) == 0);
        var random = new Random(seed * 1_000_003L);
        var states = new ArrayList<String>();
        try (var world = new World(seed)) {
            world.sim.allowRepeatedEffects();
            start(world, skips, seen -> plan(seen, parts));
            world.post(SECRETS, "{'apiVersion':'v1','kind':'Secret','metadata':{'name':'key'}}");
            world.greet("hello", "a");
            for (int round = 0; round < 6; round++) {
                world.sim.pass(SETTLING);
                states.add(state(world));
                ApiFault fault = Faults.any(random);
                if (random.nextBoolean()) {
                    world.sim.begin(fault);
                }
                for (int edit = 0; edit < 4; edit++) {
                    edit(world, random);
                    world.sim.pass(Duration.ofMillis(random.nextInt(20)));
                }
                world.sim.end(fault);
            }
            world.sim.pass(SETTLING);
            states.add(state(world));
        }
        return states;
    }

    private static void edit(World world, Random random) {
        String text = "x".repeat(1 + random.nextInt(9));
        int choice = random.nextInt(6);
        if (choice < 2) {
            world.patchGreeting("hello", "{'spec':{'text':'" + text + "'}}");
        } else if (choice == 2) {
            world.patch(SECRETS + "/key", "{'metadata':{'labels':{'text':'" + text + "'}}}");
        } else if (choice == 3) {
            world.patchStatus("hello", "{'status':{'pages':99}}");
        } else if (world.map("hello-page").isPresent()) {
            if (choice == 4) {
                world.patchMap("hello-page", "{'data':{'text':'changed by hand'}}");
            } else {
                world.deleteMap("hello-page");
            }
        }
    }

    private static String state(World world) {
        JsonObject status = Json.object(world.greeting("hello").orElseThrow(), "status");
        Json.objects(status, "conditions").forEach(condition -> condition.remove("lastTransitionTime"));
        return status + " " + Json.object(world.map("hello-page").orElseThrow(), "data");
    }
}
