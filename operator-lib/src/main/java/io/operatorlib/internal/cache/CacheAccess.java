package io.operatorlib.internal.cache;

import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;

/** The caches of an operator, for reconcilers that read them by themselves. */
public interface CacheAccess {
    /** The informers of all objects of a kind, one for each namespace; none before the operator has started. */
    List<Informer> informers(KindRef kind);

    /** Registers a handler for every change of the objects of a kind, before the operator starts. */
    void follow(KindRef kind, ChangeHandler handler);

    /** Decodes the cached objects. */
    Codec codec();
}
