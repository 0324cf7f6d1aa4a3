package io.operatorlib.internal.webhook;

import static io.operatorlib.admission.AdmissionInternals.selectorOf;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Kind;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.kube.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which requests for a built-in kind reach a webhook. Pure.
 *
 * <p>Each rule exists twice. The API server evaluates the selector and the CEL expressions, so that other requests pass while no replica
 * runs. The replica checks again, because OLM registers no match conditions, and another release may have registered other labels.
 */
public final class SelectedObjects {
    /** The kubelet and the garbage collector finish a deletion with a second request, which must not need a replica. */
    static final String FIRST_DELETION = "!has(oldObject.metadata.deletionTimestamp)";

    /** All other fields count as the spec, because kinds such as ConfigMap have none. */
    private static final List<String> NOT_CONTENT = List.of("apiVersion", "kind", "metadata", "status");

    private final Map<String, String> labels;

    private SelectedObjects(Map<String, String> labels) {
        this.labels = labels;
    }

    /** Empty for the webhook of a custom kind. */
    static Optional<SelectedObjects> of(AdmissionWebhook<?> webhook) {
        return Optional.of(selectorOf(webhook))
                .filter(labels -> !labels.isEmpty())
                .map(SelectedObjects::new);
    }

    /**
     * The kind of the selected objects, with the whole object as its spec.
     *
     * @throws IllegalArgumentException if no webhook can have this selection
     */
    public static <O extends KubernetesObject> Kind<O, ?> requireKind(Selection<O, O> selection) {
        if (BuiltInKinds.find(selection.type()).isEmpty()) {
            throw new IllegalArgumentException(
                    "a webhook's selection needs the class of a built-in kind, such as V1Pod."
                            + " For a custom resource, pass its Kind to AdmissionWebhook.of");
        }
        Kind<?, ?> kind = Kind.builtIn(selection.type());
        if (kind.group().equals(AdmissionPhase.VALIDATE.kind().group())) {
            throw new IllegalArgumentException(
                    "the API server calls no webhook for " + kind + ": protect them with RBAC");
        }
        if (selection.labels().isEmpty()) {
            throw new IllegalArgumentException("a webhook for all " + kind.plural()
                    + " would block them while the operator is down: add .withLabel(...) to the selection");
        }
        if (!selection.fields().isEmpty()) {
            throw new IllegalArgumentException("a webhook cannot select by "
                    + selection.fields().keySet() + ": check the field in its function, or use Operator.namespaces");
        }
        selection.labels().forEach((key, value) -> {
            Names.requireQualified("a label", key);
            if (!value.isEmpty() && !value.equals(ListQuery.ANY_VALUE)) {
                Names.requireWord("a value of the label " + key, value);
            }
        });
        return new Kind<>(
                kind.group(),
                kind.version(),
                kind.kind(),
                kind.plural(),
                kind.namespaced(),
                selection.type(),
                kind.status());
    }

    /** The {@code objectSelector}, without the empty members that the API server would drop. */
    JsonObject selector() {
        var values = new JsonObject();
        var expressions = new JsonArray();
        labels.forEach((key, value) -> {
            if (value.equals(ListQuery.ANY_VALUE)) {
                var exists = new JsonObject();
                exists.addProperty("key", key);
                exists.addProperty("operator", "Exists");
                expressions.add(exists);
            } else {
                values.addProperty(key, value);
            }
        });
        var selector = new JsonObject();
        if (!values.isEmpty()) {
            selector.add("matchLabels", values);
        }
        if (!expressions.isEmpty()) {
            selector.add("matchExpressions", expressions);
        }
        return selector;
    }

    boolean matches(JsonObject object) {
        JsonObject present = Json.object(object, "metadata", "labels");
        return labels.entrySet().stream()
                .allMatch(label -> present.has(label.getKey())
                        && (label.getValue().equals(ListQuery.ANY_VALUE)
                                || label.getValue().equals(Json.text(present, label.getKey()))));
    }

    /** {@link #matches} in CEL. The selector alone also matches an update that removes the label. */
    String matchesInCel() {
        return labels.entrySet().stream()
                .map(label -> readLabel("object", label.getKey())
                        + (label.getValue().equals(ListQuery.ANY_VALUE) ? " != ''" : " == '=" + label.getValue() + "'"))
                .collect(Collectors.joining(" && "));
    }

    /** Tells whether an update changes the content or a selecting label. */
    boolean changes(JsonObject object, JsonObject old) {
        return Stream.concat(object.keySet().stream(), old.keySet().stream())
                        .anyMatch(
                                field -> !NOT_CONTENT.contains(field) && !Json.equal(object.get(field), old.get(field)))
                || labels.keySet().stream()
                        .anyMatch(key -> !Json.equal(
                                Json.at(object, "metadata", "labels", key), Json.at(old, "metadata", "labels", key)));
    }

    /** {@link #changes} in CEL. */
    String changesInCel() {
        String isContent = "!(f in " + Json.array(NOT_CONTENT) + ")";
        return "object.exists(f, " + isContent + " && (!(f in oldObject) || object[f] != oldObject[f]))"
                + " || oldObject.exists(f, " + isContent + " && !(f in object))"
                + labels.keySet().stream()
                        .map(key -> " || " + readLabel("object", key) + " != " + readLabel("oldObject", key))
                        .collect(Collectors.joining());
    }

    private static String readLabel(String object, String key) {
        return AdmissionRules.readEntry(object + ".metadata.labels", key);
    }
}
