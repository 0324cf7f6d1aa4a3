package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodTemplates;
import io.operatorlib.testing.internal.trials.Removals;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the Services that reach no pod: those without a selector, and those that miss the pods of the StatefulSet that names them. */
final class ServiceSelectors {
    private ServiceSelectors() {}

    static Stream<Violation> check(Phase phase) {
        return phase.children().entrySet().stream()
                .filter(child -> child.getKey().resource().equals("services")
                        && !Json.text(child.getValue(), "spec", "type").equals("ExternalName"))
                .flatMap(
                        service -> check(phase, service.getKey(), Json.object(service.getValue(), "spec", "selector")));
    }

    private static Stream<Violation> check(Phase phase, ObjectKey service, JsonObject selector) {
        if (selector.isEmpty()) {
            return Stream.of(new Violation(
                            service,
                            service + " has no selector, so it reaches no pod",
                            "give it the labels of its pods. An empty map counts as no selector"))
                    .filter(_ -> !hasOwnEndpoints(phase, service));
        }
        return Removals.listStatefulSets(phase)
                .filter(set -> set.namespace().equals(service.namespace())
                        && Json.text(Objects.requireNonNull(phase.children().get(set)), "spec", "serviceName")
                                .equals(service.name())
                        && !PodTemplates.hasLabels(phase.template(set), selector))
                .map(set -> new Violation(
                        service,
                        service + " does not select all pods of " + set
                                + ", which names it, so these pods get no names in DNS",
                        "give the Service the selector of the StatefulSet"));
    }

    private static boolean hasOwnEndpoints(Phase phase, ObjectKey service) {
        return phase.children().entrySet().stream()
                .anyMatch(
                        child -> child.getKey().equals(new ObjectKey("endpoints", service.namespace(), service.name()))
                                || Json.text(child.getValue(), "metadata", "labels", "kubernetes.io/service-name")
                                        .equals(service.name()));
    }
}
