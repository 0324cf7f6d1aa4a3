package io.operatorlib.testing;

import io.operatorlib.testing.internal.InjectionRuns;
import io.operatorlib.testing.internal.ThreadLines;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a scenario that was run once for each point at which a fault could be injected.
 *
 * <p>Call {@link #orThrow} or {@link #failures}. A {@code ChaosTest} that calls neither fails if a run has failed.
 *
 * @see CrashPoints
 * @see MissedEvents
 */
@SuppressWarnings("deprecation") // the data have the earlier name
public sealed interface FaultReport permits HarmTable {
    /** The scenario's name. */
    String scenario();

    /** The seed of all runs. */
    long seed();

    /** The kind of the {@link #moments}: {@code effects} or {@code events}. */
    String what();

    /** The effects or watch events of the run without faults at which faults could be injected, in order. */
    List<String> moments();

    /** The number of different faults that can be injected at each moment. */
    int ways();

    /** The number of runs for which a fault was planned. With pairs of faults, without those that end before the second. */
    int runs();

    /** The number of runs in which the planned fault was injected. Every other run is among the {@link #failures}. */
    default int injected() {
        return runs()
                - (int) SimInternals.Unstable.findings(this).stream()
                        .filter(failure -> failure.message().equals(InjectionRuns.NOT_INJECTED))
                        .count();
    }

    /** The runs that failed, in the order of their injection points. */
    List<? extends Failure> failures();

    /** The steps of all runs: how often a simulated thread ran. */
    long steps();

    /** The simulated time of all runs together. */
    Duration virtualTime();

    /** The time that all runs took together. */
    Duration realTime();

    /** A summary in one line: how many effects or events, runs, failures, injected faults and seconds, and what was not checked. */
    default String line() {
        return String.format(
                "%-34s seed %-4d %4d %s × %d = %5d runs%s, %d failures, %d faults injected, %6.1f s (%,d steps, %.1f simulated hours); not checked: %s",
                scenario(),
                seed(),
                moments().size(),
                what(),
                ways(),
                runs(),
                runs() == ways() * moments().size() ? "" : " (a sample)",
                SimInternals.Unstable.findings(this).size(),
                injected(),
                realTime().toNanos() / 1e9,
                steps(),
                virtualTime().toSeconds() / 3600.0,
                String.join("; ", SimInternals.Unstable.findings(this).notChecked()));
    }

    /** The summaries of several scenarios with the same kind of fault, and their sum in the last line. */
    static String summary(List<? extends FaultReport> reports) {
        if (reports.isEmpty()) {
            return "";
        }
        String all = String.format(
                "%-34s           %4d %s × %d = %5d runs, %d failures, %d faults injected, %6.1f s",
                "all scenarios",
                reports.stream().mapToInt(report -> report.moments().size()).sum(),
                reports.get(0).what(),
                reports.get(0).ways(),
                reports.stream().mapToInt(FaultReport::runs).sum(),
                reports.stream()
                        .mapToInt(
                                report -> SimInternals.Unstable.findings(report).size())
                        .sum(),
                reports.stream().mapToInt(FaultReport::injected).sum(),
                reports.stream()
                                .mapToLong(report -> report.realTime().toMillis())
                                .sum()
                        / 1e3);
        return reports.stream().map(report -> report.line() + "\n").collect(Collectors.joining()) + all;
    }

    /**
     * Throws if a run failed. The message describes the first failures, and has the command that replays each.
     *
     * @throws SimulationFailure if a run failed
     */
    default FaultReport orThrow() {
        if (failures().isEmpty()) {
            return this;
        }
        var message = new StringBuilder(
                "scenario \"" + scenario() + "\" failed in " + failures().size() + " of " + runs()
                        + " runs with one fault each (" + moments().size() + " " + what() + ", seed " + seed() + ")");
        for (var failure : failures()
                .subList(0, Math.min(InjectionRuns.DESCRIBED, failures().size()))) {
            var run = scenario() + "/" + seed() + "/" + failure.point();
            message.append("\n\n" + failure.point().description() + " (" + failure.moment() + "):\n  ")
                    .append("replay: " + InjectionRuns.replayCommand(run) + "\n  ")
                    .append(failure.message());
        }
        throw new SimulationFailure(ThreadLines.moveToEnd(message.toString()));
    }

    /** A run that failed. */
    sealed interface Failure permits HarmTable.Failure {
        /** Where the fault was injected. */
        InjectionPoint point();

        /** The effect or the watch event at which it was injected. */
        String moment();

        /** What was wrong, with the writes and external effects around the fault. */
        String message();
    }
}
