package io.operatorlib.crashtest.internal.report;

import io.operatorlib.crashtest.internal.run.Activity;
import io.operatorlib.crashtest.internal.run.ResourceStatus;
import io.operatorlib.crashtest.internal.run.RunResult;
import io.operatorlib.crashtest.internal.run.Secrets;
import io.operatorlib.crashtest.internal.run.Symptom;
import io.operatorlib.crashtest.internal.scenario.KnownFinding;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.crashtest.internal.search.Finding;
import io.operatorlib.crashtest.internal.search.Results;
import io.operatorlib.crashtest.internal.search.Trial;
import io.operatorlib.crashtest.internal.search.Trial.Verdict;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text report, and the sentences that all formats share.
 *
 * @param replayCommand gives the command that replays a trial
 */
public record Report(Scenario scenario, Results results, Function<Trial, String> replayCommand) {
    /** Lists on the terminal end after this many items. The HTML report has all. */
    private static final int LISTED = 5;

    public String text() {
        var out = new StringBuilder();
        int number = 0;
        for (Finding finding : results.findings()) {
            out.append(++number).append(". ").append(describe(finding.trials().get(0), finding.evidence()));
            out.append(listOtherTrials(finding)).append('\n');
        }
        out.append(summary()).append('\n');
        for (Verdict verdict : List.of(
                Verdict.ERROR, Verdict.UNCONFIRMED, Verdict.KNOWN, Verdict.RECOVERED_LATE, Verdict.NOT_REACHED)) {
            out.append(list(
                    "  " + verdict + ": ",
                    results.with(verdict).stream()
                            .map(trial -> trial.name() + (trial.detail().isEmpty() ? "" : " (" + trial.detail() + ")"))
                            .toList()));
        }
        out.append(list("Known, but not seen: ", unseen()));
        coverage().forEach(line -> out.append(line).append('\n'));
        List<String> statuses = statuses(); // the last ones matter most
        statuses.stream()
                .skip(Math.max(0, statuses.size() - LISTED))
                .forEach(status -> out.append("  ").append(status).append('\n'));
        List<String> notCompared = results.baseline().notCompared();
        if (!notCompared.isEmpty()) {
            out.append("Not compared by value, because fault-free runs differ:\n")
                    .append(list("  ", notCompared));
        }
        limits().forEach(limit -> out.append(limit).append('\n'));
        return Escape.terminal(out.toString());
    }

    /** Trials with one cause can have different symptoms. */
    private static String listOtherTrials(Finding finding) {
        String shown = firstSymptom(finding.trials().get(0));
        Map<Boolean, List<Trial>> others = finding.trials().stream()
                .skip(1)
                .collect(Collectors.partitioningBy(trial -> firstSymptom(trial).equals(shown)));
        return list(
                        "   same for: ",
                        others.getOrDefault(true, List.of()).stream()
                                .map(Trial::name)
                                .toList())
                + list(
                        "   same cause, another symptom: ",
                        others.getOrDefault(false, List.of()).stream()
                                .map(trial -> trial.name() + " (" + firstSymptom(trial) + ")")
                                .toList());
    }

    private static String firstSymptom(Trial trial) {
        return trial.symptoms().get(0).text();
    }

    /** The counts and the warnings, for a test that has passed. */
    public String brief() {
        return Stream.concat(
                        Stream.of(summary()),
                        text().lines()
                                .filter(line -> line.startsWith("Warning: ")
                                        || line.startsWith("Not checked: the user actions")
                                        || line.startsWith("Known, but not seen: ")))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    public String describe(Trial trial, Trial.Evidence evidence) {
        return evidence.headline() + "\n   cause:    " + trial.cause() + "\n   replay:   " + replay(trial) + "\n"
                + list(
                        "   hint:     ",
                        trial.faults().stream()
                                .map(fault -> fault.kind().hint())
                                .distinct()
                                .toList()) + "   seen:     " + trial.detail() + "\n"
                + list("   omitted:  ", results.baseline().omittedIn(evidence.run()))
                + list(
                        "   also:     ",
                        evidence.symptoms().stream().skip(1).map(Symptom::text).toList());
    }

    String obstacle() {
        return describeObstacle(results.obstacle());
    }

    static String describeObstacle(String obstacle) {
        return obstacle.isEmpty() ? "" : "The test is incomplete: " + obstacle + "\n";
    }

    /** The new findings, as entries for the file of known findings. */
    String entries(Secrets secrets) {
        return Stream.concat(
                        results.findings().stream()
                                .map(each -> each.asKnown(each.evidence().headline())),
                        results.suspicions().stream()
                                .map(each -> each.asKnown(
                                        "unconfirmed: " + each.evidence().headline())))
                .map(entry -> new KnownFinding(
                        secrets.conceal(entry.reason()),
                        entry.faults(),
                        entry.symptoms().stream().map(secrets::toPattern).toList()))
                .map(KnownFinding::toYaml)
                .collect(Collectors.joining());
    }

    /** The known findings that may have been fixed. */
    List<String> unseen() {
        return scenario.known().stream()
                .filter(_ -> results.complete() && !results.replay())
                .filter(entry -> results.trials().stream()
                        .noneMatch(trial -> trial.symptoms().stream()
                                .anyMatch(symptom -> entry.covers(trial.faults(), symptom.key()))))
                .map(KnownFinding::reason)
                .toList();
    }

    String replay(Trial trial) {
        return replayCommand.apply(trial);
    }

    String summary() {
        int wrong = results.findings().size();
        int trials = results.trials().size();
        String counts = Stream.of(Verdict.values())
                .filter(verdict -> results.count(verdict) > 0)
                .map(verdict -> results.count(verdict) + " " + verdict)
                .collect(Collectors.joining(", "));
        if (trials == 0 && !results.complete()) {
            return "The operator was not tested.";
        }
        return (results.interrupted() ? "Interrupted. " : results.complete() ? "" : "Incomplete. ")
                + (wrong == 0 ? "No" : wrong)
                + (results.count(Verdict.KNOWN) > 0 ? " new" : "")
                + (wrong > 1 ? " wrong states in " : " wrong state in ") + trials + (trials == 1 ? " trial" : " trials")
                + (counts.isEmpty() ? "" : " (" + counts + ")") + ", "
                + results.took().toSeconds() + " s.";
    }

    /** These sentences let the user notice an operator that has done only a part of its work. */
    List<String> coverage() {
        List<Activity> runs =
                results.baseline().runs().stream().map(RunResult::activity).toList();
        var lines = new LinkedHashSet<String>();
        runs.forEach(run ->
                run.unsupported().forEach(request -> lines.add("Not supported by the test cluster: " + request)));
        runs.forEach(
                run -> run.refused().forEach(request -> lines.add("Always refused, even without faults: " + request)));
        List<Trial> absorbed = results.trials().stream().filter(Trial::absorbed).toList();
        if (!absorbed.isEmpty()) {
            lines.add(
                    "Warning: the client library may have absorbed " + absorbed.size() + " of the faults, such as "
                            + absorbed.get(0).name()
                            + ": the next request repeated the failed one. Turn its retries off to test the operator's own error handling.");
        }
        lines.add("Without faults, the operator wrote: " + listWritten(runs) + ".");
        return List.copyOf(lines);
    }

    static String listWritten(List<Activity> runs) {
        String written = runs.stream()
                .flatMap(run -> run.writes().stream())
                .map(Write::resource)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return written.isEmpty() ? "nothing" : written;
    }

    List<String> statuses() {
        return ResourceStatus.of(scenario, results.baseline().shown()).stream()
                .map(ResourceStatus::toString)
                .toList();
    }

    List<String> limits() {
        return Stream.concat(Unchecked.inSearch(scenario, results).stream(), Unchecked.inScenario(scenario).stream())
                .toList();
    }

    private static String list(String label, List<String> items) {
        return items.stream().limit(LISTED).map(item -> label + item + "\n").collect(Collectors.joining())
                + (items.size() > LISTED ? label + (items.size() - LISTED) + " more in report.html\n" : "");
    }
}
