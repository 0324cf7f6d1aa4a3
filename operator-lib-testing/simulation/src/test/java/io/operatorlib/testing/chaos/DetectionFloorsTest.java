package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.testing.FaultReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/**
 * How many runs of each check find each example bug. A change that makes the checks weaker fails here, although one run
 * still finds the bug. Each floor is about three quarters of the measured number, because every change of the engine moves
 * the runs a little.
 */
@LargeOnly
class DetectionFloorsTest {
    private static final int SEEDS = 20;

    /** The least numbers of failed runs; 0 where a check does not find the bug, or the bug shows without any fault. */
    record Floors(int crashPoints, int missedEvents, int seeds) {}

    private static final Map<String, Floors> FLOORS = Map.ofEntries(
            Map.entry("takes the second for granted", new Floors(2, 1, 4)),
            Map.entry("remembers what it wrote", new Floors(2, 0, 4)),
            Map.entry("believes its status", new Floors(1, 0, 2)),
            Map.entry("makes and never mends", new Floors(0, 0, 10)),
            Map.entry("falls over what is missing", new Floors(2, 1, 4)),
            Map.entry("acts on edges", new Floors(6, 3, 4)),
            Map.entry("looks at the first part only", new Floors(4, 1, 2)),
            Map.entry("makes all anew when it starts", new Floors(13, 22, 6)),
            Map.entry("makes at the beginning only", new Floors(0, 0, 2)),
            Map.entry("believes that somebody is at it", new Floors(4, 2, 0)),
            Map.entry("never rests", new Floors(0, 0, 20)));

    static List<BuggyOperator> bugs() {
        return Samples.LARGE ? BuggyOperator.broken() : List.of(BuggyOperator.TAKES_FOR_GRANTED);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Slow
    void enoughRunsFindTheBug(BuggyOperator bug) {
        var floors = Objects.requireNonNull(FLOORS.get(bug.name()), "every example bug needs its floors");
        var chaos = Chaos.of(1);
        var found = new Floors(
                floors.crashPoints() == 0 ? 0 : failed(() -> chaos.crashPoints(bug.scenario())),
                floors.missedEvents() == 0 ? 0 : failed(() -> chaos.missedEvents(bug.scenario())),
                failedSeeds(chaos, bug.scenario()));
        System.out.println(bug + ": " + found);
        assertThat(found.crashPoints()).as("crash points").isGreaterThanOrEqualTo(floors.crashPoints());
        assertThat(found.missedEvents()).as("missed events").isGreaterThanOrEqualTo(floors.missedEvents());
        assertThat(found.seeds()).as("seeds").isGreaterThanOrEqualTo(floors.seeds());
        assertThat(floors).isNotEqualTo(new Floors(0, 0, 0));
    }

    /** Of the schedules of {@link Chaos#freshStarts} and of {@link Chaos#overtakingEdits}, how many at least find a bug. */
    private static final Map<String, Integer> EDIT_FLOORS = Map.of(
            "keeps a disabled object",
            3,
            "never removes a key",
            4,
            "reads a field at creation only",
            4,
            "marks the newer spec as rolled out",
            7,
            "cleans up by the newer spec",
            6);

    static List<EditBugsTest.Bug> editBugs() {
        var all = new ArrayList<>(EditBugsTest.afterAnyEdit());
        all.addAll(EditBugsTest.afterAnOvertakingEdit());
        return Samples.everyNth(all.size(), all);
    }

    @ParameterizedTest
    @MethodSource("editBugs")
    @Sampled
    void enoughSchedulesOfEditsFindTheBug(EditBugsTest.Bug bug) {
        var scenario = bug.scenario(false);
        boolean fresh = EditBugsTest.afterAnyEdit().stream()
                .anyMatch(other -> other.name().equals(bug.name()));
        var check = new Check<>(
                bug.name(),
                scenario,
                List.of(fresh ? FaultFreeRuns.Timing.BEFORE_START : FaultFreeRuns.Timing.SETTLED));
        var schedules = fresh ? EditSchedules.sequences(scenario) : EditSchedules.overtaking(scenario);
        long found = schedules.stream()
                .filter(schedule -> RunResult.of(check, EditSchedules.SEED, schedule, null)
                        .failure()
                        .isPresent())
                .count();
        System.out.println(bug + ": " + found + " of " + schedules.size());
        assertThat(found).isGreaterThanOrEqualTo(Objects.requireNonNull(EDIT_FLOORS.get(bug.name()), "a floor"));
    }

    private static int failed(Supplier<FaultReport> check) {
        var report = check.get();
        assertThat(report.injected()).isEqualTo(report.runs());
        return report.failures().size();
    }

    private static int failedSeeds(Chaos chaos, ChaosScenario<?> scenario) {
        var check = new Check<>(
                scenario.name(), scenario, List.of(FaultFreeRuns.Timing.CONVERGED, FaultFreeRuns.Timing.SETTLED));
        return (int) LongStream.rangeClosed(1, SEEDS)
                .filter(seed -> RunResult.of(check, seed, chaos.draw(scenario, seed), null)
                        .failure()
                        .isPresent())
                .count();
    }
}
