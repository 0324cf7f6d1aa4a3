package io.operatorlib.internal.cache;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.log.Loggers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The cached objects of a kind, with an index by owner, and the handlers that are notified of their changes. Only the
 * informer writes; any thread may read, and each read shows one consistent state.
 *
 * <p><b>Guarantees.</b> A change and the notification of all handlers are one step for a handler that is added later,
 * so that the changes it has received always add up to the contents of the store. An object that cannot be decoded, or
 * a handler that throws, is logged and affects no other object or handler.
 */
public final class Store {
    private static final Logger LOG = Loggers.get(Store.class);

    /** In a smaller store, compression costs CPU time and saves no memory that matters. */
    private static final int UNCOMPRESSED_BYTES = 128 * 1024;

    /** Up to this size of the store, changed objects of ordinary size stay uncompressed too: they tend to change again. */
    private static final int MOSTLY_UNCOMPRESSED_BYTES = 4 * 1024 * 1024;

    private static final int ORDINARY_LENGTH = 16 * 1024;

    private final String kind;
    private final Projection projection;

    /** Held while handlers run. They send no requests, so it is never held during one. */
    private final Object notifying = new Object();

    private final List<ChangeHandler> handlers;
    private List<ChangeHandler> indexes = List.of();
    private Retention retention = Retention.ALL;
    private Set<String> keptManagers = Set.of();
    private Function<JsonObject, @Nullable Object> summarizer = _ -> null;
    private boolean metadataOnly; // used only by the informer's thread

    /** Held for the time of a look-up. */
    private final Object lock = new Object();

    private final TreeMap<ResourceKey, StoredObject> objects = new TreeMap<>();
    private final Map<String, TreeMap<ResourceKey, StoredObject>> byOwner = new HashMap<>();
    private long bytes;
    private int broken;
    private String resourceVersion = "";
    private boolean listed;
    private long listBegan;

    /**
     * An empty store.
     *
     * @param kind the kind of its objects, for the log
     * @param projection what is stored of each object
     */
    Store(String kind, Projection projection, List<ChangeHandler> handlers) {
        this.kind = kind;
        this.projection = projection;
        this.handlers = new ArrayList<>(handlers);
    }

    /**
     * Sets what is kept, and the handlers that have seen a change before the store {@linkplain #reflects reflects} it. Called
     * before the informer starts.
     */
    public void configure(Retention kept, List<ChangeHandler> first) {
        retention = kept;
        indexes = List.copyOf(first);
    }

    /** Keeps also the updates of these managers among the managed fields. Called before the informer starts. */
    public void keepEntriesOf(Set<String> managers) {
        keptManagers = Set.copyOf(managers);
    }

    /** Keeps a small value beside each object, which can be read without parsing it. Called before the informer starts. */
    public void summarizeWith(Function<JsonObject, Object> function) {
        summarizer = function;
    }

    /** Prepares a list, and returns the query for it and for the watch after it. */
    ListQuery listBegins(ListQuery query) throws InterruptedException {
        metadataOnly = retention.metadataSuffices(query);
        return metadataOnly ? query.onlyMetadata() : query;
    }

    /** Drops the content of an object. No handler is notified. */
    public void dropContent(ResourceKey key) {
        synchronized (lock) {
            StoredObject object = objects.get(key);
            if (object != null && object.hasContent()) {
                exchange(key, object, object.withoutContent());
            }
        }
    }

    /** What the store would keep of an object that was read by other means. */
    public StoredObject withContent(JsonObject json) {
        dropUpdateEntries(json);
        return StoredObject.of(json, projection, CompressedText::of, summarizer);
    }

    /** The object with this key; empty if there is none. */
    public Optional<StoredObject> get(ResourceKey key) {
        synchronized (lock) {
            return Optional.ofNullable(objects.get(key));
        }
    }

    /** All objects, ordered by key. */
    public List<StoredObject> all() {
        synchronized (lock) {
            return List.copyOf(objects.values());
        }
    }

    /** The objects of one namespace, ordered by key. */
    public List<StoredObject> in(String namespace) {
        synchronized (lock) {
            return List.copyOf(objects.subMap(new ResourceKey(namespace, ""), new ResourceKey(namespace + "\0", ""))
                    .values());
        }
    }

    /** The objects with an owner reference to this UID, ordered by key. */
    public List<StoredObject> ownedBy(String uid) {
        synchronized (lock) {
            var owned = byOwner.get(uid);
            return owned == null ? List.of() : List.copyOf(owned.values());
        }
    }

    /** The objects with a {@linkplain StoredObject#formerOwners former owner} of this key, ordered by key. */
    public List<StoredObject> straysOf(ResourceKey owner) {
        return ownedBy(indexKey(owner));
    }

    public int size() {
        synchronized (lock) {
            return objects.size();
        }
    }

    /** The size of all stored objects, in bytes. */
    public long bytes() {
        synchronized (lock) {
            return bytes;
        }
    }

    /** The number of objects on which the projection failed. */
    public int broken() {
        synchronized (lock) {
            return broken;
        }
    }

    /** The resource version up to which the store contains all changes. Empty before the first list. */
    public String resourceVersion() {
        synchronized (lock) {
            return resourceVersion;
        }
    }

    /**
     * Tells whether the store contains a write: because it has reached the version of the write, or because all objects
     * were listed again since. The second rule covers versions that cannot be compared or have started over.
     *
     * @param version the resource version in the reply to the write
     * @param repliedAt the scheduler's {@code nanoTime} when the reply arrived
     */
    public boolean reflects(String version, long repliedAt) {
        synchronized (lock) {
            if (!listed) {
                return false;
            }
            var order = ResourceVersions.compare(resourceVersion, version);
            return (order.isPresent() && order.getAsInt() >= 0)
                    || resourceVersion.equals(version)
                    || listBegan - repliedAt > 0;
        }
    }

    /** Adds a handler. It is notified of all existing objects before this returns, and of every change from then on. */
    void add(ChangeHandler handler) {
        synchronized (notifying) {
            handlers.add(handler);
            all().forEach(object -> call(handler, new Change(null, object)));
        }
    }

    /** Replaces all objects by those of a list, and notifies the handlers of the differences. */
    void replace(SortedMap<ResourceKey, StoredObject> list, String version, long began) {
        synchronized (notifying) {
            var changes = new ArrayList<Change>();
            synchronized (lock) {
                for (StoredObject before : List.copyOf(objects.values())) {
                    if (!list.containsKey(before.key())) {
                        changes.addAll(put(before.key(), null));
                    }
                }
                list.forEach((key, after) -> changes.addAll(put(key, after)));
            }
            publish(changes, indexes);
            synchronized (lock) {
                resourceVersion = version;
                listed = true;
                listBegan = began;
            }
            publish(changes, handlers);
        }
    }

    /** Applies a watch event, and notifies the handlers if it changes an object. */
    void apply(ResourceKey key, @Nullable StoredObject after, String version) {
        synchronized (notifying) {
            List<Change> changes;
            synchronized (lock) {
                changes = put(key, after);
            }
            publish(changes, indexes);
            advance(version);
            publish(changes, handlers);
        }
    }

    /** Records that there were no further changes up to this version. */
    void advance(String version) {
        synchronized (lock) {
            resourceVersion = version;
        }
    }

    private void publish(List<Change> changes, List<ChangeHandler> receivers) {
        changes.forEach(change -> receivers.forEach(handler -> call(handler, change)));
    }

    private void call(ChangeHandler handler, Change change) {
        try {
            handler.changed(change);
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            LOG.error("a handler failed on an object kind={} object={}", kind, change.key(), e);
        }
    }

    /**
     * Makes the object to store of a JSON tree, which it may change. Empty if the tree is no Kubernetes object; that is
     * logged.
     */
    Optional<StoredObject> read(JsonObject json) {
        return read(json, CompressedText::of);
    }

    /** Like {@link #read(JsonObject)}, for one changed object, which is about to be decoded several times. */
    Optional<StoredObject> readChanged(JsonObject json) {
        return read(json, this::storeChanged);
    }

    private CompressedText storeChanged(String text) {
        int limit = text.length() < ORDINARY_LENGTH ? MOSTLY_UNCOMPRESSED_BYTES : UNCOMPRESSED_BYTES;
        return bytes() < limit ? CompressedText.plain(text) : CompressedText.of(text);
    }

    private Optional<StoredObject> read(JsonObject json, Function<String, CompressedText> storage) {
        try {
            if (metadataOnly) {
                return Optional.of(metadata(json));
            }
            dropUpdateEntries(json);
            // a list mostly repeats what is stored, which need not be projected, compressed and held a second time
            Optional<StoredObject> known = get(Json.key(json)).filter(stored -> stored.sameVersion(json));
            if (known.filter(StoredObject::hasContent).isPresent()) {
                return known;
            }
            if (!retention.keeps(json)) {
                return known.or(() -> Optional.of(StoredObject.withoutContent(json)));
            }
            StoredObject object = StoredObject.of(json, projection, storage, summarizer);
            if (object.broken()) {
                LOG.error("an object cannot be decoded kind={} object={}", kind, object.key());
            }
            return Optional.of(object);
        } catch (CodecException e) {
            LOG.error("an object is ignored kind={} object={} problem={}", kind, Json.key(json), e.getMessage());
            return Optional.empty();
        }
    }

    private StoredObject metadata(JsonObject json) {
        String version = Json.resourceVersion(json);
        json.addProperty("content", version); // any new version may have another content
        return get(Json.key(json))
                .filter(known ->
                        known.resourceVersion().equals(version) && known.uid().equals(Json.uid(json)))
                .orElseGet(() -> StoredObject.withoutContent(json));
    }

    // The next server-side apply is compared with the entries of earlier ones, and a status write keeps what others
    // have
    // written. The other entries are not needed, and are often half of an object.
    private void dropUpdateEntries(JsonObject json) {
        if (Json.at(json, "metadata", "managedFields") instanceof JsonArray entries) {
            entries.asList()
                    .removeIf(entry -> !Json.text(entry, "operation").equals("Apply")
                            && !keptManagers.contains(Json.text(entry, "manager"))
                            && !(Projection.WITH_STATUS_MANAGERS.equals(projection)
                                    && Json.text(entry, "subresource").equals("status")));
        }
    }

    private List<Change> put(ResourceKey key, @Nullable StoredObject after) {
        StoredObject before = objects.get(key);
        if (before == after) {
            return List.of();
        }
        if (before != null && after != null && before.sameVersion(after)) {
            if (after.hasContent() && !before.hasContent()) {
                exchange(key, before, after);
            }
            return List.of();
        }
        exchange(key, before, after);
        boolean another = before != null && after != null && !before.uid().equals(after.uid());
        return another
                ? List.of(new Change(before, null), new Change(null, after))
                : List.of(new Change(before, after));
    }

    private void exchange(ResourceKey key, @Nullable StoredObject before, @Nullable StoredObject after) {
        if (before != null) {
            objects.remove(key);
            count(before, -1);
            unindex(before);
        }
        if (after != null) {
            objects.put(key, after);
            count(after, 1);
            for (String owner : indexKeys(after)) {
                byOwner.computeIfAbsent(owner, _ -> new TreeMap<>()).put(key, after);
            }
        }
    }

    private static List<String> indexKeys(StoredObject object) {
        return object.formerOwners().isEmpty()
                ? object.owners()
                : Stream.concat(
                                object.owners().stream(),
                                object.formerOwners().stream().map(record -> indexKey(record.resource())))
                        .toList();
    }

    /** Neither a UID nor a hold begins with a slash. */
    private static String indexKey(ResourceKey owner) {
        return "/" + owner;
    }

    private void count(StoredObject object, int sign) {
        bytes += (long) sign * object.size();
        broken += object.broken() ? sign : 0;
    }

    private void unindex(StoredObject object) {
        for (String owner : indexKeys(object)) {
            var owned = byOwner.get(owner);
            if (owned != null) {
                owned.remove(object.key());
                if (owned.isEmpty()) {
                    byOwner.remove(owner);
                }
            }
        }
    }
}
