package io.operatorlib.enginetests.engine.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Measure;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.Shard;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.leader.FencingPolicy;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** Each resource is reconciled by one shard at a time, and a move neither removes nor repeats anything. */
class ShardsTest {
    private static final String HELD = "greeter.operatorlib.io/held-by";
    private static final String FINALIZER = "example.com/account";
    private static final Shard EAST = Shard.named("east").withLabels("region in (tokyo, sydney)");
    private static final Shard REST = Shard.named("rest").withLabels("region notin (tokyo, sydney)");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private World world = new World();
    private final Map<String, RunningOperator> running = new HashMap<>();
    private final Map<String, MeterRegistry> meters = new HashMap<>();

    /** The external system: a resource appears once for each account that was opened for it. */
    private final List<String> accounts = new ArrayList<>();

    /** The process and the resource of each reconcile. */
    private final List<String> reconciles = new ArrayList<>();

    private Duration actionTime = Duration.ZERO;

    record Account(boolean open) implements ExternalAction {}

    @AfterEach
    void end() {
        world.close();
    }

    /** Its child has a random name, so a stale observation leaves a second one. */
    private Plan<GreetingStatus> reconcile(String process, Observed<GreetingSpec, GreetingStatus> seen) {
        reconciles.add(process + " " + seen.meta().name());
        int pages = seen.owned(V1ConfigMap.class).size();
        var plan = Plan.of(new GreetingStatus(pages));
        var open = seen.externalState(Boolean.class).known();
        if ("none".equals(seen.spec().text())) {
            return plan;
        }
        plan = open.orElse(true) ? plan : plan.run(new Account(true));
        return pages > 0
                ? plan
                : plan.create(new V1ConfigMap().metadata(seen.childMeta(Long.toHexString(seen.nonce()))));
    }

    private Plan<GreetingStatus> cleanUp(String process, Observed<GreetingSpec, GreetingStatus> seen) {
        reconciles.add(process + " " + seen.meta().name());
        return Plan.<GreetingStatus>withoutStatus().run(new Account(false));
    }

    private SimProcess start(String name, UnaryOperator<Operator> settings) {
        meters.put(name, new SimpleMeterRegistry());
        return world.sim.process(name, () -> world.server.as(Caller.user(name, Caller.MASTERS)), ports -> {
            var operator = settings.apply(Operator.named("greeter"))
                    .controller(Controller.of(World.GREETING)
                            .owns(V1ConfigMap.class)
                            .polls(
                                    Boolean.class,
                                    MINUTE,
                                    seen -> accounts.contains(seen.meta().name()))
                            .handles(Account.class, (action, seen, context) -> {
                                ports.scheduler().sleep(actionTime);
                                Duration _ = context.remainingTime();
                                if (action.open()) {
                                    accounts.add(seen.meta().name());
                                } else {
                                    accounts.remove(seen.meta().name());
                                }
                            })
                            .gauges(_ -> List.of(Measure.of("greeting.known", true)))
                            .reconcile(seen -> reconcile(name, seen))
                            .cleanup(FINALIZER, seen -> cleanUp(name, seen)));
            running.put(name, operator.start(ports.environment().meterRegistry(meters(name))));
        });
    }

    private SimProcess start(String name, Shard shard) {
        return start(name, operator -> operator.shard(shard));
    }

    private MeterRegistry meters(String process) {
        return Objects.requireNonNull(meters.get(process));
    }

    private RunningOperator running(String process) {
        return Objects.requireNonNull(running.get(process));
    }

    private void move(String greeting, String region) {
        world.patchGreeting(greeting, "{'metadata':{'labels':{'region':'" + region + "'}}}");
    }

    private void edit() {
        world.patchGreeting("hello", "{'spec':{'text':'one'}}");
    }

    private String holder(String greeting) {
        return Json.text(world.greeting(greeting).orElseThrow(), "metadata", "labels", HELD);
    }

    private double waiting(String process) {
        return meters(process).get("operatorlib.shard.waiting").gauge().value();
    }

    private void assertTakenOverBy(String shard) {
        world.sim.pass(MINUTE.multipliedBy(2));
        assertThat(holder("hello")).isEqualTo(shard);
        assertThat(reconciles).last().isEqualTo(shard + " hello");
        assertThat(world.maps()).hasSize(1);
        assertThat(accounts).containsExactly("hello");
    }

    /** Both shards run, and the second holds a greeting for which nothing has been done yet. */
    private List<SimProcess> startBoth() {
        world.greet("hello", "none");
        var both = List.of(start("east", EAST), start("rest", REST));
        world.settle("hello");
        return both;
    }

    @Test
    void aResourceInANamespaceThatIsNotSelectedDoesNotCountAsWaiting() {
        world.greet("hello", "one");
        start("rest", operator -> operator.shard(REST).namespacesWithLabel("greeted", "yes"));
        world.sim.pass(MINUTE);
        assertThat(waiting("rest")).isZero();
        assertThat(holder("hello")).isEmpty();

        world.patch("/api/v1/namespaces/default", "{'metadata':{'labels':{'greeted':'yes'}}}");
        world.sim.pass(MINUTE);
        assertThat(holder("hello")).isEqualTo("rest");
    }

    @Test
    void aMoveKeepsChildrenFinalizersAndExternalStateAndTakesTheGaugesAlong() {
        startBoth();
        edit();
        assertTakenOverBy("rest");
        assertThat(reconciles).containsOnly("rest hello");
        List<JsonObject> children = world.maps();
        var writes = new ArrayList<String>();
        world.server.observe(request -> {
            if (request.mutating() && !request.resource().equals("leases")) {
                writes.add(request.caller() + " " + request.resource() + request.subresource());
            }
        });

        move("hello", "tokyo");
        writes.clear();
        assertTakenOverBy("east");

        assertThat(writes).containsExactly("rest greetings", "east greetings");
        assertThat(world.maps()).isEqualTo(children);
        assertThat(meters("rest").find("greeting.known").gauges()).isEmpty();
        assertThat(meters("east").find("greeting.known").gauges()).hasSize(1);
        assertThat(world.items("/apis/coordination.k8s.io/v1/namespaces/default/leases"))
                .extracting(lease -> Json.key(lease).name())
                .containsExactly("greeter-east", "greeter-rest");
    }

    @Test
    void aDeletedResourceIsFirstLeftToTheShardThatSelectsIt() {
        world.greet("hello", "one");
        start("rest", REST);
        world.settle("hello");
        move("hello", "tokyo");
        world.deleteGreeting("hello");
        world.sim.pass(Duration.ofSeconds(5));
        assertThat(holder("hello")).isEmpty();
        assertThat(accounts).containsExactly("hello");

        start("east", EAST);
        world.sim.eventually(
                World.SOON, "it is gone", () -> world.greeting("hello").isEmpty());
        assertThat(accounts).isEmpty();
        assertThat(reconciles).last().isEqualTo("east hello");
    }

    @Test
    void theFormerShardMayLearnOfTheMoveLate() {
        startBoth().get(1).begin(new ApiFault.LagWatches(Duration.ofSeconds(10)));
        edit();
        world.sim.pass(Duration.ofSeconds(9));
        move("hello", "tokyo");
        assertTakenOverBy("east");
    }

    @Test
    void theNewShardMayLearnOfTheChildLate() {
        var east = startBoth().get(0);
        var lagging = new ApiFault.LagWatches(Duration.ofSeconds(20));
        east.begin(lagging);
        edit();
        world.sim.pass(Duration.ofSeconds(1));
        east.end(lagging);
        move("hello", "tokyo");
        assertTakenOverBy("east");
    }

    @Test
    void aWriteOfTheFormerShardMayBeOnItsWay() {
        startBoth().get(1).begin(new ApiFault.Delay(Duration.ofSeconds(3)));
        edit();
        world.sim.pass(Duration.ofMillis(500));
        move("hello", "tokyo");
        assertTakenOverBy("east");
    }

    @Test
    void anActionOfAnotherControllerOfTheKindMayBeRunning() {
        actionTime = Duration.ofSeconds(10);
        world.greet("hello", "one");
        start("east", EAST);
        var idle = Controller.of(World.GREETING).reconcile("idle", _ -> Plan.withoutStatus());
        start("rest", operator -> operator.shard(REST).controller(idle));
        world.sim.pass(Duration.ofSeconds(5));
        move("hello", "tokyo");
        assertTakenOverBy("east");
    }

    @Test
    void aShardThatHasCrashedLosesAMovedResourceWhenItsLeaseHasExpired() {
        startBoth().get(1).crash();
        edit();
        move("hello", "tokyo");
        world.sim.pass(Duration.ofSeconds(10));
        assertThat(holder("hello")).isEqualTo("rest");
        assertThat(waiting("east")).isEqualTo(1);
        assertTakenOverBy("east");
        assertThat(waiting("east")).isZero();
    }

    @Test
    void aShardThatStartsWithAnotherSelectorReleasesWhatItHeld() {
        startBoth().get(1).crash();
        edit();
        start("narrower", Shard.named("rest").withFields("metadata.name!=hello"));
        world.sim.pass(MINUTE);
        assertThat(holder("hello")).isEmpty();
        start("west", Shard.named("west").withFields("metadata.name=hello"));
        assertTakenOverBy("west");
    }

    @Test
    void ofTwoShardsThatSelectAResourceOneReconcilesIt() {
        startBoth();
        start("all", Shard.named("all").withLabels("!never"));
        edit();
        assertTakenOverBy("rest");
        assertThat(reconciles).containsOnly("rest hello");
        assertThat(waiting("all")).isEqualTo(1);
    }

    @Test
    void aClaimThatAUserRemovesComesBack() {
        startBoth();
        edit();
        world.settle("hello");
        world.patchGreeting("hello", "{'metadata':{'labels':null,'annotations':null}}");
        assertTakenOverBy("rest");
    }

    @Test
    void aMoveThatAlsoRemovesTheClaimRepeatsNoRunningAction() {
        startBoth();
        actionTime = Duration.ofSeconds(8);
        edit();
        world.sim.pass(Duration.ofSeconds(2));

        world.patchGreeting("hello", "{'metadata':{'labels':{'region':'tokyo','" + HELD + "':null}}}");

        assertTakenOverBy("east");
    }

    @Test
    void aShardThatComesBackWhileItsResourceIsClaimedRepeatsNoAction() {
        var rest = startBoth().get(1);
        edit();
        assertTakenOverBy("rest");
        rest.crash();
        accounts.clear();
        actionTime = Duration.ofSeconds(8);
        world.delete("/apis/coordination.k8s.io/v1/namespaces/default/leases/greeter-rest");
        var all = start("all", Shard.named("all").withLabels("!never"));
        var slow = new ApiFault.Delay(Duration.ofSeconds(3));
        var foundVacant = new AtomicBoolean();
        world.server.observe(request -> {
            if (request.toString().contains("greeter-rest") && !foundVacant.getAndSet(true)) {
                all.begin(slow);
            }
        });
        world.sim.eventually(World.SOON, "the holder's Lease is read", foundVacant::get);
        world.sim.pass(Duration.ofMillis(200));
        assertThat(holder("hello")).as("the claim is on its way").isEqualTo("rest");
        all.end(slow);
        start("again", REST);

        assertTakenOverBy("all");
    }

    @Test
    void shardsWaitForTheOperatorWithoutShards() {
        world.greet("hello", "one");
        var whole = start("whole", operator -> operator.leaderElection(LeaderElection.lease("greeter")));
        world.settle("hello");
        start("rest", REST);
        world.sim.pass(MINUTE);
        assertThat(reconciles).containsOnly("whole hello");
        assertThat(running("rest").ready()).as("a rolling update goes on").isTrue();
        whole.crash();
        assertTakenOverBy("rest");
    }

    @Test
    void aWatchOfTheSameKindSeesTheResourcesOfOtherShards() {
        world.greet("hello", "none");
        world.greet("far", "none");
        move("far", "tokyo");
        world.start(Operator.named("greeter")
                .shard(REST)
                .controller(Controller.of(World.GREETING)
                        .watches(World.GREETING, (_, _) -> true)
                        .reconcile(seen -> Plan.of(
                                new GreetingStatus(seen.watched(World.GREETING).size())))));
        world.settle("hello");
        assertThat(Json.number(0, world.greeting("hello").orElseThrow(), "status", "pages"))
                .isEqualTo(2);
        assertThat(DefaultStatus.isReplacedIn(world.greeting("far").orElseThrow()))
                .isFalse();
    }

    @Test
    void resourcesThatMoveTogetherShareTheListsAndNewOnesNeedNone() {
        startBoth();
        var lists = meters("east")
                .get("operatorlib.cache.lists")
                .functionCounters()
                .iterator()
                .next();
        double before = lists.count();
        for (int i = 0; i < 30; i++) {
            world.greet("g" + i, "none");
        }
        move("g0", "tokyo");
        world.settle("g29");
        assertThat(lists.count()).isEqualTo(before);
        for (int i = 1; i < 30; i++) {
            move("g" + i, "tokyo");
        }
        world.sim.pass(World.SOON);
        assertThat(reconciles).contains("east g1", "east g29");
        assertThat(lists.count()).isBetween(before + 1, before + 2);
    }

    @Test
    void aFieldThatCannotBeSelectedIsNamed() {
        start("east", Shard.named("east").withFields("spec.text=a"));
        world.sim.pass(World.SOON);
        assertThat(running("east").ready()).isFalse();
        assertThat(running("east").problems()).anyMatch(problem -> problem.contains("not supported: spec.text"));
    }

    @Test
    void aDryRunShowsTheClaims() throws InterruptedException {
        world.greet("hello", "one");
        var api = world.sim.client(world.server.as(Caller.ADMIN));
        String text = idle().shard(REST).dryRun(OperatorEnvironment.of(api, world.sim.scheduler()), World.SOON);
        assertThat(text).contains("hello", "held-by");
        assertThat(holder("hello")).isEmpty();
    }

    private static Operator idle() {
        return Operator.named("greeter")
                .controller(Controller.of(World.GREETING).reconcile(_ -> Plan.withoutStatus()));
    }

    @Test
    void shardsShareTheirRolesAndHaveAFenceEach() {
        assertThat(idle().shard(EAST).rbacManifests())
                .isEqualTo(idle().shard(REST).rbacManifests())
                .containsPattern("resources: \\[greetings]\n  verbs: \\[.*patch")
                .contains("resources: [leases]")
                .doesNotContain("resourceNames");
        var election = EAST.election(LeaderElection.lease("greeter").namespace("ops"));
        assertThat(FencingPolicy.of(election, "ops:east").yaml()).contains("name: greeter-east\n");
        assertThatThrownBy(() -> idle().shard(Shard.named("east"))).hasMessageContaining("would take all resources");
        assertThatThrownBy(() -> Shard.named("East")).hasMessageContaining("lower-case");
        assertThatThrownBy(() -> Shard.named("")).hasMessageContaining("needs a name");
    }

    static LongStream seeds() {
        return Samples.seeds(0, Samples.size("operatorlib.shards.seeds", 3, 20));
    }

    @LargeOnly
    @Sampled
    @ParameterizedTest
    @MethodSource("seeds")
    void randomMovesUnderFaultsLeaveOneChildAndOneAccountEach(long seed) {
        world.close();
        world = new World(seed);
        var random = new Random(seed * 7_919);
        actionTime = Duration.ofMillis(random.nextInt(3_000));
        var shards = List.of(EAST, REST);
        var processes = new ArrayList<>(List.of(start("east", EAST), start("rest", REST)));
        var names = new ArrayList<String>();
        for (int step = 0; step < 12; step++) {
            int which = random.nextInt(2);
            SimProcess process = processes.get(which);
            Duration time = Duration.ofMillis(random.nextInt(6_000));
            ApiFault fault = List.of(
                            new ApiFault.LagWatches(time),
                            new ApiFault.Delay(time),
                            new ApiFault.SlowReplies(time),
                            new ApiFault.FreezeWatches(),
                            new ApiFault.SkipEvents(),
                            new ApiFault.Partition(),
                            ApiFault.LoseReplies.ofWrites())
                    .get(random.nextInt(7));
            process.begin(fault);
            names.add("g" + step);
            world.greet("g" + step, "one");
            for (int i = 0; i < 4; i++) {
                world.sim.pass(Duration.ofMillis(random.nextInt(1 << random.nextInt(14))));
                move("g" + Math.max(0, step - random.nextInt(2)), random.nextBoolean() ? "tokyo" : "oslo");
            }
            process.end(fault);
            if (random.nextInt(6) == 0) {
                process.crash();
                processes.set(which, start("again-" + step, shards.get(which)));
            }
        }
        world.sim.pass(MINUTE.multipliedBy(3));

        assertThat(accounts).containsExactlyInAnyOrderElementsOf(names);
        assertThat(world.maps())
                .extracting(map -> Json.text(
                        Json.objects(map, "metadata", "ownerReferences").get(0), "name"))
                .containsExactlyInAnyOrderElementsOf(names);
        for (String name : names) {
            String region = Json.text(world.greeting(name).orElseThrow(), "metadata", "labels", "region");
            assertThat(holder(name)).as(name).isEqualTo(region.equals("tokyo") ? "east" : "rest");
        }
    }
}
