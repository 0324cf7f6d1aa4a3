package io.operatorlib.testing.chaos;

import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import io.operatorlib.testing.internal.MutedLogs;
import io.operatorlib.testing.internal.trials.Survey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What all {@link Checks} of one scenario share: its undisturbed run, and its runs without faults. Safe for use by several threads. */
final class WholeLife<W> {
    private final ChaosScenario<W> scenario;
    private final Survey survey;
    private final FinalDeletion<W> deletion;
    private final Supplier<Check<W>> referenceOfTrials = Suppliers.memoize(() -> TrialRuns.createReference(scenario()));
    private final Map<FaultFreeRuns.Timing, FaultFreeRuns<W>> faultFree = new ConcurrentHashMap<>();
    private final Map<List<String>, Boolean> startsFresh = new ConcurrentHashMap<>();

    WholeLife(ChaosScenario<W> plain, Survey survey) {
        this.survey = survey;
        this.deletion = new FinalDeletion<>(plain, survey.dependencies().resourcePaths());
        this.scenario = plain.withWholeLife(this);
    }

    ChaosScenario<W> scenario() {
        return scenario;
    }

    Survey survey() {
        return survey;
    }

    FinalDeletion<W> deletion() {
        return deletion;
    }

    Check<W> referenceOfTrials() {
        return referenceOfTrials.get();
    }

    FaultFreeRuns<W> faultFree(FaultFreeRuns.Timing timing) {
        return faultFree.computeIfAbsent(timing, _ -> new FaultFreeRuns<>(scenario, timing));
    }

    private FaultFreeRuns<W> fresh() {
        return faultFree(FaultFreeRuns.Timing.BEFORE_START);
    }

    /** Whether the setup and all edits can be made before the operator starts. The operator may still fail then. */
    boolean canStartFresh() {
        try {
            var _ = MutedLogs.during(() -> fresh().first(scenario.editNames()));
        } catch (AssertionError e) {
            if (e.getCause() instanceof ScenarioRun.NoFreshStart) {
                return false;
            }
        }
        return !scenario.setup().isEmpty();
    }

    /** The end of a fresh start with these edits; empty if it fails. */
    Optional<EndState> findFreshStart(List<String> edits) {
        return startsFresh.computeIfAbsent(List.copyOf(edits), this::tryFreshStart)
                ? Optional.of(fresh().first(edits))
                : Optional.empty();
    }

    private boolean tryFreshStart(List<String> edits) {
        try {
            var _ = MutedLogs.during(() -> fresh().first(edits));
            return !scenario.setup().isEmpty();
        } catch (AssertionError _) {
            return false;
        }
    }

    /** Whether a new resource does not get ready with these edits, as with a pause or a typo. A running one rightly keeps what it has. */
    boolean declines(List<String> edits) {
        return findFreshStart(edits)
                .flatMap(edited -> findFreshStart(List.of())
                        .filter(usual -> Sets.difference(usual.findReady(), edited.findReady()).stream()
                                .anyMatch(edited.state().objects()::containsKey)))
                .isPresent();
    }

    /** The polled values that still belong to an earlier spec, as fresh starts with each spec show. */
    List<String> findOutdated(PolledState actual, List<String> edits) {
        if (findFreshStart(edits).filter(end -> !end.polled().equals(actual)).isEmpty() || declines(edits)) {
            return List.of();
        }
        List<List<String>> earlier = IntStream.range(0, edits.size())
                .mapToObj(count -> edits.subList(0, count))
                .filter(some -> findFreshStart(some).isPresent())
                .toList();
        return fresh().differences(
                        edits,
                        runs -> actual.findOutdated(
                                listPolled(runs),
                                earlier.stream()
                                        .map(some -> listPolled(fresh().first(runs.size(), some)))
                                        .toList()));
    }

    private static List<PolledState> listPolled(List<EndState> runs) {
        return runs.stream().map(EndState::polled).toList();
    }
}
