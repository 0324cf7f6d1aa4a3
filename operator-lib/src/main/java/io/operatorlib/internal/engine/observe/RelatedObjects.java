package io.operatorlib.internal.engine.observe;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.caches.Interest;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The objects of one type that a controller watches, and which resources they concern. */
public sealed interface RelatedObjects<S, T, C extends KubernetesObject, V> permits NamedObjects, WatchedObjects {
    Selection<C, V> selection();

    /** The objects whose content the cache keeps. */
    Interest interest();

    /**
     * The objects that concern a resource, ordered by key. May send a request for an object whose content was not kept.
     *
     * @param secrets gets each Secret before a function of the controller does
     * @throws UndecodableException if one of them cannot be read, or a function of the controller throws
     */
    List<V> of(Resource<S, T> resource, StoredObject stored, SeenSecrets secrets);

    /** The objects that are known to concern a resource. Unlike {@link #of}, it decodes nothing and sends no request. */
    Collection<ResourceKey> listKnown(ResourceKey resource);

    /** Handles a change of an object, and returns the resources that it concerned before or concerns now. */
    Set<ResourceKey> changed(Change change);

    /**
     * Handles a change of a resource, before the resource is queued.
     *
     * @param observes false if the reconciler reads the caches by itself, so that {@link #of} is never called
     * @return whether a change of the status alone has changed which objects concern the resource
     */
    boolean resourceChanged(Change change, boolean observes);

    /** The number of objects that are known to be undecodable. */
    int unreadable();
}
