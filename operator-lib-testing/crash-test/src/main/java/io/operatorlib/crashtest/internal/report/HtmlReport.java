package io.operatorlib.crashtest.internal.report;

import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.search.Results;
import io.operatorlib.crashtest.internal.search.Trial;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One HTML page without scripts or other files. */
final class HtmlReport {
    private static final String HEAD = """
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
            summary { cursor: pointer; font-weight: 600 }
            </style></head><body>
            """;

    private HtmlReport() {}

    static String render(Report report) {
        Results results = report.results();
        var out = new StringBuilder(HEAD).append(tag("h1", "crash-test report")).append(tag("p", report.summary()));
        int number = 0;
        for (Results.Finding finding : results.findings()) {
            out.append(section(report, ++number, finding));
        }
        for (Trial trial : results.trials()) {
            Trial.Evidence once = trial.evidence();
            if (once != null && trial.verdict() == Trial.Verdict.UNCONFIRMED) {
                out.append(tag("h2", "Unconfirmed: " + once.headline()))
                        .append(tag("pre", report.replay(trial)))
                        .append(run(once.run()));
            }
        }
        out.append(tag("h2", "A run without faults"))
                .append(tag("p", report.coverage()))
                .append(run(results.reference()));
        out.append(tag("h2", "Limits of this test"));
        report.limits().forEach(limit -> out.append(tag("p", limit)));
        if (!results.notCompared().isEmpty()) {
            out.append(
                    details("Not compared, because fault-free runs differ", String.join("\n", results.notCompared())));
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

    private static String section(Report report, int number, Results.Finding finding) {
        Trial.Evidence evidence = finding.evidence();
        Trial first = finding.trials().get(0);
        return "<section>" + tag("h2", number + ". " + evidence.headline())
                + tag("p", "Cause: " + first.cause() + ". Seen " + report.seen(evidence) + ".")
                + tag("pre", report.replay(first))
                + table(
                        List.of("Object and field", "Without faults", "With the fault"),
                        evidence.differences().stream()
                                .map(difference -> List.of(
                                        difference.field().toString(),
                                        value(difference.expected()),
                                        value(difference.actual()))))
                + tag("pre", String.join("\n", evidence.run().timeline()))
                + details("Output of the operator", evidence.run().log())
                + details(
                        "Faults that lead to this state: " + finding.trials().size(),
                        finding.trials().stream().map(report::replay).collect(Collectors.joining("\n")))
                + "</section>\n";
    }

    private static String run(RunResult run) {
        return details("Writes", String.join("\n", run.timeline())) + details("Output of the operator", run.log());
    }

    private static String value(String text) {
        return text.isEmpty() ? "absent" : text;
    }

    private static String table(List<String> head, Stream<List<String>> rows) {
        return "<table>" + row("th", head) + rows.map(cells -> row("td", cells)).collect(Collectors.joining())
                + "</table>\n";
    }

    private static String row(String tag, List<String> cells) {
        return cells.stream().map(cell -> tag(tag, cell)).collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    private static String details(String title, String text) {
        return "<details>" + tag("summary", title) + tag("pre", text) + "</details>\n";
    }

    private static String tag(String name, String text) {
        return "<" + name + ">" + Escape.markup(text) + "</" + name + ">\n";
    }
}
