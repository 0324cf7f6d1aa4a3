package io.operatorlib.testing.internal.trials.external;

import static io.operatorlib.internal.engine.attempt.StepRefusedException.OBJECT_LOST;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.ExternalSystems;
import io.operatorlib.testing.internal.Journal;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Work;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Somebody removes or changes what the operator has made in an external system. The test knows no other way to do that than the
 * operator's own, so it uses the writes of a cleanup and of an edit.
 *
 * <p><b>Guarantees.</b> After its next poll the operator repairs the thing, or it reports the difference and stops trying.
 */
public final class ExternalDrift {
    private ExternalDrift() {}

    /** One run in which everything is lost, one in which single things are, and one for each edit that writes. */
    public static List<Trial> trials(Survey survey) {
        var trials = new ArrayList<Trial>();
        List<Phase> phases = survey.phases();
        if (!survey.dependencies().polls() || phases.get(0).work().calls().isEmpty()) {
            return trials;
        }
        if (survey.hasCleanup()) {
            trials.add(
                    new Trial("the external system loses everything that the cleanup removes", ExternalDrift::loseAll));
            survey.resources()
                    .forEach(id -> trials.add(new Trial(
                            "somebody makes each write of the cleanup of " + id + " while it exists",
                            stage -> loseEach(stage, id))));
        }
        for (int i = 1; i < phases.size(); i++) {
            Phase before = phases.get(i - 1);
            Phase after = phases.get(i);
            for (ObjectKey id : survey.resources()) {
                if (before.resources().containsKey(id)
                        && after.resources().containsKey(id)
                        && !before.spec(id).equals(after.spec(id))
                        && !after.work().since(before.work()).calls().isEmpty()) {
                    trials.add(new Trial(
                            "somebody makes the external writes of the edit \"" + after.lastEdit()
                                    + "\" after its revert",
                            stage -> changeByHand(stage, id, before, after.spec(id))));
                }
            }
        }
        return trials;
    }

    /** The resources are deleted, and Kubernetes is restored from a backup. That also works with IDs that the system generates. */
    private static void loseAll(Stage stage) {
        stage.setUp();
        stage.leaveScenario();
        Phase usual = Phase.of(stage);
        ExternalView before = ExternalView.of(stage);
        Runnable restore = stage.cluster.server().backup();
        stage.delete(stage.history.resources(), "Background");
        stage.awaitRest(Stage.SETTLED);
        if (Work.of(stage).since(usual.work()).calls().isEmpty()) {
            throw new Trial.Impossible("the cleanup makes no external write");
        }
        restore.run();
        stage.history.reload();
        stage.sim.crash();
        awaitRepair(stage, usual, "the loss", () -> findLoss(stage, before));
    }

    private static void loseEach(Stage stage, ObjectKey id) {
        stage.setUp();
        stage.leaveScenario();
        Phase usual = Phase.of(stage);
        JsonObject manifest = stage.history.get(id).orElseThrow();
        List<ExternalSystems.Write> cleanup = stage.external().listWritesDuring(() -> {
            stage.beginDeletion(List.of(id), "Background");
            stage.awaitRest(Stage.SETTLED);
        });
        if (!stage.api.create(id, manifest)) {
            throw new Trial.Impossible(id + " cannot be deleted alone");
        }
        stage.awaitRest(Stage.SETTLED);
        boolean injected = false;
        for (ExternalSystems.Write write : cleanup) {
            if (works(stage, usual)) {
                ExternalView before = ExternalView.of(stage);
                repeat(stage, write);
                injected |= findLoss(stage, before).isPresent();
                awaitRepair(stage, usual, "\"" + write.name() + "\" by somebody else", () -> findLoss(stage, before));
            }
        }
        if (!injected) {
            stage.impossible("no write of the cleanup removes something of a new " + id);
        }
    }

    private static void changeByHand(Stage stage, ObjectKey id, Phase start, JsonObject edited) {
        stage.playUntil(start);
        stage.leaveScenario();
        Set<String> replaced = SpecValues.onlyIn(start.spec(id), edited).texts();
        var wanted = new LinkedHashSet<>(ExternalView.of(stage).made());
        List<ExternalSystems.Write> edit = stage.external().listWritesDuring(() -> editAndWait(stage, id, edited));
        editAndWait(stage, id, start.spec(id));
        wanted.retainAll(ExternalView.of(stage).made());
        wanted.removeIf(value -> !replaced.contains(value.text()));
        if (wanted.isEmpty() || !works(stage, start)) {
            throw new Trial.Impossible("the operator reads no value that the revert restores");
        }
        edit.forEach(write -> repeat(stage, write));
        awaitRepair(
                stage,
                start,
                "a change by somebody else",
                () -> wanted.stream()
                        .filter(ExternalView.of(stage)::lacks)
                        .findFirst()
                        .map(value -> value + " does not return"));
    }

    private static void editAndWait(Stage stage, ObjectKey id, JsonObject spec) {
        if (!stage.setSpec(id, spec, "the spec is edited")) {
            throw new Trial.Impossible("the API server refuses the revert");
        }
        stage.awaitRest(Stage.SETTLED);
    }

    private static boolean works(Stage stage, Phase usual) {
        return stage.findUnmet().isEmpty()
                && Phase.of(stage).findNewReports(usual).findAny().isEmpty();
    }

    private static void repeat(Stage stage, ExternalSystems.Write write) {
        stage.sim.note("somebody else: " + write.name());
        write.repeat();
    }

    /** A thing can return under another ID, so only a smaller number of values counts. */
    private static Optional<String> findLoss(Stage stage, ExternalView before) {
        if (before.made().isEmpty()) {
            throw new Trial.Impossible("no read or poll shows what the operator has made");
        }
        ExternalView now = ExternalView.of(stage);
        return now.findRemovedSince(before)
                .filter(_ -> now.made().size() < before.made().size())
                .findFirst()
                .map(value -> value + " does not return")
                .or(stage::findUnmet);
    }

    private static void awaitRepair(Stage stage, Phase usual, String cause, Supplier<Optional<String>> problem) {
        stage.sim.pass(stage.external().untilAllPolledAgain().plus(Stage.SETTLED));
        if (problem.get().isEmpty()) {
            return;
        }
        stage.sim.pass(stage.scenario.convergence());
        Journal journal = SimInternals.journal(stage.sim);
        int actions = journal.actions().size();
        stage.sim.pass(stage.external().untilAllPolledAgain().plus(stage.scenario.convergence()));
        boolean rests = journal.actions().size() == actions;
        Optional<Phase.Report> report =
                Phase.of(stage).findNewReports(usual).filter(_ -> rests).findFirst();
        if (report.isPresent()) {
            stage.passByReporting(report.get().summary());
        } else if (rests
                && stage.events().anyMatch(event -> Json.text(event, "reason").equals(OBJECT_LOST))) {
            stage.passByReporting(OBJECT_LOST); // a plain status has no condition for it
        } else {
            stage.requireNo(
                    problem.get()
                            .map(
                                    text -> "the operator "
                                            + (rests ? "neither repairs nor reports " : "tries in vain to repair ")
                                            + cause + ": " + text
                                            + "\nadvice: do not decide by a status or a remembered value. Apply each external object in every plan, or decide by a poll that shows it"));
        }
    }
}
