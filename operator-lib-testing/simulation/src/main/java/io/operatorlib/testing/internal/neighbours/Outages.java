package io.operatorlib.testing.internal.neighbours;

import io.operatorlib.testing.internal.ExternalSystems;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The external systems are down for some minutes.
 *
 * <p><b>Guarantees.</b> After the outage and the next poll, the state is that of an undisturbed run. The final deletion
 * leaves no more behind.
 */
public final class Outages {
    private static final String MINUTES = " for " + ExternalSystems.OUTAGE.toMinutes() + " minutes, from ";

    private Outages() {}

    /** An outage from each of that many external writes on, and two from the setup, each edit and the deletion on. */
    public static List<Trial> trials(Survey survey, int writes) {
        var trials = new ArrayList<Trial>();
        var steps = new ArrayList<>(List.of("the setup"));
        survey.phases().stream().skip(1).forEach(phase -> steps.add("the edit \"" + phase.lastEdit() + "\""));
        steps.add("the deletion");
        for (int i = 0; i < steps.size() && survey.dependencies().readsExternal(); i++) {
            int step = i;
            trials.add(new Trial(
                    "external calls fail" + MINUTES + steps.get(i),
                    stage -> play(stage, step, ExternalSystems::failAll)));
            trials.add(new Trial(
                    "external reads fail" + MINUTES + steps.get(i),
                    stage -> play(stage, step, ExternalSystems::failReads)));
        }
        IntStream.rangeClosed(1, writes)
                .forEach(write -> trials.add(new Trial(
                        "external calls fail" + MINUTES + "external write " + write,
                        stage -> play(stage, 0, external -> external.failAllAt(write)))));
        return trials;
    }

    private static void play(Stage stage, int disturbed, Consumer<ExternalSystems> outage) {
        List<String> edits = stage.scenario.edits();
        stage.sim.pass(Stage.STARTUP);
        for (int step = 0; step <= edits.size(); step++) {
            if (step == disturbed) {
                outage.accept(stage.external());
            }
            if (step == 0) {
                stage.beginSetup();
            } else {
                stage.scenario.edit(edits.get(step - 1));
            }
            boolean comparable = edits.stream().limit(step).noneMatch(stage.scenario::isDestructive);
            recover(stage, comparable);
        }
        if (disturbed > edits.size()) {
            outage.accept(stage.external());
        }
        stage.scenario.deleteResources(name -> false);
        if (!stage.external().hasRefused()) {
            stage.impossible("the operator makes no such call during an outage");
        }
    }

    private static void recover(Stage stage, boolean comparable) {
        stage.sim.eventually(
                stage.scenario.convergence(),
                "the expectations, or the outage",
                () -> !stage.external().untilAvailable().isZero()
                        || stage.findUnmet().isEmpty());
        stage.sim.pass(Stage.SETTLED);
        if (!stage.external().untilAvailable().isZero()) {
            stage.sim.pass(stage.external().untilAvailable());
            stage.sim.pass(stage.external()
                    .untilPolledAgain()
                    .plus(ExternalSystems.OUTAGE)); // a back-off can be as long as the outage
            stage.scenario.finish();
            if (comparable) {
                stage.scenario.compare();
            }
        }
    }
}
