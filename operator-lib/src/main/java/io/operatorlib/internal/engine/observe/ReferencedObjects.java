package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalState.Cause;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.ReferenceSource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectCodec;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The objects of one kind that resources name. They are read one by one, because watching all objects of the kind may need much
 * memory, and the permission to list them.
 */
public record ReferencedObjects<S, T, O extends KubernetesObject, E>(
        Selection<O, O> selection, ReferenceSource<S, T, O, E> source) implements ExternalStateSource<S, T, E> {
    /** Until a changed object is noticed: short for a person who waits, and one small request for each object. */
    public static final Duration INTERVAL = Duration.ofSeconds(15);

    public KindRef kind() {
        return KindRef.of(selection);
    }

    /** Reads the objects that a resource names. */
    Polled read(Observed<S, T> seen, KubeClient client, Codec codec) throws InterruptedException {
        var failure = new AtomicReference<>(Cause.Type.SOURCE_FAILED); // what an exception means after the last request
        try {
            return Polled.answer(source.read(seen, name -> {
                Optional<JsonObject> found =
                        find(client, new ResourceKey(seen.meta().namespace(), name), failure);
                return found.map(json -> ObjectCodec.decode(codec, selection, json));
            }));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            return Polled.failed(Objects.requireNonNull(failure.get()), e);
        }
    }

    private Optional<JsonObject> find(KubeClient client, ResourceKey key, AtomicReference<Cause.Type> failure) {
        failure.set(Cause.Type.REQUEST_FAILED);
        try {
            Optional<JsonObject> found = client.find(kind(), key);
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
