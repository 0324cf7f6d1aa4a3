package io.operatorlib.testing.internal.trials.deletion;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Stage;
import java.util.List;

/**
 * Finds what a deletion leaves behind in external systems, which only the scenario's expectations can see.
 *
 * <p>Many expectations need their resource. So only those are required that hold in a second run, in which the resources are
 * created, edited and deleted while the operator is cut off.
 */
final class ExternalLeaks {
    /** The effects that a report names. */
    private static final int SHOWN = 3;

    private final Stage stage;
    private final List<String> edits;
    private final List<ObjectKey> resources;
    private final Journal journal;
    private final List<String> before;
    private final boolean hasFinalizer;

    /** Records the state right before the deletion. */
    ExternalLeaks(Stage stage, List<String> edits) {
        this.stage = stage;
        this.edits = edits;
        this.resources = stage.history.resources();
        this.journal = SimInternals.journal(stage.sim);
        this.before = journal.listCalls();
        this.hasFinalizer = resources.stream()
                .flatMap(id -> stage.history.get(id).stream())
                .anyMatch(resource ->
                        !Json.list(resource, "metadata", "finalizers").isEmpty());
    }

    /** Checks the state after the deletion. */
    void check() {
        if (before.isEmpty() || resources.isEmpty()) {
            return;
        }
        List<String> named = before.stream().distinct().limit(SHOWN).toList();
        List<String> unmet = stage.scenario.unmet();
        List<String> excused = unmet.isEmpty()
                ? unmet
                : stage.scenario
                        .inAnotherRun(other -> playWithoutOperator(other, edits, resources))
                        .orElse(unmet);
        if (!excused.containsAll(unmet)) {
            stage.sim.pass(stage.scenario.convergence()); // a periodic cleanup needs no finalizer
        }
        boolean cleaned = journal.listCalls().size() > before.size();
        var left = stage.scenario.unmet().stream()
                .filter(name -> !excused.contains(name))
                .toList();
        stage.require(
                left.isEmpty(),
                () -> "left behind in an external system after the deletion of all resources: " + left
                        + " is not true. The operator called " + named
                        + (cleaned ? "" : ", and nothing for the deletion")
                        + "\nadvice: "
                        + (hasFinalizer
                                ? "undo these calls before the finalizer is removed"
                                : "no resource had a finalizer: undo these calls in Controller.cleanup")
                        + ". If something is meant to stay, let the expectation accept it");
        if (!cleaned) {
            stage.notChecked("whether the deletion undoes " + named + ", for which it made no external call");
        } else if (!excused.isEmpty()) {
            stage.notChecked(excused + " after the deletion");
        }
    }

    /** The expectations that are false after a life of the resources that the operator has not seen. */
    static List<String> playWithoutOperator(Stage other, List<String> edits, List<ObjectKey> resources) {
        other.leaveScenario();
        other.sim.pass(Stage.STARTUP);
        other.sim.begin(new ApiFault.Partition());
        other.scenario.beginSetup();
        for (String edit : edits) {
            try {
                other.scenario.edit(edit);
            } catch (RuntimeException e) {
                other.sim.note("the edit " + edit + " is left out, because it needs the operator's work: " + e);
            }
        }
        other.delete(resources, "Background");
        return other.scenario.unmet();
    }
}
