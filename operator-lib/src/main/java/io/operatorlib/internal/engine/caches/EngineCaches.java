package io.operatorlib.internal.engine.caches;

import io.operatorlib.internal.cache.CacheAccess;
import io.operatorlib.internal.cache.ChangeHandler;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;

/** Gives an imperative reconciler the engine's caches. */
public record EngineCaches(Caches caches, Codec codec) implements CacheAccess {
    @Override
    public List<Informer> informers(KindRef kind) {
        return caches.find(kind).map(Caches.KindCache::informers).orElse(List.of());
    }

    @Override
    public void follow(KindRef kind, ChangeHandler handler) {
        caches.follow(kind, handler);
    }
}
