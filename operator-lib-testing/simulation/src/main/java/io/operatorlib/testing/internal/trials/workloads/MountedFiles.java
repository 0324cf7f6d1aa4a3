package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.Edits;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodTemplates;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.RestartAdvice;
import io.operatorlib.testing.internal.trials.SimilarValues;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An edit that changes a mounted file must restart the pods that mount it, or change a condition. If the file is the user's, such as a
 * renewed certificate, an action counts too.
 */
public final class MountedFiles {
    private MountedFiles() {}

    public static List<Trial> trials(Survey survey, Edits edits, Judge judge) {
        Phase start = survey.phases().get(0);
        Stream<Trial> renewals = survey.dependencies().given().stream()
                .flatMap(given -> findMountedKey(start, given).stream()
                        .map(key -> new Trial(
                                "the key " + key + " of " + given.id() + " is edited",
                                stage -> renew(stage, start, given, key, judge))));
        return Stream.concat(ofEdits(edits, judge).stream(), renewals).toList();
    }

    static Optional<String> findMountedKey(Phase phase, Dependencies.Reference given) {
        return Json.object(given.object(), "data").keySet().stream()
                .filter(key -> !Json.flag(given.object(), "immutable")
                        && !SimilarValues.changeData(given.object(), key)
                                .equals(Json.text(given.object(), "data", key)))
                .filter(key -> PodTemplates.in(phase).entrySet().stream()
                        .flatMap(MountedFiles::listMounted)
                        .anyMatch(source -> source.id().equals(given.id()) && source.reads(key::equals)))
                .findFirst();
    }

    private static void renew(Stage stage, Phase start, Dependencies.Reference given, String key, Judge judge) {
        if (judge.isExempt(Violation.formatSubject(given.id()))) {
            return; // the made-up value may be nonsense for the operator
        }
        JsonObject patch = given.toEdit(key);
        var edit = new Edits.Edit(
                given.id().toString(), /* ofField= */ true, start, run -> run.api.patch(given.id(), "", patch));
        stage.playUntil(start);
        stage.leaveScenario();
        Supplier<Reaction> reaction = Reaction.record(stage);
        edit.make().accept(stage);
        stage.awaitRest(Stage.SETTLED);
        judge.awaitNone(
                stage,
                () -> Stream.of(reaction.get())
                        .filter(soFar -> !soFar.acted())
                        .flatMap(soFar -> check(edit, soFar, judge)));
    }

    private static List<Trial> ofEdits(Edits edits, Judge judge) {
        return edits.trials(
                judge,
                (_, start) -> PodTemplates.in(start).entrySet().stream()
                        .flatMap(MountedFiles::listMounted)
                        .findAny()
                        .isPresent(),
                (edit, reaction) -> check(edit, reaction, judge));
    }

    private static Stream<PodTemplates.Source> listMounted(Map.Entry<ObjectKey, JsonObject> pod) {
        return Json.objects(pod.getValue(), "spec", "volumes").stream()
                .flatMap(volume -> PodTemplates.findSources(pod.getKey().namespace(), volume));
    }

    private static Stream<Violation> check(Edits.Edit edit, Reaction reaction, Judge judge) {
        return PodTemplates.in(reaction.before()).entrySet().stream()
                .filter(pod -> !reaction.isReported() && !reaction.restarts(pod.getKey()))
                .flatMap(pod -> listMounted(pod)
                        .filter(source -> reaction.changes().stream().anyMatch(change -> changesFile(change, source)))
                        // the advice takes further runs
                        .filter(source -> !judge.isExempt(Violation.formatSubject(source.id())))
                        .map(source -> new Violation(
                                source.id(),
                                edit + " changes a file of " + source.id() + " and restarts no pod of " + pod.getKey()
                                        + ", so a program that reads the file at its start keeps the old settings",
                                RestartAdvice.find(
                                        reaction.scenario(),
                                        edit.start(),
                                        edit.make(),
                                        reaction.after(),
                                        pod.getKey()::equals))));
    }

    private static boolean changesFile(History.Change change, PodTemplates.Source source) {
        JsonObject before = change.before();
        JsonObject after = change.after();
        if (!change.id().equals(source.id()) || before == null || after == null) {
            return false;
        }
        List<String> mounted = Json.objects(source.reference(), "items").stream()
                .map(item -> Json.text(item, "key"))
                .toList();
        return Stream.of("data", "binaryData")
                .flatMap(map -> Json.diff(Json.object(before, map), Json.object(after, map)).keySet().stream())
                .anyMatch(key -> mounted.isEmpty() || mounted.contains(key));
    }
}
