package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.ExternalState.Cause;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.ReferenceSource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The objects of one kind that resources name. They are read one by one, which needs no permission to list them: see
 * {@link ReadObjects}.
 */
public record ReferencedObjects<S, T, O extends KubernetesObject, E>(
        Selection<O, O> selection, ReferenceSource<S, T, O, E> source) implements ExternalStateSource<S, T, E> {
    /** Until a changed object is noticed without a watch: short for a person who waits, and one small request for each object. */
    public static final Duration INTERVAL = Duration.ofSeconds(15);

    public KindRef kind() {
        return KindRef.of(selection);
    }

    /** Whether an observation lacks the result of one of the controller's {@code reads}. */
    public static <S, T> boolean isAnyUnknown(Controller<S, T> controller, Observed<S, T> seen) {
        return controller.observations().stream()
                .filter(each -> DeprecatedTypes.sourceOf(each) instanceof ReferencedObjects<?, ?, ?, ?>)
                .anyMatch(each -> seen.externalState(each.type()).known().isEmpty());
    }

    /** Reads the objects that a resource names. */
    Polled read(Observed<S, T> seen, ReadObjects objects, Codec codec) throws InterruptedException {
        var failure = new AtomicReference<>(Cause.Type.SOURCE_FAILED); // what an exception means after the last request
        ResourceKey resource = seen.resource().key();
        Set<ResourceKey> asked = ConcurrentHashMap.newKeySet();
        try {
            return Polled.answer(source.read(seen, name -> {
                ResourceKey key = objects.key(resource, name);
                asked.add(key);
                Optional<JsonObject> found = find(() -> objects.find(resource, key), failure);
                return found.map(json -> ObjectCodec.decode(codec, selection, json));
            }));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            return Polled.failed(Objects.requireNonNull(failure.get()), e);
        } finally {
            objects.asked(resource, asked);
        }
    }

    private static Optional<JsonObject> find(
            Supplier<Optional<JsonObject>> request, AtomicReference<Cause.Type> failure) {
        failure.set(Cause.Type.REQUEST_FAILED);
        try {
            Optional<JsonObject> found = request.get();
            failure.set(found.isEmpty() ? Cause.Type.NOT_FOUND : Cause.Type.SOURCE_FAILED);
            return found;
        } catch (ApiException e) {
            failure.set(e.code() == 403 ? Cause.Type.FORBIDDEN : Cause.Type.REQUEST_FAILED);
            throw e;
        }
    }

    @Override
    public E poll(Observed<S, T> seen) {
        throw new UnsupportedOperationException("only an operator can read objects");
    }
}
