package io.operatorlib.internal.engine.observe;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.ReferenceSource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ObjectCodec;
import java.time.Duration;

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
    E read(Observed<S, T> seen, KubeClient client, Codec codec) throws Exception {
        return source.read(
                seen,
                name -> client.find(kind(), new ResourceKey(seen.meta().namespace(), name))
                        .map(json -> ObjectCodec.decode(codec, selection, json)));
    }

    @Override
    public E poll(Observed<S, T> seen) {
        throw new UnsupportedOperationException("only an operator can read objects");
    }
}
