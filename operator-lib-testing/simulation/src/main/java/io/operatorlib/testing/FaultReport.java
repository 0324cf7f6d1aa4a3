package io.operatorlib.testing;

import io.operatorlib.testing.internal.ThreadLines;
import io.operatorlib.testing.internal.injection.InjectionResults;
import io.operatorlib.testing.internal.injection.InjectionRuns;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a scenario that was run once for each point at which a fault could be injected.
 *
 * <p>Call {@link #orThrow} or {@link #failures}. A {@code ChaosTest} that calls neither fails if a run has failed.
 */
public final class FaultReport {
    final InjectionResults results;
    volatile List<String> notChecked = List.of("whatever the scenario does not assert");

    /** Whether the test has asked for the failures. */
    volatile boolean read;

    FaultReport(InjectionResults results) {
        this.results = results;
    }

    /** The scenario's name. */
    public String scenario() {
        return results.scenario();
    }

    /** The seed of all runs. */
    public long seed() {
        return results.seed();
    }

    /** The kind of the {@link #moments}: {@code effects} or {@code events}. */
    public String what() {
        return results.what();
    }

    /** The effects or watch events of the run without faults at which faults could be injected, in order. */
    public List<String> moments() {
        return results.moments();
    }

    /** The number of different faults that can be injected at each moment. */
    public int ways() {
        return results.ways();
    }

    /** The number of runs for which a fault was planned. With pairs of faults, without those that end before the second. */
    public int runs() {
        return results.runs();
    }

    /** The number of runs in which the planned fault was injected. Every other run is among the {@link #failures}. */
    public int injected() {
        return runs()
                - (int) results.failures().stream()
                        .filter(failure -> failure.message().equals(InjectionRuns.NOT_INJECTED))
                        .count();
    }

    /** The runs that failed, in the order of their injection points. */
    public List<Failure> failures() {
        read = true;
        return results.failures();
    }

    /** The steps of all runs: how often a simulated thread ran. */
    public long steps() {
        return results.steps();
    }

    /** The simulated time of all runs together. */
    public Duration virtualTime() {
        return results.virtualTime();
    }

    /** The time that all runs took together. */
    public Duration realTime() {
        return results.realTime();
    }

    /** A summary in one line: how many effects or events, runs, failures, injected faults and seconds, and what was not checked. */
    public String line() {
        return String.format(
                "%-34s seed %-4d %4d %s × %d = %5d runs%s, %d failures, %d faults injected, %6.1f s (%,d steps, %.1f simulated hours); not checked: %s",
                scenario(),
                seed(),
                moments().size(),
                what(),
                ways(),
                runs(),
                runs() == ways() * moments().size() ? "" : " (a sample)",
                results.failures().size(),
                injected(),
                realTime().toNanos() / 1e9,
                steps(),
                virtualTime().toSeconds() / 3600.0,
                String.join("; ", notChecked));
    }

    /** The summaries of several scenarios with the same kind of fault, and their sum in the last line. */
    public static String summary(List<? extends FaultReport> reports) {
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
                        .mapToInt(report -> report.results.failures().size())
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
    public FaultReport orThrow() {
        if (failures().isEmpty()) {
            return this;
        }
        String extent = results.endsAtFailure()
                ? "a run with one fault, which ended the check"
                : failures().size() + " of " + runs() + " runs with one fault each";
        var message = new StringBuilder("scenario \"" + scenario() + "\" failed in " + extent + " ("
                + moments().size() + " " + what() + ", seed " + seed() + ")");
        for (var failure : failures()
                .subList(0, Math.min(InjectionRuns.DESCRIBED, failures().size()))) {
            var run = scenario() + "/" + seed() + "/" + failure.point();
            message.append("\n\n" + failure.point().description() + " (" + failure.moment() + "):\n  ")
                    .append("replay: " + InjectionRuns.replayCommand(run) + "\n  ")
                    .append(failure.message());
        }
        throw new SimulationFailure(ThreadLines.moveToEnd(message.toString()));
    }

    @Override
    public String toString() {
        return line();
    }

    /**
     * A run that failed.
     *
     * @param point where the fault was injected
     * @param moment the effect or the watch event at which it was injected
     * @param message what was wrong, with the writes and external effects around the fault
     */
    public record Failure(InjectionPoint point, String moment, String message) {}
}
