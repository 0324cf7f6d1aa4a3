package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.trials.Edits;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Messages;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Statuses;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A Job of the operator fails for a cause that then ends, or a user deletes it while it runs.
 *
 * <p><b>Flow.</b> One Job is {@linkplain HeldJob held} → one pod fails, and the Job tries again → the Job gets the condition {@code Failed} →
 * a user deletes a failed Job that the operator has left, or makes an edit that asks for the next one.
 *
 * <p><b>Guarantees.</b> A failed pod does not count as a failed Job. Unless the operator retries by itself, it names the failed Job, does not claim
 * success, and keeps its status as it is. In the end the work has run again, and the resources are as without the interruption.
 *
 * <p><b>Limits.</b> The Jobs of a cleanup and those of a CronJob are not interrupted.
 */
public final class InterruptedJobs {
    private final Stage stage;
    private final Judge judge;

    /** The end of the interrupted step in the undisturbed run. */
    private final Phase usual;

    private final HeldJob held;

    private InterruptedJobs(Stage stage, Judge judge, Phase usual, HeldJob held) {
        this.stage = stage;
        this.judge = judge;
        this.usual = usual;
        this.held = held;
    }

    public static List<Trial> failing(Survey survey, Edits edits, Judge judge) {
        var trials = new ArrayList<>(derive(survey, judge, " fails ", InterruptedJobs::fail));
        trials.addAll(
                derive(survey, judge, " fails, and an edit asks for the next one, ", run -> run.failAndEdit(edits)));
        return trials;
    }

    public static List<Trial> deleted(Survey survey, Judge judge) {
        return derive(survey, judge, " is deleted while it runs ", InterruptedJobs::delete);
    }

    /** One run for each Job of the setup, and one for the first edit that starts it: a resource that was ready takes another path. */
    private static List<Trial> derive(Survey survey, Judge judge, String what, Consumer<InterruptedJobs> interrupt) {
        var trials = new ArrayList<Trial>();
        var ofEdits = new HashSet<ObjectKey>();
        Optional<Phase> earlier = Optional.empty();
        for (Phase phase : survey.phases()) {
            Optional<Phase> start = earlier;
            List<ObjectKey> made = start.map(before -> phase.work().since(before.work()))
                    .orElse(phase.work())
                    .created();
            List<ObjectKey> jobs = made.stream()
                    .filter(id -> id.isJob() && !isScheduled(id, phase))
                    .toList();
            for (int i = 0; i < jobs.size() && made.stream().anyMatch(ObjectKey::isPod); i++) {
                int position = i;
                if (start.isEmpty() || ofEdits.add(jobs.get(i))) {
                    trials.add(new Trial(jobs.get(i) + what + phase.describe(), stage -> {
                        var held = new HeldJob(stage, phase, position);
                        held.begin(start);
                        interrupt.accept(new InterruptedJobs(stage, judge, phase, held));
                    }));
                }
            }
            earlier = Optional.of(phase);
        }
        return trials;
    }

    private static boolean isScheduled(ObjectKey job, Phase phase) {
        return phase.children().keySet().stream()
                .anyMatch(id ->
                        id.resource().equals("cronjobs.batch") && job.name().matches("\\Q" + id.name() + "\\E-\\d+"));
    }

    private void delete() {
        stage.beginDeletion(List.of(held.id()), "Background");
        awaitRecovery(held.id() + " was deleted while it ran");
    }

    private void failAndEdit(Edits edits) {
        Edits.Edit edit = edits.findFirst(stage, usual, held::isStartedAgainBy)
                .orElseThrow(() -> new Trial.Impossible("no edit starts " + held.id() + " again"));
        held.failForGood();
        Supplier<Reaction> reaction = Reaction.record(stage);
        edit.make().accept(stage);
        stage.awaitRest(Stage.SETTLED);
        judge.awaitNone(
                stage,
                () -> held.isStartedAgainBy(reaction.get())
                        ? Stream.empty()
                        : Stream.of(
                                new Violation(
                                        held.id(),
                                        held.id() + " has failed, and since then " + edit
                                                + " starts no Job, so one failure stops all later work",
                                        "count a Job with the condition Failed as finished, and apply the Job for the present spec")));
    }

    private void fail() {
        Messages running = Messages.of(stage);
        JsonObject job = held.find().orElseThrow();
        Statuses before = Statuses.of(stage);
        held.failOnePod();
        if (held.find().isEmpty()) {
            awaitRecovery(held.id() + " was deleted by the operator after its first failed pod");
            return;
        }
        Statuses afterOnePod = Statuses.of(stage);
        held.failForGood();
        judge.awaitNone(stage, () -> held.hasRunAgain() ? Stream.empty() : checkReport(job, running));
        if (!held.hasRunAgain()) {
            stage.requireNo(judge.describeFirst(checkStatus(before, afterOnePod)));
        }
        if (!held.hasRunAgain() && held.find().isPresent()) {
            stage.beginDeletion(List.of(held.id()), "Background");
            awaitRecovery(held.id() + " has failed, and a user has deleted it after the cause had ended");
        } else {
            awaitRecovery(held.id() + " has failed for a cause that has ended");
        }
    }

    private Stream<Violation> checkStatus(Statuses before, Statuses afterOnePod) {
        Optional<Violation> early = afterOnePod
                .since(before)
                .describeFirst()
                .filter(_ -> afterOnePod.equals(Statuses.of(stage)))
                .map(field -> new Violation(
                        held.id(),
                        held.id() + " counts as failed after its first failed pod, although it tries again: " + field,
                        "decide by the Job's condition Failed, as Rollout.failed does, and not by its status.failed"));
        return early
                .or(() -> Statuses.findUnsteady(stage)
                        .filter(_ -> !held.hasRunAgain())
                        .map(field -> new Violation(
                                held.id(),
                                "while " + held.id() + " has failed, a further reconcile changes the status: " + field,
                                "compute the status from the Job. Count a failure once, for example by the Job's UID")))
                .stream();
    }

    private Stream<Violation> checkReport(JsonObject job, Messages running) {
        String advice = "apply the Job as a Rollout, and take Ready from its readyCondition or from Rollout.allReady";
        Optional<ObjectKey> ready = stage.history.controller(job).filter(owner -> claimsSuccess(owner, job));
        if (ready.isPresent()) {
            return Stream.of(
                    new Violation(
                            held.id(),
                            ready.get() + " has Ready=True, although " + held.id() + " has failed",
                            advice
                                    + ". If the resource works without this Job, give the Job a condition of its own, or declare it with ControllerOptions.readyDespite"));
        }
        return Messages.of(stage).newlyName(held.id(), running)
                ? Stream.empty()
                : Stream.of(new Violation(
                        held.id(),
                        held.id()
                                + " has failed, and no condition and no Warning Event says so with the Job's name, so a user waits for ever",
                        advice));
    }

    /** A resource may stay ready if it has a condition of its own for the Job, or has declared the Job optional. */
    private boolean claimsSuccess(ObjectKey owner, JsonObject job) {
        String kind = Json.text(stage.history.get(owner).orElseThrow(), "kind");
        return "True".equals(stage.history.conditions(owner).get("Ready"))
                && Phase.of(stage)
                        .findNewReports(usual)
                        .allMatch(report -> report.type().equals("Reconciled"))
                && !SimInternals.journal(stage.sim).errors().isReadyDespite(kind, job);
    }

    private void awaitRecovery(String cause) {
        stage.awaitRest(Stage.SETTLED);
        judge.awaitNone(stage, () -> checkRecovery(cause).stream());
    }

    private Optional<Violation> checkRecovery(String cause) {
        Optional<String> problem =
                stage.findUnmet().or(() -> Phase.of(stage).findChangedCondition(usual, stage.scenario));
        if (held.hasRunAgain()) {
            return problem.map(
                    what -> new Violation(
                            held.id(),
                            cause + ". It has run again, but the resource does not recover: " + what,
                            "take the result from the present Job, and not from what the status or a remembered value says about the former one"));
        }
        return Optional.of(
                new Violation(
                        held.id(),
                        cause + ", and the operator does not create it again, so "
                                + (problem.isPresent()
                                        ? "the resource waits for ever"
                                        : "work that was never done counts as done"),
                        "apply Rollout.of(seen, job) in every plan, which runs the Job until it has succeeded. Do not decide by a record that it has begun or has failed."
                                + " If your operator retries only after a longer pause, allow for that with ChaosScenario.convergesWithin"));
    }
}
