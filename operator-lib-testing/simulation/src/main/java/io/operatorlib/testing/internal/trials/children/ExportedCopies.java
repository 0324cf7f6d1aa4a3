package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Work;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user applies what {@code kubectl get -o yaml} prints, with all that the operator has noted on the resource.
 *
 * <p><b>Guarantees.</b> The copy gets the children, Jobs and external calls that a copy of the user's own manifest gets in another
 * run, or a condition says why not. The original works after the deletion of the copy.
 */
public final class ExportedCopies {
    private final ObjectKey original;
    private final ObjectKey copy;

    private ExportedCopies(ObjectKey original, ObjectKey copy) {
        this.original = original;
        this.copy = copy;
    }

    /** For each resource a copy with another name, one in another namespace, and one that takes its place. */
    public static List<Trial> trials(Survey survey) {
        var trials = new ArrayList<Trial>();
        for (ObjectKey id : survey.resources()) {
            var copies = new ArrayList<>(List.of(id.named(id.name() + "-copy")));
            if (!id.namespace().isEmpty()) {
                copies.add(new ObjectKey(id.resource(), Stage.OTHER_NAMESPACE, id.name()));
            }
            copies.forEach(copy -> trials.add(
                    new Trial(id + " is exported, and applied as " + copy, new ExportedCopies(id, copy)::play)));
            trials.add(new Trial(id + " is exported, deleted, and applied again", new ExportedCopies(id, id)::play));
        }
        return trials;
    }

    private void play(Stage stage) {
        stage.setUp();
        Phase before = Phase.of(stage);
        JsonObject export = stage.history.get(original).orElseThrow();
        Optional<Work> work = apply(stage, export);
        if (work.isEmpty()) {
            stage.impossible("the API server refuses " + copy);
            return;
        }
        boolean held = !stage.remark().isEmpty();
        if (!held && hasNotes(export, stage.history.firstVersion(original))) {
            requireOwnWork(stage, work.get());
        }
        if (!copy.equals(original)) {
            requireOwnPods(stage, before, work.get());
            requireOwnNames(stage, before);
            stage.delete(List.of(copy), "Background");
            stage.awaitNoProblem(() -> findReplaced(stage, before)
                    .or(stage::findUnmet)
                    .or(() -> Phase.of(stage).findChangedCondition(before, stage.scenario))
                    .map(problem -> "the copy or its deletion has damaged " + original + ": " + problem));
        } else if (!held) {
            stage.awaitNoProblem(stage::findUnmet);
        }
    }

    private static boolean hasNotes(JsonObject export, JsonObject manifest) {
        return !Json.object(export, "spec").equals(Json.object(manifest, "spec"))
                || Stream.of("labels", "annotations", "finalizers")
                        .anyMatch(field ->
                                !Json.equal(Json.at(export, "metadata", field), Json.at(manifest, "metadata", field)));
    }

    /** Creates the copy, and returns the work for it; empty if the API server refuses it. */
    private Optional<Work> apply(Stage stage, JsonObject manifest) {
        var usual = stage.history.conditions(original);
        stage.leaveScenario();
        if (copy.equals(original)) {
            stage.delete(List.of(original), "Background");
            stage.awaitRest(Stage.SETTLED);
        } else if (!copy.namespace().equals(original.namespace())) {
            stage.prepareNamespace(original, copy.namespace());
        }
        Work earlier = Work.of(stage);
        if (!stage.api.createFromExport(copy, manifest)) {
            return Optional.empty();
        }
        stage.awaitReportedRest(copy, usual);
        return Optional.of(Work.of(stage).since(earlier));
    }

    private void requireOwnWork(Stage stage, Work done) {
        Optional<Work> usual = stage.scenario.inAnotherRun(other -> {
            other.setUp();
            return apply(other, other.history.firstVersion(original)).orElseThrow();
        });
        if (usual.isEmpty()) {
            stage.notChecked("the work for " + copy + ", because a copy of the manifest fails");
            return;
        }
        Work omitted = usual.get().beyond(done);
        // how many pods a rollout needs depends on timing
        stage.requireNo(omitted.find(id -> !id.isPod() && !id.resource().equals("replicasets.apps"))
                .map(id -> id + " is not created")
                .or(() -> omitted.calls().stream()
                        .findFirst()
                        .map(call -> "the external call \"" + call + "\" is not made"))
                .map(what -> "the copy takes the work for the original as its own: " + what + " for " + copy
                        + ", and no condition says so"
                        + "\nan export carries labels, finalizers and the annotations "
                        + Json.object(stage.history.get(copy).orElseGet(JsonObject::new), "metadata", "annotations")
                                .keySet()
                        + "\nadvice: record work with Plan.remember or Plan.runOnce"));
    }

    private static Optional<String> findReplaced(Stage stage, Phase before) {
        return before.children().entrySet().stream()
                .filter(child -> (child.getKey().isStorage() || child.getKey().isSecret())
                        && stage.history.find(Json.uid(child.getValue())).isEmpty())
                .map(Map.Entry::getKey)
                .findFirst()
                .or(() -> before.findMissingIn(Phase.of(stage)).findFirst())
                .map(id -> id + " was deleted");
    }

    /** A child whose name the user cannot choose must not keep a second resource from working. */
    private void requireOwnNames(Stage stage, Phase before) {
        String spec = before.spec(original).toString();
        Phase.of(stage)
                .findNewReports(before)
                .filter(report -> report.resource().equals(copy) && report.isCollision())
                .forEach(report -> stage.requireNo(before.children().keySet().stream()
                        .filter(id -> id.namespace().equals(copy.namespace())
                                || !id.namespace().equals(original.namespace()))
                        .filter(id -> report.message().contains(id.name()))
                        .max(Comparator.comparing(id -> id.name().length()))
                        .filter(id -> !spec.contains('"' + id.name() + '"'))
                        .map(id -> "the copy " + copy + " collides with its original in " + id
                                + "\nadvice: put the resource's name into the name of a child, and outside the"
                                + " resource's namespace also that namespace")));
    }

    /** A Service that belongs to the original must not send its clients to the copy. */
    private void requireOwnPods(Stage stage, Phase before, Work forCopy) {
        before.children().forEach((id, child) -> {
            JsonObject selector = Json.object(child, "spec", "selector");
            if (id.resource().equals("services")
                    && !selector.isEmpty()
                    && stage.history.controller(child).equals(Optional.of(original))) {
                stage.requireNo(forCopy.find(pod -> pod.isPod()
                                && pod.namespace().equals(id.namespace())
                                && stage.history
                                        .get(pod)
                                        .filter(object -> selector.keySet().stream()
                                                .allMatch(key -> Json.equal(
                                                        selector.get(key), Json.at(object, "metadata", "labels", key))))
                                        .isPresent())
                        .map(pod -> "the selector " + selector + " of " + id + " also matches " + pod
                                + ", which was made for " + copy
                                + "\nadvice: put the resource's name into the selector"));
            }
        });
    }
}
