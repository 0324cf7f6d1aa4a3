package io.operatorlib.crashtest.internal.report;

import io.operatorlib.crashtest.internal.scenario.Fault;
import io.operatorlib.crashtest.internal.scenario.FaultKind;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.crashtest.internal.search.Results;
import io.operatorlib.crashtest.internal.search.Trial;
import io.operatorlib.crashtest.internal.search.Trial.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;

/** The sentences in which a report says what its test did not check. */
final class Unchecked {
    private Unchecked() {}

    /** What a search for faults has left out. It follows from the trials that ran, not from those that were planned. */
    static List<String> inSearch(Scenario scenario, Results results) {
        var gaps = new ArrayList<String>();
        List<List<Fault>> injected = results.trials().stream()
                .filter(trial -> trial.verdict() != Verdict.NOT_REACHED && trial.verdict() != Verdict.ERROR)
                .map(Trial::faults)
                .toList();
        var untried = EnumSet.allOf(FaultKind.class);
        injected.forEach(faults -> faults.forEach(fault -> untried.remove(fault.kind())));
        if (results.replay()) {
            gaps.add("other faults than those of this replay");
        } else if (!untried.isEmpty()) {
            List<FaultKind> actions =
                    untried.stream().filter(FaultKind::isUserAction).toList();
            actions.forEach(untried::remove);
            if (!untried.isEmpty()) {
                gaps.add("the faults " + join(untried));
            }
            if (!actions.isEmpty()) {
                gaps.add(
                        scenario.faults().stream().anyMatch(FaultKind::isUserAction)
                                ? "the user actions " + join(actions)
                                : "what users do, such as reverting an edit; userActions adds that");
            }
        }
        if (injected.stream().allMatch(faults -> faults.size() < 2)) {
            gaps.add("pairs of faults");
        }
        if (results.count(Verdict.NOT_REACHED) > 0) {
            gaps.add("the faults whose write was not reached");
        }
        if (results.count(Verdict.UNCONFIRMED) > 0) {
            gaps.add("whether the unconfirmed trials are races");
        }
        if (results.count(Verdict.KNOWN) > 0) {
            gaps.add("what follows a known finding in its trial");
        }
        gaps.add("states in the middle of a step, extra restarts of pods, and restarts in the step that creates a pod");
        gaps.add(
                "Events, Leases, endpoints, PersistentVolumes, CRDs, and the content of what built-in controllers create");
        return gaps.stream().map(gap -> "Not checked: " + gap + ".").toList();
    }

    /** What no run of a scenario covers. */
    static List<String> inScenario(Scenario scenario) {
        var limits = new ArrayList<>(scenario.launch().notes());
        if (!scenario.ignored().isEmpty()) {
            limits.add("Not checked, because it is ignored: " + join(scenario.ignored()) + ".");
        }
        Collections.addAll(
                limits,
                "Not checked: effects outside the Kubernetes API, such as cloud resources, DNS records, databases and files"
                        + (scenario.steps().stream()
                                        .allMatch(step -> step.checks().isEmpty())
                                ? "."
                                : ", except by the test's own checks."),
                (scenario.containers().programs().isEmpty()
                                ? "Containers were simulated. "
                                : "Containers were simulated, except "
                                        + scenario.containers().programs().keySet() + ". ")
                        + (scenario.assets() == null
                                ? "The API server was the built-in one; --api-server real uses kube-apiserver."
                                : "The API server was kube-apiserver."));
        return limits;
    }

    private static String join(Collection<?> items) {
        return items.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
