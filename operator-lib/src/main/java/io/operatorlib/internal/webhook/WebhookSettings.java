package io.operatorlib.internal.webhook;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Kind;
import io.operatorlib.Selection;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.immutables.value.Value;

/** The configured values of an {@link io.operatorlib.admission.AdmissionWebhook}. */
@Value.Immutable(builder = false)
public abstract class WebhookSettings<S> {
    /** The arguments of one call of {@code looksUp}. */
    public record Lookup<S, O extends KubernetesObject>(
            Selection<O, O> selection, Function<AdmissionRequest<S>, Set<String>> names) {}

    @Value.Parameter
    public abstract Kind<S, ?> kind();

    public abstract Optional<Function<AdmissionRequest<S>, S>> defaulter();

    public abstract Optional<Function<AdmissionRequest<S>, Map<String, String>>> labeler();

    public abstract Optional<Function<AdmissionRequest<S>, Verdict>> validator();

    public abstract Optional<Function<AdmissionRequest<S>, Verdict>> deletionValidator();

    public abstract Optional<Function<AdmissionRequest<S>, S>> editor();

    @Value.Default
    public boolean reinvoked() {
        return false;
    }

    public abstract Map<String, String> selector();

    public abstract List<String> metadataKeys();

    public abstract List<Lookup<S, ?>> lookups();

    @Value.Default
    public boolean failsOpen() {
        return false;
    }

    /** Whether the author has stated that the scale subresource needs no validation. */
    @Value.Default
    public boolean exceptsScale() {
        return false;
    }
}
