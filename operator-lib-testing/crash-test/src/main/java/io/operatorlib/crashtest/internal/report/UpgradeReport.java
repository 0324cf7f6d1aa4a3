package io.operatorlib.crashtest.internal.report;

import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.upgrade.Upgrade;
import io.operatorlib.crashtest.internal.upgrade.UpgradeResults;
import io.operatorlib.internal.json.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The reports of an upgrade test. */
public record UpgradeReport(Upgrade upgrade, UpgradeResults results) {
    private static final String TEST_CLASS = "crash-test.upgrade";

    public String text() {
        var lines = new ArrayList<String>();
        results.failures().forEach(failure -> lines.add((lines.size() + 1) + ". " + failure.text()));
        if (results.run().disruptions().stream()
                .anyMatch(one -> results.failures().stream()
                        .anyMatch(failure -> failure.key().equals(one.key())))) {
            lines.add("If a change is intended, add its text before the parenthesis to upgrade.expect, in quotes.\n");
        }
        lines.add(summary());
        results.accepted().forEach(text -> lines.add("  expected: " + text));
        lines.add("Before the upgrade, the cluster had: "
                + results.run().compared().entrySet().stream()
                        .map(kind -> kind.getValue() + " " + kind.getKey())
                        .collect(Collectors.joining(", "))
                + ".");
        runs().forEach((release, run) -> {
            lines.add(release + " wrote: " + Report.listWritten(List.of(run.activity())) + ".");
            run.activity()
                    .unsupported()
                    .forEach(request -> lines.add("  not supported by the test cluster: " + request));
            run.activity().refused().forEach(request -> lines.add("  always refused: " + request));
        });
        if (!results.run().renamesChecked()) {
            lines.add(
                    "Not checked: renamed Secrets, because today's release could not play the scenario on a new cluster."
                            + " Run it without upgrade to see why.");
        }
        if (upgrade.sameManifests()) {
            lines.add("Not checked: changes of manifests, because upgrade.from has no install or setup of its own.");
        }
        lines.add(
                "Not checked: faults, a rollback, a graceful stop, both releases running at once, and timers longer than "
                        + Durations.format(upgrade.today().waits().patience()) + ".");
        lines.add("Not checked: other changes, such as those of ConfigMaps; the objects of the install manifests;"
                + " whether resources that no step edits stay valid and healthy.");
        lines.addAll(Unchecked.inScenario(upgrade.today()));
        return Escape.terminal(String.join("\n", lines) + "\n");
    }

    private String summary() {
        String verdict =
                !results.failures().isEmpty() ? "failed" : results.obstacle().isEmpty() ? "passed" : "is incomplete";
        return "The upgrade test " + verdict + ", " + results.run().took().toSeconds() + " s.";
    }

    private Map<String, RunResult> runs() {
        var runs = new LinkedHashMap<String, RunResult>();
        runs.put("The earlier release", results.run().earlier());
        Optional.ofNullable(results.run().today()).ifPresent(run -> runs.put("Today's release", run));
        return runs;
    }

    String html(HtmlReport html, String text) {
        var out = new StringBuilder(HtmlReport.HEAD)
                .append(html.tag("h1", "crash-test report"))
                .append(html.tag("pre", text));
        runs().forEach((release, run) -> out.append(html.tag("h2", release)).append(html.run(run)));
        return out.append("</body></html>\n").toString();
    }

    String junit(JUnitReport junit) {
        Duration took = results.run().took();
        var cases = new ArrayList<String>();
        for (UpgradeResults.Failure failure : results.failures()) {
            cases.add(junit.testCase(
                    TEST_CLASS,
                    failure.key(),
                    Duration.ZERO,
                    junit.element("failure", failure.text(), failure.text())));
        }
        int errors = results.obstacle().isEmpty() ? 0 : 1;
        cases.add(junit.testCase(
                TEST_CLASS,
                "today's release takes over",
                took,
                errors == 0 ? "" : junit.element("error", "not tested", results.obstacle())));
        return JUnitReport.open(cases.size(), results.failures().size(), errors, 0, took)
                + String.join("", cases)
                + junit.close(text());
    }
}
