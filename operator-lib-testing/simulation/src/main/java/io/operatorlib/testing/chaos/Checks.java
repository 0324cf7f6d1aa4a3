package io.operatorlib.testing.chaos;

import io.operatorlib.testing.internal.ReplayCommand;
import io.operatorlib.testing.internal.RunningCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A named set of checks, which tests the whole life of a scenario's resources in a simulation. Each check is a JUnit test,
 * and the cheap ones come first.
 *
 * <pre>{@code
 * class GreetingChaosTest {
 *     @TestFactory
 *     Stream<DynamicTest> thePageShowsTheText() {
 *         return Checks.V0_6.tests(ChaosScenario.ofOperator("greeting", GreetingOperator::operator)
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
    public static final Checks V0_4 = new Checks(CheckSet.V0_4);

    /**
     * The checks of {@link #V0_4}, and rules that judge a single run by what Kubernetes would do with its objects. The API server
     * also validates Ingresses, and faults hit more deletions and commands.
     *
     * <p>{@code missedEvents} and {@code overtakingEdits} take a sample, unless {@link Chaos#every} or {@code
     * -Doperatorlib.sim.every} selects their runs.
     */
    public static final Checks V0_5 = new Checks(CheckSet.V0_5);

    /**
     * The checks of {@link #V0_5}, and the rules {@code missingReferences}, {@code failedJobs} and {@code deletedJobs}.
     *
     * <p>The checks also see an action that makes no call through {@code SimPorts}, such as a command in a pod, if the operator has other
     * actions that do. The API server refuses an empty {@code ingressClassName}, and a new Ingress whose class differs from its annotation
     * {@code kubernetes.io/ingress.class}.
     */
    public static final Checks V0_6 = new Checks(CheckSet.V0_6);

    /** As many random runs as a {@link ChaosTest} has. */
    private static final int SEEDS = 20;

    /** Each random run simulates half an hour, and needs runs without faults for its own order of edits. */
    private static final int SAMPLED_SEEDS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(Checks.class);

    private final CheckSet set;

    private Checks(CheckSet set) {
        this.set = set;
    }

    /**
     * Returns a test for each check that applies to the scenario, for a {@code @TestFactory}.
     *
     * @throws ChaosFailure if the scenario fails without any fault
     */
    public Stream<DynamicTest> tests(ChaosScenario<?> scenario) {
        int seeds = set.includes(CheckSet.V0_5) ? SAMPLED_SEEDS : SEEDS;
        return tests(scenario, Chaos.of(Integer.getInteger(Chaos.SEEDS, seeds)));
    }

    /** The same with other settings, such as {@code Chaos.of(5).every(4)} for five random runs and a quarter of the others. */
    public Stream<DynamicTest> tests(ChaosScenario<?> scenario, Chaos settings) {
        String testClass = ReplayCommand.findTestClass();
        var suite = new CheckSuite<>(scenario, settings, set);
        suite.listUnvalidated()
                .forEach(resource -> LOG.info("not validated scenario={} resource={}", scenario, resource));
        Optional<RuleName> replayedRule = RuleName.findReplayed(scenario.name()).filter(RuleName.listIn(set)::contains);
        Optional<CheckName> replayedCheck = CheckName.findReplayed(scenario.name());
        var prepared = new LinkedHashMap<Enum<?>, CheckSuite.Prepared>();
        if (replayedCheck.isEmpty()) {
            replayedRule
                    .map(List::of)
                    .orElse(RuleName.listIn(set))
                    .forEach(rule -> prepared.put(rule, suite.prepare(rule)));
        }
        if (replayedRule.isEmpty()) {
            replayedCheck
                    .map(List::of)
                    .orElse(List.of(CheckName.values()))
                    .forEach(check -> prepared.put(check, suite.prepare(check)));
        }
        var tests = new ArrayList<DynamicTest>();
        prepared.forEach((name, check) -> {
            var running = new RunningCheck(testClass, scenario.name(), name.toString());
            if (check instanceof CheckSuite.Applies applies) {
                tests.add(DynamicTest.dynamicTest(name.toString(), () -> running.run(applies.test())));
            } else if (check instanceof CheckSuite.Omitted omitted) {
                running.leaveOut(omitted.reason());
            }
        });
        return tests.stream();
    }
}
