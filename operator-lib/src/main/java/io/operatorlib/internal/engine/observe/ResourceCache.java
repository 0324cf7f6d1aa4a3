package io.operatorlib.internal.engine.observe;

import io.operatorlib.Kind;
import io.operatorlib.Resource;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The resources of a controller, for the indexes of the objects that it watches. */
record ResourceCache<S, T>(Kind<S, T> type, Caches caches, ObjectReader reader) {
    KindRef kind() {
        return KindRef.of(type);
    }

    List<StoredObject> all() {
        return caches.of(kind()).all();
    }

    /** Empty if there is no resource, or if it cannot be decoded, which its own reconcile reports. */
    Optional<Resource<S, T>> decoded(@Nullable StoredObject stored) {
        try {
            return stored == null ? Optional.empty() : Optional.of(reader.resource(type, stored, stored::json));
        } catch (UndecodableException _) {
            return Optional.empty();
        }
    }
}
