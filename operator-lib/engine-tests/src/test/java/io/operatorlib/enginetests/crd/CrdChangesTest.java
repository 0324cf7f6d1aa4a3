package io.operatorlib.enginetests.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.crd.CrdChange;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is said of each change of a definition, and what the change does to an object of the old shape. */
class CrdChangesTest {
    static List<CrdTrial> trials() {
        return Stream.concat(FieldChanges.all().stream(), WholeChanges.all().stream())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("trials")
    void eachChangeIsNamedAndClassed(CrdTrial trial) {
        var before = Trials.named(trial.before(), "K");
        before.add("status", Json.parse("{\"storedVersions\":[\"v1\"]}"));
        var report = CrdCompatibility.between(
                before.toString(), Trials.named(trial.after(), "K").toString());

        assertThat(report.changes()).anySatisfy(change -> {
            assertThat(change.toString()).startsWith(trial.says());
            assertThat(change.impact()).isEqualTo(trial.impact());
        });
        assertThat(report.changes().stream().map(CrdChange::impact).max(Impact::compareTo))
                .as(report.toString())
                .contains(trial.impact());
    }

    @ParameterizedTest
    @MethodSource("trials")
    void whatDoesNotDifferHasNoChanges(CrdTrial trial) {
        var same = Trials.named(trial.before(), "K").toString();
        assertThat(CrdCompatibility.between(same, same).unchanged()).isTrue();
    }

    @Test
    void theTrialsCoverMoreThanAHundredChanges() {
        assertThat(trials()).hasSizeGreaterThan(100);
    }

    @Test
    void onTheDoubleNoChangeThatIsCalledSafeBreaksAnObject() {
        try (var sim = Sim.seeded(1)) {
            judge("double", ApiServer.create(sim.scheduler()).as(Caller.ADMIN), sim.scheduler());
        }
    }

    static void judge(String server, KubeApi api, Scheduler scheduler) {
        long began = scheduler.nanoTime();
        var runs = new ArrayList<CrdTrialRun>();
        List<CrdTrial> trials = trials();
        for (int i = 0; i < trials.size(); i++) {
            runs.add(new CrdTrialRun(trials.get(i), "K" + i, api, scheduler));
        }
        // each step for all of them: a server needs a moment for each definition, and takes them side by side
        runs.forEach(CrdTrialRun::define);
        runs.forEach(CrdTrialRun::store);
        runs.forEach(CrdTrialRun::change);
        var wrong = new ArrayList<String>();
        int withProblems = 0;
        for (int i = 0; i < trials.size(); i++) {
            CrdTrial trial = trials.get(i);
            List<String> problems = runs.get(i).problems();
            withProblems += problems.isEmpty() ? 0 : 1;
            if (trial.impact() != Impact.BREAKING && !problems.isEmpty()) {
                wrong.add(trial.impact() + " " + trial + " causes problems: " + problems);
            } else if (trial.shown() && problems.isEmpty()) {
                wrong.add("BREAKING " + trial + " causes no problem");
            }
        }
        System.out.printf(
                "changes of definitions on the %s: %d changes, %d of them with problems, in %.1f s%n",
                server, trials.size(), withProblems, (scheduler.nanoTime() - began) / 1e9);
        assertThat(wrong).isEmpty();
    }
}
