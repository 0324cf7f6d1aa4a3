package io.operatorlib.enginetests.load;

import static io.operatorlib.enginetests.load.Crowd.APP;
import static io.operatorlib.enginetests.load.Crowd.OTHER;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.load.Crowd.Spec;
import io.operatorlib.enginetests.load.Crowd.Status;
import io.operatorlib.enginetests.load.Server.Health;
import io.operatorlib.internal.engine.places.ThreadCeiling;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;

/** The plan of each App of the crowd registers it at a server. */
@LargeOnly
class SlowActionsTest {
    record Register(int size) implements ExternalAction {}

    private static final String BUSY = "controller.runtime.active.workers";
    private static final String WAITING = "operatorlib.calls.waiting";

    private final Crowd crowd = new Crowd();
    private final Server server = new Server();
    private Duration deadline = Controller.ACT_DEADLINE;

    @AfterEach
    void close() {
        crowd.close();
    }

    private void start(int count, UnaryOperator<Controller<Spec, Status>> limits) {
        crowd.start(scheduler -> limits.apply(Crowd.controller())
                .handles(Register.class, deadline, (action, seen, context) -> server.call(scheduler))
                .cleanup("example.com/registry", seen -> Plan.withoutStatus())
                .reconcile(seen -> seen.spec().server().isEmpty()
                        ? Crowd.planSettings(seen)
                        : Crowd.planSettings(seen).run(new Register(seen.spec().size()))));
        crowd.populate(count);
    }

    private void editAllWhile(Health health, Duration delay) {
        server.fallSick(health, delay);
        crowd.editAll();
    }

    @ParameterizedTest
    @EnumSource(names = {"HANGS", "SLOW", "BLOCKS"})
    void anEditAndADeletionPassThreeHundredSlowActions(Health health) {
        start(300, controller -> controller);
        editAllWhile(health, ofSeconds(health == Health.SLOW ? 25 : 60));
        crowd.pass(25);

        for (int round = 0; round < 3; round++) {
            assertThat(crowd.timeEdit(OTHER)).isLessThan(ofSeconds(15));
            crowd.pass(30);
        }
        crowd.cluster.delete(APP, OTHER);
        assertThat(crowd.time(() -> !crowd.exists(OTHER))).isLessThan(ofSeconds(15));
        assertThat(crowd.operator().healthy()).isTrue();

        server.health = Health.WELL;
        crowd.awaitAllReady(ofMinutes(3));
    }

    @Test
    @ShortCase
    void waitingReconcilesAreListedAndAreNotBusyWorkers() {
        start(20, controller -> controller);
        editAllWhile(Health.HANGS, Duration.ZERO);
        crowd.pass(10);

        assertThat(crowd.gauge(WAITING, "call", "reconcile")).isEqualTo(20);
        assertThat(crowd.gauge(BUSY)).isZero();
        assertThat(crowd.operator().waitingCalls())
                .hasSize(20)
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

    @Test
    void atTheCeilingAllWorkersAreBusyAndAfterwardsTheRoomIsFreeAgain() {
        deadline = ofMinutes(5);
        start(600, controller -> controller);
        for (int outage = 0; outage < 2; outage++) {
            editAllWhile(Health.SLOW, ofSeconds(60));
            crowd.pass(50);

            assertThat(server.mostOpen).isEqualTo(ThreadCeiling.THREADS + Controller.WORKERS);
            assertThat(crowd.gauge(BUSY)).isEqualTo(crowd.gauge("controller.runtime.max.concurrent.reconciles"));

            server.health = Health.WELL;
            crowd.awaitAllReady(ofMinutes(2));
        }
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
        start(10, controller -> controller);
        editAllWhile(Health.BLOCKS, ofSeconds(80));
        crowd.pass(40);

        var outage = new ApiFault.Partition();
        crowd.sim.begin(outage);
        crowd.pass(20);
        crowd.sim.end(outage);
        server.health = Health.WELL;

        assertThat(crowd.countUnhealthySeconds(60)).isZero();
        assertThat(server.mostOpen).isEqualTo(10);
        assertThat(crowd.timeEdit("east-0")).isLessThanOrEqualTo(ofSeconds(1));
    }

    @Test
    void actionsThatNeverEndCauseARestartAfterSomeMinutes() {
        start(40, controller -> controller);
        editAllWhile(Health.BLOCKS, ofDays(1));

        assertThat(crowd.time(() -> !crowd.operator().healthy())).isBetween(ofMinutes(5), ofMinutes(7));
    }
}
