package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.ExternalState.Cause;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.ObjectCodec;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Runs the polls of {@link Controller#reads}. The objects are read one by one, which needs no permission to list them: see
 * {@link ReadObjects}.
 */
public final class ReferencedObjects {
    private ReferencedObjects() {}

    /** Whether an observation lacks the result of one of the controller's {@code reads}. */
    public static <S, T> boolean isAnyUnknown(Declarations<S, T> controller, Observed<S, T> seen) {
        return controller.polls().stream()
                .filter(DeclaredPoll::readsObjects)
                .anyMatch(each -> seen.externalState(each.type()).known().isEmpty());
    }

    /** Reads the objects that a resource names. */
    static <S, T, O extends KubernetesObject> Polled read(
            DeclaredPoll.Reads<S, T, O> reads,
            Observed<S, T> seen,
            ReadObjects objects,
            Codec codec,
            SeenSecrets secrets)
            throws InterruptedException {
        var failure = new AtomicReference<>(Cause.Type.SOURCE_FAILED); // what an exception means after the last request
        ResourceKey resource = seen.resource().key();
        Set<ResourceKey> asked = ConcurrentHashMap.newKeySet();
        secrets.beginRound(reads.function());
        try {
            return Polled.answer(reads.function().read(seen, name -> {
                ResourceKey key = objects.key(resource, name);
                asked.add(key);
                Optional<JsonObject> found = find(() -> objects.find(resource, key), failure);
                found.ifPresent(json -> secrets.add(reads.function(), reads.kind(), key, json));
                return found.map(json -> ObjectCodec.decode(codec, reads.selection(), json));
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
}
