package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import java.util.List;

/** Sets the labels and the selector by which a new Job finds its pods, unless {@code manualSelector} is set. */
final class JobLabels {
    private static final String PREFIX = "batch.kubernetes.io/";

    private JobLabels() {}

    static JsonObject given(JsonObject job) {
        JsonObject spec = JsonValues.shallow(Json.object(job, "spec"));
        if (new JsonPrimitive(true).equals(spec.get("manualSelector"))) {
            return job;
        }
        JsonObject template = JsonValues.shallow(Json.object(spec, "template"));
        JsonObject meta = JsonValues.shallow(Json.object(template, "metadata"));
        JsonObject labels = JsonValues.shallow(Json.object(meta, "labels"));
        for (String prefix : List.of("", PREFIX)) {
            addIfAbsent(labels, prefix + "job-name", Meta.name(job));
            addIfAbsent(labels, prefix + "controller-uid", Meta.uid(job));
        }
        meta.add("labels", labels);
        template.add("metadata", meta);
        spec.add("template", template);
        JsonObject selector = JsonValues.shallow(Json.object(spec, "selector"));
        JsonObject matched = JsonValues.shallow(Json.object(selector, "matchLabels"));
        addIfAbsent(matched, PREFIX + "controller-uid", Meta.uid(job));
        selector.add("matchLabels", matched);
        spec.add("selector", selector);
        JsonObject labelled = JsonValues.with(job, "spec", spec);
        boolean own = !Json.object(Meta.of(job), "labels").isEmpty();
        return own ? labelled : Meta.with(labelled, "labels", labels.deepCopy());
    }

    private static void addIfAbsent(JsonObject object, String name, String value) {
        if (!object.has(name)) {
            object.addProperty(name, value);
        }
    }
}
