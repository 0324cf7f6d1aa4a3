package io.operatorlib.testing.internal.rules;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.RestartAdvice;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An edit that changes a mounted file must restart the pods that mount it, or change a condition. */
public final class MountedFiles {
    private MountedFiles() {}

    public static List<Trial> trials(Edits edits, Judge judge) {
        return edits.trials(
                judge,
                (any, start) -> PodTemplates.in(start).entrySet().stream()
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
