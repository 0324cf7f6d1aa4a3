package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.ShortCase;
import testsupport.Slow;

@LargeOnly
class BuggyOperatorsTest {
    /** A failure with more steps than this is hard to understand. */
    private static final int FEW = 3;

    private static final int SEEDS = Samples.size(6, 20);

    private static final int SEEDS_FOR_ALL_FAULTS = 20;

    /** Most bugs need a few seeds; one needs a crash at one of two moments out of many. */
    private static final int MOST_SEEDS = 60;

    static List<BuggyOperator> bugs() {
        return Samples.everyNth(2, BuggyOperator.broken());
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Sampled
    void everyBugIsFoundAndReducedToAFewStepsAndTheRepairedTwinPasses(BuggyOperator operator, @TempDir Path folder)
            throws Exception {
        long began = System.nanoTime();
        var failure = catchThrowableOfType(
                ChaosFailure.class, () -> Chaos.of(MOST_SEEDS).into(folder).play(operator.scenario()));
        assertThat(failure).isNotNull();
        String told = Objects.requireNonNull(failure.getMessage());
        List<Path> files;
        try (var all = Files.list(folder)) {
            files = all.sorted().toList();
        }
        assertThat(files).hasSize(2);
        assertThat(files.get(0)).hasExtension("html").content().contains(operator.name(), "<svg", "\"lanes\":[");
        var steps = Schedule.parse(Files.readString(files.get(1))).steps();
        assertThat(steps).hasSizeLessThanOrEqualTo(FEW);
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %.1f |%n",
                operator,
                told.lines().findFirst().orElse("").replaceFirst(": .*", ""),
                steps.stream().map(Schedule.Step::name).toList(),
                (System.nanoTime() - began) / 1e9);
        assertThat(told.lines().limit(10))
                .anyMatch(line -> line.startsWith("scenario \"" + operator + "\" failed with seed "))
                .anyMatch(line -> line.startsWith("  replay: mvn test -Dtest=BuggyOperatorsTest "))
                .anyMatch(line -> line.contains("/kitchen"))
                .anyMatch(line -> steps.isEmpty() || line.endsWith(steps.get(0).name()))
                .anyMatch(line -> line.contains("-Doperatorlib.chaos.replay='" + operator + "/"))
                .anyMatch(line -> line.contains(files.get(0).toString()));
        var twin = Chaos.of(SEEDS).play(operator.twin().scenario());
        assertThat(twin.seeds()).isEqualTo(SEEDS);
        System.out.printf(
                Locale.ROOT,
                "| %s | nothing | | %.1f |%n",
                twin.scenario(),
                twin.realTime().toMillis() / 1e3);
    }

    @Test
    @Slow
    void theOperatorWithoutBugsPasses() {
        var scenario = BuggyOperator.SOUND.scenario();
        var report = Chaos.of(SEEDS_FOR_ALL_FAULTS).play(scenario);
        System.out.println(report.line());
        System.out.println(report.table());
        assertThat(report.seeds()).isEqualTo(SEEDS_FOR_ALL_FAULTS);
        assertThat(report.times().keySet()).hasSizeGreaterThan(20);
        var table = Chaos.of(1).crashPoints(scenario).orThrow();
        System.out.println(table.line());
        assertThat(table.runs()).isEqualTo(3 * table.moments().size()).isPositive();
    }

    @Test
    @Slow
    void twoReplicasWithoutBugsPassUnderAllFaultsOfTheirLease() {
        var report = Chaos.of(SEEDS_FOR_ALL_FAULTS / 2).play(BuggyOperator.SOUND.elected());
        System.out.println(report.line());
        assertThat(report.times().keySet())
                .contains("the Lease is stolen", "the Lease is deleted", "one replica is cut off");
    }

    @Test
    void crashPointsFindABugSystematically() {
        var table = Chaos.of(1).crashPoints(BuggyOperator.TAKES_FOR_GRANTED.scenario());
        assertThat(table.failures()).isNotEmpty();
        assertThatThrownBy(table::orThrow).hasMessageContaining("a door and a window");
    }

    @Test
    void anOperatorThatRecreatesObjectsIsFoundByTheNumberOfCreations() {
        var table = Chaos.of(1).crashPoints(BuggyOperator.MAKES_ANEW.scenario());
        assertThatThrownBy(table::orThrow)
                .hasMessageContaining("more objects were created than in runs without faults")
                .hasMessageContaining("configmaps: created 4 and deleted 2");
        assertThat(table.failures()).noneMatch(failure -> failure.message().contains("the final state differs"));
    }

    @ShortCase
    @ChaosTest(seeds = 3, faults = 4, edits = 2, minutes = 10)
    void aChaosTestGetsItsParameter(Chaos chaos) {
        var report = chaos.play(BuggyOperator.SOUND.scenario());
        assertThat(report.seeds()).isEqualTo(Integer.getInteger(Chaos.SEEDS, 3));
        assertThat(report.times().values().stream().mapToInt(Integer::intValue).sum())
                .isEqualTo(6 * report.seeds());
    }
}
