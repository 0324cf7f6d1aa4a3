package io.operatorlib.testing.chaos;

import java.util.List;

/**
 * The result of a check that has passed.
 *
 * @param limits what this check has left out, without {@linkplain Check#notChecked what all checks leave out}
 */
record CheckResult(ChaosReport report, List<String> limits) {
    /** The result for the log. */
    String summarize() {
        return report.seeds()
                + (report.seeds() == 1 ? " run" : " runs")
                + (limits.isEmpty() ? "" : "; not checked: " + String.join("; ", limits));
    }
}
