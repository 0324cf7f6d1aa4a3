package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Controller;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Watch;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.caches.Interest;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.log.Loggers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The objects that resources name, as {@link Controller#references} declares them. A resource finds its objects by their keys, and
 * an object finds its resources in an index.
 *
 * <p><b>Guarantees.</b> The index has the names of a version before the resource is queued for it, so no change of an object
 * is missed. An object that cannot be decoded, or that is in a namespace that is not watched, fails the observations of the
 * resources that name it, and no others.
 */
public final class NamedObjects<S, T, C extends KubernetesObject, V> implements RelatedObjects<S, T, C, V>, Interest {
    private static final Logger LOG = Loggers.get(NamedObjects.class);

    private final Selection<C, V> selection;
    private final WatchSelector selector;
    private final Function<Resource<S, T>, Set<ResourceKey>> names;
    private final ObjectReader reader;
    private final Caches caches;
    private final ResourceCache<S, T> resources;
    private final KeyIndex index = new KeyIndex(); // from resources to objects
    private final Set<ResourceKey> unreadable = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean warned = new AtomicBoolean();

    NamedObjects(
            Watch.ByReference<S, T, C, V> reference,
            ObjectReader reader,
            Caches caches,
            ResourceCache<S, T> resources) {
        this.selection = reference.selection();
        this.selector = WatchSelector.of(selection);
        this.names = reference.keys();
        this.reader = reader;
        this.caches = caches;
        this.resources = resources;
    }

    @Override
    public Selection<C, V> selection() {
        return selection;
    }

    @Override
    public Interest interest() {
        return this;
    }

    @Override
    public boolean wants(JsonObject object) {
        return index.isTarget(Json.key(object));
    }

    @Override
    public Optional<KindRef> dependsOn() {
        return Optional.of(resources.kind());
    }

    @Override
    public OptionalInt named() {
        // a projection hides changes, such as those of a status, for each of which a watch of metadata would cost a
        // request
        boolean hides = !WatchSelector.isWhole(selection) && !Outlines.isData(selection.type());
        return hides ? OptionalInt.empty() : OptionalInt.of(index.targets());
    }

    @Override
    public List<V> of(Resource<S, T> resource, StoredObject stored, SeenSecrets secrets) {
        Caches.KindCache cache = caches.of(selector);
        var found = new ArrayList<V>();
        for (ResourceKey key : keys(resource)) {
            if (!cache.covers(key)) {
                throw UndecodableException.ofReference(
                        selector.kind().kind() + " " + key,
                        "the operator does not watch the namespace " + key.namespace()
                                + ": name an object in a namespace that it watches");
            }
            if (cache.isForbidden(key)) {
                throw UndecodableException.ofReference(
                        selector.kind().kind() + " " + key,
                        "the operator may not watch the namespace " + key.namespace() + ": install its Role there");
            }
            warnIfInOtherNamespace(resource.key(), key);
            Optional<StoredObject> cached = cache.get(key);
            Optional<StoredObject> whole = cached.flatMap(cache::withContent);
            if (!whole.equals(cached) && !index.isTarget(key)) {
                cache.release(key); // the resource has changed during the request
            }
            whole.ifPresent(object -> {
                secrets.add(selector, object);
                found.add(read(object));
            });
        }
        return found;
    }

    @Override
    public Set<ResourceKey> listKnown(ResourceKey resource) {
        return index.targets(resource);
    }

    private void warnIfInOtherNamespace(ResourceKey resource, ResourceKey object) {
        if (!resource.namespace().isEmpty()
                && !object.namespace().isEmpty()
                && !object.namespace().equals(resource.namespace())
                && !warned.getAndSet(true)) {
            LOG.warn(
                    "a resource reads an object of another namespace: unless its author may do that, use"
                            + " referencesLocal(...) resource={} kind={} object={}",
                    resource,
                    selector.kind().kind(),
                    object);
        }
    }

    private V read(StoredObject object) {
        try {
            return reader.object(selection, object);
        } catch (UndecodableException e) {
            if (unreadable.add(object.key())) {
                LOG.error("a watched object cannot be decoded problem=\"{}\"", e.getMessage());
            }
            throw e;
        }
    }

    private SortedSet<ResourceKey> keys(Resource<S, T> resource) {
        try {
            var keys = new TreeSet<ResourceKey>();
            for (ResourceKey key : Objects.requireNonNull(names.apply(resource), "it returned null")) {
                String name = Objects.requireNonNull(key.name(), "it returned a key without a name");
                String namespace = selector.kind().namespaced() ? key.namespace() : "";
                keys.add(new ResourceKey(
                        Objects.requireNonNull(namespace, "it returned a key without a namespace"), name));
            }
            return keys;
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            throw UndecodableException.ofNames(selector.kind().kind(), e);
        }
    }

    @Override
    public Set<ResourceKey> changed(Change change) {
        StoredObject before = change.before();
        StoredObject after = change.after();
        if (before != null && after != null && isHidden(before, after)) {
            return Set.of();
        }
        unreadable.remove(change.key());
        return Collections.unmodifiableSet(new TreeSet<>(index.sources(change.key())));
    }

    // a change that the projection hides would give the same observations
    private boolean isHidden(StoredObject before, StoredObject after) {
        return !WatchSelector.isWhole(selection)
                && Stream.of(before, after).allMatch(version -> version.hasContent() && !version.broken())
                && before.text().equals(after.text());
    }

    @Override
    public boolean resourceChanged(Change change, boolean observes) {
        Set<ResourceKey> now;
        try {
            now = resources
                    .decoded(change.after())
                    .<Set<ResourceKey>>map(this::keys)
                    .orElse(Set.of());
        } catch (UndecodableException _) {
            now = Set.of(); // its observation fails in the same way, and reports that
        }
        boolean others = change.isOfStatus() && !now.equals(index.targets(change.key()));
        for (ResourceKey key : index.put(change.key(), now)) {
            if (!index.isTarget(key)) {
                unreadable.remove(key);
                caches.of(selector).release(key);
            }
        }
        return others;
    }

    @Override
    public int unreadable() {
        return unreadable.size();
    }
}
