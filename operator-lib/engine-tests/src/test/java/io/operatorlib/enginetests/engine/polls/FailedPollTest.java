package io.operatorlib.enginetests.engine.polls;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.controller;
import static io.operatorlib.enginetests.engine.Apps.job;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Call;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.engine.polls.PollMonitor;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** An external system that is polled once an hour, and does not always answer. */
class FailedPollTest {
    private record Remote(String text) {}

    private record Quota(int left) {}

    private final Apps apps = new Apps();
    private boolean down;
    private int polls;

    @AfterEach
    void close() {
        apps.close();
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void anEditDuringAnOutageIsReportedAndCarriedOutSoonAfterwards(boolean expected, boolean likeAStep) {
        var options = ControllerOptions.of(APP);
        apps.start(expected ? options.expectsFailedPolls() : options, polling().reconcile(FailedPollTest::follow));
        apps.declare("a", "small");
        down = true;
        polls = 0;

        apps.declare("a", "large");

        assertThat(apps.reconciled("a")).startsWith(likeAStep ? "False PollFailed: Poll Remote: 503" : "True");
        assertThat(apps.condition("a", "Ready")).startsWith(likeAStep ? "Unknown" : "True");
        assertThat(polls).isEqualTo(likeAStep ? 11 : 1);
        assertThat(apps.meters()
                        .get("operatorlib.polls")
                        .tag("result", "error")
                        .counter()
                        .count())
                .isEqualTo(polls);
        assertThat(countFailing()).isEqualTo(expected ? 0 : 1);

        down = false;
        apps.settle();

        assertThat(apps.calls).endsWith(likeAStep ? "large" : "small");
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void theTextOfAFailureIsLoggedInOneWarning() {
        var logger = (Logger) LoggerFactory.getLogger(PollMonitor.class);
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.DEBUG);
        try {
            var leaking = Controller.of(APP).polls(Remote.class, Duration.ofHours(1), _ -> {
                throw new SQLException("no connection to ?password=test-only");
            });
            apps.start(leaking.reconcile(_ -> plan()));
            apps.declare("leaking", "");
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }

        var lines = assertThat(log.list)
                .filteredOn(line -> line.getFormattedMessage().contains("/leaking"));
        lines.filteredOn(line -> line.getThrowableProxy() != null
                        || line.getFormattedMessage().contains("test-only"))
                .map(line -> line.getLevel().toString())
                .containsExactly("WARN");
        lines.filteredOn(line -> line.getLevel().equals(Level.WARN)).hasSize(1);
    }

    @Test
    void theFailureEndsAlthoughThePlanIsEmpty() {
        down = true;
        apps.start(polling().reconcile(_ -> Plan.withoutStatus()));
        apps.declare("a", "");
        apps.declare("b", "");
        assertThat(apps.reconciled("a")).startsWith("False PollFailed");
        apps.delete("b");

        down = false;
        apps.settle();

        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(countFailing()).isZero();
    }

    @Test
    void theAnswerOfAnotherPollDoesNotHideTheFailure() {
        apps.start(polling()
                .polls(Quota.class, Duration.ofHours(1), _ -> {
                    throw new IOException("503");
                })
                .reconcile(FailedPollTest::follow));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith("False PollFailed: Poll Quota: 503");
    }

    @Test
    void aSlowAnswerDelaysTheVerdictOnAnEditAndARestartKeepsIt() {
        var slow = Controller.of(APP)
                .polls(Remote.class, Duration.ofHours(1), _ -> {
                    apps.scheduler().sleep(Duration.ofSeconds(3));
                    if (down) {
                        throw new IOException("503");
                    }
                    return new Remote("");
                })
                .reconcile(_ -> plan().condition(Condition.ready(true, "Serving", "")));
        apps.start(slow);
        apps.declare("a", "small");

        apps.cluster.edit(APP, "a", _ -> new Spec("large"));
        apps.sim.pass(Duration.ofSeconds(2));
        assertThat(apps.reconciled("a")).startsWith("False PollPending");
        assertThat(apps.condition("a", "Ready")).startsWith("Unknown");
        apps.settle();
        assertThat(apps.reconciled("a")).startsWith("True");

        JsonObject before = apps.get("a");
        apps.start(slow);
        assertThat(apps.get("a")).isEqualTo(before);

        down = true;
        apps.declare("a", "huge");
        before = apps.get("a");
        apps.start(slow);
        assertThat(apps.get("a")).isEqualTo(before);
    }

    @Test
    void aHarmlessFailureOfAStepDoesNotHideThePoll() {
        down = true;
        apps.start(
                ControllerOptions.of(APP).readyDespite(Outcome.Failed::writes),
                polling().reconcile(seen -> follow(seen).independently(part -> part.apply(Apps.map(seen, "INVALID")))));

        apps.declare("a", "");

        assertThat(apps.condition("a", "Ready")).startsWith("Unknown").contains("Poll Remote");
    }

    @Test
    void aMissingObjectIsAnAnswer() {
        apps.start(Controller.of(APP)
                .reads(
                        V1Secret.class,
                        Remote.class,
                        (_, secrets) -> new Remote(secrets.apply("optional")
                                .orElseThrow(IOException::new)
                                .getType()))
                .reconcile(_ -> plan()));

        apps.declare("a", "");

        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(countFailing()).isZero();
    }

    /** What another step can undo is read back, where a record would say that "off" has run already. */
    @Test
    void aPolledMaintenanceModeEndsAfterTheRevertOfAFailedMigration() {
        apps.start(polling().reconcile(seen -> {
            var migration = job(seen, seen.spec().text()).oncePer(seen.spec().text());
            return converge(seen, migration.complete() ? "off" : "on").applyAndWait(migration);
        }));
        apps.declare("a", "app:1");
        apps.declare("a", "broken");
        assertThat(apps.calls).endsWith("on");

        apps.declare("a", "app:1");

        assertThat(apps.calls).containsExactly("on", "off", "on", "off");
    }

    private Controller<Spec, Status> polling() {
        return controller().polls(Remote.class, Duration.ofHours(1), _ -> {
            polls++;
            if (down) {
                throw new IOException("503");
            }
            return new Remote(Iterables.getLast(apps.calls, ""));
        });
    }

    private static Plan<Status> follow(Observed<Spec, Status> seen) {
        return converge(seen, seen.spec().text()).condition(Condition.ready(true, "Serving", ""));
    }

    private static Plan<Status> converge(Observed<Spec, Status> seen, String wanted) {
        boolean differs = seen.externalState(Remote.class)
                .known()
                .filter(remote -> !remote.text().equals(wanted))
                .isPresent();
        return differs ? plan().run(new Call(wanted)) : plan();
    }

    private double countFailing() {
        return apps.meters().get("operatorlib.polls.failing").gauge().value();
    }
}
