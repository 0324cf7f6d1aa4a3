package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads pods and pod templates, which have the same form. */
public final class PodTemplates {
    /** The fields of a pod's spec that name an object, with its resource. */
    public static final Map<String, String> REFERENCES = Map.of(
            "configMap",
            "configmaps",
            "configMapRef",
            "configmaps",
            "configMapKeyRef",
            "configmaps",
            "secret",
            "secrets",
            "secretRef",
            "secrets",
            "secretKeyRef",
            "secrets");

    private PodTemplates() {}

    /** The children that are running pods, and the templates of those that are workloads. */
    public static Map<ObjectKey, JsonObject> in(Phase phase) {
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
    public record Source(ObjectKey id, JsonObject reference) {
        /** Whether the pod gets one of these keys. A reference that names no key gives it all keys. */
        public boolean reads(Predicate<String> keys) {
            List<JsonObject> named = reference.has("key") ? List.of(reference) : Json.objects(reference, "items");
            return named.isEmpty() || named.stream().anyMatch(item -> keys.test(Json.text(item, "key")));
        }
    }

    /** The ConfigMaps and Secrets that a part of a pod's spec names. */
    public static Stream<Source> findSources(String namespace, JsonElement part) {
        if (part instanceof JsonArray list) {
            return list.asList().stream().flatMap(item -> findSources(namespace, item));
        }
        return Json.object(part).entrySet().stream().flatMap(field -> {
            String resource = REFERENCES.get(field.getKey());
            if (resource != null && field.getValue() instanceof JsonObject reference) {
                String name = Json.text(reference, "name") + Json.text(reference, "secretName");
                return Stream.of(new Source(new ObjectKey(resource, namespace, name), reference));
            }
            return findSources(namespace, field.getValue());
        });
    }

    public static boolean hasLabels(JsonObject pod, JsonObject labels) {
        return !labels.isEmpty()
                && Json.object(pod, "metadata", "labels").entrySet().containsAll(labels.entrySet());
    }
}
