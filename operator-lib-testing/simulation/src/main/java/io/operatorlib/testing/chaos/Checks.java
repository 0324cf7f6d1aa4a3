package io.operatorlib.testing.chaos;

import io.operatorlib.testing.internal.Counts;
import io.operatorlib.testing.internal.ReplayCommand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All checks of an operator, which test the whole life of a scenario's resources in a simulation. Each check is a JUnit test,
 * and the cheap ones come first.
 *
 * <pre>{@code
 * class GreetingChaosTest {
 *     @TestFactory
 *     Stream<DynamicTest> thePageShowsTheText() {
 *         return Checks.tests(ChaosScenario.ofOperator("greeting", GreetingOperator::operator)
 *                 .given(GREETING, "hello", new GreetingSpec("hello"))
 *                 .edit("another text", GREETING, "hello", spec -> new GreetingSpec("good morning"))
 *                 .eventually("the page shows the text", GreetingChaosTest::showsTheText));
 *     }
 * }
 * }</pre>
 *
 * <p>A new release of the library can add checks. If a check does not fit your operator, leave it out with {@link
 * ChaosScenario#withoutCheck}. The logger of this class reports the progress, what each check has covered, and the checks that
 * do not apply to the scenario.
 *
 * <p>{@code missedEvents} and {@code overtakingEdits} take a sample, unless {@link Chaos#every} or {@code
 * -Doperatorlib.sim.every} selects their runs.
 *
 * <p>For a quick result, {@code -Doperatorlib.chaos.checks=crashPoints,outages} runs only those checks, and {@code
 * -Doperatorlib.chaos.seconds=30} lets all checks share that much time.
 */
public final class Checks {
    /** Each random run simulates half an hour, and needs runs without faults for its own order of edits. */
    private static final int SEEDS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(Checks.class);

    private Checks() {}

    /**
     * Returns a test for each check that applies to the scenario, for a {@code @TestFactory}.
     *
     * @throws ChaosFailure if the scenario fails without any fault
     */
    public static Stream<DynamicTest> tests(ChaosScenario<?> scenario) {
        return tests(scenario, Chaos.of(Counts.read(Chaos.SEEDS).orElse(SEEDS)));
    }

    /** The same with other settings, such as {@code Chaos.of(5).every(4)} for five random runs and a quarter of the others. */
    public static Stream<DynamicTest> tests(ChaosScenario<?> scenario, Chaos settings) {
        List<CheckName> selected = CheckName.readSelected();
        var queue = new CheckQueue(
                ReplayCommand.findTestClass(),
                scenario.name(),
                Runtime.getRuntime().availableProcessors(),
                CheckQueue.readBudget());
        var suite = new CheckSuite<>(scenario, settings);
        suite.listUnvalidated()
                .forEach(resource -> LOG.info("not validated scenario={} resource={}", scenario, resource));
        Optional<CheckName> replayed = CheckName.findReplayed(scenario.name());
        List<CheckName> named = replayed.map(List::of).orElse(selected);
        return named.isEmpty()
                ? queue.tests(List.of(CheckName.values()), suite::prepare)
                : queue.tests(named, suite::prepareSelected);
    }
}
