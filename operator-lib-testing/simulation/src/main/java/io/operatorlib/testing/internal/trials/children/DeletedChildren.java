package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.ScenarioSteps;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A user deletes one of the operator's objects.
 *
 * <p><b>Guarantees.</b> The child returns as it was, and the application works again. A child that can hold state may stay away
 * if a condition reports the loss. In both cases the operator touches no other data.
 */
public final class DeletedChildren {
    private final Stage stage;
    private final ObjectKey child;
    private final Phase before;

    private DeletedChildren(Stage stage, ObjectKey child) {
        this.stage = stage;
        this.child = child;
        this.before = Phase.of(stage);
    }

    /** One run for each child, as late in the scenario as it exists: then it differs most from a new one. */
    public static List<Trial> trials(Survey survey) {
        var latest = new TreeMap<ObjectKey, Phase>();
        for (Phase phase : survey.phases()) {
            if (phase.resources()
                    .keySet()
                    .containsAll(survey.phases().get(0).resources().keySet())) {
                phase.children().keySet().stream().filter(id -> !id.isStorage()).forEach(id -> latest.put(id, phase));
            }
        }
        var trials = new ArrayList<Trial>();
        latest.forEach((id, phase) -> trials.add(new Trial(id + " is deleted " + phase.describe(), stage -> {
            stage.playUntil(phase);
            new DeletedChildren(stage, id).play();
        })));
        return trials;
    }

    private void play() {
        ScenarioSteps.Baseline baseline = stage.scenario.recordBaseline();
        stage.leaveScenario();
        stage.history.listen(this::checkData);
        if (!stage.api.delete(child, "Background")) {
            stage.impossible("the API server refuses the deletion of " + child);
            return;
        }
        stage.awaitNoProblem(() -> findHold().isPresent() ? Optional.empty() : findProblem(baseline));
        findHold().ifPresent(report -> stage.passByReporting(report.summary()));
    }

    private Optional<String> findProblem(ScenarioSteps.Baseline baseline) {
        Phase now = Phase.of(stage);
        if (before.isTask(child)) {
            return now.findChangedCondition(before, stage.scenario);
        }
        // the password of a part that is off is only kept
        boolean unused = before.isGenerated(child)
                && before.children().entrySet().stream()
                        .noneMatch(other -> !other.getKey().equals(child) && refersToChild(other.getValue()));
        return before.findMissingIn(now)
                .filter(_ -> !unused)
                .findFirst()
                .map(id -> id + " is not created again")
                .or(() -> now.findMissingIn(before)
                        .filter(id -> !id.isStorage())
                        .findFirst()
                        .map(id -> "the operator made " + id + " in addition"))
                .or(() -> baseline
                        .findChanges(field -> !child.isPod()
                                && ObjectKey.holding(field).equals(child)
                                && !field.path().startsWith("status."))
                        .stream()
                        .findFirst()
                        .map(change -> "the child returns with other content: " + change))
                .or(stage::findUnmet)
                .or(() -> now.findChangedCondition(before, stage.scenario));
    }

    /** A Service or a workload follows from the spec, so there is no reason to ask a person. */
    private Optional<Phase.Report> findHold() {
        Phase now = Phase.of(stage);
        boolean holdsState = child.isPod()
                || child.resource().equals("configmaps")
                || stage.api.kind(child.resource()).orElseThrow().custom();
        boolean lost = child.isPod() || !now.children().containsKey(child);
        return now.findNewReports(before)
                .filter(report -> lost
                        && (child.isSecret() || (holdsState && report.message().contains(child.name()))))
                .max(Comparator.comparing(Phase.Report::protectsData));
    }

    private void checkData(History.Change change) {
        ObjectKey id = change.id();
        // a lost member may be replaced together with its volume and its certificate
        if (!change.byOperator()
                || child.isPod()
                || before.isTask(child)
                || stage.isPeriodic(change)
                || stage.scenario.ignoresObject(id.resource(), id.name())) {
            return;
        }
        if (id.isStorage() && !change.verb().equals("changed")) {
            stage.violated(
                    "the operator " + change.verb() + " " + id + " because " + child + " was lost"
                            + "\nadvice: a missing object does not mean a new application. Restore the object, or stop and name it in a condition");
        }
        JsonObject after = change.after();
        if (id.equals(child) && id.isSecret() && after != null && !before.isGenerated(id)) {
            checkPassword(after);
        }
    }

    /** For a generated Secret, its author has said whether data depends on it. */
    private void checkPassword(JsonObject secret) {
        Optional<ObjectKey> server = before.pods().stream()
                .filter(id -> stage.history
                        .get(id)
                        .filter(pod -> refersToChild(pod)
                                && Json.objects(pod, "spec", "volumes").stream()
                                        .anyMatch(volume -> volume.has("persistentVolumeClaim")))
                        .isPresent())
                .findFirst();
        Json.object(Objects.requireNonNull(before.children().get(child)), "data")
                .asMap()
                .forEach((key, value) -> {
                    boolean pem = new String(
                                    Base64.getMimeDecoder().decode(value.getAsString()), StandardCharsets.ISO_8859_1)
                            .contains("-----BEGIN");
                    if (server.isPresent()
                            && !pem
                            && !value.equals(Json.at(secret, "data", key))
                            && !stage.scenario.ignoresField(child.resource(), "data." + key)) {
                        stage.violated(child + " returns with a new value of data." + key + ", but the volume of "
                                + server.get() + " was set up with the old one"
                                + "\nadvice: use Plan.generate, which stops with SecretLost");
                    }
                });
    }

    private boolean refersToChild(JsonObject object) {
        return Json.object(object, "spec").toString().contains('"' + child.name() + '"');
    }
}
