package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodWebhook;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Trial;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A Job of the operator whose pods a webhook keeps pending, so that a trial can let it fail. Every later Job succeeds. */
@SuppressWarnings("InlineFormatString") // the templates would hide the code that uses them
final class HeldJob {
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

    /** The end of the Job's step in the undisturbed run. */
    private final Phase usual;

    /** The position of the interrupted Job among those of its step, because its name can be random. */
    private final int position;

    /** The creations of the operator's Jobs since that step began. */
    private final List<History.Change> created = new ArrayList<>();

    private final List<ObjectKey> heldPods = new ArrayList<>();

    /** How many of those Jobs were created before the interruption. */
    private int createdBefore;

    HeldJob(Stage stage, Phase usual, int position) {
        this.stage = stage;
        this.usual = usual;
        this.position = position;
    }

    /** Makes the step, and waits until the Job runs. */
    void begin(Optional<Phase> start) {
        start.ifPresentOrElse(stage::playUntil, () -> stage.sim.pass(Stage.STARTUP));
        stage.leaveScenario();
        stage.history.listen(this::record);
        PodWebhook.install(
                stage,
                request -> Json.text(request, "operation").equals("CREATE")
                        || !isHeld(Json.object(request, "object"))
                        || Json.text(request, "object", "status", "phase").equals("Failed"));
        try {
            start.ifPresentOrElse(_ -> stage.scenario.edit(usual.lastEdit()), stage::beginSetup);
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
        return find().filter(job -> Json.objects(job, "status", "conditions").isEmpty())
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

    ObjectKey id() {
        return created.get(position).id();
    }

    /** The interrupted Job, unless it is gone. */
    Optional<JsonObject> find() {
        return stage.history.find(Json.uid(read(created.get(position)))).flatMap(stage.history::get);
    }

    /** Whether a later Job has the same name, or is a further one that has the same owner and the same containers. */
    boolean hasRunAgain() {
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

    /** Fails the Job's pod if the Job then tries again. */
    void failOnePod() {
        if (countAttempts(find().orElseThrow()) > 1) {
            stage.api.patch(heldPods.get(0), "/status", Json.parse("{\"status\": {\"phase\": \"Failed\"}}"));
            stage.sim.pass(RETRY);
            if (find().isPresent() && !isRunning()) {
                throw new Trial.Impossible(id() + " ends with its first failed pod");
            }
        }
    }

    private static long countAttempts(JsonObject job) {
        return Math.min(Json.number(BACKOFF_LIMIT, job, "spec", "backoffLimit") + 1, Integer.MAX_VALUE);
    }

    /** Gives the Job the condition {@code Failed}, as Kubernetes does after the last attempt. */
    void failForGood() {
        String condition = CONDITION.formatted(stage.sim.scheduler().now().truncatedTo(ChronoUnit.SECONDS));
        String status = FAILED.formatted(countAttempts(find().orElseThrow()), condition);
        stage.requireInjected(stage.api.patch(id(), "/status", Json.parse(status)));
        List.copyOf(heldPods).forEach(pod -> stage.api.delete(pod, "Background"));
        stage.awaitRest(Stage.SETTLED);
    }

    /** Whether an edit has created a Job with the same containers. */
    boolean isStartedAgainBy(Reaction reaction) {
        return reaction.changes().stream()
                .anyMatch(change -> change.id().isJob()
                        && change.before() == null
                        && listContainers(change).equals(listContainers(created.get(position))));
    }
}
