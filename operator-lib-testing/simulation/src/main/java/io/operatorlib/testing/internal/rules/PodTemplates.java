package io.operatorlib.testing.internal.rules;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.checks.Wiring;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads pods and pod templates, which have the same form. */
final class PodTemplates {
    private PodTemplates() {}

    /** The children that are running pods, and the templates of those that are workloads. */
    static Map<ObjectKey, JsonObject> in(Phase phase) {
        var templates = new TreeMap<ObjectKey, JsonObject>();
        phase.children().forEach((id, child) -> {
            if (id.isWorkload()) {
                templates.put(id, Json.object(child, "spec", "template"));
            } else if (phase.pods().contains(id)) {
                templates.put(id, child);
            }
        });
        return templates;
    }

    /** A ConfigMap or a Secret, with the part of a pod that names it. */
    record Source(ObjectKey id, JsonObject reference) {
        /** Whether the pod gets one of these keys. A reference that names no key gives it all keys. */
        boolean reads(Predicate<String> keys) {
            List<JsonObject> named = reference.has("key") ? List.of(reference) : Json.objects(reference, "items");
            return named.isEmpty() || named.stream().anyMatch(item -> keys.test(Json.text(item, "key")));
        }
    }

    /** The ConfigMaps and Secrets that a part of a pod's spec names. */
    static Stream<Source> findSources(String namespace, JsonElement part) {
        if (part instanceof JsonArray list) {
            return list.asList().stream().flatMap(item -> findSources(namespace, item));
        }
        return Json.object(part).entrySet().stream().flatMap(field -> {
            String resource = Wiring.REFERENCES.get(field.getKey());
            if (resource != null && field.getValue() instanceof JsonObject reference) {
                String name = Json.text(reference, "name") + Json.text(reference, "secretName");
                return Stream.of(new Source(new ObjectKey(resource, namespace, name), reference));
            }
            return findSources(namespace, field.getValue());
        });
    }

    static boolean hasLabels(JsonObject pod, JsonObject labels) {
        return !labels.isEmpty()
                && Json.object(pod, "metadata", "labels").entrySet().containsAll(labels.entrySet());
    }
}
