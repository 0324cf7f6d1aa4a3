package io.operatorlib.testing.internal.trials.external;

import io.operatorlib.testing.internal.SlowObjects;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** An external object that is being created is not usable, and a busy one refuses writes. The operator must wait for it. */
public final class BusyObjects {
    private static final Duration LOOK = Duration.ofSeconds(1);

    private static final String REPAIR =
            "let the value have the object's state, and use ExternalKind.comparedBy with Comparison.waitIf";

    private BusyObjects() {}

    /** One run, if a simulated kind is slow. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        return survey.dependencies().hasSlowObjects()
                ? List.of(new Trial("external objects take their time", stage -> play(stage, judge)))
                : List.of();
    }

    private static void play(Stage stage, Judge judge) {
        stage.sim.pass(Stage.STARTUP);
        stage.beginSetup();
        follow(stage, 0, judge);
        List<String> edits = stage.scenario.edits();
        for (int i = 0; i < edits.size(); i++) {
            stage.scenario.edit(edits.get(i));
            follow(stage, i + 1, judge);
        }
    }

    /** Looks at the run until no object has been busy for a while. */
    private static void follow(Stage stage, int edits, Judge judge) {
        SlowObjects objects = stage.external().slowObjects();
        Duration limit = stage.sim.elapsed().plus(stage.scenario.convergence());
        Duration end = stage.sim.elapsed().plus(Stage.SETTLED);
        while (stage.sim.elapsed().compareTo(end) < 0) {
            stage.sim.pass(LOOK);
            if (objects.isAnyBusy() && stage.sim.elapsed().compareTo(limit) < 0) {
                end = stage.sim.elapsed().plus(Stage.SETTLED);
            }
            stage.requireNo(judge.describeFirst(findViolations(stage, objects, edits)));
        }
        stage.scenario.converge();
    }

    private static Stream<Violation> findViolations(Stage stage, SlowObjects objects, int edits) {
        return Stream.concat(
                objects.listUnfinished().stream()
                        .filter(_ -> Outages.claimSuccess(stage, Outages.findEdited(stage, edits)))
                        .map(name -> new Violation(
                                name,
                                "Ready is true while the " + name
                                        + " is still being created, so its first clients fail",
                                REPAIR)),
                objects.listDisturbed().stream()
                        .map(name -> new Violation(
                                name,
                                "the operator writes to the " + name
                                        + " while it is busy, so the resource reports errors instead of progress",
                                REPAIR)));
    }
}
