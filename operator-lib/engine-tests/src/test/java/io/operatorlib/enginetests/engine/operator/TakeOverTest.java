package io.operatorlib.enginetests.engine.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.UntypedKind;
import io.operatorlib.enginetests.engine.World;
import io.operatorlib.enginetests.engine.World.GreetingSpec;
import io.operatorlib.enginetests.engine.World.GreetingStatus;
import io.operatorlib.internal.json.Json;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.SimProcess;
import io.operatorlib.testing.apiserver.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No observation is older than a write of a former leader or process. */
class TakeOverTest {
    private static final UntypedKind NOT_INSTALLED = UntypedKind.of("routes.example.com/v1", "Route");
    private static final Duration LONG = Duration.ofMinutes(3);

    private final World world = new World();
    private final List<RunningOperator> running = new ArrayList<>();

    /** The observations of the process {@code second}: the text, and the numbers of children and of watched objects. */
    private final List<String> observed = new ArrayList<>();

    private Duration firstObserved = Duration.ZERO;

    @AfterEach
    void end() {
        world.close();
    }

    private Plan<GreetingStatus> reconcile(String process, Observed<GreetingSpec, GreetingStatus> seen) {
        int pages = seen.owned(V1ConfigMap.class).size();
        if (process.equals("second")) {
            firstObserved = observed.isEmpty() ? world.sim.elapsed() : firstObserved;
            observed.add(seen.spec().text() + " " + pages + " "
                    + seen.watched(V1Secret.class).size());
        }
        var plan = Plan.of(new GreetingStatus(pages));
        return pages > 0 || "none".equals(seen.spec().text())
                ? plan
                : plan.create(new V1ConfigMap().metadata(seen.childMeta(Long.toHexString(seen.nonce()))));
    }

    private SimProcess start(String name, boolean elected) {
        var operator = Operator.named("greeter")
                .controller(Controller.of(World.GREETING)
                        .owns(V1ConfigMap.class)
                        .owns(NOT_INSTALLED)
                        .watches(V1Secret.class, (_, _) -> true)
                        .reconcile(seen -> reconcile(name, seen)));
        var complete = elected
                ? operator.leaderElection(LeaderElection.lease("greeter").identity(name))
                : operator;
        return world.sim.process(
                name,
                () -> world.server.as(Caller.user(name, Caller.MASTERS)),
                ports -> running.add(complete.start(ports.environment())));
    }

    private SimProcess startLeader() {
        world.greet("hello", "none");
        var leader = start("first", true);
        world.settle("hello");
        return leader;
    }

    private SimProcess startStandby() {
        var standby = start("second", true);
        world.sim.pass(Duration.ofSeconds(10));
        return standby;
    }

    private void changeEveryKind() {
        world.patchGreeting("hello", "{'spec':{'text':'one'}}");
        world.post("/api/v1/namespaces/default/secrets", "{'metadata':{'name':'login'}}");
        world.sim.eventually(World.SOON, "there is a page", () -> world.maps().size() == 1);
    }

    private void stopGracefully(SimProcess leader) {
        leader.run("sigterm", () -> {
            try {
                assertThat(running.get(0).stop(World.SOON)).isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private void assertOnlyCurrentObservations() {
        world.sim.pass(LONG);
        assertThat(observed).containsOnly("one 1 1");
        assertThat(world.maps()).hasSize(1);
    }

    static Stream<Supplier<ApiFault>> staleWatches() {
        return Stream.of(
                ApiFault.FreezeWatches::new,
                ApiFault.SkipEvents::new,
                () -> new ApiFault.LagWatches(Duration.ofSeconds(25)));
    }

    @ParameterizedTest
    @MethodSource("staleWatches")
    void aStandbyWithStaleCachesCatchesUpAfterAGracefulStop(Supplier<ApiFault> stale) {
        var leader = startLeader();
        var standby = startStandby();
        var fault = stale.get();
        standby.begin(fault);
        changeEveryKind();

        stopGracefully(leader);
        world.sim.pass(Duration.ofSeconds(20));
        standby.end(fault);

        assertOnlyCurrentObservations();
    }

    @ParameterizedTest
    @MethodSource("staleWatches")
    void aStandbyWithStaleCachesCatchesUpAfterACrash(Supplier<ApiFault> stale) {
        var leader = startLeader();
        var standby = startStandby();
        var fault = stale.get();
        standby.begin(fault);
        changeEveryKind();

        leader.crash();
        world.sim.pass(Duration.ofSeconds(24));
        standby.end(fault);

        assertOnlyCurrentObservations();
    }

    @Test
    void aListThatWasOnItsWayAtTheElectionDoesNotCount() {
        var leader = startLeader();
        var standby = startStandby();
        var lag = new ApiFault.LagWatches(Duration.ofSeconds(10));
        var lost = new ApiFault.SkipEvents();
        standby.begin(lag);
        standby.begin(lost);
        world.sim.pass(Duration.ofSeconds(1));
        standby.end(lost);
        world.sim.pass(Duration.ofSeconds(2));
        changeEveryKind();

        stopGracefully(leader);

        assertOnlyCurrentObservations();
    }

    @Test
    void aRestartedProcessIsNotMisledByAnApiServerWithAStaleWatchCache() {
        world.greet("hello", "none");
        var first = start("first", false);
        world.settle("hello");
        long before =
                Long.parseLong(Json.resourceVersion(world.greeting("hello").orElseThrow()));
        changeEveryKind();
        first.crash();

        start("second", false).begin(new ApiFault.OldView(before));

        assertOnlyCurrentObservations();
    }

    @Test
    void aKindThatIsNotInstalledDoesNotDelayTheNextLeader() {
        var leader = startLeader();
        startStandby();

        Duration stopped = world.sim.elapsed();
        stopGracefully(leader);
        world.sim.eventually(World.SOON, "the standby reconciles", () -> !observed.isEmpty());

        assertThat(firstObserved.minus(stopped)).isLessThan(Duration.ofMillis(500));
    }

    @Test
    void aLeaderWhoseListIsRefusedForAMomentKeepsTheLease() {
        var leader = startLeader();
        var standby = startStandby();
        world.sim.pass(LONG);
        var busy = new ApiFault.Refuse(
                request -> request.path().endsWith("/configmaps"), 429, "TooManyRequests", Duration.ofSeconds(1));
        standby.begin(busy);

        stopGracefully(leader);
        world.sim.pass(Duration.ofSeconds(10));
        assertThat(observed).isEmpty();
        assertThat(running.get(1).ready()).isTrue();
        standby.end(busy);
        world.sim.eventually(World.SOON, "the standby reconciles", () -> !observed.isEmpty());

        assertThat(running.get(1).election().orElseThrow().transitions()).isEqualTo(1);
    }

    @Test
    void aLeaderThatCannotListGivesUpTheLease() {
        var leader = startLeader();
        startStandby()
                .begin(new ApiFault.Refuse(
                        request -> request.path().endsWith("/configmaps"), 403, "Forbidden", Duration.ZERO));

        stopGracefully(leader);
        world.sim.pass(Duration.ofMinutes(1));

        assertThat(observed).isEmpty();
        assertThat(running.get(1).election().orElseThrow().leads()).isFalse();
        assertThat(running.get(1).problems()).anyMatch(problem -> problem.contains("configmaps"));
    }
}
