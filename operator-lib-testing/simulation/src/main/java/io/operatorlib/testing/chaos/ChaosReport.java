package io.operatorlib.testing.chaos;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of a successful chaos test: how much was tested, and which combinations of faults and writes did not occur.
 *
 * @param scenario the scenario's name
 * @param seeds how many seeds were run
 * @param times how often each fault and each edit was planned, by its name
 * @param table fault coverage: how often each fault was injected, and how often the operator attempted which kind of write
 *     during which fault or edit. Its first line has the sums of planned and injected faults, and its last line says
 *     what was not checked
 * @param missing the combinations of a fault and a kind of write that are possible and did not occur
 * @param shortest the virtual time of the shortest run
 * @param simulated the virtual time of all runs together
 * @param realTime the time that all runs took
 */
public record ChaosReport(
        String scenario,
        int seeds,
        Map<String, Integer> times,
        String table,
        List<String> missing,
        Duration shortest,
        Duration simulated,
        Duration realTime) {
    private static final String NOT_CHECKED = "not checked: ";

    public ChaosReport {
        times = Map.copyOf(times);
        missing = List.copyOf(missing);
    }

    /** The last line of a table. */
    static String formatNotChecked(List<String> limits, ChaosScenario<?> scenario) {
        return "\n" + NOT_CHECKED + String.join("; ", Iterables.concat(limits, Check.notChecked(scenario)));
    }

    /** A summary in one line: seeds, simulated hours, seconds, planned and injected faults, and what was not checked. */
    public String line() {
        double seconds = Math.max(1, realTime.toMillis()) / 1e3;
        double hours = simulated.toSeconds() / 3600.0;

        return String.format(
                "%-34s %5d seeds, 0 failures, each at least %d simulated minutes; %.1f simulated hours in %.1f s"
                        + " (%.1f hours a second on %d cores); %s; %s%s",
                scenario,
                seeds,
                shortest.toMinutes(),
                hours,
                seconds,
                hours / seconds,
                Runtime.getRuntime().availableProcessors(),
                table.lines().findFirst().orElse(""),
                new TreeMap<>(times),
                table.lines()
                        .filter(row -> row.startsWith(NOT_CHECKED))
                        .map(row -> "; " + row)
                        .collect(Collectors.joining()));
    }
}
