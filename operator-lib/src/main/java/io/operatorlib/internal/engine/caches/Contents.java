package io.operatorlib.internal.engine.caches;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.ChangeHandler;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.ResourceVersions;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KubeClient;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The content of the objects that an informer stores without it. It is requested when a reader needs it, once for each version.
 *
 * <p><b>Guarantees.</b> The content is never older than the stored version. It may be newer while the watch lags, and is then used
 * until the watch has passed it. A request that fails throws: unknown is not absent.
 *
 * <p><b>Limits.</b> One entry for each requested object, until the object changes or is {@linkplain #release released}.
 */
public final class Contents implements ChangeHandler {
    private final KubeClient client;
    private final Informer informer;
    private final Map<ResourceKey, Reply> replies = new ConcurrentHashMap<>();
    private final AtomicLong relist = new AtomicLong();

    /**
     * The reply to a request.
     *
     * @param stored what the store had before the request
     * @param lists how often the informer had listed: across a list, versions may have gone back
     * @param object null if it does not exist any more
     */
    private record Reply(
            StoredObject stored, int lists, @Nullable StoredObject object) {}

    /** Adds itself to the informer's handlers. */
    static Contents of(KubeClient client, Informer informer) {
        var contents = new Contents(client, informer);
        informer.add(contents);
        return contents;
    }

    private Contents(KubeClient client, Informer informer) {
        this.client = client;
        this.informer = informer;
    }

    /** A stored object with its content; empty if it does not exist any more, or is not selected. May send a request. */
    Optional<StoredObject> of(StoredObject stored, Predicate<JsonObject> selected) {
        Reply reply = current(stored);
        if (reply != null) {
            return Optional.ofNullable(reply.object());
        }
        return stored.hasContent() ? Optional.of(stored) : request(stored, selected);
    }

    /** As {@link #of(StoredObject, Predicate)}, but empty where that would send a request. */
    public Optional<StoredObject> known(StoredObject stored) {
        Reply reply = current(stored);
        return reply == null
                ? Optional.of(stored).filter(StoredObject::hasContent)
                : Optional.ofNullable(reply.object());
    }

    /** Tells whether the content of a stored object has to be requested. */
    public boolean lacks(StoredObject stored) {
        return !stored.hasContent() && current(stored) == null;
    }

    private Optional<StoredObject> request(StoredObject stored, Predicate<JsonObject> selected) {
        int lists = informer.lists();
        Optional<StoredObject> found = client.findIfServed(informer.query().kind(), stored.key())
                .filter(json -> Json.resourceVersion(json).equals(stored.resourceVersion()) || selected.test(json))
                .map(informer.store()::withContent);
        replies.put(stored.key(), new Reply(stored, lists, found.orElse(null)));
        if (informer.store().get(stored.key()).isEmpty()) {
            replies.remove(stored.key());
        }
        return found;
    }

    private @Nullable Reply current(StoredObject stored) {
        Reply reply = replies.get(stored.key());
        if (reply == null) {
            return null;
        }
        StoredObject object = reply.object();
        if (object != null && object.resourceVersion().equals(stored.resourceVersion())) {
            return object.uid().equals(stored.uid()) && !stored.hasContent() ? reply : null;
        }
        boolean ahead = reply.stored() == stored
                || (object != null && ResourceVersions.older(stored.resourceVersion(), object.resourceVersion()));
        return ahead && reply.lists() == informer.lists() ? reply : null;
    }

    /** Lists all objects again, for a reader that lacks the content of many. Returns after the list, or after that time. */
    public void list(Duration atMost) throws InterruptedException {
        long request = relist.get();
        if (informer.hasRelisted(request)) {
            request = informer.relist();
            relist.set(request);
        }
        boolean _ = informer.awaitRelisted(request, atMost);
    }

    /** Drops the content of an object. */
    void release(ResourceKey key) {
        replies.remove(key);
        informer.store().dropContent(key);
    }

    /** The size of the requested content, in bytes. */
    long bytes() {
        return replies.values().stream()
                .map(Reply::object)
                .mapToLong(object -> object == null ? 0 : object.size())
                .sum();
    }

    @Override
    public void changed(Change change) {
        StoredObject after = change.after();
        if (!replies.isEmpty() && (after == null || current(after) == null)) {
            replies.remove(change.key());
        }
    }
}
