package io.operatorlib.admission;

import io.operatorlib.internal.InternalApi;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the webhook server needs of an {@link AdmissionWebhook}. It is not meant for users.
 *
 * @hidden
 */
@InternalApi(stable = false)
public final class AdmissionInternals {
    private AdmissionInternals() {}

    /** The function given to {@code AdmissionWebhook.merges}. */
    public static <S> Optional<Function<AdmissionRequest<S>, S>> mergerOf(AdmissionWebhook<S> webhook) {
        return Optional.ofNullable(webhook.settings().merger());
    }

    /** The function given to {@link AdmissionWebhook#edits}. */
    public static <S> Optional<Function<AdmissionRequest<S>, S>> editorOf(AdmissionWebhook<S> webhook) {
        return Optional.ofNullable(webhook.settings().editor());
    }

    /** Tells whether {@link AdmissionWebhook#reinvoked} was called. */
    public static boolean isReinvoked(AdmissionWebhook<?> webhook) {
        return webhook.settings().reinvoked();
    }

    /** The labels that select the objects of a built-in kind; empty for a custom kind. */
    public static Map<String, String> selectorOf(AdmissionWebhook<?> webhook) {
        return webhook.settings().selector();
    }
}
