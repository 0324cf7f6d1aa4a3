package io.operatorlib.testing.chaos;

import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.chaos.FaultFreeRuns.Timing;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.state.Field;
import io.operatorlib.testing.internal.state.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One check of one scenario: which runs without faults its runs are compared with. Safe for use by several threads. */
final class Check<W> {
    /** The differences in one message: more of them rarely have another cause. */
    private static final int SHOWN = 5;

    private static final String EXCLUDE =
            "if a difference is intended, exclude it with ChaosScenario.ignoreField or ignoreObjects";

    private final String name;
    private final ChaosScenario<W> scenario;
    private final List<FaultFreeRuns<W>> edited;
    private final List<FaultFreeRuns<W>> fresh;
    private final FaultFreeRuns<W> settled;
    private final boolean onlyOutdated;

    /**
     * @param name selects this check in a replay
     * @param timings a run must agree with one of the timings in which the operator sees the edits, and also with {@link
     *     Timing#BEFORE_START} if that is listed
     */
    Check(String name, ChaosScenario<W> scenario, List<Timing> timings) {
        this(name, scenario, timings, /* onlyOutdated= */ false);
    }

    /** @param onlyOutdated whether a field may differ from a fresh start, unless it still has the value from before the edits */
    Check(String name, ChaosScenario<W> scenario, List<Timing> timings, boolean onlyOutdated) {
        this.onlyOutdated = onlyOutdated;
        this.name = name;
        this.scenario = scenario;
        this.settled = FaultFreeRuns.of(scenario, Timing.SETTLED);
        this.edited = timings.stream()
                .filter(timing -> timing != Timing.BEFORE_START)
                .map(timing -> timing == Timing.SETTLED ? settled : FaultFreeRuns.of(scenario, timing))
                .toList();
        this.fresh = timings.contains(Timing.BEFORE_START)
                ? List.of(FaultFreeRuns.of(scenario, Timing.BEFORE_START))
                : List.of();
        if (!fresh.isEmpty() && scenario.setup().isEmpty()) {
            throw new IllegalArgumentException("scenario \"" + scenario + "\" cannot be compared with a fresh start:"
                    + " create its resources with given or setup, not in the fixture");
        }
    }

    String name() {
        return name;
    }

    ChaosScenario<W> scenario() {
        return scenario;
    }

    /** Requires the final state of runs without faults, and no more creations; if {@code exact}, no fewer either. */
    void requireAsWithoutFaults(EndState end, List<String> edits, boolean exact) {
        require(
                Invariants.SAME_STATE,
                "the final state differs from runs without faults",
                differences(edited, edits, end::differences));
        require(
                Invariants.SAME_CREATIONS,
                (exact ? "another number of objects was" : "more objects were")
                        + " created than in runs without faults",
                differences(edited, edits, exact ? end::createdOtherwise : end::createdTooMany));
        if (!edited.isEmpty()) {
            requireSameHistory(end, edits);
            if (scenario.whyWithout(CheckName.FRESH_STARTS).isEmpty()
                    && !end.polled().equals(edited.get(0).first(edits).polled())) {
                requireCurrentExternalState(end, edits);
            }
        }
    }

    private void requireCurrentExternalState(EndState end, List<String> edits) {
        scenario.wholeLife()
                .ifPresent(life -> require(
                        Invariants.SAME_AS_FRESH,
                        "an edit has not reached the external system, as a fresh start with the final spec shows",
                        life.findOutdated(end.polled(), edits)));
    }

    /** Whether a state passes {@link #requireAsWithoutFaults}. */
    boolean isAsWithoutFaults(EndState now, List<String> edits) {
        try {
            requireAsWithoutFaults(now, edits, false);
            return true;
        } catch (SimulationFailure _) {
            return false;
        }
    }

    /**
     * Requires the passwords and restarts of runs without faults. Only settled runs show what each edit causes. They cost time,
     * so they are made only if this run differs from one that is known already.
     */
    private void requireSameHistory(EndState end, List<String> edits) {
        EndState known = edited.get(0).first(edits);
        if (end.passwords().mayMismatch(known.passwords())) {
            require(
                    Invariants.SAME_PASSWORDS,
                    "two copies of a random value differ",
                    edited.get(0).differences(edits, 2, runs -> end.passwords().findMismatched(passwords(runs))));
        }
        if (!end.passwords().changedUnlike(known.passwords()).isEmpty()) {
            require(
                    Invariants.SAME_PASSWORDS,
                    "a random value was replaced",
                    settled.differences(edits, 2, runs -> end.passwords().findChanged(passwords(runs))));
        }
        if (!end.pods().staleUnlike(known.pods()).isEmpty()) {
            require(
                    Invariants.SAME_RESTARTS,
                    "a restart was lost",
                    settled.differences(
                            edits,
                            runs -> end.pods()
                                    .findLostRestarts(
                                            runs.stream().map(EndState::pods).toList())));
        }
    }

    private static List<Passwords> passwords(List<EndState> runs) {
        return runs.stream().map(EndState::passwords).toList();
    }

    /** The names of a schedule's destructive steps. */
    List<String> destructiveSteps(Schedule schedule) {
        var all = scenario.faultsAndEdits();
        return schedule.steps().stream()
                .map(Schedule.Step::name)
                .filter(step -> Objects.requireNonNull(all.get(step)).destroys())
                .toList();
    }

    /** Whether the final state of a schedule is compared with any other run. */
    boolean compares(Schedule schedule) {
        List<String> destructive = destructiveSteps(schedule);
        return destructive.isEmpty()
                || (!fresh.isEmpty() && scenario.editNames().containsAll(destructive));
    }

    /** What no run of a scenario checks, for its reports. */
    static List<String> notChecked(ChaosScenario<?> scenario) {
        var subjects = new ArrayList<>(scenario.exclusions().describe());
        if (scenario.hasPeriodicWork()) {
            subjects.add("repetitions of ignored effects");
        }
        subjects.add(
                scenario.expectations().isEmpty()
                        ? "whether the operator works, because the scenario has no expectation"
                        : "external systems, except by the scenario's assertions");
        subjects.add("times, random values outside Secrets, rotations of passwords, and pods that are not simulated");
        return subjects;
    }

    /** Requires the final state of a fresh start, if this check has one. */
    void requireAsFresh(EndState end, List<String> edits) {
        if (fresh.isEmpty()
                || scenario.wholeLife().filter(life -> life.declines(edits)).isPresent()) {
            return;
        }
        require(
                Invariants.SAME_AS_FRESH,
                "the final state differs from a fresh start with the final spec",
                differences(fresh, edits, runs -> compareWithFresh(end.withoutHistory(), runs)));
        requireCurrentExternalState(end, edits);
    }

    private List<String> compareWithFresh(EndState end, List<EndState> runs) {
        List<EndState> expected = runs.stream().map(EndState::withoutHistory).toList();
        return onlyOutdated
                ? end.findOutdatedFields(expected, fresh.get(0).first(List.of()))
                : end.differences(expected);
    }

    /** The selected fields that differ between two states of a run. The first state is the result of these edits. */
    List<String> findChanges(EndState then, EndState now, List<String> edits, Predicate<Field> selected) {
        return settled.differences(
                edits,
                0,
                runs -> now.findChangedFields(
                        Stream.concat(Stream.of(then), runs.stream()).toList(), selected));
    }

    /** The first difference of a run that did not finish; empty if none is known. */
    String firstDifference(EndState now, List<String> edits) {
        try {
            return differences(edited.isEmpty() ? fresh : edited, edits, now::differences).stream()
                    .findFirst()
                    .orElse("");
        } catch (RuntimeException | AssertionError _) {
            return ""; // the scenario fails without faults, too
        }
    }

    /** The differences from the last reference; none if the run agrees with any, which saves running those after it. */
    private List<String> differences(
            List<FaultFreeRuns<W>> references, List<String> edits, Function<List<EndState>, List<String>> comparison) {
        List<String> differences = List.of();
        for (var reference : references) {
            differences = reference.differences(edits, comparison);
            if (differences.isEmpty()) {
                break;
            }
        }
        return differences;
    }

    private static void require(String invariant, String summary, List<String> differences) {
        if (!differences.isEmpty()) {
            String shown =
                    String.join("\nalso: ", differences.stream().limit(SHOWN).toList());
            String more = differences.size() > SHOWN ? "\nand " + (differences.size() - SHOWN) + " more" : "";
            throw new SimulationFailure(invariant, summary + ": " + shown + more + "\n" + EXCLUDE, null);
        }
    }
}
