package io.operatorlib.enginetests.engine.places;

import static io.operatorlib.enginetests.engine.places.Crowd.APP;
import static io.operatorlib.enginetests.engine.places.Crowd.OTHER;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.places.Crowd.Spec;
import io.operatorlib.enginetests.engine.places.Crowd.Status;
import io.operatorlib.enginetests.engine.places.Server.Health;
import io.operatorlib.internal.engine.polls.ExternalStatePoller;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.ShortCase;
import testsupport.Slow;

/** Each App polls a server every ten seconds, with a deadline of five. The other App has a server that always answers. */
@LargeOnly
class SlowPollsTest {
    record Check(boolean works) {}

    record Repair() implements ExternalAction {}

    private final Crowd crowd = new Crowd();
    private final Server server = new Server();
    private boolean otherWorks = true;
    private boolean otherFailsOnce;

    @AfterEach
    void close() {
        crowd.close();
    }

    private void start(int count, UnaryOperator<Controller<Spec, Status>> limits) {
        crowd.start(scheduler -> limits.apply(Crowd.controller())
                .polls(Check.class, ofSeconds(10), seen -> {
                    if (seen.spec().server().isEmpty()) {
                        if (otherFailsOnce) {
                            otherFailsOnce = false;
                            throw new IOException("connection reset");
                        }
                        return new Check(otherWorks);
                    }
                    server.call(scheduler);
                    return new Check(true);
                })
                .reconcile(seen -> {
                    boolean works = seen.externalState(Check.class)
                            .known()
                            .filter(Check::works)
                            .isPresent();
                    return Plan.of(new Status(0))
                            .apply(Crowd.settings(seen, "settings"))
                            .condition(Condition.ready(works, "Checked", ""));
                }));
        crowd.populate(count);
    }

    private Duration timeChangeOfOther() {
        otherWorks = !otherWorks;
        return crowd.time(() -> crowd.cluster.isReady(APP, OTHER) == otherWorks);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"HANGS, 0", "SLOW, 4", "BLOCKS, 60"})
    void aChangeShowsWithinTwoRoundsBesideThreeHundredSlowServers(Health health, int seconds) {
        start(300, Controller::serverPerResource);
        server.fallSick(health, ofSeconds(seconds));
        crowd.pass(10);

        for (int round = 0; round < 4; round++) {
            assertThat(timeChangeOfOther()).isLessThanOrEqualTo(ofSeconds(20));
            crowd.pass(15);
        }
        assertThat(crowd.timeEdit(OTHER)).isLessThan(ofSeconds(10));
        assertThat(crowd.operator().healthy()).isTrue();

        server.health = Health.WELL;
        crowd.awaitAllReady(ofMinutes(3));
    }

    @Test
    void anEditThatNeedsAnActionAndASecondPollPassesTheCrowd() {
        crowd.start(scheduler -> Crowd.controller()
                .polls(Check.class, ofSeconds(10), seen -> {
                    if (!seen.spec().server().isEmpty()) {
                        server.call(scheduler);
                    }
                    return new Check(seen.spec().size() == 1 || otherWorks);
                })
                .handles(Repair.class, (_, _, _) -> otherWorks = true)
                .reconcile(seen -> {
                    Optional<Boolean> works =
                            seen.externalState(Check.class).known().map(Check::works);
                    var plan = Plan.of(new Status(0)).condition(Condition.ready(works.orElse(false), "Checked", ""));
                    return works.orElse(true) ? plan : plan.run(new Repair());
                }));
        crowd.populate(60);
        server.fallSick(Health.HANGS, Duration.ZERO);
        crowd.pass(15);
        otherWorks = false;

        crowd.edit(OTHER);

        assertThat(crowd.time(() -> otherWorks && crowd.cluster.isReady(APP, OTHER)))
                .isLessThanOrEqualTo(ofSeconds(2));
    }

    @Test
    @ShortCase
    void aDeletionThatNeedsAnActionAndAPollPassesTheCrowd() {
        crowd.start(scheduler -> Crowd.controller()
                .polls(Check.class, ofSeconds(10), seen -> {
                    if (!seen.spec().server().isEmpty()) {
                        server.call(scheduler);
                    }
                    return new Check(otherWorks);
                })
                .handles(Repair.class, (_, _, _) -> otherWorks = false)
                .cleanup("example.com/server", seen -> {
                    Optional<Boolean> works =
                            seen.externalState(Check.class).known().map(Check::works);
                    Plan<Status> plan = Plan.withoutStatus();
                    return (works.orElse(false) ? plan.run(new Repair()) : plan)
                            .waitUntil(!works.orElse(true), "it has stopped");
                })
                .reconcile(Crowd::planSettings));
        crowd.populate(60);
        server.fallSick(Health.HANGS, Duration.ZERO);
        crowd.pass(15);

        crowd.cluster.delete(APP, OTHER);

        assertThat(crowd.time(() -> !crowd.exists(OTHER))).isLessThanOrEqualTo(ofSeconds(2));
    }

    @Test
    @ShortCase
    void oneQuickFailureIsRetriedAheadOfTheRetriesThatBlock() {
        start(10, controller -> controller);
        server.fallSick(Health.BLOCKS, ofSeconds(130));
        crowd.pass(400);
        otherFailsOnce = true;
        assertThat(crowd.time(() -> !otherFailsOnce)).isLessThanOrEqualTo(ofSeconds(11));

        crowd.pass(2);

        assertThat(crowd.cluster.isReady(APP, OTHER)).isTrue();
    }

    @Test
    void pollsThatIgnoreTheirInterruptCauseNoRestartAndKeepOneThreadEach() {
        start(40, Controller::serverPerResource);
        server.fallSick(Health.BLOCKS, ofSeconds(60));

        assertThat(crowd.countUnhealthySeconds(600)).isZero();
        assertThat(server.mostOpen).isEqualTo(40);
        assertThat(timeChangeOfOther()).isLessThanOrEqualTo(ofSeconds(11));
    }

    @Slow
    @Test
    void aLargeReferencedObjectCountsForEachWaitingPoll() {
        crowd.cluster.create(Json.parse("""
                {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"namespace": "default", "name": "bundle"}, "data": {"ca.crt": "%s"}}
                """.formatted("x".repeat(900_000))));
        start(
                40,
                controller -> controller.serverPerResource().referencesLocal(V1ConfigMap.class, _ -> Set.of("bundle")));

        server.fallSick(Health.BLOCKS, ofSeconds(60));
        crowd.pass(30);

        assertThat(server.mostOpen).isBetween(ExternalStatePoller.PLACES + 1, 30);
    }

    @Slow
    @Test
    void aSharedServerWithACapacityAnswersEveryPollInTime() {
        start(300, controller -> controller);

        server.fallSick(Health.LIMITED, Duration.ofMillis(100));
        crowd.pass(60);

        assertThat(server.lost).isZero();
        assertThat(server.mostOpen).isLessThanOrEqualTo(ExternalStatePoller.PLACES);
        assertThat(crowd.countReady()).isEqualTo(301);
    }

    @Test
    void anEditAndANewResourceArePolledWhileASharedServerHoldsAllPlaces() {
        start(300, controller -> controller);
        server.fallSick(Health.BLOCKS, ofSeconds(60));
        crowd.pass(20);

        assertThat(crowd.timeEdit(OTHER)).isLessThanOrEqualTo(ofSeconds(1));
        assertThat(crowd.cluster.isReady(APP, OTHER)).isTrue();
        crowd.cluster.create(APP, "new", new Spec(1, ""));
        assertThat(crowd.time(() -> crowd.cluster.isReady(APP, "new"))).isLessThanOrEqualTo(ofSeconds(1));
        assertThat(server.mostOpen).isEqualTo(ExternalStatePoller.PLACES);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pollsThatNeverEndCauseARestartAfterSomeMinutes(boolean serverPerResource) {
        start(40, controller -> serverPerResource ? controller.serverPerResource() : controller);
        server.fallSick(Health.BLOCKS, ofDays(1));

        assertThat(crowd.time(() -> !crowd.operator().healthy())).isBetween(ofMinutes(5), ofMinutes(6));
        assertThat(crowd.operator().problems()).contains("too many polls of external state for app hang");
    }

    @Test
    void aResourceRecoversFromOnePollThatNeverEnds() {
        start(1, controller -> controller);
        server.fallSick(Health.BLOCKS, ofDays(1));
        crowd.pass(20);
        assertThat(crowd.operator().waitingCalls())
                .singleElement()
                .asString()
                .startsWith("App default/east-0: the poll of Check has waited for ");
        assertThat(crowd.gauge("operatorlib.calls.waiting", "call", "poll")).isEqualTo(1);

        server.health = Health.WELL;

        crowd.awaitAllReady(ofMinutes(1));
    }

    @Test
    void thePollsOfOneResourceThatNeverEndTakeOnlyOnePlace() {
        start(1, controller -> controller);

        server.fallSick(Health.BLOCKS, ofDays(1));

        assertThat(crowd.countUnhealthySeconds(900)).isZero();
        assertThat(timeChangeOfOther()).isLessThanOrEqualTo(ofSeconds(11));
    }

    @Test
    void anEditIsPolledWhileTheLastPollIsBlocked() {
        start(1, controller -> controller);
        server.fallSick(Health.BLOCKS, ofDays(1));
        crowd.pass(20);

        crowd.cluster.edit(APP, "east-0", _ -> new Spec(1, ""));

        crowd.awaitAllReady(ofSeconds(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 20})
    void aStatedNumberOfPollsIsAHardLimitAlsoForThoseAfterTheirDeadline(int limit) {

        start(40, controller -> controller.concurrentPolls(limit));
        server.fallSick(Health.BLOCKS, ofSeconds(20));

        assertThat(crowd.countUnhealthySeconds(120)).isZero();
        assertThat(server.mostOpen).isEqualTo(limit);
    }

    @Test
    void aStatedLimitThatStuckPollsHaveUsedUpCausesARestart() {
        start(5, controller -> controller.concurrentPolls(2));
        server.fallSick(Health.BLOCKS, ofDays(1));

        assertThat(crowd.time(() -> !crowd.operator().healthy())).isBetween(ofMinutes(5), ofMinutes(6));
    }

    @Test
    void aLimitMustAllowAPoll() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Crowd.controller().concurrentPolls(0))
                .withMessageContaining("at least one");
    }
}
