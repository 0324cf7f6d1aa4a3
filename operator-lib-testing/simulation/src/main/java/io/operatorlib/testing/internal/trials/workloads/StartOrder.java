package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodTemplates;
import io.operatorlib.testing.internal.trials.PodWebhook;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A child that a pod needs must not wait for that pod. Other runs start a simulated pod at once; here it waits for such children. */
public final class StartOrder {
    private final Stage stage;
    private final Judge judge;

    /** What the undisturbed run has made by the end of the present step. */
    private Set<ObjectKey> children = Set.of();

    private StartOrder(Stage stage, Judge judge) {
        this.stage = stage;
        this.judge = judge;
    }

    /** One run with the setup and all edits. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        return survey.phases().stream().allMatch(phase -> phase.pods().isEmpty())
                ? List.of()
                : List.of(new Trial(
                        "pods start only when the children that they name exist",
                        stage -> new StartOrder(stage, judge).play(survey)));
    }

    private void play(Survey survey) {
        stage.leaveScenario();
        PodWebhook.install(
                stage,
                request -> Json.text(request, "operation").equals("CREATE")
                        || findMissing(Json.object(request, "object")).findAny().isEmpty());
        stage.sim.pass(Stage.STARTUP);
        for (Phase phase : survey.phases()) {
            children = phase.children().keySet();
            if (phase.edits().isEmpty()) {
                stage.beginSetup();
            } else {
                stage.scenario.edit(phase.lastEdit());
            }
            stage.awaitRest(Stage.SETTLED);
            judge.awaitNone(stage, () -> Phase.of(stage).pods().stream().flatMap(this::check));
            stage.scenario.converge();
        }
    }

    private Stream<Violation> check(ObjectKey pod) {
        return findMissing(stage.history.get(pod).orElseThrow())
                .map(child -> new Violation(
                        child,
                        child + " is created only after " + pod + " has started, but that pod needs it, so "
                                + (child.resource().equals("services")
                                        ? "pods that look for their peers by name never get ready"
                                        : "the application never starts"),
                        "apply that child before the step that waits for the pods"));
    }

    private Stream<ObjectKey> findMissing(JsonObject pod) {
        String namespace = Json.key(pod).namespace();
        JsonObject spec = Json.object(pod, "spec");
        var needed = new ArrayList<ObjectKey>();
        PodTemplates.findSources(namespace, spec)
                .filter(source -> !Json.flag(source.reference(), "optional"))
                .forEach(source -> needed.add(source.id()));
        Json.objects(spec, "volumes")
                .forEach(volume -> needed.add(new ObjectKey(
                        "persistentvolumeclaims", namespace, Json.text(volume, "persistentVolumeClaim", "claimName"))));
        needed.add(new ObjectKey("serviceaccounts", namespace, Json.text(spec, "serviceAccountName")));
        needed.add(new ObjectKey("services", namespace, Json.text(spec, "subdomain")));
        return needed.stream()
                .filter(id -> children.contains(id)
                        && stage.history.get(id).isEmpty()
                        && !judge.isExempt(Violation.formatSubject(id)));
    }
}
