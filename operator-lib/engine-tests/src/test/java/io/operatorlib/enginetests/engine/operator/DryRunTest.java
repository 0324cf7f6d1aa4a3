package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ValueInternals;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.engine.EngineSettings;
import io.operatorlib.internal.engine.crds.CrdRegistration;
import io.operatorlib.internal.engine.crds.DeletedCrds;
import io.operatorlib.internal.engine.dryrun.DryRun;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DryRunTest {
    record Ring(String bell) implements ExternalAction {}

    record Weather(String sky) {}

    private final List<ExternalAction> performed = new ArrayList<>();

    private final Operator operator = Operator.named("greeter")
            .controller(Controller.of(World.GREETING)
                    .owns(V1ConfigMap.class)
                    .polls(Weather.class, Duration.ofSeconds(3), _ -> new Weather("blue"))
                    .handles(Ring.class, (act, _, _) -> performed.add(act))
                    .reconcile(seen -> {
                        var plan = Plan.of(new GreetingStatus(1));
                        if (seen.externalState(Weather.class).known().isEmpty()) {
                            return plan;
                        }
                        return plan.run(new Ring("big"))
                                .apply(new V1ConfigMap()
                                        .metadata(seen.childMeta("page"))
                                        .data(Map.of(
                                                "text",
                                                String.valueOf(seen.spec().text()))))
                                .apply(new V1Secret()
                                        .metadata(seen.childMeta("key"))
                                        .stringData(Map.of("key", "pssst")));
                    }));

    private String dryRun(World world) {
        return dryRun(world, operator);
    }

    private static String dryRun(World world, Operator operator) {
        var said = new ArrayList<String>();
        world.sim.program(
                "dry-run",
                () -> world.server.as(Caller.ADMIN),
                ports -> ports.scheduler().fork("dry-run", () -> {
                    try {
                        said.add(operator.dryRun(ports.environment(), Duration.ofMinutes(1)));
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                }));
        world.sim.eventually(Duration.ofMinutes(2), "it has ended", () -> !said.isEmpty());
        return said.get(0);
    }

    @Test
    void itSaysWhatWouldBeDoneAsADiffAndDoesNothing() {
        try (var world = new World()) {
            world.greet("hello", "a");
            String before = String.valueOf(world.greeting("hello"));
            assertThat(dryRun(world))
                    .contains(
                            "PATCH /api/v1/namespaces/default/configmaps/hello-page\n",
                            "  + .data.text: \"a\"\n",
                            "  + .data.key: (hidden)\n",
                            "  + .status.pages: 1\n",
                            "ACT Greeting default/hello: Ring[bell=big]\n")
                    .doesNotContain("pssst", "not everything was known");
            assertThat(performed).isEmpty();
            assertThat(world.maps()).isEmpty();
            assertThat(String.valueOf(world.greeting("hello"))).isEqualTo(before);
        }
    }

    @Test
    void aPasswordIsConcealedInActionsAndInOtherObjects() {
        var copying = Operator.named("greeter")
                .controller(Controller.of(World.GREETING)
                        .owns(V1ConfigMap.class)
                        .owns(V1Secret.class)
                        .handles(Ring.class, (act, _, _) -> performed.add(act))
                        .reconcile(seen -> Plan.of(new GreetingStatus(1))
                                .apply(new V1Secret()
                                        .metadata(seen.childMeta("login"))
                                        .putStringDataItem("password", "correct-horse"))
                                .apply(new V1ConfigMap()
                                        .metadata(seen.childMeta("client"))
                                        .putDataItem("url", "db://app:correct-horse@db"))
                                .run(new Ring("correct-horse"))));
        try (var world = new World()) {
            world.greet("hello", "a");

            assertThat(dryRun(world, copying))
                    .contains("db://app:***@db", "Ring[bell=***]")
                    .doesNotContain("correct-horse");
        }
    }

    @Test
    void ofWhatIsThereItShowsWhatWouldChangeOnly() {
        try (var world = new World()) {
            String uid = world.greet("hello", "a")
                    .getAsJsonObject("metadata")
                    .get("uid")
                    .getAsString();
            world.post(
                    "/api/v1/namespaces/default/configmaps",
                    "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'hello-page','ownerReferences':[{"
                            + "'apiVersion':'demo.operatorlib.io/v1','kind':'Greeting','name':'hello','uid':'" + uid
                            + "'}]},'data':{'text':'vandal','other':'stays'}}");
            assertThat(dryRun(world))
                    .contains("  - .data.text: \"vandal\"\n  + .data.text: \"a\"\n")
                    .doesNotContain(".data.other");
        }
    }

    @Test
    void theCommandGoesOnForMinutesWhileResourcesAreReconciled() {
        try (var world = new World()) {
            IntStream.range(0, 20).forEach(i -> world.greet("hello-" + i, "a"));

            assertThat(runCommand(world, World.GREETING).lines())
                    .filteredOn(line -> !line.startsWith(" "))
                    .hasSize(20)
                    .allMatch(line -> line.endsWith("/status"));
        }
    }

    @Test
    void anIncompleteCommandFails() {
        try (var world = new World()) {
            var missing = Kind.of("example.com", "v1", "Missing", Weather.class, GreetingStatus.class);

            String output = runCommand(world, missing);

            assertThat(output).contains("not everything was known in time");
            assertThat(output).contains("IllegalStateException: the dry run is incomplete");
        }
    }

    /** Returns the output and the exception of the argument {@code dry-run}. Each reconcile takes ten seconds. */
    private static <S> String runCommand(World world, Kind<S, GreetingStatus> kind) {
        var output = new StringBuilder();
        var crds = new CrdRegistration(
                List.of(), "greeter", CrdPolicy.CHECK, crd -> crd, List.of(), List.of(), new DeletedCrds());
        var settings = new EngineSettings(List.of(), Map.of(), Map.of(), null, null, false, Map.of());
        world.sim.program(
                "dry-run",
                () -> world.server.as(Caller.ADMIN),
                ports -> ports.scheduler().fork("dry-run", () -> {
                    var controller = Controller.of(kind).reconcile(_ -> planSlowly(ports.scheduler()));
                    try {
                        new DryRun(
                                        "greeter",
                                        List.of(ValueInternals.declarationsOf(controller)),
                                        crds,
                                        settings,
                                        ports.environment())
                                .print(output::append);
                    } catch (InterruptedException | IllegalStateException e) {
                        output.append(e);
                    }
                }));
        world.sim.eventually(Duration.ofMinutes(5), "it has ended", () -> !output.isEmpty());
        return output.toString();
    }

    private static Plan<GreetingStatus> planSlowly(Scheduler scheduler) {
        try {
            scheduler.sleep(Duration.ofSeconds(10));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Plan.of(new GreetingStatus(1));
    }
}
