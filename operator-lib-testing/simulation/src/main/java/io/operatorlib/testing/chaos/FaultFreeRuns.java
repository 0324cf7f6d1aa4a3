package io.operatorlib.testing.chaos;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The final states of runs without faults, in which a user makes edits one after the other.
 * There are several runs for each list of edits: whatever differs between them is random, and is not compared.
 */
final class FaultFreeRuns<W> {
    /** Two runs can agree by chance, for example on the order of two items. */
    private static final int RUNS = 3;

    private static final long FIRST_SEED = 1;

    /** When the user makes each edit. */
    enum Timing {
        /** As soon as the scenario's expectations are true. That is at once if they do not depend on the edit before. */
        CONVERGED,
        /** When the operator has also had time for the work that the expectations do not mention. */
        SETTLED,
        /** Before the operator sees the resources for the first time: a fresh start with the final spec. */
        BEFORE_START
    }

    private final ChaosScenario<W> scenario;
    private final Timing timing;
    private final Map<List<String>, Ends> ends = new ConcurrentHashMap<>();

    FaultFreeRuns(ChaosScenario<W> scenario, Timing timing) {
        this.scenario = scenario;
        this.timing = timing;
    }

    /** The runs that all checks of a scenario share, or else new ones. */
    static <W> FaultFreeRuns<W> of(ChaosScenario<W> scenario, Timing timing) {
        return scenario.wholeLife()
                .filter(life -> life.scenario().equals(scenario))
                .map(life -> life.faultFree(timing))
                .orElseGet(() -> new FaultFreeRuns<>(scenario, timing));
    }

    /** The final states after a list of edits: as many as were needed so far. */
    private final class Ends {
        private final List<String> edits;
        private final List<EndState> known = new ArrayList<>();

        Ends(List<String> edits) {
            this.edits = edits;
        }

        synchronized List<EndState> first(int count) {
            while (known.size() < count) {
                known.add(playEdits(FIRST_SEED + known.size(), edits));
            }
            return List.copyOf(known.subList(0, count));
        }
    }

    /**
     * Compares a run with the runs without faults after these edits. Safe for use by several threads.
     *
     * <p>More runs never add a difference: they only show that a value is random. So it compares with one run first, and
     * with more runs only while there are differences.
     *
     * @param comparison gives the differences from some final states
     * @return the differences from what is the same in all runs without faults
     * @throws AssertionError if a run fails although it has no faults
     */
    List<String> differences(List<String> edits, Function<List<EndState>, List<String>> comparison) {
        return differences(edits, 1, comparison);
    }

    /** Like {@link #differences(List, Function)}, for a comparison that needs at least that many runs. */
    List<String> differences(List<String> edits, int fewest, Function<List<EndState>, List<String>> comparison) {
        for (int runs = fewest; runs < RUNS; runs++) {
            if (comparison.apply(first(runs, edits)).isEmpty()) {
                return List.of();
            }
        }
        return comparison.apply(first(RUNS, edits));
    }

    /** The final state of the first run with these edits. */
    EndState first(List<String> edits) {
        return first(1, edits).get(0);
    }

    List<EndState> first(int count, List<String> edits) {
        return ends.computeIfAbsent(List.copyOf(edits), Ends::new).first(count);
    }

    private EndState playEdits(long seed, List<String> edits) {
        try (var run = new ScenarioRun<>(scenario);
                var sim = Sim.seeded(seed)) {
            try {
                return switch (timing) {
                    case CONVERGED -> run.playEdits(sim, edits);
                    case SETTLED -> run.playSettledEdits(sim, edits);
                    case BEFORE_START -> run.playFresh(sim, edits);
                };
            } catch (SimulationFailure e) {
                // else the report would have only the errors of the run that is compared with this one
                var lines = SimInternals.journal(sim).errors().addTo(String.valueOf(e.getMessage()));
                throw new SimulationFailure(e.invariant(), String.join("\n", lines), e.getCause());
            }
        } catch (AssertionError e) {
            throw new AssertionError(
                    "scenario \"" + scenario.name() + "\" fails without any fault, seed " + seed + ", edits " + edits
                            + (timing == Timing.BEFORE_START ? " made before the operator starts: " : ": ")
                            + e.getMessage(),
                    e);
        }
    }
}
