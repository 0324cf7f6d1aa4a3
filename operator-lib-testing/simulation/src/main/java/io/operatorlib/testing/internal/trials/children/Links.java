package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.selector.LabelSelector;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodTemplates;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An Ingress must lead to a port of its Service, and a Service and a disruption budget must select pods. */
public final class Links {
    private static final String INGRESSES = "ingresses.networking.k8s.io";
    private static final String BUDGETS = "poddisruptionbudgets.policy";

    private Links() {}

    /** One trial, which looks at the children after the setup and after each edit. Sound Services alone need no run, because the survey shows them. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        Set<String> kinds = survey.phases().stream()
                .flatMap(phase -> phase.children().keySet().stream())
                .map(ObjectKey::resource)
                .collect(Collectors.toSet());
        boolean needsRun = kinds.contains(INGRESSES)
                || kinds.contains(BUDGETS)
                || judge.describeFirst(survey.phases().stream().flatMap(ServiceSelectors::check))
                        .isPresent();
        Trial trial = new Trial("none", stage -> {
            if (needsRun) {
                stage.play(() -> judge.awaitNone(
                        stage, () -> Stream.concat(check(stage), ServiceSelectors.check(Phase.of(stage)))));
            }
        });
        return needsRun || kinds.contains("services") ? List.of(trial) : List.of();
    }

    private static Stream<Violation> check(Stage stage) {
        Phase phase = Phase.of(stage);
        return phase.children().entrySet().stream().flatMap(child -> {
            JsonObject spec = Json.object(child.getValue(), "spec");
            return switch (child.getKey().resource()) {
                case INGRESSES ->
                    listBackends(spec)
                            .flatMap(backend ->
                                    findMissing(stage, phase, child.getKey().namespace(), backend).stream())
                            .map(
                                    missing -> new Violation(
                                            child.getKey(),
                                            child.getKey() + " leads to " + missing + ", so its clients get an error",
                                            "name an existing Service, and the name or the port of an item in its spec.ports. A targetPort does not count"));
                case BUDGETS -> checkBudget(stage, phase, child.getKey(), spec);
                default -> Stream.empty();
            };
        });
    }

    private static Stream<JsonObject> listBackends(JsonObject ingress) {
        Stream<JsonObject> ofPaths = Json.objects(ingress, "rules").stream()
                .flatMap(rule -> Json.objects(rule, "http", "paths").stream())
                .map(path -> Json.object(path, "backend", "service"));
        return Stream.concat(Stream.of(Json.object(ingress, "defaultBackend", "service")), ofPaths)
                .filter(service -> !service.isEmpty());
    }

    private static Optional<String> findMissing(Stage stage, Phase phase, String namespace, JsonObject backend) {
        var id = new ObjectKey("services", namespace, Json.text(backend, "name"));
        Optional<JsonObject> service = stage.history.get(id);
        if (service.isEmpty()) {
            // as in wiring, somebody else supplies what the spec names, or what is not named after the resource
            boolean own = phase.resources().keySet().stream()
                    .anyMatch(resource -> id.name().contains(resource.name())
                            && !phase.spec(resource).toString().contains('"' + id.name() + '"'));
            return own ? Optional.of(id + ", which does not exist") : Optional.empty();
        }
        boolean named = !Json.text(backend, "port", "name").isEmpty();
        JsonElement wanted = Json.at(backend, "port", named ? "name" : "number");
        return service.filter(found -> !Json.text(found, "spec", "type").equals("ExternalName"))
                .filter(found -> Json.objects(found, "spec", "ports").stream()
                        .noneMatch(port -> Json.equal(wanted, port.get(named ? "name" : "port"))))
                .map(_ -> "the port " + wanted + ", which " + id + " lacks");
    }

    private static Stream<Violation> checkBudget(Stage stage, Phase phase, ObjectKey budget, JsonObject spec) {
        var pods = new TreeMap<>(PodTemplates.in(phase));
        phase.pods().forEach(id -> pods.put(id, stage.history.get(id).orElseThrow()));
        pods.keySet().removeIf(id -> !id.namespace().equals(budget.namespace()));
        List<JsonObject> budgets = phase.children().entrySet().stream()
                .filter(other -> other.getKey().resource().equals(BUDGETS)
                        && other.getKey().namespace().equals(budget.namespace()))
                .map(other -> Json.object(other.getValue(), "spec"))
                .toList();
        // if every pod has a budget, this one is for a part that is off
        return pods.values().stream().anyMatch(pod -> selects(spec, pod))
                        || pods.values().stream()
                                .allMatch(pod -> budgets.stream().anyMatch(one -> selects(one, pod)))
                ? Stream.empty()
                : Stream.of(new Violation(
                        budget,
                        budget + " selects no pod, so a drain of nodes can evict all pods at once",
                        "give the budget the selector of its workload"));
    }

    private static boolean selects(JsonObject budget, JsonObject pod) {
        return budget.has("selector")
                && LabelSelector.of(Json.object(budget, "selector")).matches(pod);
    }
}
