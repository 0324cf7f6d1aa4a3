package io.operatorlib.internal.webhook;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionReviews;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Names;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** A replica becomes ready only after its {@link ConversionProbe}, which is never stored. */
    private static final String PROBE = "has(request.dryRun) && request.dryRun && has(object.metadata.annotations) && '"
            + ConversionReviews.PROBE + "' in object.metadata.annotations";

    private static final String CONDITION = "spec-changes";
    private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

    public AdmissionRules {
        webhooks = List.copyOf(webhooks);
        if (!webhooks.isEmpty()) {
            Names.requireObject("a webhook configuration, which is named after the operator", name);
        }
        var names = new HashSet<String>();
        for (AdmissionWebhook<?> webhook : webhooks) {
            if (Stream.of(AdmissionPhase.values())
                    .noneMatch(phase -> phase.usedBy(webhook) || phase.getsDeletions(webhook))) {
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
        webhooks.stream()
                .filter(phase::getsDeletions)
                .forEach(webhook -> entries.add(entryForDeletions(phase, webhook, clientConfig)));
        var metadata = new JsonObject();
        metadata.addProperty("name", name);
        var configuration = new JsonObject();
        configuration.add("metadata", metadata);
        configuration.add("webhooks", entries);
        return configuration;
    }

    /**
     * The wanted configuration, with what others have added to the live one. Platforms such as AKS exempt their namespaces from
     * all webhooks, and restore their expressions at once.
     */
    static JsonObject withAdditions(JsonObject wanted, JsonObject live) {
        JsonObject merged = wanted.deepCopy();
        for (JsonObject ours : Json.objects(merged, "webhooks")) {
            Json.objects(live, "webhooks").stream()
                    .filter(present -> Json.text(present, "name").equals(Json.text(ours, "name")))
                    .forEach(present -> keepAdditions(ours, present));
        }
        return merged;
    }

    private static void keepAdditions(JsonObject ours, JsonObject present) {
        keepItems(
                ours.getAsJsonObject("namespaceSelector"),
                Json.object(present, "namespaceSelector"),
                "matchExpressions",
                expression -> Json.text(expression, "key").equals(NAMESPACE_NAME)
                        && Json.text(expression, "operator").equals("In"));
        keepItems(
                ours,
                present,
                "matchConditions",
                condition -> Json.text(condition, "name").equals(CONDITION));
        ours.add("objectSelector", Json.object(present, "objectSelector"));
        present.entrySet().forEach(field -> ours.asMap().putIfAbsent(field.getKey(), field.getValue()));
    }

    /** Puts our item of a list in the place of the live one, and keeps the others in their order. */
    private static void keepItems(JsonObject ours, JsonObject present, String list, Predicate<JsonObject> isOurs) {
        var wanted = new ArrayDeque<>(Json.objects(ours, list));
        var items = new JsonArray();
        for (JsonObject item : Json.objects(present, list)) {
            if (!isOurs.test(item)) {
                items.add(item);
            } else if (!wanted.isEmpty()) {
                items.add(wanted.remove());
            }
        }
        wanted.forEach(items::add);
        if (!items.isEmpty()) {
            ours.add(list, items);
        }
    }

    private JsonObject entry(AdmissionPhase phase, AdmissionWebhook<?> webhook, JsonObject clientConfig) {
        var condition = new JsonObject();
        condition.addProperty("name", CONDITION);
        condition.addProperty("expression", "(" + SPEC_CHANGES + orMetadataChanges(webhook) + ") && !(" + PROBE + ")");
        var entry = new JsonObject();
        entry.addProperty("name", phase.nameOf(webhook));
        entry.add("clientConfig", clientConfig);
        entry.add("rules", listOf(rule(webhook.kind(), "CREATE", "UPDATE")));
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

    /** An entry of its own, because the match condition of the other one needs an object, which a deletion lacks. */
    private JsonObject entryForDeletions(AdmissionPhase phase, AdmissionWebhook<?> webhook, JsonObject clientConfig) {
        JsonObject entry = entry(phase, webhook, clientConfig);
        entry.addProperty(
                "name",
                "delete." + webhook.kind().plural() + "." + webhook.kind().group());
        entry.add("rules", listOf(rule(webhook.kind(), "DELETE")));
        entry.remove("matchConditions");
        return entry;
    }

    private static String orMetadataChanges(AdmissionWebhook<?> webhook) {
        return webhook.metadataKeys().stream()
                .flatMap(key -> Stream.of(".metadata.labels", ".metadata.annotations")
                        .map(map ->
                                " || " + readEntry("object" + map, key) + " != " + readEntry("oldObject" + map, key)))
                .collect(Collectors.joining());
    }

    /** The CEL expression for an entry of a map, which tells an empty value from an absent one. */
    private static String readEntry(String map, String key) {
        return "(has(%1$s) && '%2$s' in %1$s ? '=' + %1$s['%2$s'] : '')".formatted(map, key);
    }

    private static JsonObject rule(Kind<?, ?> kind, String... operations) {
        var rule = new JsonObject();
        rule.add("operations", Json.array(List.of(operations)));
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
            named.addProperty("key", NAMESPACE_NAME);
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
