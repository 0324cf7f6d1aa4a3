package io.operatorlib.extended;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.kubernetes.client.informer.TransformFunc;
import io.kubernetes.client.informer.cache.Indexer;
import io.operatorlib.internal.cache.CacheAccess;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.kube.KindRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operator's cache of a kind, with the interface of client-java's informers. The operator runs and stops it. Objects
 * are decoded for each reader, so that one reader cannot change what others see.
 */
final class FollowedInformer<K extends KubernetesObject> implements SharedIndexInformer<K> {
    private final Class<K> type;
    private final KindRef kind;
    private final FollowedIndexer<K> indexer;
    private final List<ResourceEventHandler<K>> handlers = new ArrayList<>();
    private volatile @Nullable CacheAccess lookup;

    FollowedInformer(Class<K> type, KindRef kind) {
        this.type = type;
        this.kind = kind;
        this.indexer = new FollowedIndexer<>(this::informers, this::decode);
    }

    void attach(CacheAccess caches) {
        lookup = caches;
        handlers.forEach(handler -> caches.follow(kind, change -> dispatch(handler, change)));
    }

    List<Informer> informers() {
        CacheAccess attached = lookup;
        return attached == null ? List.of() : attached.informers(kind);
    }

    private K decode(StoredObject stored) {
        CacheAccess attached = lookup;
        if (attached == null) {
            throw new IllegalStateException("the operator of this informer has not started");
        }
        return attached.codec().decode(type, stored.json());
    }

    // An undecodable object counts as absent here. A read of that object reports it by name.
    private Optional<K> readable(@Nullable StoredObject stored) {
        try {
            return Optional.ofNullable(stored).map(this::decode);
        } catch (CodecException _) {
            return Optional.empty();
        }
    }

    private void dispatch(ResourceEventHandler<K> handler, Change change) {
        Optional<K> before = readable(change.before());
        Optional<K> after = readable(change.after());
        if (before.isPresent() && after.isPresent()) {
            handler.onUpdate(before.get(), after.get());
        } else {
            after.ifPresent(handler::onAdd);
            before.ifPresent(object -> handler.onDelete(object, false));
        }
    }

    @Override
    public void addEventHandler(ResourceEventHandler<K> handler) {
        if (lookup != null) {
            throw new IllegalStateException("handlers must be added before the operator starts");
        }
        handlers.add(handler);
    }

    /** Adds a handler. The resync period is ignored, because handlers never miss a change. */
    @Override
    public void addEventHandlerWithResyncPeriod(ResourceEventHandler<K> handler, long resyncPeriodMillis) {
        addEventHandler(handler);
    }

    /** Does nothing: the operator runs it. */
    @Override
    public void run() {}

    /** Does nothing: the operator stops it. */
    @Override
    public void stop() {}

    @Override
    public boolean hasSynced() {
        List<Informer> all = informers();
        return !all.isEmpty() && all.stream().allMatch(Informer::synced);
    }

    @Override
    public String lastSyncResourceVersion() {
        return informers().stream()
                .map(informer -> informer.store().resourceVersion())
                .collect(Collectors.joining(","));
    }

    /**
     * Not supported.
     *
     * @throws UnsupportedOperationException always: to keep less of each object, move to a {@code Selection}
     */
    @Override
    public void setTransform(TransformFunc transform) {
        throw new UnsupportedOperationException("objects are kept whole; use io.operatorlib.Selection to keep less");
    }

    @Override
    public void addIndexers(Map<String, Function<K, List<String>>> indexers) {
        indexer.addIndexers(indexers);
    }

    @Override
    public Indexer<K> getIndexer() {
        return indexer;
    }
}
