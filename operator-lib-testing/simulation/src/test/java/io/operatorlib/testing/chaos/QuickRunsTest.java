package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.testing.chaos.Topics.Bug;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.opentest4j.TestAbortedException;
import testsupport.LargeOnly;

/** The properties with which an author gets a result after each edit. */
@Isolated("sets system properties")
class QuickRunsTest {
    private final AtomicInteger runs = new AtomicInteger();
    private final ChaosScenario<?> scenario = Topics.scenario(Bug.NONE).cleanup(_ -> runs.incrementAndGet());

    @AfterEach
    void clearProperties() {
        System.clearProperty(CheckName.SELECTED);
        System.clearProperty(CheckQueue.SECONDS);
        System.clearProperty(InjectionRuns.REPLAY);
    }

    @Test
    void onlyTheSelectedChecksArePrepared() {
        System.setProperty(CheckName.SELECTED, "crashPoints, ignoredFields");

        assertThat(Checks.tests(scenario).map(DynamicTest::getDisplayName))
                .containsExactly("ignoredFields", "crashPoints");
        assertThat(runs).hasValue(1);
    }

    @Test
    void aSelectedCheckThatDoesNotApplyIsSkipped() {
        System.setProperty(CheckName.SELECTED, "wiring");

        assertThatThrownBy(() -> ChecksTest.run("wiring", scenario))
                .isInstanceOf(TestAbortedException.class)
                .hasMessage("not run: the operator makes no workload");
    }

    @Test
    void aMisspelledNameIsRefused() {
        System.setProperty(CheckName.SELECTED, "outage");

        assertThatThrownBy(() -> Checks.tests(scenario)).hasMessageContainingAll("no check \"outage\"", "outages");
    }

    @Test
    void aBudgetWithAUnitIsRefused() {
        System.setProperty(CheckQueue.SECONDS, "30s");

        assertThatThrownBy(() -> Checks.tests(scenario)).hasMessageContaining("write a positive whole number");
    }

    @LargeOnly
    @Test
    void aCheckForWhichTheBudgetHasNoTimeDoesNotPass() {
        var suite = new CheckSuite<>(scenario, Chaos.of(1));
        List<CheckName> checks = List.of(CheckName.NEIGHBOURS, CheckName.CRASH_POINTS, CheckName.RANDOM_FAULTS);

        assertThat(new CheckQueue("", "topics", 1, Optional.of(Duration.ZERO)).tests(checks, suite::prepare))
                .hasSize(3)
                .allSatisfy(test -> assertThatThrownBy(test.getExecutable()::execute)
                        .isInstanceOf(TestAbortedException.class)
                        .hasMessageContaining("the budget was spent"));
    }

    @Test
    void theReplayOfAPointThatDoesNotExistFails() {
        System.setProperty(InjectionRuns.REPLAY, scenario.name() + "/1/999:AFTER");

        assertThatThrownBy(() -> ChecksTest.run("crashPoints", scenario))
                .hasMessageContaining("names no point of this scenario");
    }

    @Test
    void aMistypedNumberOfSeedsIsRefused() {
        String seeds = System.getProperty(Chaos.SEEDS, "");
        System.setProperty(Chaos.SEEDS, "ten");
        try {
            assertThatThrownBy(() -> Checks.tests(scenario)).hasMessageContaining("write a positive whole number");
        } finally {
            System.setProperty(Chaos.SEEDS, seeds);
        }
    }
}
