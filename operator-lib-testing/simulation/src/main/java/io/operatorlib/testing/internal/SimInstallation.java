package io.operatorlib.testing.internal;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.operatorlib.OperatorInternals;
import io.operatorlib.ResourceKey;
import io.operatorlib.admission.AdmissionInternals;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionReviews;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Installs what an operator has in a real cluster into a simulated one: its generated roles, and its webhooks. */
public final class SimInstallation {
    private final OperatorInternals operator;
    private final List<JsonObject> manifest;

    public SimInstallation(OperatorInternals operator) {
        this.operator = operator;
        this.manifest = YamlReader.STRICT.objects(operator.manifest());
    }

    /** The operator's service account, which is the first one of its manifest. */
    public Caller account() {
        return manifest.stream()
                .filter(object -> Json.text(object, "kind").equals("ServiceAccount"))
                .map(object -> Caller.serviceAccount(
                        operator.namespace(), Json.key(object).name()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Creates the roles with their namespaces, and answers the webhooks in this process, also while the operator is down.
     *
     * @param secondEdits repeats each call of a function of {@code edits}
     */
    public void install(ApiServer server, Optional<SecondEdits> secondEdits) {
        var client = new KubeClient(server.as(Caller.ADMIN));
        for (JsonObject object : manifest) {
            if (Json.text(object, "apiVersion").startsWith("rbac.")) {
                ResourceKey key = Json.key(object);
                var namespace = new ResourceKey("", key.namespace());
                KindRef namespaces = BuiltInKinds.of(V1Namespace.class);
                if (!key.namespace().isEmpty()
                        && client.find(namespaces, namespace).isEmpty()) {
                    client.apply(namespaces, namespace, new JsonObject(), "test", true);
                }
                client.apply(
                        KindRef.assumed(Json.text(object, "apiVersion"), Json.text(object, "kind")),
                        key,
                        object,
                        "test",
                        true);
            }
        }
        if (!operator.conversions().isEmpty()) {
            var conversions = ConversionReviews.of(operator.conversions());
            server.webhooks((_, review) -> conversions.answer(review));
        }
        // "default" holds a scenario's objects, and only stands in for the namespace that the manifest would create
        String own = operator.namespace().equals("default") ? operator.name() : operator.namespace();
        AdmissionRules rules = new AdmissionRules(
                        operator.name(), operator.admission(), operator.namespaces(), operator.namespaceLabels())
                .runningIn(own);
        if (!rules.webhooks().isEmpty()) {
            // the manifest has no roles for the lookups of a server outside the cluster
            boolean inside = manifest.stream()
                    .anyMatch(object -> Json.text(object, "kind").endsWith("WebhookConfiguration"));
            var reviews = new AdmissionReviews(rules, server.as(inside ? account() : Caller.ADMIN));
            for (AdmissionPhase phase : AdmissionPhase.values()) {
                String url = "https://in-process.invalid/" + rules.name() + phase.path();
                UnaryOperator<String> webhook = review -> reviews.answer(phase, review);
                server.webhook(url, review -> {
                    String answer = webhook.apply(review);
                    secondEdits
                            .filter(_ -> isEdited(Json.parse(review)))
                            .ifPresent(second -> second.repeat(
                                    webhook, Json.parse(review), answer, object -> setDefaults(server, object)));
                    return answer;
                });
                JsonObject config =
                        rules.configuration(phase, Json.with(new JsonObject(), "url", new JsonPrimitive(url)));
                client.apply(phase.kind(), new ResourceKey("", rules.name()), config, "test", true);
            }
        }
    }

    private boolean isEdited(JsonObject review) {
        return operator.admission().stream()
                .anyMatch(webhook ->
                        AdmissionInternals.settingsOf(webhook).editor().isPresent()
                                && webhook.kind().kind().equals(Json.text(review, "request", "kind", "kind")));
    }

    private static JsonObject setDefaults(ApiServer server, JsonObject object) {
        return server.served().stream()
                .filter(kind -> !kind.custom() && kind.kind().equals(Json.text(object, "kind")))
                .findFirst()
                .map(kind -> kind.rules().defaulted(object))
                .orElse(object);
    }
}
