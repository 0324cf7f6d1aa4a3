package io.operatorlib.testing.internal.trials.workloads;

import com.google.common.base.Suppliers;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.RestartAdvice;
import io.operatorlib.testing.internal.trials.SimilarValues;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A user edits a setting that pods get as an environment variable. A container reads its variables only at its start, so the
 * pod must be replaced. Mounted files are not judged, because an application may reload them.
 */
public final class ChangedVariables {
    private ChangedVariables() {}

    /** A ConfigMap or a Secret, with its data before and after an edit. */
    private record Source(ObjectKey id, JsonObject before, JsonObject after) {
        boolean changesVariableOf(JsonObject container) {
            String kind = id.isSecret() ? "secret" : "configMap";
            return Json.objects(container, "envFrom").stream()
                            .anyMatch(
                                    all -> Json.text(all, kind + "Ref", "name").equals(id.name()))
                    || Json.objects(container, "env").stream()
                            .map(variable -> Json.object(variable, "valueFrom", kind + "KeyRef"))
                            .filter(reference -> Json.text(reference, "name").equals(id.name()))
                            .map(reference -> Json.text(reference, "key"))
                            .anyMatch(key -> !Objects.equals(before.get(key), after.get(key)));
        }
    }

    /** One run for each edit that changes a ConfigMap or a Secret while pods run. */
    public static List<Trial> trials(Survey survey) {
        var trials = new ArrayList<Trial>();
        for (int i = 1; i < survey.phases().size(); i++) {
            Phase before = survey.phases().get(i - 1);
            Phase after = survey.phases().get(i);
            if (!before.pods().isEmpty() && !findChanged(before, after).isEmpty()) {
                trials.add(new Trial(
                        "the edit \"" + after.lastEdit() + "\" changes settings while pods run",
                        stage -> play(stage, before, after.lastEdit())));
            }
        }
        return trials;
    }

    /** One run for each referenced ConfigMap or Secret from which a pod has variables. */
    public static List<Trial> ofReferences(Survey survey) {
        return survey.dependencies().references().stream()
                .filter(one ->
                        !survey.phases().get(0).pods().isEmpty() && one.object().has("data"))
                .map(one -> new Trial(
                        "a variable in " + one.id() + " is edited while pods run", stage -> editReference(stage, one)))
                .toList();
    }

    private static void editReference(Stage stage, Dependencies.Reference reference) {
        stage.setUp();
        stage.leaveScenario();
        Phase before = Phase.of(stage);
        JsonObject data = Json.object(reference.object(), "data");
        for (String key : data.keySet()) {
            JsonObject edited = data.deepCopy();
            edited.addProperty(key, SimilarValues.changeData(reference.object(), key));
            var source = new Source(reference.id(), data, edited);
            JsonObject patch = Json.with(new JsonObject(), "data", edited);
            Consumer<Stage> edit = other -> other.api.patch(reference.id(), "", patch);
            if (listPods(stage, before).stream()
                            .anyMatch(
                                    pod -> describeOutdated(stage, pod, source).isPresent())
                    && !edited.equals(data)
                    && stage.api.patch(reference.id(), "", patch)) {
                awaitRestarts(stage, before, listPods(stage, before), edit, _ -> List.of(source));
                return;
            }
        }
        stage.impossible("no pod has a variable from " + reference.id() + " that can be edited");
    }

    private static List<JsonObject> listPods(Stage stage, Phase phase) {
        return phase.pods().stream()
                .map(id -> stage.history.get(id).orElseThrow())
                .toList();
    }

    private static List<Source> findChanged(Phase before, Phase after) {
        return before.children().entrySet().stream()
                .filter(child ->
                        child.getKey().isSecret() || child.getKey().resource().equals("configmaps"))
                .map(child -> new Source(
                        child.getKey(),
                        Json.object(child.getValue(), "data"),
                        Json.object(after.children().getOrDefault(child.getKey(), child.getValue()), "data")))
                .filter(source -> !source.before.equals(source.after))
                .toList();
    }

    private static void play(Stage stage, Phase start, String edit) {
        stage.playUntil(start);
        Phase before = Phase.of(stage);
        List<JsonObject> pods = listPods(stage, before);
        stage.scenario.edit(edit);
        stage.scenario.converge();
        awaitRestarts(stage, before, pods, other -> other.scenario.edit(edit), now -> findChanged(before, now));
    }

    private static void awaitRestarts(
            Stage stage,
            Phase before,
            List<JsonObject> pods,
            Consumer<Stage> edit,
            Function<Phase, List<Source>> changed) {
        Supplier<String> advice =
                Suppliers.memoize(() -> RestartAdvice.find(stage.scenario, before, edit, Phase.of(stage), _ -> true));
        stage.awaitNoProblem(() -> {
            Phase now = Phase.of(stage);
            Optional<String> outdated = changed.apply(now).stream()
                    .flatMap(source -> pods.stream().flatMap(pod -> describeOutdated(stage, pod, source).stream()))
                    .findFirst();
            Optional<Phase.Report> report =
                    outdated.flatMap(_ -> now.findNewReports(before).findFirst());
            report.ifPresent(pending -> stage.passByReporting(pending.summary()));
            return outdated.filter(_ -> report.isEmpty()).map(problem -> problem + "\nadvice: " + advice.get());
        });
    }

    private static Optional<String> describeOutdated(Stage stage, JsonObject pod, Source source) {
        return stage.history
                .find(Json.uid(pod))
                .filter(id -> id.namespace().equals(source.id.namespace())
                        && Json.objects(pod, "spec", "containers").stream().anyMatch(source::changesVariableOf))
                .map(id -> id + " keeps running with the old variables of " + source.id);
    }
}
