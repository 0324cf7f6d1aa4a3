package io.operatorlib.crashtest.internal.report;

import io.operatorlib.crashtest.internal.run.Activity;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.run.Symptom;
import io.operatorlib.crashtest.internal.search.Finding;
import io.operatorlib.crashtest.internal.search.Results;
import io.operatorlib.crashtest.internal.search.Trial;
import io.operatorlib.testing.internal.state.Difference;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One HTML page without scripts or other files. */
record HtmlReport(Secrets secrets) {
    static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8"/><title>crash-test report</title>
            <meta name="viewport" content="width=device-width, initial-scale=1"/>
            <style>
            :root { color-scheme: light dark }
            body { font: 15px/1.5 system-ui, sans-serif; max-width: 70rem; margin: 2rem auto; padding: 0 1rem }
            section { border-left: 4px solid #d33; padding-left: 1rem; margin: 2rem 0 }
            h2 { font-size: 1.15rem }
            pre { background: #8882; padding: .7rem; white-space: pre-wrap }
            h2, pre, td { overflow-wrap: anywhere }
            table { border-collapse: collapse; width: 100%; table-layout: fixed; margin: 1rem 0 }
            th, td { text-align: left; vertical-align: top; padding: .3rem .6rem; border-bottom: 1px solid #8884 }
            table:not(.timeline) th:first-child { width: 55% }
            .timeline td { font: 12px/1.4 monospace; white-space: pre-wrap; border: 0; padding: .1rem .6rem }
            .differs td:not(:empty) { background: #e903 }
            summary { cursor: pointer; font-weight: 600 }
            </style></head><body>
            """;

    String render(Report report) {
        Results results = report.results();
        var out = new StringBuilder(HEAD).append(tag("h1", "crash-test report")).append(tag("p", report.summary()));
        if (!report.obstacle().isEmpty()) {
            out.append(tag("pre", report.obstacle()));
        }
        int number = 0;
        for (Finding finding : results.findings()) {
            out.append(section(report, ++number + ". ", finding));
        }
        results.suspicions().forEach(finding -> out.append(section(report, "Unconfirmed: ", finding)));
        results.with(Trial.Verdict.ERROR).stream()
                .filter(trial -> trial.evidence() != null)
                .forEach(trial -> out.append(section(report, "Undecided: ", new Finding(List.of(trial)))));
        report.unseen().forEach(reason -> out.append(tag("p", "Known, but not seen: " + reason)));
        out.append(tag("h2", "A run without faults"));
        Stream.concat(report.coverage().stream(), report.statuses().stream())
                .forEach(line -> out.append(tag("p", line)));
        out.append(run(results.baseline().shown())).append(tag("h2", "Limits of this test"));
        report.limits().forEach(limit -> out.append(tag("p", limit)));
        List<String> notCompared = results.baseline().notCompared();
        if (!notCompared.isEmpty()) {
            out.append(
                    details("Not compared by value, because fault-free runs differ", String.join("\n", notCompared)));
        }
        out.append(tag("h2", "All trials"))
                .append(table(
                        List.of("Fault", "Result"),
                        results.trials().stream()
                                .map(trial -> List.of(
                                        trial.name(),
                                        trial.verdict() + (trial.detail().isEmpty() ? "" : ": " + trial.detail())))));
        return out.append("</body></html>\n").toString();
    }

    private String section(Report report, String label, Finding finding) {
        Trial.Evidence evidence = finding.evidence();
        Trial first = finding.trials().get(0);
        return "<section>" + tag("h2", label + evidence.headline())
                + tag(
                        "p",
                        "Cause: " + first.cause() + "."
                                + (first.verdict() == Trial.Verdict.FAILED ? " Seen " + first.detail() + "." : ""))
                + tag("pre", report.replay(first))
                + (first.faults().isEmpty()
                        ? ""
                        : timelines(
                                report.results().baseline().shown(),
                                evidence.run(),
                                first.faults().get(0).step()))
                + table(
                        List.of("What is wrong", "Expected", "Found"),
                        evidence.symptoms().stream().map(HtmlReport::cells))
                + run(evidence.run())
                + details(
                        "Faults with this cause: " + finding.trials().size(),
                        finding.trials().stream()
                                .map(trial -> trial.symptoms().get(0).text() + "\n  " + report.replay(trial))
                                .collect(Collectors.joining("\n")))
                + "</section>\n";
    }

    private static List<String> cells(Symptom symptom) {
        Difference difference = symptom.difference();
        return difference == null
                ? List.of(symptom.text(), "", "")
                : List.of(difference.field().toString(), value(difference.expected()), value(difference.actual()));
    }

    private String timelines(RunResult faultFree, RunResult failing, int firstStep) {
        var out = new StringBuilder("<table class=\"timeline\">")
                .append(row("th", List.of("Without faults", "With the fault")));
        for (int step = Math.min(firstStep, failing.lastStep()); step <= failing.lastStep(); step++) {
            for (Timelines.Row row : Timelines.align(faultFree.activity(), failing.activity(), step)) {
                out.append(row.faultFree().isEmpty() || row.failing().isEmpty() ? "<tr class=\"differs\">" : "<tr>")
                        .append(tag("td", row.faultFree()))
                        .append(tag("td", row.failing()))
                        .append("</tr>");
            }
        }
        return out.append("</table>\n").toString();
    }

    String run(RunResult run) {
        Activity activity = run.activity();
        return activity.unsupported().stream()
                        .map(request -> tag("p", "Not supported in this run: " + request))
                        .collect(Collectors.joining())
                + details(
                        "Writes",
                        activity.timeline().stream()
                                .map(Activity.Event::toString)
                                .collect(Collectors.joining("\n")))
                + details("Output of the operator", activity.log());
    }

    private static String value(String text) {
        return text.isEmpty() ? "absent" : text;
    }

    private String table(List<String> head, Stream<List<String>> rows) {
        return "<table>" + row("th", head) + rows.map(cells -> row("td", cells)).collect(Collectors.joining())
                + "</table>\n";
    }

    private String row(String tag, List<String> cells) {
        return cells.stream().map(cell -> tag(tag, cell)).collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    private String details(String title, String text) {
        return "<details>" + tag("summary", title) + tag("pre", text) + "</details>\n";
    }

    String tag(String name, String text) {
        return "<" + name + ">" + Escape.markup(secrets.conceal(text)) + "</" + name + ">\n";
    }
}
