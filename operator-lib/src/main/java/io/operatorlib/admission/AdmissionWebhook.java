package io.operatorlib.admission;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Kind;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sets defaults in the specs of one custom kind, and validates them, before the API server stores them. An immutable
 * value: each method returns a new one.
 *
 * <pre>{@code
 * operator.webhookServer(ConversionServer.behindService("site-operator"))
 *         .admission(AdmissionWebhook.of(SITE)
 *                 .validates(request -> Verdict.allow()
 *                         .denyIf(request.spec().replicas() % 2 == 0, "spec.replicas", "must be odd")))
 * }</pre>
 *
 * <p>The functions are called when an object is created, and when its spec changes. Deletions and changes of metadata or
 * status never reach them. They must be pure: every replica calls them, from several threads, and for dry runs too.
 *
 * @param <S> the type of the spec
 */
public final class AdmissionWebhook<S> {
    private final Kind<S, ?> kind;
    private final @Nullable Function<AdmissionRequest<S>, S> defaulter;
    private final @Nullable Function<AdmissionRequest<S>, Verdict> validator;
    private final boolean failsOpen;

    private AdmissionWebhook(
            Kind<S, ?> kind,
            @Nullable Function<AdmissionRequest<S>, S> defaulter,
            @Nullable Function<AdmissionRequest<S>, Verdict> validator,
            boolean failsOpen) {
        this.kind = kind;
        this.defaulter = defaulter;
        this.validator = validator;
        this.failsOpen = failsOpen;
    }

    /**
     * A webhook for a custom kind, to which you add its functions. The API server converts objects of other versions to
     * this one.
     *
     * @throws IllegalArgumentException if the kind is built in, or has no spec
     */
    public static <S> AdmissionWebhook<S> of(Kind<S, ?> kind) {
        boolean builtIn = !kind.group().contains(".")
                || BuiltInKinds.known(KindRef.of(kind)).isPresent();
        if (builtIn || (kind.spec() instanceof Class<?> type && KubernetesObject.class.isAssignableFrom(type))) {
            throw new IllegalArgumentException("admission webhooks are for custom resources with a spec: use a"
                    + " ValidatingAdmissionPolicy for " + kind);
        }
        return new AdmissionWebhook<>(kind, null, null, false);
    }

    /**
     * Sets the function that returns the spec with its defaults. It runs before the API server checks the schema, so
     * values may be out of range. Fields that it fills in must be optional in the type of the spec.
     *
     * @throws IllegalStateException if there is such a function already
     */
    public AdmissionWebhook<S> defaults(Function<AdmissionRequest<S>, S> function) {
        requireFirst(defaulter, "defaults");
        return new AdmissionWebhook<>(kind, function, validator, failsOpen);
    }

    /**
     * Sets the function that allows or denies a spec, which has its defaults and fits the schema.
     *
     * @throws IllegalStateException if there is such a function already
     */
    public AdmissionWebhook<S> validates(Function<AdmissionRequest<S>, Verdict> function) {
        requireFirst(validator, "validates");
        return new AdmissionWebhook<>(kind, defaulter, function, failsOpen);
    }

    private void requireFirst(@Nullable Object present, String method) {
        if (present != null) {
            throw new IllegalStateException(
                    method + "(...) was called twice for " + kind + ": combine the two functions");
        }
    }

    /**
     * Lets the API server store specs unchecked and without defaults while it cannot reach the webhook. By default it
     * refuses them.
     */
    public AdmissionWebhook<S> failOpen() {
        return new AdmissionWebhook<>(kind, defaulter, validator, true);
    }

    /** The kind whose objects are admitted. */
    public Kind<S, ?> kind() {
        return kind;
    }

    /** The function given to {@link #defaults}. */
    public Optional<Function<AdmissionRequest<S>, S>> defaulter() {
        return Optional.ofNullable(defaulter);
    }

    /** The function given to {@link #validates}. */
    public Optional<Function<AdmissionRequest<S>, Verdict>> validator() {
        return Optional.ofNullable(validator);
    }

    /** Tells whether {@link #failOpen} was called. */
    public boolean failsOpen() {
        return failsOpen;
    }
}
