package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimulationFailure;
import io.operatorlib.testing.internal.Invariants;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodWebhook;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A user declares something with which the pods of a workload never start, such as a mistyped image. A webhook
 * refuses those pods, or refuses each of their statuses so that they stay pending.
 *
 * <p><b>Guarantees.</b> A new resource without a ready pod is not {@code Ready}. The revert of such an edit reaches the workload.
 */
public final class PodsNeverStart {
    private final Stage stage;

    /** Whether broken pods are created and stay pending, instead of being refused. */
    private final boolean pending;

    /** The labels of the broken pods, which have the hash of their template. */
    private final Set<JsonObject> broken = new LinkedHashSet<>();

    private boolean reverted;

    private PodsNeverStart(Stage stage, boolean pending) {
        this.stage = stage;
        this.pending = pending;
    }

    /** One run for the setup, and two for each edit of a spec that changes a pod template. */
    public static List<Trial> trials(Survey survey) {
        var trials = new ArrayList<Trial>();
        Phase start = survey.phases().get(0);
        if (start.pods().isEmpty() || start.children().keySet().stream().noneMatch(ObjectKey::isWorkload)) {
            return trials;
        }
        trials.add(new Trial(
                "the pods of a new resource never start",
                stage -> new PodsNeverStart(stage, /* pending= */ true).create()));
        for (int i = 1; i < survey.phases().size(); i++) {
            Phase before = survey.phases().get(i - 1);
            Phase after = survey.phases().get(i);
            for (ObjectKey id : before.resources().keySet()) {
                if (after.resources().containsKey(id)
                        && !before.spec(id).equals(after.spec(id))
                        && !after.findRolledSince(before).isEmpty()) {
                    for (boolean pending : List.of(true, false)) {
                        trials.add(new Trial(
                                "new pods " + (pending ? "stay pending " : "are refused ") + after.describe()
                                        + ", and the user reverts the spec of " + id,
                                stage -> new PodsNeverStart(stage, pending).revert(before, after.lastEdit(), id)));
                    }
                }
            }
        }
        return trials;
    }

    private void create() {
        breakPods();
        stage.sim.pass(Stage.STARTUP);
        stage.history.beginSetup();
        try {
            stage.scenario.beginSetup();
        } catch (SimulationFailure e) {
            if (!e.invariant().equals(Invariants.CONVERGES)) {
                throw e;
            }
            stage.impossible("the setup waits for pods");
            return;
        }
        stage.awaitRest(Stage.SETTLED);
        Phase now = Phase.of(stage);
        now.children().forEach((id, child) -> {
            if (id.isWorkload() && Json.number(1, child, "spec", "replicas") > 0) {
                stage.requireNo(
                        stage.history
                                .controller(child)
                                .filter(owner -> "True"
                                        .equals(stage.history.conditions(owner).get("Ready")))
                                .filter(owner -> !stage.isOptional(child, owner))
                                .map(
                                        owner -> owner + " has Ready=True, although " + id
                                                + " has no ready pod\nadvice: take the condition from Rollout.readyCondition, or declare an optional workload with ControllerOptions.readyDespite"));
            }
        });
    }

    private void revert(Phase before, String edit, ObjectKey resource) {
        stage.playUntil(before);
        breakPods();
        stage.scenario.edit(edit);
        stage.awaitRest(Stage.SETTLED);
        Phase stuck = Phase.of(stage);
        reverted = true;
        JsonObject patch = Json.with(new JsonObject(), "spec", Json.diff(stuck.spec(resource), before.spec(resource)));
        if (broken.isEmpty() || !stage.api.patch(resource, "", patch)) {
            stage.impossible("the edit \"" + edit + "\" starts no pod, or the API server refuses its revert");
            return;
        }
        // an operator may decline a downgrade in a condition of its own
        Supplier<Optional<Phase.Report>> hold = () -> Phase.of(stage)
                .findNewReports(stuck)
                .filter(report -> !report.type().matches("Ready|Reconciled"))
                .findFirst();
        Supplier<Optional<ObjectKey>> kept = () -> stuck.findRolledSince(before).stream()
                .filter(id -> Phase.of(stage).template(id).equals(stuck.template(id)))
                .findFirst();
        stage.awaitNoProblem(
                () -> kept.get()
                        .filter(_ -> hold.get().isEmpty())
                        .map(
                                id -> "the revert does not reach " + id
                                        + ", which keeps the template whose pods never start\nadvice: apply a workload before you wait for its pods"));
        kept.get().flatMap(_ -> hold.get()).ifPresent(report -> stage.passByReporting(report.summary()));
    }

    private void breakPods() {
        stage.leaveScenario();
        PodWebhook.install(stage, this::allows);
    }

    private boolean allows(JsonObject request) {
        JsonObject labels = Json.object(request, "object", "metadata", "labels");
        boolean created = Json.text(request, "operation").equals("CREATE");
        if (created && !reverted && Survey.keepsPodsRunning("pods", Json.object(request, "object"))) {
            broken.add(labels);
        }
        return (created && pending) || !broken.contains(labels);
    }
}
