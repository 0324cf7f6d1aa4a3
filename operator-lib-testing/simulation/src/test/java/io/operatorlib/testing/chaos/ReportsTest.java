package io.operatorlib.testing.chaos;

import static io.operatorlib.testing.chaos.Shops.failureOf;
import static io.operatorlib.testing.chaos.Shops.withPage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.chaos.Shops.Status;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;
import testsupport.LargeOnly;
import testsupport.Slow;

/** What failures say, what their replay options do, and what is logged. */
@LargeOnly
@Isolated("sets system properties")
class ReportsTest {
    private static final String LOG = "operatorlib.sim.log";

    @AfterEach
    void clearOptions() {
        List.of(Chaos.REPLAY, Chaos.SCHEDULE, InjectionRuns.REPLAY, LOG).forEach(System::clearProperty);
    }

    private static void useSchedule(Path folder, String text) throws IOException {
        System.setProperty(
                Chaos.SCHEDULE, Files.writeString(folder.resolve("given"), text).toString());
    }

    @Test
    void theReplayOptionsOfAFailureAffectItsScenarioAndCheckOnly(@TempDir Path folder) {
        var chaos = Chaos.of(2).faults(0).into(folder.resolve("my project"));
        var bug = EditBugsTest.afterAnyEdit().get(0);
        String report = failureOf(() -> chaos.freshStarts(bug.scenario(false)));
        Pattern.compile("-D(operatorlib\\S+)='([^']*)'")
                .matcher(report)
                .results()
                .forEach(option -> System.setProperty(option.group(1), option.group(2)));

        assertThat(failureOf(() -> chaos.freshStarts(bug.scenario(false)))).contains(bug.report());
        assertThat(chaos.freshStarts(bug.scenario(true)).seeds()).isEqualTo(1);
        assertThat(chaos.play(bug.scenario(true)).times()).containsKey("light");
        assertThat(chaos.play(BuggyOperator.SOUND.scenario()).seeds()).isEqualTo(2);
    }

    @Test
    void aScheduleMayNameAFaultByItsFormerName(@TempDir Path folder) throws IOException {
        useSchedule(folder, """
                10.000 5.000 1 conflicts
                20.000 5.000 1 conflict
                30.000 5.000 1 replies lost
                40.000 5.000 1 internal errors
                50.000 5.000 1 watches silent
                60.000 5.000 1 back in time
                70.000 5.000 1 harmed at some of its effects""");
        var scenario = BuggyOperator.SOUND.scenario();
        assertThat(Chaos.of(1).play(scenario).times())
                .isEqualTo(Map.of(
                        "conflict",
                        2,
                        "reply-lost",
                        1,
                        "server-error",
                        1,
                        "stale-watch",
                        1,
                        "stale-restart",
                        1,
                        "crashes at writes",
                        1));

        assertThat(Chaos.of(1).play(scenario.edit("conflicts", _ -> {})).times())
                .as("the user's edit keeps its name")
                .containsEntry("conflicts", 1)
                .containsEntry("conflict", 1);
        assertThatThrownBy(() -> Chaos.of(1).play(scenario.edit("conflict", _ -> {})))
                .hasMessageContaining("two faults or edits named \"conflict\"");
    }

    @Test
    void aMalformedReplayOptionFailsTheTest(@TempDir Path folder) {
        System.setProperty(Chaos.SCHEDULE, folder.resolve("missing").toString());
        assertThatThrownBy(() -> Chaos.of(1).play(Shops.sound("shop")))
                .hasMessageContaining("cannot read the schedule");
        System.setProperty(Chaos.REPLAY, "17");
        assertThatThrownBy(() -> Chaos.of(1).play(Shops.sound("shop"))).hasMessageContaining("scenario/seed");
    }

    @Test
    void aCrashPointNamesTheObject() {
        assertThat(failureOf(() -> Chaos.of(1)
                        .crashPoints(BuggyOperator.TAKES_FOR_GRANTED.scenario())
                        .orThrow()))
                .contains("configmaps default/kitchen-window is missing");
    }

    @Test
    void aFailureWithoutFaultsNamesTheResourceAndTheException() {
        var refused = Shops.scenario("Ann's shop", _ -> {
            throw new UncheckedIOException(new IOException("quota exceeded"));
        });
        assertThat(failureOf(() -> Chaos.of(1).crashPoints(refused)))
                .contains("'Ann'\\''s shop/1/0'", "Shop default/books [", "quota exceeded")
                .doesNotContain("network client");
    }

    @Slow
    @Test
    void manyStepsDoNotPushTheReplayCommandDown(@TempDir Path folder) throws IOException {
        useSchedule(
                folder,
                Stream.of(1, 2, 3, 4, 5, 6)
                        .map(i -> i + "0 0 0 light\n" + i + "5 0 0 dark without cache\n")
                        .reduce("", String::concat));
        var limited = Shops.sound("limited")
                .invariant(
                        "few generations",
                        cluster -> cluster.get(Shops.BOOKS)
                                .filter(shop -> Json.number(0, shop, "metadata", "generation") > 12)
                                .isEmpty());
        assertThat(failureOf(() -> Chaos.of(1).into(folder).play(limited)))
                .contains("and 9 more", "patch shops default/books by user");
    }

    @Test
    void anEditThatWaitsForTheOperatorDuringAFaultIsRefusedWithAdvice(@TempDir Path folder) throws IOException {
        useSchedule(folder, "10 20 0 cut off\n15 0 0 patient");
        var patient = Shops.sound("shop").fault(Fault.once("patient", Fault.Kind.CONFIGURATION, (sim, cluster, _) -> {
            cluster.patch(Shops.BOOKS, "{\"spec\": {\"theme\": \"calm\"}}");
            sim.eventually(Duration.ofMinutes(5), "done", () -> Shops.hasTheme(cluster));
        }));
        assertThat(failureOf(() -> Chaos.of(1).into(folder).play(patient)))
                .contains("\"patient\" waits for the operator, but [cut off] cannot end");
    }

    @Test
    void stateThatRunsShareIsPointedOutAndEveryRunIsCleanedUp(@TempDir Path folder) {
        var begun = new AtomicInteger();
        var cleaned = new AtomicInteger();
        var sharing = Shops.sound("sharing")
                .setup((_, _, _) -> assertThat(begun.incrementAndGet()).isGreaterThan(1))
                .cleanup(_ -> cleaned.incrementAndGet());
        assertThat(failureOf(() -> Chaos.of(1).faults(0).edits(0).into(folder).play(sharing)))
                .contains("seed 1: Expecting", "the same seed gave another result");
        assertThat(cleaned).hasValue(begun.get());
    }

    @Test
    void simulatedOperatorsLogOnlyIfAsked() {
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        var logger = (Logger) LoggerFactory.getLogger(ReportsTest.class);
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(log);
        var talkative = Shops.scenario("talkative", seen -> {
            logger.error("operator");
            return withPage(seen, Status.NONE);
        });
        Chaos.of(1).play(talkative);
        Chaos.of(1).every(100).crashPoints(talkative).orThrow();
        logger.info("test");
        assertThat(log.list).extracting(ILoggingEvent::getMessage).containsExactly("test");

        System.setProperty(LOG, "true");
        Chaos.of(1).play(talkative);
        assertThat(log.list).extracting(ILoggingEvent::getMessage).contains("operator");
    }

    @Test
    void anOperatorThatAlwaysThrowsFailsUnlessTheScenarioExpectsThat(@TempDir Path folder) {
        var chaos = Chaos.of(1).faults(0).edits(0).every(100).into(folder);
        var broken = ChaosScenario.of(
                        "broken",
                        Shops.program(_ -> Shops.controller().reconcile(_ -> {
                            throw new UncheckedIOException(new IOException("no template"));
                        })))
                .given(Shops.KIND, "books", new Shops.Spec("plain", false))
                .ignoreEffects("*/events*");

        for (Runnable check : List.<Runnable>of(
                () -> chaos.crashPoints(broken),
                () -> chaos.play(broken),
                () -> chaos.neighbours(broken),
                () -> chaos.userActions(broken))) {
            assertThat(failureOf(check)).contains("achieved nothing", "no template", "ReportsTest.java");
        }
        chaos.play(broken.eventually(
                "the error is reported",
                cluster -> cluster.get(Shops.BOOKS).toString().contains("no template")));
    }

    @Test
    void aRefusedWriteIsInTheFirstLines(@TempDir Path folder) {
        var chaos = Chaos.of(1).into(folder);
        var invalid = Shops.scenario(
                "invalid",
                seen -> seen.spec().cache()
                        ? withPage(seen, Status.NONE)
                        : withPage(seen, Status.NONE)
                                .apply(Shops.themed(seen, "extra").data(Map.of("no spaces", "x"))));

        for (Runnable check : List.<Runnable>of(
                () -> chaos.crashPoints(invalid), () -> chaos.freshStarts(invalid), () -> chaos.neighbours(invalid))) {
            assertThat(failureOf(check)).contains("last refused write: PATCH", "books-extra with 422", "no spaces");
        }
    }

    @Test
    void aReplayedCrashPointWritesItsEventsToAFile() throws IOException {
        Path file = Path.of("target/chaos/logged-1-2-BEFORE-PT45S.log");
        Files.deleteIfExists(file);
        System.setProperty(InjectionRuns.REPLAY, "logged/1/2:BEFORE");

        assertThat(Chaos.of(1).crashPoints(Shops.sound("logged")).orThrow().runs())
                .isEqualTo(1);
        assertThat(file).content().contains("crash of operator-1");
    }
}
