package io.operatorlib.internal.webhook;

import static io.operatorlib.admission.AdmissionInternals.selectorOf;
import static io.operatorlib.admission.AdmissionInternals.settingsOf;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.Kind;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Names;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The admission webhooks of an operator, and the webhook configurations that they need. Pure.
 *
 * @param name the name of both configurations
 * @param namespaces the namespaces of the operator; none means all
 * @param namespaceLabels the labels that its namespaces have
 * @param excluded the namespaces that webhooks on built-in kinds leave out
 */
public record AdmissionRules(
        String name,
        List<AdmissionWebhook<?>> webhooks,
        List<String> namespaces,
        Map<String, String> namespaceLabels,
        List<String> excluded) {
    static final String SYSTEM_NAMESPACE = "kube-system";

    /** Records {@link #excluded}, because the expression of an earlier run looks like one that a platform has added. */
    private static final String EXCLUDED = "operatorlib.io/excluded-namespaces";

    /** Marks a configuration whose webhooks a manifest lists. The operator sets only their {@code clientConfig}. */
    public static final String DECLARED = "operatorlib.io/declared-webhooks";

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
                throw new IllegalArgumentException("the admission webhook of " + webhook.kind() + " does nothing: add "
                        + (selectorOf(webhook).isEmpty() ? ".defaults(...)" : ".edits(...)") + " or .validates(...)");
            }
            if (!names.add(AdmissionPhase.VALIDATE.nameOf(webhook))) {
                throw new IllegalArgumentException(
                        webhook.kind() + " has two admission webhooks: combine them, one receives all versions");
            }
        }
    }

    /** For an operator that has no pods; see {@link #runningIn}. */
    public AdmissionRules(
            String name,
            List<AdmissionWebhook<?>> webhooks,
            List<String> namespaces,
            Map<String, String> namespaceLabels) {
        this(name, webhooks, namespaces, namespaceLabels, List.of(SYSTEM_NAMESPACE));
    }

    /** The same rules for an operator whose pods are in this namespace. */
    public AdmissionRules runningIn(String namespace) {
        return new AdmissionRules(
                name,
                webhooks,
                namespaces,
                namespaceLabels,
                Stream.of(SYSTEM_NAMESPACE, namespace).distinct().toList());
    }

    /** The namespaces that the operator was told to watch, but that one of its webhooks leaves out. */
    List<String> findWatchedButExcluded() {
        return webhooks.stream().allMatch(webhook -> selectorOf(webhook).isEmpty())
                ? List.of()
                : namespaces.stream().filter(excluded::contains).toList();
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
        if (webhooks.stream().anyMatch(webhook -> !selectorOf(webhook).isEmpty())) {
            var annotations = new JsonObject();
            annotations.addProperty(EXCLUDED, String.join(",", excluded));
            metadata.add("annotations", annotations);
        }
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
        List<JsonObject> former = Stream.of(
                        Json.text(live, "metadata", "annotations", EXCLUDED).split(",", -1))
                .map(namespace -> selectByName("NotIn", List.of(namespace)))
                .toList();
        for (JsonObject ours : Json.objects(merged, "webhooks")) {
            Json.objects(live, "webhooks").stream()
                    .filter(present -> Json.text(present, "name").equals(Json.text(ours, "name")))
                    .forEach(present -> keepAdditions(ours, present, former));
        }
        return merged;
    }

    private static void keepAdditions(JsonObject ours, JsonObject present, List<JsonObject> formerExclusions) {
        JsonObject selector = ours.getAsJsonObject("objectSelector");
        boolean builtIn = !selector.isEmpty();
        List<JsonObject> wanted = Json.objects(ours, "namespaceSelector", "matchExpressions");
        keepItems(
                ours.getAsJsonObject("namespaceSelector"),
                Json.object(present, "namespaceSelector"),
                "matchExpressions",
                expression -> wanted.contains(expression)
                        || (builtIn && formerExclusions.contains(expression))
                        || (Json.text(expression, "key").equals(NAMESPACE_NAME)
                                && Json.text(expression, "operator").equals("In")));
        keepItems(
                ours,
                present,
                "matchConditions",
                condition -> Json.text(condition, "name").equals(CONDITION));
        if (!builtIn) {
            ours.add("objectSelector", Json.object(present, "objectSelector"));
        } else {
            keepItems(
                    selector,
                    Json.object(present, "objectSelector"),
                    "matchExpressions",
                    expression -> Json.text(expression, "operator").equals("Exists"));
        }
        present.entrySet().forEach(field -> ours.asMap().putIfAbsent(field.getKey(), field.getValue()));
    }

    /** Puts our items of a list in the places of the live ones, and keeps the others in their order. */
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
        Optional<SelectedObjects> selected = SelectedObjects.of(webhook);
        var entry = new JsonObject();
        entry.addProperty("name", qualify(phase.nameOf(webhook), webhook));
        entry.add("clientConfig", clientConfig);
        if (selected.isPresent() && phase == AdmissionPhase.DEFAULT) {
            // much of a pod or a Job is immutable, so a merge into an older object would make each of its updates fail
            entry.add("rules", listOf(rule(webhook.kind(), "CREATE")));
        } else {
            entry.add("rules", listOf(rule(webhook.kind(), "CREATE", "UPDATE")));
            entry.add("matchConditions", conditions(describeChanges(webhook)));
        }
        entry.add("namespaceSelector", namespaceSelector(selected.isPresent() ? excluded : List.of()));
        entry.add("objectSelector", selected.map(SelectedObjects::selector).orElseGet(JsonObject::new));
        entry.addProperty("matchPolicy", "Equivalent");
        entry.addProperty("failurePolicy", settingsOf(webhook).failsOpen() ? "Ignore" : "Fail");
        entry.addProperty("sideEffects", "None");
        entry.addProperty("timeoutSeconds", TIMEOUT_SECONDS);
        entry.add("admissionReviewVersions", Json.array(List.of("v1")));
        // for other functions, the policy is left to administrators
        if (phase == AdmissionPhase.DEFAULT && settingsOf(webhook).editor().isPresent()) {
            entry.addProperty("reinvocationPolicy", settingsOf(webhook).reinvoked() ? "IfNeeded" : "Never");
        }
        return entry;
    }

    /** An entry of its own, because the match condition of the other one needs an object, which a deletion lacks. */
    private JsonObject entryForDeletions(AdmissionPhase phase, AdmissionWebhook<?> webhook, JsonObject clientConfig) {
        JsonObject entry = entry(phase, webhook, clientConfig);
        entry.addProperty("name", qualify("delete." + AdmissionPhase.resourceOf(webhook), webhook));
        entry.add("rules", listOf(rule(webhook.kind(), "DELETE")));
        if (selectorOf(webhook).isEmpty()) {
            entry.remove("matchConditions");
        } else {
            entry.add("matchConditions", conditions(SelectedObjects.FIRST_DELETION));
        }
        return entry;
    }

    /** The API server's errors name the entry. The group of a built-in kind would not tell the user which operator has refused. */
    private String qualify(String entry, AdmissionWebhook<?> webhook) {
        return selectorOf(webhook).isEmpty() ? entry : entry + "." + name;
    }

    private static JsonArray conditions(String expression) {
        var condition = new JsonObject();
        condition.addProperty("name", CONDITION);
        condition.addProperty("expression", expression);
        return listOf(condition);
    }

    /** The CEL expression for the creations and updates that the functions get. */
    private static String describeChanges(AdmissionWebhook<?> webhook) {
        String orMetadata = orMetadataChanges(webhook);
        return SelectedObjects.of(webhook)
                .map(selected -> "request.operation != 'UPDATE' || (%s && (%s%s))"
                        .formatted(selected.matchesInCel(), selected.changesInCel(), orMetadata))
                .orElseGet(() -> "(" + SPEC_CHANGES + orMetadata + ") && !(" + PROBE + ")");
    }

    private static String orMetadataChanges(AdmissionWebhook<?> webhook) {
        return settingsOf(webhook).metadataKeys().stream()
                .flatMap(key -> Stream.of(".metadata.labels", ".metadata.annotations")
                        .map(map ->
                                " || " + readEntry("object" + map, key) + " != " + readEntry("oldObject" + map, key)))
                .collect(Collectors.joining());
    }

    /** The CEL expression for an entry of a map, which tells an empty value from an absent one. */
    static String readEntry(String map, String key) {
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

    private JsonObject namespaceSelector(List<String> leftOut) {
        var selector = new JsonObject();
        if (!namespaceLabels.isEmpty()) {
            var labels = new JsonObject();
            namespaceLabels.forEach(labels::addProperty);
            selector.add("matchLabels", labels);
        }
        var expressions = new JsonArray();
        if (!namespaces.isEmpty()) {
            expressions.add(selectByName("In", namespaces));
        }
        leftOut.forEach(namespace -> expressions.add(selectByName("NotIn", List.of(namespace))));
        if (!expressions.isEmpty()) {
            selector.add("matchExpressions", expressions);
        }
        return selector;
    }

    private static JsonObject selectByName(String operator, List<String> names) {
        var expression = new JsonObject();
        expression.addProperty("key", NAMESPACE_NAME);
        expression.addProperty("operator", operator);
        expression.add("values", Json.array(names));
        return expression;
    }

    private static JsonArray listOf(JsonObject only) {
        var list = new JsonArray();
        list.add(only);
        return list;
    }
}
