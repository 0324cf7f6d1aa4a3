package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The objects that the polls of one {@link Controller#reads} request.
 *
 * <p><b>Flow.</b> The first request starts a watch of the metadata of the kind. While that watch is healthy and shows the version
 * that was last read, further polls need no request. An event about another version has the resources that read the object polled
 * at once. Without the permission to list and watch, each poll sends its requests.
 *
 * <p><b>Guarantees.</b> The first poll in which a resource asks for a name sends a request, so a lagging watch cannot hide an object
 * that was created before the resource. So does the first poll after an edit of the resource.
 *
 * <p><b>Limits.</b> The content of an object is kept while the last poll of some resource has asked for it.
 */
final class ReadObjects {
    private static final Logger LOG = Loggers.get(ReadObjects.class);

    /** A permission is seldom granted later, and each refusal is a line in the audit log. */
    private static final Duration ASK_AGAIN = Duration.ofMinutes(30);

    private final KindRef kind;
    private final KubeClient client;
    private final Caches caches;
    private final Scheduler scheduler;
    private final Consumer<ResourceKey> changed;
    private final KeyIndex index = new KeyIndex(); // from resources to objects
    private final Map<ResourceKey, Reply> read = new ConcurrentHashMap<>();
    private final Map<String, Informer> watches = new ConcurrentHashMap<>(); // by scope
    private final AtomicBoolean reported = new AtomicBoolean();

    /** @param object null if it does not exist */
    private record Reply(@Nullable StoredObject object) {
        boolean is(@Nullable StoredObject other) {
            if (object == null || other == null) {
                return object == null && other == null;
            }
            return object.uid().equals(other.uid()) && object.resourceVersion().equals(other.resourceVersion());
        }
    }

    /** @param changed receives the resources that have read an object that has changed since */
    ReadObjects(KindRef kind, KubeClient client, Caches caches, Scheduler scheduler, Consumer<ResourceKey> changed) {
        this.kind = kind;
        this.client = client;
        this.caches = caches;
        this.scheduler = scheduler;
        this.changed = changed;
    }

    /** The key of the object that a resource means by a name. */
    ResourceKey key(ResourceKey resource, String name) {
        return new ResourceKey(kind.namespaced() ? resource.namespace() : "", name);
    }

    /** Reads an object for a resource; empty if it does not exist. */
    Optional<JsonObject> find(ResourceKey resource, ResourceKey key) {
        boolean first = index.add(resource, key);
        Informer watch = watch(caches.scope(key));
        Reply last = read.get(key);
        if (!first
                && last != null
                && watch.health().healthy()
                && last.is(watch.store().get(key).orElse(null))) {
            return Optional.ofNullable(last.object()).map(StoredObject::json);
        }
        Optional<JsonObject> found = client.find(kind, key);
        if (!watch.health().forbidden()) {
            read.put(key, new Reply(found.map(StoredObject::of).orElse(null)));
        }
        return found;
    }

    /** Has the objects of a resource requested again: their changes before its edit may not have arrived yet. */
    void edited(ResourceKey resource) {
        index.targets(resource).forEach(read::remove);
    }

    /** Records all objects that a poll has asked for; none if the resource does not exist any more. */
    void asked(ResourceKey resource, Set<ResourceKey> keys) {
        index.put(resource, keys).stream().filter(key -> !index.isTarget(key)).forEach(read::remove);
    }

    private Informer watch(String scope) {
        Informer known = watches.get(scope);
        if (known != null && !known.health().forbidden()) {
            return known;
        }
        if (known != null && !reported.getAndSet(true)) {
            LOG.info("objects are polled, because the operator may not list and watch them kind={}", kind);
        }
        if (known != null && scheduler.nanoTime() - known.health().since() < ASK_AGAIN.toNanos()) {
            return known;
        }
        Informer next = caches.metadata(kind, scope, this::changed);
        if (known == null ? watches.putIfAbsent(scope, next) == null : watches.replace(scope, known, next)) {
            caches.start(next);
        }
        return watches.getOrDefault(scope, next);
    }

    private void changed(Change change) {
        Reply last = read.get(change.key());
        if (last == null || !last.is(change.after())) {
            index.sources(change.key()).forEach(changed);
        }
    }
}
