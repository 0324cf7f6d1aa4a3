package io.operatorlib.internal.engine.caches;

import io.operatorlib.internal.cache.ChangeHandler;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;

/** The caches of an operator, for reconcilers that read them by themselves. */
public record CacheAccess(Caches caches, Codec codec) {
    /** The informers of all objects of a kind, one for each namespace; none before the operator has started. */
    public List<Informer> informers(KindRef kind) {
        return caches.find(kind).map(Caches.KindCache::informers).orElse(List.of());
    }

    /** Registers a handler for every change of the objects of a kind, before the operator starts. */
    public void follow(KindRef kind, ChangeHandler handler) {
        caches.follow(kind, handler);
    }
}
