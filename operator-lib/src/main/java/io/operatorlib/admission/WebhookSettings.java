package io.operatorlib.admission;

import io.operatorlib.Kind;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/** The configured values of an {@link AdmissionWebhook}. */
@Value.Immutable(builder = false)
abstract class WebhookSettings<S> {
    @Value.Parameter
    abstract Kind<S, ?> kind();

    abstract @Nullable Function<AdmissionRequest<S>, S> defaulter();

    abstract @Nullable Function<AdmissionRequest<S>, Map<String, String>> labeler();

    abstract @Nullable Function<AdmissionRequest<S>, Verdict> validator();

    abstract @Nullable Function<AdmissionRequest<S>, Verdict> deletionValidator();

    abstract @Nullable Function<AdmissionRequest<S>, S> merger();

    abstract @Nullable Function<AdmissionRequest<S>, S> editor();

    @Value.Default
    boolean reinvoked() {
        return false;
    }

    abstract Map<String, String> selector();

    abstract List<String> metadataKeys();

    abstract List<AdmissionWebhook.Lookup<S, ?>> lookups();

    @Value.Default
    boolean failsOpen() {
        return false;
    }
}
