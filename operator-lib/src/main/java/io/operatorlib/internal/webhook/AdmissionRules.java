package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The admission webhooks of an operator, and the webhook configurations that they need. Pure.
 *
 * @param name the name of both configurations
 * @param namespaces the namespaces of the operator; none means all
 * @param namespaceLabels the labels that its namespaces have
 */
public record AdmissionRules(
        String name, List<AdmissionWebhook<?>> webhooks, List<String> namespaces, Map<String, String> namespaceLabels) {
    /** For an operator without admission webhooks. */
    public static final AdmissionRules NONE = new AdmissionRules("", List.of(), List.of(), Map.of());

    /** The default of Kubernetes. Pure functions need far less, except on the first call in a throttled JVM. */
    private static final int TIMEOUT_SECONDS = 10;

    /** Evaluated by the API server, so that finalizers, labels and owners can be changed while no replica runs. */
    private static final String SPEC_CHANGES =
            "request.operation != 'UPDATE' || has(object.spec) != has(oldObject.spec)"
                    + " || (has(object.spec) && object.spec != oldObject.spec)";

    public AdmissionRules {
        webhooks = List.copyOf(webhooks);
        var names = new HashSet<String>();
        for (AdmissionWebhook<?> webhook : webhooks) {
            if (webhook.defaulter().isEmpty() && webhook.validator().isEmpty()) {
                throw new IllegalArgumentException("the admission webhook of " + webhook.kind()
                        + " does nothing: add .defaults(...) or .validates(...)");
            }
            if (!names.add(AdmissionPhase.VALIDATE.nameOf(webhook))) {
                throw new IllegalArgumentException(
                        webhook.kind() + " has two admission webhooks: combine them, one receives all versions");
            }
        }
    }

    /** The configuration of a phase, with each field that the API server would otherwise set to its default. */
    public JsonObject configuration(AdmissionPhase phase, JsonObject clientConfig) {
        var entries = new JsonArray();
        webhooks.stream().filter(phase::usedBy).forEach(webhook -> entries.add(entry(phase, webhook, clientConfig)));
        var metadata = new JsonObject();
        metadata.addProperty("name", name);
        var configuration = new JsonObject();
        configuration.add("metadata", metadata);
        configuration.add("webhooks", entries);
        return configuration;
    }

    private JsonObject entry(AdmissionPhase phase, AdmissionWebhook<?> webhook, JsonObject clientConfig) {
        var condition = new JsonObject();
        condition.addProperty("name", "spec-changes");
        condition.addProperty("expression", SPEC_CHANGES);
        var entry = new JsonObject();
        entry.addProperty("name", phase.nameOf(webhook));
        entry.add("clientConfig", clientConfig);
        entry.add("rules", listOf(rule(webhook.kind())));
        entry.add("matchConditions", listOf(condition));
        entry.add("namespaceSelector", namespaceSelector());
        entry.add("objectSelector", new JsonObject());
        entry.addProperty("matchPolicy", "Equivalent");
        entry.addProperty("failurePolicy", webhook.failsOpen() ? "Ignore" : "Fail");
        entry.addProperty("sideEffects", "None");
        entry.addProperty("timeoutSeconds", TIMEOUT_SECONDS);
        entry.add("admissionReviewVersions", Json.array(List.of("v1")));
        return entry;
    }

    private static JsonObject rule(Kind<?, ?> kind) {
        var rule = new JsonObject();
        rule.add("operations", Json.array(List.of("CREATE", "UPDATE")));
        rule.add("apiGroups", Json.array(List.of(kind.group())));
        rule.add("apiVersions", Json.array(List.of(kind.version())));
        rule.add("resources", Json.array(List.of(kind.plural())));
        rule.addProperty("scope", "*");
        return rule;
    }

    private JsonObject namespaceSelector() {
        var selector = new JsonObject();
        if (!namespaceLabels.isEmpty()) {
            var labels = new JsonObject();
            namespaceLabels.forEach(labels::addProperty);
            selector.add("matchLabels", labels);
        }
        if (!namespaces.isEmpty()) {
            var named = new JsonObject();
            named.addProperty("key", "kubernetes.io/metadata.name");
            named.addProperty("operator", "In");
            named.add("values", Json.array(namespaces));
            selector.add("matchExpressions", listOf(named));
        }
        return selector;
    }

    private static JsonArray listOf(JsonObject only) {
        var list = new JsonArray();
        list.add(only);
        return list;
    }
}
