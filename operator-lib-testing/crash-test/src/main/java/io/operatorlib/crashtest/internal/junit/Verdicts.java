package io.operatorlib.crashtest.internal.junit;

import io.operatorlib.crashtest.internal.report.Escape;
import io.operatorlib.crashtest.internal.report.Report;
import io.operatorlib.crashtest.internal.run.Activity;
import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.scenario.ScenarioBuilder;
import io.operatorlib.crashtest.internal.search.Results;
import io.operatorlib.crashtest.internal.search.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/**
 * The results of a search as JUnit tests.
 *
 * @param details the line that names the HTML report
 */
record Verdicts(Report report, Secrets secrets, String details) {
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--(api-server real|[a-z]+)(?![\\w=-])");

    /** A failure shows so many events around the last fault or restart. The HTML report has all. */
    private static final int EVENTS = 15;

    List<DynamicTest> tests() {
        var tests = new ArrayList<DynamicTest>();
        tests.add(test("the operator works without faults, and enough was tested", obstacle(), ""));
        for (Trial trial : report.results().trials()) {
            boolean skipped = trial.verdict() == Trial.Verdict.KNOWN || trial.verdict() == Trial.Verdict.NOT_REACHED;
            tests.add(test(
                    trial.name(),
                    failure(trial),
                    skipped ? (trial.verdict() + ": " + trial.name() + " " + trial.detail()).strip() : ""));
        }
        return tests;
    }

    private DynamicTest test(String name, String failure, String whySkipped) {
        return DynamicTest.dynamicTest(name, () -> {
            failUnlessEmpty(failure);
            if (!whySkipped.isEmpty()) {
                throw new TestAbortedException(secrets.conceal(whySkipped));
            }
        });
    }

    void requireNoFailure() {
        failUnlessEmpty(failures());
    }

    private String failures() {
        return report.results().trials().stream().map(this::failure).collect(Collectors.joining()) + obstacle();
    }

    private void failUnlessEmpty(String failure) {
        if (!failure.isEmpty()) {
            throw new AssertionError(forJava(secrets.conceal(failure)) + details);
        }
    }

    String summary() {
        return (failures().isEmpty() ? report.brief() : obstacle() + report.text()) + details;
    }

    private String obstacle() {
        Results results = report.results();
        String why = results.interrupted() ? "it was interrupted" : results.obstacle();
        if (why.isEmpty()
                && report.scenario().faults().isEmpty()
                && report.scenario().repeat() == 0
                && !results.replay()) {
            why = "no trial was run; choose faults with --faults, or runs without them with --repeat";
        }
        return why.isEmpty() ? "" : "The test is incomplete: " + why + "\n";
    }

    /** Begins with the trial's name, because Maven shows only the number of a dynamic test. */
    private String failure(Trial trial) {
        Trial.Evidence evidence = trial.evidence();
        String text = evidence == null ? trial.detail() + "\n" : report.describe(trial, evidence) + events(evidence);
        return switch (trial.verdict()) {
            case PASSED, RECOVERED_LATE, KNOWN, NOT_REACHED -> "";
            case FAILED, UNCONFIRMED -> trial.name() + ": " + text;

            case ERROR -> trial.name() + " could not be judged: " + text;
        };
    }

    private static String events(Trial.Evidence evidence) {
        List<Activity.Event> timeline = evidence.run().activity().timeline();
        int before = IntStream.range(0, timeline.size())
                .filter(at -> timeline.get(at).text().matches("FAULT .*|the operator starts"))
                .max()
                .orElse(0);
        return timeline.stream()
                .skip(Math.max(0, before - EVENTS / 3))
                .limit(EVENTS)
                .map(event -> "   " + event + "\n")
                .collect(Collectors.joining());
    }

    /** Replaces the command's options in a message with the calls that a test has for them. */
    static String forJava(String message) {
        return OPTION.matcher(Escape.terminal(message)).replaceAll(option -> switch (option.group(1)) {
            case "crd", "setup" -> "setup(...)";
            case "install" -> "install(...)";
            case "wait" -> "waitFor";
            case "api-server real" -> "set(\"apiServer\", \"real\")";
            default -> ScenarioBuilder.isOption(option.group(1)) ? "set(\"$1\", ...)" : "$0";
        });
    }
}
