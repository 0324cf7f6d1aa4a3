package io.operatorlib.internal.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the defaults that the API server has chosen for an earlier form of a built-in object, and that are wrong for the
 * desired one. No manager owns a default, so an apply alone leaves it: then the server refuses the object, as for the
 * {@code rollingUpdate} of a Deployment that changes to {@code Recreate}, or the former choice stays in effect.
 */
final class StaleDefaults {
    private static final List<String> TEMPLATE = List.of("spec", "template", "spec");
    private static final List<String> JOB_TEMPLATE = List.of("spec", "jobTemplate", "spec", "template", "spec");

    private final JsonObject live;
    private final JsonObject desired;
    private final JsonObject applied;
    private JsonObject found = new JsonObject();

    private StaleDefaults(JsonObject live, JsonObject desired, JsonObject applied) {
        this.live = live;
        this.desired = desired;
        this.applied = applied;
    }

    /**
     * The field set of the stale defaults.
     *
     * @param applied the field set of the last apply
     */
    static JsonObject of(JsonObject live, JsonObject desired, JsonObject applied) {
        var defaults = new StaleDefaults(live, desired, applied);
        switch (Json.text(desired, "apiVersion") + " " + Json.text(desired, "kind")) {
            case "apps/v1 Deployment" -> {
                defaults.strategy("strategy");
                defaults.pods(TEMPLATE);
            }
            case "apps/v1 StatefulSet", "apps/v1 DaemonSet" -> {
                defaults.strategy("updateStrategy");
                defaults.pods(TEMPLATE);
            }
            case "apps/v1 ReplicaSet", "v1 ReplicationController" -> defaults.pods(TEMPLATE);
            case "batch/v1 CronJob" -> defaults.pods(JOB_TEMPLATE);
            case "networking.k8s.io/v1 NetworkPolicy" -> defaults.policyTypes();
            default -> {}
        }
        return defaults.found;
    }

    private void strategy(String field) {
        String type = Json.text(desired, "spec", field, "type");
        if (!type.isEmpty() && !type.equals("RollingUpdate")) {
            stale(List.of("f:spec", "f:" + field, "f:rollingUpdate"));
        }
    }

    private void pods(List<String> path) {
        List<String> edges = path.stream().map(name -> "f:" + name).toList();
        JsonObject pod = Json.object(desired, path.toArray(String[]::new));
        // the server copies the name into a deprecated field, and back from there if the name is removed
        if (Json.text(pod, "serviceAccountName").isEmpty()
                && Json.object(applied, edges.toArray(String[]::new)).has("f:serviceAccountName")) {
            stale(below(edges, "f:serviceAccount"));
        }
        // a volume without a source is an emptyDir
        for (JsonObject volume : Json.objects(pod, "volumes")) {
            if (volume.size() > 1) {
                stale(below(
                        edges, "f:volumes", ManagedFields.itemEdge("name", Json.text(volume, "name")), "f:emptyDir"));
            }
        }
    }

    /** Rules for egress count only if the types name it, and their default depends on whether there are such rules. */
    private void policyTypes() {
        boolean restricted = Json.list(live, "spec", "policyTypes").contains(new JsonPrimitive("Egress"));
        if (restricted == Json.list(desired, "spec", "egress").isEmpty()) {
            stale(List.of("f:spec", "f:policyTypes"));
        }
    }

    private void stale(List<String> edges) {
        if (has(live, edges) && !has(desired, edges)) {
            found = ManagedFields.union(found, ManagedFields.path(edges));
        }
    }

    private static boolean has(JsonObject object, List<String> edges) {
        JsonElement value = object;
        for (String edge : edges) {
            value = ManagedFields.follow(value, edge);
        }
        return value != null;
    }

    private static List<String> below(List<String> edges, String... more) {
        return Stream.concat(edges.stream(), Stream.of(more)).toList();
    }
}
