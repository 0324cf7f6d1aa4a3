package io.operatorlib.testing.apiserver.internal.kinds;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import java.util.List;

/**
 * Converts HorizontalPodAutoscalers between {@code autoscaling/v2}, in which they are stored, and {@code
 * autoscaling/v1}, which knows the CPU only. In v1 the other fields are annotations.
 *
 * <p><b>Limits.</b> The annotations contain the fields in the form of v2.
 */
final class Autoscalers {
    static final String STORED = "autoscaling/v2";

    private static final String PREFIX = "autoscaling.alpha.kubernetes.io/";
    private static final String CPU = "targetCPUUtilizationPercentage";
    private static final String CURRENT_CPU = "currentCPUUtilizationPercentage";

    /** The percentage at which v1 scales unless it is told otherwise. */
    private static final int DEFAULT_CPU = 80;

    private static final List<Annotation> ANNOTATIONS = List.of(
            new Annotation("metrics", "spec", "metrics"),
            new Annotation("behavior", "spec", "behavior"),
            new Annotation("current-metrics", "status", "currentMetrics"),
            new Annotation("conditions", "status", "conditions"));

    /** An annotation of v1, with the part of the object in v2 and the field that it contains. */
    private record Annotation(String name, String part, String field) {
        String key() {
            return PREFIX + name;
        }
    }

    private Autoscalers() {}

    /** Tells whether a kind is the version in which autoscalers are not stored. */
    static boolean older(ServedKind kind) {
        return kind.group().equals("autoscaling") && kind.version().equals("v1") && !kind.custom();
    }

    /** The object in v1. */
    static JsonObject served(JsonObject stored) {
        JsonObject object = stored.deepCopy();
        JsonObject spec = Json.object(object, "spec");
        JsonObject status = Json.object(object, "status");
        var others = new JsonArray();
        for (JsonElement each : JsonValues.array(spec, "metrics")) {
            JsonElement percentage = Json.object(cpu(each), "target").get("averageUtilization");
            if (percentage == null) {
                others.add(each);
            } else if (!spec.has(CPU)) {
                spec.add(CPU, percentage);
            }
        }
        for (JsonElement each : JsonValues.array(status, "currentMetrics")) {
            JsonElement percentage = Json.object(cpu(each), "current").get("averageUtilization");
            if (percentage != null) {
                status.add(CURRENT_CPU, percentage);
            }
        }
        spec.add("metrics", others);
        JsonObject annotations = JsonValues.shallow(Json.object(Meta.of(object), "annotations"));
        ANNOTATIONS.forEach(each -> {
            JsonElement value = Json.object(object, each.part()).remove(each.field());
            boolean empty = value == null || value.isJsonNull() || (value instanceof JsonArray list && list.isEmpty());
            if (!empty) {
                annotations.addProperty(each.key(), value.toString());
            }
        });
        return Meta.with(object, "annotations", annotations.isEmpty() ? null : annotations);
    }

    /** What a metric says about the CPU of the pods; empty for another metric. */
    private static JsonObject cpu(JsonElement metric) {
        JsonObject resource = Json.object(metric.getAsJsonObject(), "resource");
        return Json.text(resource, "name").equals("cpu") ? resource : new JsonObject();
    }

    /** The object in v2. */
    static JsonObject stored(JsonObject served) {
        JsonObject object = served.deepCopy();
        JsonObject annotations = JsonValues.shallow(Json.object(Meta.of(object), "annotations"));
        ANNOTATIONS.forEach(each -> {
            String text = Json.text(annotations, each.key());
            annotations.remove(each.key());
            try {
                if (!text.isEmpty() && object.get(each.part()) instanceof JsonObject part) {
                    part.add(each.field(), JsonValues.parse(text).value());
                }
            } catch (JsonValues.MalformedException _) {
                // a real server ignores such an annotation, too
            }
        });
        JsonObject spec = Json.object(object, "spec");
        JsonElement percentage = spec.remove(CPU);
        JsonArray metrics = JsonValues.array(spec, "metrics").deepCopy();
        if (percentage != null || metrics.isEmpty()) {
            metrics.add(metric("target", percentage == null ? new JsonPrimitive(DEFAULT_CPU) : percentage));
        }
        spec.add("metrics", metrics);
        JsonObject status = Json.object(object, "status");
        JsonElement current = status.remove(CURRENT_CPU);
        if (current != null && !status.has("currentMetrics")) {
            var measured = new JsonArray();
            measured.add(metric("current", current));
            status.add("currentMetrics", measured);
        }
        return Meta.with(object, "annotations", annotations.isEmpty() ? null : annotations);
    }

    private static JsonObject metric(String field, JsonElement percentage) {
        var value = new JsonObject();
        if (field.equals("target")) {
            value.addProperty("type", "Utilization");
        }
        value.add("averageUtilization", percentage);
        var resource = new JsonObject();
        resource.addProperty("name", "cpu");
        resource.add(field, value);
        var metric = new JsonObject();
        metric.addProperty("type", "Resource");
        metric.add("resource", resource);
        return metric;
    }
}
