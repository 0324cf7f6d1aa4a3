package io.operatorlib.testing.apiserver;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionReviews;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Calls the admission webhooks that a test has installed directly, and all other webhooks through a client. */
final class InProcessWebhooks implements Webhooks {
    private final Map<String, UnaryOperator<String>> byUrl = new ConcurrentHashMap<>();
    private volatile Webhooks others = Webhooks.NONE;

    void others(Webhooks client) {
        others = client;
    }

    void answer(String url, UnaryOperator<String> answer) {
        byUrl.put(url, answer);
    }

    /** Registers a webhook with the same rules as an operator does. */
    void install(KubeApi admin, AdmissionWebhook<?> webhook) {
        String name = AdmissionPhase.resourceOf(webhook);
        var rules = new AdmissionRules(name, List.of(webhook), List.of(), Map.of());
        var reviews = new AdmissionReviews(rules, admin);
        for (AdmissionPhase phase : AdmissionPhase.values()) {
            String url = "https://in-process.invalid/" + name + phase.path();
            answer(url, review -> reviews.answer(phase, review));
            JsonObject configuration = rules.configuration(phase, JsonValues.with(new JsonObject(), "url", url));
            new KubeClient(admin).apply(phase.kind(), new ResourceKey("", name), configuration, "test", true);
        }
    }

    @Override
    public String ask(JsonObject clientConfig, String review) throws IOException {
        UnaryOperator<String> installed = byUrl.get(Json.text(clientConfig, "url"));
        return installed == null ? others.ask(clientConfig, review) : installed.apply(review);
    }
}
