package io.operatorlib.testing.internal.trials;

import com.google.common.collect.Sets;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds out why an edit of settings restarts no pod: the template lacks their hash, or the new template is not applied. */
public final class RestartAdvice {
    private RestartAdvice() {}

    /**
     * Compares the running workloads with those of two fresh starts, one without the edit and one with it.
     *
     * @param start the state before the edit
     * @param edit must not wait
     */
    public static String find(
            ScenarioSteps scenario, Phase start, Consumer<Stage> edit, Phase now, Predicate<ObjectKey> workloads) {
        Optional<Phase> unedited = startFresh(scenario, start, _ -> {});
        Optional<Phase> edited = startFresh(scenario, start, edit);
        return now.children().keySet().stream()
                .filter(id -> id.isWorkload() && workloads.test(id))
                .filter(id -> unedited.isPresent()
                        && edited.filter(fresh -> fresh.children().containsKey(id))
                                .isPresent()
                        && lacksChange(
                                readTemplate(now, id),
                                readTemplate(unedited.get(), id),
                                readTemplate(edited.get(), id)))
                .findFirst()
                .map(id -> "the edit does not reach " + id
                        + ": a resource that is created with this spec gets another pod template."
                        + " Apply the workload in every plan, and do not skip it when it looks up to date")
                .orElse("put Resources.contentHash of that object into an annotation of the pod template");
    }

    private static Optional<Phase> startFresh(ScenarioSteps scenario, Phase start, Consumer<Stage> edit) {
        return scenario.inAnotherRun(other -> {
            other.startFresh(start, edit);
            return Phase.of(other);
        });
    }

    private static JsonObject readTemplate(Phase phase, ObjectKey workload) {
        return Json.object(phase.children().getOrDefault(workload, new JsonObject()), "spec", "template");
    }

    /** A part that differs between two runs without the edit is random, and does not count. */
    private static boolean lacksChange(
            @Nullable JsonElement running, @Nullable JsonElement unedited, @Nullable JsonElement edited) {
        if (running instanceof JsonObject own
                && unedited instanceof JsonObject before
                && edited instanceof JsonObject after) {
            return Sets.union(before.keySet(), after.keySet()).stream()
                    .anyMatch(key -> lacksChange(own.get(key), before.get(key), after.get(key)));
        }
        return Objects.equals(running, unedited) && !Objects.equals(running, edited);
    }
}
