package io.operatorlib.testing.chaos;

import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.GeneratedValues;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.MutedLogs;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run.
 *
 * @param failure empty if the run succeeded
 * @param journal the effects of a run that failed or was logged
 * @param simulated the virtual time that the run took
 * @param coverage which writes were attempted during which faults
 */
record RunResult(Optional<Failure> failure, Journal journal, Duration simulated, FaultCoverage coverage) {
    /**
     * Why a run failed.
     *
     * @param invariant what should have been true; the same for failures of the same kind
     * @param difference the first difference from runs without faults; empty if there is none
     * @param message what happened instead
     */
    record Failure(String invariant, String difference, String message) {
        static Failure of(Throwable e, String difference, String lastChange) {
            var cause = "";
            if (e instanceof SimulationFailure && e.getCause() instanceof AssertionError) {
                // a violated invariant: it is checked after each change
                cause = lastChange.isEmpty() ? "" : "\nlast change in the cluster: " + lastChange;
            } else if (e.getCause() != null) {
                cause = "\ncause: "
                        + e.getCause().toString().lines().findFirst().orElse("");
            }
            var message = (e instanceof AssertionError
                            ? String.valueOf(e.getMessage()).strip()
                            : e.toString())
                    + cause;
            return new Failure(invariant(e, message), difference, message);
        }

        Failure conceal(GeneratedValues values) {
            return new Failure(invariant, values.conceal(difference), values.conceal(message));
        }

        private static String invariant(Throwable e, String message) {
            if (e instanceof SimulationFailure failure) {
                return failure.invariant();
            }
            // the fixture's own assertion: its text before the details tells it from others
            return e instanceof AssertionError
                    ? message.lines().findFirst().orElse("").replaceFirst(": .*", "")
                    : Invariants.NO_UNCAUGHT_EXCEPTION;
        }
    }

    /**
     * Runs a scenario with a schedule, and checks all invariants.
     *
     * @param sink gets each line of the event log; null if nothing reads it
     */
    static <W> RunResult of(Check<W> check, long seed, Schedule schedule, @Nullable Consumer<String> sink) {
        try (var run = new ScenarioRun<>(check.scenario())) {
            return of(run, seed, sink, () -> run.difference(check), (sim, coverage) -> {
                run.compare(check, schedule, run.play(sim, schedule, coverage));
                run.deleteDuringFault(sim, schedule);
            });
        }
    }

    /**
     * Runs something in a new simulation, and catches its failure.
     *
     * @param difference the first difference from runs without faults, after a failure
     */
    static RunResult of(
            ScenarioRun<?> run,
            long seed,
            @Nullable Consumer<String> sink,
            Supplier<String> difference,
            BiConsumer<Sim, FaultCoverage> body) {
        return MutedLogs.during(() -> caught(run, seed, sink, difference, body));
    }

    private static RunResult caught(
            ScenarioRun<?> run,
            long seed,
            @Nullable Consumer<String> sink,
            Supplier<String> difference,
            BiConsumer<Sim, FaultCoverage> body) {
        Optional<Failure> failure = Optional.empty();
        var coverage = new FaultCoverage();
        var sim = sink == null ? Sim.seeded(seed) : Sim.logged(seed, sink);
        try {
            body.accept(sim, coverage);
        } catch (RuntimeException | Error e) {
            // finding the difference takes more runs, and only the logged run is reported
            failure = Optional.of(Failure.of(e, sink == null ? "" : difference.get(), run.lastChange()));
        }
        Journal journal = SimInternals.journal(sim);
        try {
            sim.close();
        } catch (AssertionError e) {
            failure = failure.or(() -> Optional.of(Failure.of(e, "", "")));
        }
        return new RunResult(
                failure.map(one -> one.conceal(journal.generated())),
                failure.isPresent() || sink != null ? journal : new Journal(),
                sim.elapsed(),
                coverage);
    }

    /** The invariant that was violated; empty if the run succeeded. */
    String violated() {
        return failure.map(Failure::invariant).orElse("");
    }
}
