package io.operatorlib.testing.internal.trials.external;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The external systems are down for some minutes.
 *
 * <p><b>Guarantees.</b> No resource reports success for a spec that the outage has held up. After the outage and the next poll, the state is that of an undisturbed run. The final deletion
 * leaves no more behind.
 */
public final class Outages {
    private static final String MINUTES = " for " + ExternalSystems.OUTAGE.toMinutes() + " minutes, from ";

    private Outages() {}

    /** An outage from each of that many external writes on. If the operator reads, two from the setup, each edit and the deletion on. One more hits a poll at rest. */
    public static List<Trial> trials(Survey survey, int writes, boolean reads) {
        var trials = new ArrayList<Trial>();
        var steps = new ArrayList<>(List.of("the setup"));
        survey.phases().stream().skip(1).forEach(phase -> steps.add("the edit \"" + phase.lastEdit() + "\""));
        steps.add("the deletion");
        for (int i = 0; i < steps.size() && reads; i++) {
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
        if (survey.dependencies().polls() && reads) {
            trials.add(new Trial("external calls fail" + MINUTES + "a poll at rest", Outages::playAtRest));
        }
        return trials;
    }

    private static void playAtRest(Stage stage) {
        stage.setUp();
        stage.external().failAllAtNextRead();
        Duration end =
                stage.sim.elapsed().plus(stage.external().untilAllPolledAgain()).plus(Stage.SETTLED);
        while (!stage.external().hasRefused()) {
            if (stage.sim.elapsed().compareTo(end) > 0) {
                throw new Trial.Impossible("no poll makes a call through SimPorts");
            }
            stage.sim.pass(Stage.STARTUP);
        }
        recover(stage, List.of(), /* comparable= */ true);
    }

    /** The resources that are new or have another spec after that many edits. */
    public static List<ObjectKey> findEdited(Stage stage, int edits) {
        List<Phase> phases = stage.scenario.wholeLife().orElseThrow().phases();
        Phase now = phases.get(edits);
        return now.resources().keySet().stream()
                .filter(id -> edits == 0 || !phases.get(edits - 1).spec(id).equals(now.spec(id)))
                .toList();
    }

    /** Whether there are such resources, and all have {@code Ready=True} for their present spec. */
    public static boolean claimSuccess(Stage stage, List<ObjectKey> resources) {
        return !resources.isEmpty() && resources.stream().allMatch(id -> claimsSuccess(stage, id));
    }

    private static boolean claimsSuccess(Stage stage, ObjectKey id) {
        JsonObject resource = stage.history.get(id).orElseGet(JsonObject::new);
        return Json.objects(resource, "status", "conditions").stream()
                .anyMatch(condition -> Json.text(condition, "type").equals("Ready")
                        && Json.text(condition, "status").equals("True")
                        && Json.number(0, condition, "observedGeneration")
                                == Json.number(0, resource, "metadata", "generation"));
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
            recover(stage, findEdited(stage, step), comparable);
        }
        if (disturbed > edits.size()) {
            outage.accept(stage.external());
        }
        stage.scenario.deleteResources(_ -> false);
        if (!stage.external().hasRefused()) {
            stage.impossible("the operator makes no such call during an outage");
        }
    }

    private static void recover(Stage stage, List<ObjectKey> edited, boolean comparable) {
        stage.sim.eventually(
                stage.scenario.convergence(),
                "the expectations, or the outage",
                () -> !stage.external().untilAvailable().isZero()
                        || stage.findUnmet().isEmpty());
        stage.sim.pass(Stage.SETTLED);
        if (!stage.external().untilAvailable().isZero()) {
            Phase during = Phase.of(stage);
            boolean claimed = claimSuccess(stage, edited);
            stage.sim.pass(stage.external().untilAvailable());
            stage.sim.pass(stage.external()
                    .untilPolledAgain()
                    .plus(ExternalSystems.OUTAGE)); // a back-off can be as long as the outage
            stage.scenario.finish();
            Phase after = Phase.of(stage);
            if (claimed && during.findNewReports(after).findAny().isEmpty()) {
                stage.requireNo(after.work().since(during.work()).calls().stream()
                        .findFirst()
                        .map(call -> edited + " had Ready=True for the new spec during the outage, although \"" + call
                                + "\" was still to be done"
                                + "\nadvice: report an unknown external state, and let a failed call throw"));
            }
            if (comparable) {
                stage.scenario.compare();
            }
        }
    }
}
