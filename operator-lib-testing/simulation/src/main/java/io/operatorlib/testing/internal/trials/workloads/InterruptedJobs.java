package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.trials.Edits;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Messages;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodWebhook;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Statuses;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A Job of the operator fails for a cause that then ends, or a user deletes it while it runs.
 *
 * <p><b>Flow.</b> A webhook keeps the pods of one Job pending → one pod fails, and the Job tries again → the Job gets the condition {@code Failed} →
 * a user deletes a failed Job that the operator has left, or makes an edit that asks for the next one. Every later Job succeeds.
 *
 * <p><b>Guarantees.</b> A failed pod does not count as a failed Job. Unless the operator retries by itself, it names the failed Job, does not claim
 * success, and keeps its status as it is. In the end the work has run again, and the resources are as without the interruption.
 *
 * <p><b>Limits.</b> The Jobs of a cleanup and those of a CronJob are not interrupted.
 */
public final class InterruptedJobs {
    /** Long enough for the operator to see that the Job runs. */
    private static final Duration RUNNING = Duration.ofSeconds(10);

    /** Longer than Kubernetes' pause before the second pod of a Job. */
    private static final Duration RETRY = Duration.ofSeconds(20);

    /** What Kubernetes reports at the end of a Job's attempts. */
    private static final String FAILED = """
            {"status": {"active": 0, "ready": 0, "failed": %d, "conditions": [
              {"type": "FailureTarget", %2$s}, {"type": "Failed", %2$s}]}}""";

    private static final String CONDITION = """
            "status": "True", "reason": "BackoffLimitExceeded", "message": "the pods have failed", "lastTransitionTime": "%s"\
            """;

    /** Kubernetes' default. */
    private static final int BACKOFF_LIMIT = 6;

    private final Stage stage;
    private final Judge judge;

    /** The end of the interrupted step in the undisturbed run. */
    private final Phase usual;

    /** The position of the interrupted Job among those of its step, because its name can be random. */
    private final int position;

    /** The creations of the operator's Jobs since that step began. */
    private final List<History.Change> created = new ArrayList<>();

    private final List<ObjectKey> heldPods = new ArrayList<>();

    /** How many of those Jobs were created before the interruption. */
    private int createdBefore;

    private InterruptedJobs(Stage stage, Judge judge, Phase usual, int position) {
        this.stage = stage;
        this.judge = judge;
        this.usual = usual;
        this.position = position;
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
                        var run = new InterruptedJobs(stage, judge, phase, position);
                        run.begin(start);
                        interrupt.accept(run);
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

    /** Makes the step, and waits until the Job runs. */
    private void begin(Optional<Phase> start) {
        start.ifPresentOrElse(stage::playUntil, () -> stage.sim.pass(Stage.STARTUP));
        stage.leaveScenario();
        stage.history.listen(this::record);
        PodWebhook.install(
                stage,
                request -> Json.text(request, "operation").equals("CREATE")
                        || !isHeld(Json.object(request, "object"))
                        || Json.text(request, "object", "status", "phase").equals("Failed"));
        try {
            start.ifPresentOrElse(any -> stage.scenario.edit(usual.lastEdit()), stage::beginSetup);
            stage.sim.eventually(stage.scenario.convergence(), "the Job has a pod", () -> !heldPods.isEmpty());
        } catch (SimulationFailure e) {
            if (!e.invariant().equals(Invariants.CONVERGES)) {
                throw e;
            }
            throw new Trial.Impossible("the step waits for its Job, or the Job gets no pod");
        }
        stage.sim.pass(RUNNING);
        if (!isRunning()) {
            throw new Trial.Impossible(id() + " ends although its pod is pending");
        }
        createdBefore = created.size();
    }

    private boolean isRunning() {
        return findHeld()
                .filter(job -> Json.objects(job, "status", "conditions").isEmpty())
                .isPresent();
    }

    private void record(History.Change change) {
        JsonObject after = change.after();
        if (change.before() != null || after == null) {
            return;
        }
        if (change.id().isJob()
                && change.byOperator()
                && !stage.scenario.ignoresObject(
                        change.id().resource(), change.id().name())) {
            created.add(change);
        } else if (change.id().isPod() && isHeld(after)) {
            heldPods.add(change.id());
        }
    }

    private boolean isHeld(JsonObject pod) {
        return created.size() > position && History.owners(pod).anyMatch(Json.uid(read(created.get(position)))::equals);
    }

    private static JsonObject read(History.Change creation) {
        return Objects.requireNonNull(creation.after());
    }

    private ObjectKey id() {
        return created.get(position).id();
    }

    /** The interrupted Job, unless it is gone. */
    private Optional<JsonObject> findHeld() {
        return stage.history.find(Json.uid(read(created.get(position)))).flatMap(stage.history::get);
    }

    /** Whether a later Job has the same name, or is a further one that has the same owner and the same containers. */
    private boolean hasRunAgain() {
        History.Change first = created.get(position);
        return created.stream()
                .skip(createdBefore)
                .anyMatch(later -> later.id().equals(id())
                        || (!usual.work().created().contains(later.id())
                                && listOwners(later).equals(listOwners(first))
                                && listContainers(later).equals(listContainers(first))));
    }

    private static List<String> listOwners(History.Change creation) {
        return History.owners(read(creation)).toList();
    }

    private static List<String> listContainers(History.Change creation) {
        return Json.objects(read(creation), "spec", "template", "spec", "containers").stream()
                .map(container -> Json.text(container, "name"))
                .toList();
    }

    private void delete() {
        stage.beginDeletion(List.of(id()), "Background");
        awaitRecovery(id() + " was deleted while it ran");
    }

    /** Fails the Job's pod if the Job then tries again. */
    private void failOnePod() {
        if (countAttempts(findHeld().orElseThrow()) > 1) {
            stage.api.patch(heldPods.get(0), "/status", Json.parse("{\"status\": {\"phase\": \"Failed\"}}"));
            stage.sim.pass(RETRY);
            if (findHeld().isPresent() && !isRunning()) {
                throw new Trial.Impossible(id() + " ends with its first failed pod");
            }
        }
    }

    private static long countAttempts(JsonObject job) {
        return Math.min(Json.number(BACKOFF_LIMIT, job, "spec", "backoffLimit") + 1, Integer.MAX_VALUE);
    }

    private void failForGood() {
        String condition = CONDITION.formatted(stage.sim.scheduler().now().truncatedTo(ChronoUnit.SECONDS));
        String status = FAILED.formatted(countAttempts(findHeld().orElseThrow()), condition);
        stage.requireInjected(stage.api.patch(id(), "/status", Json.parse(status)));
        List.copyOf(heldPods).forEach(pod -> stage.api.delete(pod, "Background"));
        stage.awaitRest(Stage.SETTLED);
    }

    private void failAndEdit(Edits edits) {
        Edits.Edit edit = edits.findFirst(stage, usual, this::startsSuchAJob)
                .orElseThrow(() -> new Trial.Impossible("no edit starts " + id() + " again"));
        failForGood();
        Supplier<Reaction> reaction = Reaction.record(stage);
        edit.make().accept(stage);
        stage.awaitRest(Stage.SETTLED);
        judge.awaitNone(
                stage,
                () -> startsSuchAJob(reaction.get())
                        ? Stream.empty()
                        : Stream.of(
                                new Violation(
                                        id(),
                                        id() + " has failed, and since then " + edit
                                                + " starts no Job, so one failure stops all later work",
                                        "count a Job with the condition Failed as finished, and apply the Job for the present spec")));
    }

    private boolean startsSuchAJob(Reaction reaction) {
        return reaction.changes().stream()
                .anyMatch(change -> change.id().isJob()
                        && change.before() == null
                        && listContainers(change).equals(listContainers(created.get(position))));
    }

    private void fail() {
        Messages running = Messages.of(stage);
        JsonObject job = findHeld().orElseThrow();
        Statuses before = Statuses.of(stage);
        failOnePod();
        if (findHeld().isEmpty()) {
            awaitRecovery(id() + " was deleted by the operator after its first failed pod");
            return;
        }
        Statuses afterOnePod = Statuses.of(stage);
        failForGood();
        judge.awaitNone(stage, () -> hasRunAgain() ? Stream.empty() : checkReport(job, running));
        if (!hasRunAgain()) {
            stage.requireNo(judge.describeFirst(checkStatus(before, afterOnePod)));
        }
        if (!hasRunAgain() && findHeld().isPresent()) {
            stage.beginDeletion(List.of(id()), "Background");
            awaitRecovery(id() + " has failed, and a user has deleted it after the cause had ended");
        } else {
            awaitRecovery(id() + " has failed for a cause that has ended");
        }
    }

    private Stream<Violation> checkStatus(Statuses before, Statuses afterOnePod) {
        Optional<Violation> early = afterOnePod
                .since(before)
                .describeFirst()
                .filter(any -> afterOnePod.equals(Statuses.of(stage)))
                .map(field -> new Violation(
                        id(),
                        id() + " counts as failed after its first failed pod, although it tries again: " + field,
                        "decide by the Job's condition Failed, as Rollout.failed does, and not by its status.failed"));
        return early
                .or(() -> Statuses.findUnsteady(stage)
                        .filter(any -> !hasRunAgain())
                        .map(field -> new Violation(
                                id(),
                                "while " + id() + " has failed, a further reconcile changes the status: " + field,
                                "compute the status from the Job. Count a failure once, for example by the Job's UID")))
                .stream();
    }

    private Stream<Violation> checkReport(JsonObject job, Messages running) {
        String repair = "apply the Job as a Rollout, and take Ready from its readyCondition or from Rollout.allReady";
        Optional<ObjectKey> ready = stage.history.controller(job).filter(owner -> claimsSuccess(owner, job));
        if (ready.isPresent()) {
            return Stream.of(
                    new Violation(
                            id(),
                            ready.get() + " has Ready=True, although " + id() + " has failed",
                            repair
                                    + ". If the resource works without this Job, give the Job a condition of its own, or declare it with ControllerOptions.readyDespite"));
        }
        return Messages.of(stage).newlyName(id(), running)
                ? Stream.empty()
                : Stream.of(new Violation(
                        id(),
                        id()
                                + " has failed, and no condition and no Warning Event says so with the Job's name, so a user waits for ever",
                        repair));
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
        if (hasRunAgain()) {
            return problem.map(
                    what -> new Violation(
                            id(),
                            cause + ". It has run again, but the resource does not recover: " + what,
                            "take the result from the present Job, and not from what the status or a remembered value says about the former one"));
        }
        return Optional.of(
                new Violation(
                        id(),
                        cause + ", and the operator does not create it again, so "
                                + (problem.isPresent()
                                        ? "the resource waits for ever"
                                        : "work that was never done counts as done"),
                        "apply Rollout.of(seen, job) in every plan, which runs the Job until it has succeeded. Do not decide by a record that it has begun or has failed."
                                + " If your operator retries only after a longer pause, allow for that with ChaosScenario.convergesWithin"));
    }
}
