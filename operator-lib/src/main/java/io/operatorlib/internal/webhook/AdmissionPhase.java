package io.operatorlib.internal.webhook;

import static io.operatorlib.admission.AdmissionInternals.selectorOf;
import static io.operatorlib.admission.AdmissionInternals.settingsOf;

import com.google.gson.JsonObject;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.kube.KindRef;
import java.net.URI;

/** The two phases of admission, each with its own path and webhook configuration. */
public enum AdmissionPhase {
    DEFAULT("default", "MutatingWebhookConfiguration"),
    VALIDATE("validate", "ValidatingWebhookConfiguration");

    private final String verb;
    private final String configuration;

    AdmissionPhase(String verb, String configuration) {
        this.verb = verb;
        this.configuration = configuration;
    }

    /** The path on the webhook server. */
    public String path() {
        return "/" + verb;
    }

    /** The {@code clientConfig} of a webhook, without a CA bundle. */
    public JsonObject locate(ConversionServer server, String serviceName) {
        var config = new JsonObject();
        if (server.url().isEmpty()) {
            var service = new JsonObject();
            service.addProperty("namespace", server.namespace());
            service.addProperty("name", serviceName);
            service.addProperty("path", path());
            service.addProperty("port", AdmissionSync.SERVICE_PORT);
            config.add("service", service);
        } else {
            config.addProperty("url", URI.create(server.url()).resolve(path()).toString());
        }
        return config;
    }

    /** The kind of the webhook configuration. */
    public KindRef kind() {
        return new KindRef("admissionregistration.k8s.io", "v1", configuration, KindRef.pluralOf(configuration), false);
    }

    /**
     * What a webhook does in this phase, and to which resource, as in {@code validate.sites.example.com}. Installed configurations have these
     * names, by which an entry keeps what a platform has added to it.
     */
    String nameOf(AdmissionWebhook<?> webhook) {
        return (this == DEFAULT && !selectorOf(webhook).isEmpty() ? "merge" : verb) + "." + resourceOf(webhook);
    }

    /** The plural of a webhook's kind, with its group if it has one. */
    public static String resourceOf(AdmissionWebhook<?> webhook) {
        String group = webhook.kind().group();
        return webhook.kind().plural() + (group.isEmpty() ? "" : "." + group);
    }

    boolean getsDeletions(AdmissionWebhook<?> webhook) {
        return this == VALIDATE && settingsOf(webhook).deletionValidator().isPresent();
    }

    /** Tells whether the webhook has a function for creations and updates in this phase. */
    boolean usedBy(AdmissionWebhook<?> webhook) {
        return this == DEFAULT
                ? settingsOf(webhook).defaulter().isPresent()
                        || settingsOf(webhook).labeler().isPresent()
                        || settingsOf(webhook).editor().isPresent()
                : settingsOf(webhook).validator().isPresent();
    }
}
