package io.operatorlib.enginetests.engine.places;

import static io.operatorlib.enginetests.engine.places.Crowd.APP;
import static io.operatorlib.enginetests.engine.places.Crowd.OTHER;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.places.Crowd.Spec;
import io.operatorlib.enginetests.engine.places.Crowd.Status;
import io.operatorlib.enginetests.engine.places.Server.Health;
import io.operatorlib.internal.engine.places.FreshKeys;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;
import testsupport.Slow;

/** The plan of each App of the crowd registers it at a server. */
@LargeOnly
class SlowActionsTest {
    record Register(int size) implements ExternalAction {}

    private static final String BUSY = "controller.runtime.active.workers";
    private static final String WAITING = "operatorlib.calls.waiting";

    private final Crowd crowd = new Crowd();
    private final Server server = new Server();

    @AfterEach
    void close() {
        crowd.close();
    }

    private void start(int count, UnaryOperator<Controller<Spec, Status>> limits) {
        crowd.start(scheduler -> limits.apply(Crowd.controller())
                .handles(Register.class, (_, _, _) -> server.call(scheduler))
                .cleanup("example.com/registry", _ -> Plan.withoutStatus())
                .reconcile(seen -> seen.spec().server().isEmpty()
                        ? Crowd.planSettings(seen)
                        : Crowd.planSettings(seen).run(new Register(seen.spec().size()))));
        crowd.populate(count);
    }

    private void editAllWhile(Health health, Duration delay) {
        server.fallSick(health, delay);
        crowd.editAll();
    }

    @Slow
    @ParameterizedTest
    @EnumSource(names = {"HANGS", "SLOW", "BLOCKS"})
    void anEditAndADeletionPassThreeHundredSlowActions(Health health) {
        start(300, controller -> controller);
        editAllWhile(health, ofSeconds(health == Health.SLOW ? 25 : 60));
        crowd.pass(1);

        for (int round = 0; round < 3; round++) {
            assertThat(crowd.timeEdit(OTHER)).isLessThanOrEqualTo(ofSeconds(2));
            crowd.pass(30);
        }
        crowd.cluster.delete(APP, OTHER);
        assertThat(crowd.time(() -> !crowd.exists(OTHER))).isLessThanOrEqualTo(ofSeconds(2));
        assertThat(crowd.operator().healthy()).isTrue();
        if (health != Health.BLOCKS) {
            assertThat(server.mostOpen).isLessThanOrEqualTo(Controller.WORKERS + 2);
        }
        server.health = Health.WELL;
        crowd.awaitAllReady(ofMinutes(3));
    }

    @Test
    @ShortCase
    void theTimerOfAHealthyResourcePassesTheCrowd() {
        var plans = new AtomicInteger();
        crowd.start(scheduler -> Crowd.controller()
                .handles(Register.class, (_, _, _) -> server.call(scheduler))
                .reconcile(seen -> {
                    if (!seen.spec().server().isEmpty()) {
                        return Crowd.planSettings(seen)
                                .run(new Register(seen.spec().size()));
                    }
                    plans.incrementAndGet();
                    return Crowd.planSettings(seen).requeueAfter(ofSeconds(30));
                }));
        crowd.populate(30);
        editAllWhile(Health.HANGS, Duration.ZERO);
        plans.set(0);

        crowd.pass(125);

        assertThat(plans).hasValue(4);
    }

    @Test
    @ShortCase
    void resourcesWhoseTimersHangInTurnLeaveTheExtraThreadsToEdits() {
        crowd.start(scheduler -> Crowd.controller()
                .handles(Register.class, (_, _, _) -> server.call(scheduler))
                .reconcile(seen -> seen.spec().server().isEmpty()
                        ? Crowd.planSettings(seen)
                        : Crowd.planSettings(seen).run(new Register(1)).requeueAfter(ofSeconds(30))));
        crowd.populate(0);
        for (int i = 0; i < 15; i++) {
            crowd.create(1, "server" + i);
            crowd.pass(2);
        }
        server.fallSick(Health.HANGS, Duration.ZERO);
        crowd.pass(25);

        assertThat(crowd.timeEdit(OTHER)).isLessThanOrEqualTo(ofSeconds(2));
        assertThat(server.mostOpen).isEqualTo(Controller.WORKERS + 2);
    }

    @Test
    void aCrowdGetsTheWorkersAndOneExtraThreadWhichAreAllListed() {
        start(20, controller -> controller);
        editAllWhile(Health.HANGS, Duration.ZERO);
        crowd.pass(10);

        assertThat(crowd.gauge(WAITING, "call", "reconcile")).isEqualTo(Controller.WORKERS + 1);
        assertThat(crowd.gauge(BUSY)).isEqualTo(Controller.WORKERS);
        assertThat(crowd.operator().waitingCalls())
                .hasSize(Controller.WORKERS + 1)
                .first()
                .asString()
                .matches("App default/east-\\d: the reconcile, now at \"Perform Register.*\", has waited for \\d+ s");

        server.health = Health.WELL;
        crowd.pass(60);
        assertThat(crowd.operator().waitingCalls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, Controller.WORKERS, 6})
    void aStatedNumberOfWorkersIsAHardLimit(int workers) {
        start(20, controller -> controller.workers(workers));
        editAllWhile(Health.HANGS, Duration.ZERO);
        crowd.pass(100);

        assertThat(server.mostOpen).isEqualTo(workers);
        assertThat(crowd.gauge(BUSY)).isEqualTo(workers);
    }

    @Slow
    @Test
    void aServerWithACapacityGetsAllWorkDoneAndLosesNone() {
        start(200, controller -> controller);

        editAllWhile(Health.LIMITED, Duration.ofMillis(200));

        crowd.awaitAllReconciled(ofSeconds(200 / 5 + 2));
        assertThat(server.lost).isZero();
        assertThat(server.mostOpen).isLessThanOrEqualTo(Controller.WORKERS + 2);
    }

    @Test
    void anEditPassesACrowdThatHasOneResourceInEachNamespace() {
        start(0, controller -> controller);
        server.fallSick(Health.HANGS, Duration.ZERO);

        IntStream.range(0, 100).forEach(i -> crowd.createInNamespace("tenant-" + i, "east"));
        crowd.pass(2);

        assertThat(crowd.timeEdit(OTHER)).isLessThanOrEqualTo(ofSeconds(1));
        assertThat(server.mostOpen).isLessThanOrEqualTo(Controller.WORKERS + 3);
    }

    @Test
    void aBurstOfHealthyEditsPassesTheCrowd() {
        start(50, controller -> controller);
        List<String> healthy =
                IntStream.range(0, 40).mapToObj(i -> "healthy-" + i).toList();
        healthy.forEach(name -> crowd.cluster.create(APP, name, new Spec(1, "")));
        crowd.awaitAllReady(ofMinutes(1));
        editAllWhile(Health.HANGS, Duration.ZERO);
        crowd.pass(2);

        healthy.forEach(crowd::edit);

        assertThat(crowd.time(() -> healthy.stream().allMatch(crowd::isReconciled)))
                .isLessThanOrEqualTo(ofSeconds(5));
    }

    @Test
    void resourcesThatFallSickOneByOneGetOnlyAFewExtraThreads() {
        start(60, controller -> controller);
        server.fallSick(Health.HANGS, Duration.ZERO);

        for (String name : crowd.members) {
            crowd.edit(name);
            crowd.pass(2);
        }

        assertThat(server.mostOpen).isBetween(Controller.WORKERS + 1, Controller.WORKERS + FreshKeys.MOST_EXTRAS);
    }

    @Test
    void actionsThatIgnoreTheirInterruptAndEndLaterCauseNoRestart() {
        start(40, controller -> controller);
        editAllWhile(Health.BLOCKS, ofMinutes(2));

        assertThat(crowd.countUnhealthySeconds(600)).isZero();
    }

    @Test
    void aReplicaThatLosesItsLeaseWaitsForItsBlockedActionsAndLeadsAgain() {
        crowd.extension =
                operator -> operator.leaderElection(LeaderElection.lease("apps").namespace("default"));
        start(Controller.WORKERS + 1, controller -> controller);
        editAllWhile(Health.BLOCKS, ofSeconds(80));
        crowd.pass(40);

        var outage = new ApiFault.Partition();
        crowd.sim.begin(outage);
        crowd.pass(20);
        crowd.sim.end(outage);
        server.health = Health.WELL;

        assertThat(crowd.countUnhealthySeconds(60)).isZero();
        assertThat(server.mostOpen).isEqualTo(Controller.WORKERS + 1);
        assertThat(crowd.timeEdit("east-0")).isLessThanOrEqualTo(ofSeconds(1));
    }

    @Test
    void actionsThatNeverEndCauseARestartAfterSomeMinutes() {
        start(40, controller -> controller);
        editAllWhile(Health.BLOCKS, ofDays(1));

        // four workers need four deadlines until 16 of them hang
        assertThat(crowd.time(() -> !crowd.operator().healthy())).isBetween(ofMinutes(5), ofMinutes(8));
    }
}
