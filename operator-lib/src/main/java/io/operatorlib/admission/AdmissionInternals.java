package io.operatorlib.admission;

import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.webhook.WebhookSettings;
import java.util.Map;

/**
 * What the webhook server needs of an {@link AdmissionWebhook}. It is not meant for users.
 *
 * @hidden
 */
@InternalApi
public final class AdmissionInternals {
    private AdmissionInternals() {}

    /** The functions and options of a webhook. */
    public static <S> WebhookSettings<S> settingsOf(AdmissionWebhook<S> webhook) {
        return webhook.settings();
    }

    /** The labels that select the objects of a built-in kind; empty for a custom kind. */
    public static Map<String, String> selectorOf(AdmissionWebhook<?> webhook) {
        return webhook.settings().selector();
    }
}
