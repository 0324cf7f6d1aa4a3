package io.operatorlib.crashtest.internal.report;

import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.search.Finding;
import io.operatorlib.crashtest.internal.search.Results;
import io.operatorlib.crashtest.internal.search.Trial;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;

/** JUnit XML with one test case for each trial. Failures with the same cause share a class name. */
record JUnitReport(Secrets secrets) {
    String render(Report report) {
        Results results = report.results();
        int unfinished = results.interrupted() || !results.obstacle().isEmpty() ? 1 : 0;
        var out = new StringBuilder(open(
                results.trials().size() + unfinished,
                results.count(Trial.Verdict.FAILED),
                results.count(Trial.Verdict.ERROR) + unfinished,
                results.count(Trial.Verdict.NOT_REACHED)
                        + results.count(Trial.Verdict.UNCONFIRMED)
                        + results.count(Trial.Verdict.KNOWN),
                results.took()));
        int number = 0;
        for (Finding finding : results.findings()) {
            number++;
            for (Trial trial : finding.trials()) {
                Trial.Evidence evidence = Objects.requireNonNull(trial.evidence());
                out.append(testCase(
                        "crash-test.wrong-state-" + number,
                        trial.name(),
                        trial.took(),
                        element("failure", evidence.headline(), report.describe(trial, evidence))));
            }
        }
        for (Trial trial : results.trials()) {
            if (trial.verdict() != Trial.Verdict.FAILED) {
                out.append(testCase("crash-test", trial.name(), trial.took(), remark(trial)));
            }
        }
        if (unfinished > 0) {
            out.append(testCase(
                    "crash-test",
                    "remaining trials",
                    Duration.ZERO,
                    element("error", results.interrupted() ? "interrupted" : "not tested", results.obstacle())));
        }
        return out.append(close(report.text())).toString();
    }

    static String open(long tests, long failures, long errors, long skipped, Duration took) {
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <testsuite name="crash-test" tests="%s" failures="%s" errors="%s" skipped="%s" time="%s">
                """.formatted(tests, failures, errors, skipped, took.toSeconds());
    }

    /** @param text the text report, which says what was not checked */
    String close(String text) {
        return "  <system-out>" + escape(text) + "</system-out>\n</testsuite>\n";
    }

    private String remark(Trial trial) {
        return switch (trial.verdict()) {
            case ERROR -> element("error", "the run could not be carried out", trial.detail());
            case NOT_REACHED, UNCONFIRMED, KNOWN ->
                element("skipped", trial.verdict().toString(), trial.detail());
            case PASSED, RECOVERED_LATE, FAILED -> "";
        };
    }

    String testCase(String group, String name, Duration took, String content) {
        return "  <testcase classname=\"%s\" name=\"%s\" time=\"%s\">%s</testcase>\n"
                .formatted(group, escape(name), BigDecimal.valueOf(took.toMillis(), 3), content);
    }

    String element(String tag, String message, String text) {
        return "<%s message=\"%s\">%s</%s>".formatted(tag, escape(message), escape(text), tag);
    }

    private String escape(String text) {
        return Escape.markup(secrets.conceal(text));
    }
}
