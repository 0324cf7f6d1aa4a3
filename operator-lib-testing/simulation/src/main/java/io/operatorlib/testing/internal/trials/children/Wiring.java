package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodTemplates;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The children of a resource must fit together. The API server accepts a Service that reaches no pod, and a pod that lacks its
 * ConfigMap, and a simulated pod starts nevertheless.
 */
public final class Wiring {
    private final Stage stage;
    private final Phase phase;

    private Wiring(Stage stage) {
        this.stage = stage;
        this.phase = Phase.of(stage);
    }

    /** One run, which looks at the children after the setup and after each edit. */
    public static List<Trial> trials(Survey survey) {
        return survey.phases().stream()
                        .flatMap(phase -> phase.children().keySet().stream())
                        .noneMatch(ObjectKey::isWorkload)
                ? List.of()
                : List.of(new Trial(
                        "none",
                        stage -> stage.play(() -> {
                            if (findProblem(stage).isPresent()) {
                                stage.awaitNoProblem(() -> findProblem(stage));
                            }
                        })));
    }

    static Optional<String> findProblem(Stage stage) {
        var wiring = new Wiring(stage);
        return wiring.phase.children().entrySet().stream()
                .flatMap(child -> child.getKey().resource().equals("services")
                        ? wiring.checkService(child.getKey(), Json.object(child.getValue(), "spec"))
                        : wiring.checkReferences(child.getKey(), template(child.getKey(), child.getValue())))
                .findFirst();
    }

    private static JsonObject template(ObjectKey id, JsonObject child) {
        return id.isPod() ? child : id.isWorkload() ? Json.object(child, "spec", "template") : new JsonObject();
    }

    /** A label that no template has, such as the role of a leader, may be set while the pods run. */
    private Stream<String> checkService(ObjectKey id, JsonObject service) {
        JsonObject selector = Json.object(service, "selector");
        List<JsonObject> labelled = Stream.concat(phase.children().keySet().stream(), phase.pods().stream())
                .filter(other -> other.namespace().equals(id.namespace()) && !selector.isEmpty())
                .map(other -> template(other, stage.history.get(other).orElseThrow()))
                .filter(pod -> Json.object(pod, "metadata", "labels").keySet().containsAll(selector.keySet()))
                .toList();
        List<JsonObject> selected = labelled.stream()
                .filter(pod -> selector.keySet().stream()
                        .allMatch(key -> Json.equal(selector.get(key), Json.at(pod, "metadata", "labels", key))))
                .toList();
        if (selected.isEmpty()) {
            return labelled.stream()
                    .filter(pod -> Json.uid(pod).isEmpty())
                    .map(template -> "the selector " + selector + " of " + id + " matches no pod; a template has "
                            + Json.object(template, "metadata", "labels"));
        }
        List<String> names = selected.stream()
                .flatMap(pod -> Stream.of("containers", "initContainers")
                        .flatMap(list -> Json.objects(pod, "spec", list).stream()))
                .flatMap(container -> Json.objects(container, "ports").stream())
                .map(port -> Json.text(port, "name"))
                .toList();
        return Json.objects(service, "ports").stream()
                .filter(port -> port.get("targetPort") instanceof JsonPrimitive target
                        && target.isString()
                        && !names.contains(target.getAsString()))
                .map(port -> id + " has the target port " + port.get("targetPort") + ", which none of its pods has");
    }

    private Stream<String> checkReferences(ObjectKey workload, JsonElement part) {
        if (part instanceof JsonArray list) {
            return list.asList().stream().flatMap(item -> checkReferences(workload, item));
        }
        return Json.object(part).entrySet().stream().flatMap(field -> {
            String resource = PodTemplates.REFERENCES.get(field.getKey());
            return resource != null && field.getValue() instanceof JsonObject reference
                    ? findMissing(workload, resource, reference)
                            .map(what -> "the pods of " + workload + " cannot start without " + what)
                            .stream()
                    : checkReferences(workload, field.getValue());
        });
    }

    private Optional<String> findMissing(ObjectKey workload, String resource, JsonObject reference) {
        var id = new ObjectKey(
                resource, workload.namespace(), Json.text(reference, "name") + Json.text(reference, "secretName"));
        if (Json.flag(reference, "optional") || stage.scenario.ignoresObject(resource, id.name())) {
            return Optional.empty();
        }
        JsonObject child = phase.children().get(id);
        if (child == null) {
            return stage.history.get(id).isPresent() || isMadeByOthers(id)
                    ? Optional.empty()
                    : Optional.of(id.toString());
        }
        return Stream.concat(Stream.of(reference), Json.objects(reference, "items").stream())
                .map(item -> Json.text(item, "key"))
                // an empty object is there for another controller to fill
                .filter(key -> !key.isEmpty()
                        && child.has("data")
                        && Json.at(child, "data", key) == null
                        && Json.at(child, "binaryData", key) == null)
                .findFirst()
                .map(key -> "the key " + key + " of " + id);
    }

    /** The user supplies what the spec names, and another operator what a child such as a Certificate names. */
    private boolean isMadeByOthers(ObjectKey id) {
        return phase.resources().keySet().stream()
                        .noneMatch(resource -> id.name().contains(resource.name()))
                || Stream.concat(phase.resources().entrySet().stream(), phase.children().entrySet().stream())
                        .filter(other ->
                                !other.getKey().isWorkload() && !other.getKey().isPod())
                        .anyMatch(other -> other.getValue().toString().contains('"' + id.name() + '"'));
    }
}
