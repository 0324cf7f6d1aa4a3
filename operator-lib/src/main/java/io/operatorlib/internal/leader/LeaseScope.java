package io.operatorlib.internal.leader;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The namespaces whose resources the holder of a Lease reconciles. Pure.
 *
 * <p><b>Format.</b> The Lease's annotation {@code operatorlib.io/namespaces} has their names and their labels, as in
 * {@code shop,billing,team=web}. It is absent for all namespaces.
 *
 * @param names none means all
 */
public record LeaseScope(List<String> names, Map<String, String> labels) {
    public static final LeaseScope ALL = new LeaseScope(List.of(), Map.of());

    private static final String ANNOTATION = "operatorlib.io/namespaces";

    /** Tells whether a namespace can be in this scope and in that of a Lease. */
    boolean overlaps(JsonObject lease) {
        var others = new ArrayList<String>();
        for (String term :
                Json.text(lease, "metadata", "annotations", ANNOTATION).split(",", -1)) {
            String[] label = term.split("=", 2);
            if (label.length == 2 && !labels.getOrDefault(label[0], label[1]).equals(label[1])) {
                return false;
            }
            if (label.length == 1 && !term.isEmpty()) {
                others.add(term);
            }
        }
        return names.isEmpty() || others.isEmpty() || !Collections.disjoint(names, others);
    }

    void writeTo(JsonObject lease) {
        var terms = new ArrayList<>(names);
        new TreeMap<>(labels).forEach((key, value) -> terms.add(key + "=" + value));
        JsonObject annotations = Json.object(lease, "metadata", "annotations");
        if (terms.isEmpty()) {
            annotations.remove(ANNOTATION);
        } else {
            annotations.addProperty(ANNOTATION, String.join(",", terms));
            Json.object(lease, "metadata").add("annotations", annotations);
        }
    }
}
