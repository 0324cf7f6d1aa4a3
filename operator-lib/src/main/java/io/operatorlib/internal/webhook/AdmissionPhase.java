package io.operatorlib.internal.webhook;

import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.internal.kube.KindRef;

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

    /** The kind of the webhook configuration. */
    public KindRef kind() {
        return new KindRef("admissionregistration.k8s.io", "v1", configuration, KindRef.pluralOf(configuration), false);
    }

    /** The name of a webhook, which the API server puts into its error messages. */
    String nameOf(AdmissionWebhook<?> webhook) {
        return verb + "." + webhook.kind().plural() + "." + webhook.kind().group();
    }

    boolean usedBy(AdmissionWebhook<?> webhook) {
        return this == DEFAULT
                ? webhook.defaulter().isPresent()
                : webhook.validator().isPresent();
    }
}
