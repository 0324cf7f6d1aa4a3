package io.operatorlib.internal.engine.status;

import com.google.gson.JsonObject;
import io.operatorlib.Condition;
import io.operatorlib.Kind;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.log.Loggers;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Tells whether the library adds its own conditions and fields to the status of a controller's resources. It does not for a built-in
 * kind, nor for a {@linkplain PlainStatus plain status}. A status is plain if the author says so, or once the API server has
 * answered that the CRD cannot hold the condition {@code Reconciled}: then no other status could be stored.
 */
public final class StatusForm {
    private static final Logger LOG = Loggers.get(StatusForm.class);

    /** The causes of a refusal that do not depend on a message: a missing field, a value outside an enum, another JSON type. */
    private static final Set<String> STRUCTURAL =
            Set.of("FieldValueRequired", "FieldValueNotSupported", "FieldValueTypeInvalid");

    private final Kind<?, ?> kind;
    private final boolean extensible;
    private volatile boolean plain;

    public StatusForm(Kind<?, ?> kind, boolean plain) {
        this.kind = kind;
        this.plain = plain;
        // a model class of client-java has a fixed schema
        this.extensible = kind.status() != Void.class
                && !(kind.status() instanceof Class<?> type
                        && type.getName().startsWith("io.kubernetes.client.openapi.models."))
                && BuiltInKinds.known(KindRef.of(kind)).isEmpty();
    }

    /** Tells whether the library may add its conditions and {@code observedGeneration}. */
    public boolean isOpen() {
        return extensible && !plain;
    }

    boolean isPlain() {
        return plain;
    }

    /** Makes the status plain if a refusal shows that the CRD has no place for {@code Reconciled}, and tells whether it does. */
    boolean learnFrom(ApiException refusal, JsonObject stored, JsonObject sent) {
        var own = StatusDocument.condition(sent, Condition.RECONCILED);
        if (!extensible
                || own.isEmpty()
                || StatusDocument.condition(stored, Condition.RECONCILED).isPresent()) {
            return false;
        }
        String item = "conditions[" + Json.list(sent, "conditions").indexOf(own.get()) + "]";
        var cause = refusal.causes().stream()
                .filter(each -> STRUCTURAL.contains(each.reason())
                        && each.field().replaceFirst("^status\\.", "").startsWith(item))
                .findFirst();
        if (cause.isPresent() && !plain) {
            plain = true;
            LOG.warn(
                    "the CRD cannot hold the condition Reconciled, so the status is stored as planned: declare that with"
                            + " ControllerOptions.plainStatus kind={} field={} problem=\"{}\"",
                    kind,
                    cause.get().field(),
                    cause.get().message());
        }
        return cause.isPresent();
    }
}
