package io.operatorlib.testing.internal.trials.children;

import com.google.common.collect.Iterables;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Statuses;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The objects that resources refer to, such as a Secret with credentials. Users create and delete objects in any order. */
public final class References {
    private References() {}

    /**
     * Each referenced object is missing for a while: at first, and later. A resource of each kind comes late too, because one may refer to another. The resources must
     * work once it exists.
     */
    public static List<Trial> late(Survey survey) {
        var trials = new ArrayList<Trial>();
        Phase usual = survey.phases().get(0);
        for (Dependencies.Reference one : survey.dependencies().references()) {
            trials.add(new Trial(one.id() + " is created after the resources", stage -> {
                removeAtFirst(stage, one.id());
                createAfterPause(stage, one, usual);
            }));
            findAfterEdit(survey, one).ifPresent(trials::add);
            trials.add(new Trial(one.id() + " is deleted, and created again", stage -> {
                stage.setUp();
                Statuses before = Statuses.of(stage);
                remove(stage, one);
                Statuses reported =
                        createAfterPause(stage, one, usual).since(before).withoutNumbers();
                if (reported.sharedWith(Statuses.of(stage)).describeFirst().isPresent()) {
                    stage.awaitNoProblem(
                            () -> reported.sharedWith(Statuses.of(stage))
                                    .describeFirst()
                                    .map(
                                            field -> "the status still has what it got while " + one.id()
                                                    + " was missing: " + field
                                                    + "\nadvice: compute the whole status anew in each reconcile. If the field records the past, declare ChaosScenario.ignoreField with its resource and its path"));
                }
            }));
        }
        if (survey.resources().size() > 1) {
            survey.resources()
                    .forEach(id -> trials.add(new Trial(id + " is created after the other resources", stage -> {
                        removeAtFirst(stage, id);
                        // as the user wrote it, without what the operator has noted on it
                        createAfterPause(
                                stage,
                                new Dependencies.Reference(id, stage.api.path(id), stage.history.firstVersion(id)),
                                usual);
                    })));
        }
        return trials;
    }

    /** If only an edit names the object, the other runs remove it while nothing needs it. */
    private static Optional<Trial> findAfterEdit(Survey survey, Dependencies.Reference reference) {
        List<Phase> phases = survey.phases();
        int first = Iterables.indexOf(phases, phase -> phase.names(reference.id()));
        if (first < 1) {
            return Optional.empty();
        }
        Phase usual = phases.get(first);
        return Optional.of(new Trial(reference.id() + " is created " + usual.describe(), stage -> {
            stage.playUntil(phases.get(first - 1));
            remove(stage, reference);
            stage.scenario.edit(usual.lastEdit());
            createAfterPause(stage, reference, usual);
        }));
    }

    /** Runs the setup, and then deletes a referenced object. */
    public static void removeLater(Stage stage, Dependencies.Reference reference) {
        stage.setUp();
        remove(stage, reference);
    }

    private static void remove(Stage stage, Dependencies.Reference reference) {
        stage.leaveScenario();
        stage.beginDeletion(List.of(reference.id()), "Background");
    }

    /** Lets the operator see the setup without a referenced object. */
    public static void removeAtFirst(Stage stage, ObjectKey id) {
        stage.leaveScenario();
        stage.sim.pass(Stage.STARTUP);
        var partition = new ApiFault.Partition();
        stage.sim.begin(partition);
        stage.beginSetup();
        stage.beginDeletion(List.of(id), "Background");
        stage.sim.crash();
        stage.sim.end(partition);
    }

    /** Returns the statuses at the end of the pause. */
    private static Statuses createAfterPause(Stage stage, Dependencies.Reference reference, Phase usual) {
        stage.sim.pass(Stage.SETTLED);
        Statuses meanwhile = Statuses.of(stage);
        if (!stage.api.create(reference.id(), reference.object())) {
            throw new Trial.Impossible(reference.id() + " cannot be created later");
        }
        stage.awaitNoProblem(() -> stage.findUnmet()
                .or(() -> Phase.of(stage).findChangedCondition(usual, stage.scenario))
                .map(problem -> "the operator does not recover when " + reference.id() + " appears: " + problem));
        return meanwhile;
    }

    /** Each referenced object and each resource goes before the other resources of its namespace, as when that is deleted. */
    public static List<Trial> deletedFirst(Survey survey) {
        var trials = new ArrayList<Trial>();
        var objects = new ArrayList<>(survey.resources());
        survey.dependencies().references().forEach(one -> objects.add(one.id()));
        for (ObjectKey first : objects) {
            if (!first.namespace().isEmpty()
                    && survey.resources().stream()
                            .anyMatch(id -> !id.equals(first) && id.namespace().equals(first.namespace()))) {
                trials.add(new Trial(first + " is deleted before the resources", stage -> deleteFirst(stage, first)));
            }
        }
        if (!trials.isEmpty() && survey.hasCleanup()) {
            trials.add(new Trial("a namespace with copies of the resources is deleted", References::deleteNamespace));
        }
        return trials;
    }

    private static void deleteNamespace(Stage stage) {
        stage.setUp();
        stage.leaveScenario();
        String namespace = Stage.OTHER_NAMESPACE;
        boolean copied = false;
        for (ObjectKey id : stage.history.resources()) {
            stage.prepareNamespace(id, namespace);
            copied |= stage.api.create(
                    new ObjectKey(id.resource(), namespace, id.name()),
                    stage.history.get(id).orElseThrow());
        }
        if (!copied) {
            throw new Trial.Impossible("the API server refuses copies in another namespace");
        }
        stage.awaitRest(Stage.SETTLED);
        stage.beginDeletion(List.of(new ObjectKey("namespaces", "", namespace)), "Background");
        stage.awaitNoProblem(() -> stage.history.resources().stream()
                .filter(id -> id.namespace().equals(namespace)
                        && Json.deleting(stage.history.get(id).orElseThrow()))
                // a last backup cannot start there, and must not be skipped: a person has to decide
                .filter(id -> !stage.history.get(id).toString().contains("because it is being terminated"))
                .findFirst()
                .map(id -> "the deletion of the namespace hangs, because the cleanup of " + id + " does not end"
                        + "\nadvice: such a namespace loses its objects in any order, and accepts no new ones"));
    }

    private static void deleteFirst(Stage stage, ObjectKey first) {
        stage.setUp();
        stage.leaveScenario();
        stage.beginDeletion(List.of(first), "Background");
        stage.sim.pass(Stage.SETTLED);
        stage.beginDeletion(stage.history.resources(), "Background");
        stage.awaitNoProblem(
                () -> stage.history.resources().stream()
                        .filter(id -> id.namespace().equals(first.namespace()))
                        .findFirst()
                        .map(
                                id -> "the deletion of " + id + " does not end without " + first
                                        + ", so the deletion of their namespace can hang"
                                        + "\nadvice: let the cleanup end if that object is gone, or keep what the cleanup needs in another namespace"));
        stage.notChecked("what a cleanup leaves behind without " + first);
    }
}
