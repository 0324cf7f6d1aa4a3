package io.operatorlib.testing.chaos;

import io.operatorlib.testing.internal.ReplayCommand;
import io.operatorlib.testing.internal.RunningCheck;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * A named set of checks, which tests the whole life of a scenario's resources in a simulation. Each check is a JUnit test,
 * and the cheap ones come first.
 *
 * <pre>{@code
 * class GreetingChaosTest {
 *     @TestFactory
 *     Stream<DynamicTest> thePageShowsTheText() {
 *         return Checks.V0_4.tests(ChaosScenario.ofOperator("greeting", GreetingOperator::operator)
 *                 .given(GREETING, "hello", new GreetingSpec("hello"))
 *                 .edit("another text", GREETING, "hello", spec -> new GreetingSpec("good morning"))
 *                 .eventually("the page shows the text", GreetingChaosTest::showsTheText));
 *     }
 * }
 * }</pre>
 *
 * <p>A released set gets no further checks, so an upgrade of the library fails no test. The logger of this class reports
 * the progress, what each check has covered, and the checks that do not apply to the scenario.
 */
public final class Checks {
    /** The checks of {@link Chaos}, and those of deletions, referenced objects, external systems and conversions. */
    public static final Checks V0_4 = new Checks(EnumSet.allOf(CheckName.class));

    /** As many random runs as a {@link ChaosTest} has. */
    private static final int SEEDS = 20;

    private final Set<CheckName> names;

    private Checks(Set<CheckName> names) {
        this.names = names;
    }

    /**
     * Returns a test for each check that applies to the scenario, for a {@code @TestFactory}.
     *
     * @throws ChaosFailure if the scenario fails without any fault
     */
    public Stream<DynamicTest> tests(ChaosScenario<?> scenario) {
        return tests(scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, SEEDS)));
    }

    /** The same with other settings, such as {@code Chaos.of(5).every(4)} for five random runs and a quarter of the others. */
    public Stream<DynamicTest> tests(ChaosScenario<?> scenario, Chaos settings) {
        String testClass = ReplayCommand.findTestClass();
        var suite = new CheckSuite<>(scenario, settings);
        var tests = new ArrayList<DynamicTest>();
        for (CheckName name :
                CheckName.findReplayed(scenario.name()).map(Set::of).orElse(names)) {
            var running = new RunningCheck(testClass, scenario.name(), name.toString());
            CheckSuite.Prepared check = suite.prepare(name);
            if (check instanceof CheckSuite.Applies applies) {
                tests.add(DynamicTest.dynamicTest(name.toString(), () -> running.run(applies.test())));
            } else if (check instanceof CheckSuite.Omitted omitted) {
                running.leaveOut(omitted.reason());
            }
        }
        return tests.stream();
    }
}
