package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.caches.Contents;
import io.operatorlib.internal.engine.caches.Interest;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The answers of a controller's predicate: for each resource the objects that may concern it.
 *
 * <p><b>Flow.</b> Each version of a resource is tested against all objects, at the latest by its first observation. A new version of an object is
 * tested against all resources that have been observed; the others are still in the queue. Both sides stay decoded for that, Secrets
 * and ConfigMaps as {@link Outlines}.
 *
 * <p><b>Guarantees.</b> The candidates of a resource include each object for which the predicate holds or throws, and each for
 * which it needs content that was not kept. An object that cannot be decoded counts as its last readable version.
 *
 * <p><b>Limits.</b> The time for a change grows with the size of the other side, by one call of the predicate for each. The calls
 * are made one at a time. Decoded objects of other kinds are given up when memory is short.
 */
final class PredicateIndex<S, T, C extends KubernetesObject, V> implements Interest {
    private final Selection<C, V> selection;
    private final WatchSelector selector;
    private final BiPredicate<Resource<S, T>, V> predicate;
    private final ObjectReader reader;
    private final Caches caches;
    private final ResourceCache<S, T> cached;
    private final Outlines outlines;
    private final boolean outlined;

    private final Map<ResourceKey, Entry> resources = new HashMap<>();
    private final Map<ResourceKey, Item> objects = new HashMap<>();

    // the same values, for fast passes through all
    private final List<Entry> entries = new ArrayList<>();
    private final List<Item> items = new ArrayList<>();

    private final Map<ResourceKey, Arrival<V>> arrivals = new HashMap<>(); // from wants() to changed()
    private int lastHit;

    private record Arrival<V>(String uid, String version, V outline) {}

    private final class Entry {
        private StoredObject stored;
        private Resource<S, T> resource;
        private int position;
        private boolean observed;
        private boolean tested; // whether the candidates are those of this version
        private List<Item> candidates = List.of(); // ordered by key

        Entry(StoredObject stored, Resource<S, T> resource) {
            this.stored = stored;
            this.resource = resource;
        }
    }

    private final class Item {
        private final ResourceKey key;
        private @Nullable V outline;
        private @Nullable StoredObject readable; // if there is no outline
        private @Nullable SoftReference<V> whole;
        private int position;
        private int resources;
        private boolean dataNeeded;

        Item(ResourceKey key) {
            this.key = key;
        }
    }

    PredicateIndex(
            Selection<C, V> selection,
            BiPredicate<Resource<S, T>, V> predicate,
            ObjectReader reader,
            Caches caches,
            ResourceCache<S, T> cached) {
        this.selection = selection;
        this.selector = WatchSelector.of(selection);
        this.predicate = predicate;
        this.reader = reader;
        this.caches = caches;
        this.cached = cached;
        this.outlines = new Outlines(reader.codec());
        this.outlined = Outlines.existFor(selection);
    }

    /** Without outlines, a new resource needs the content of all objects. */
    Interest interest() {
        return outlined ? this : Interest.ALL;
    }

    @Override
    public Optional<KindRef> dependsOn() {
        return Optional.of(cached.kind());
    }

    @Override
    public synchronized boolean wants(JsonObject object) {
        V outline;
        try {
            outline = outlines.of(selection.seenAs(), object);
        } catch (CodecException _) {
            return true;
        }
        // neighbours in a list often concern resources that are neighbours
        for (int i = 0; i < entries.size(); i++) {
            int position = (lastHit + i) % entries.size();
            boolean holds = mayHold(entries.get(position).resource, outline);
            if (outlines.dataWasUsed() || holds) {
                lastHit = position;
                return true;
            }
        }
        ResourceKey key = Json.key(object);
        String version = Json.resourceVersion(object);
        if (caches.of(selector)
                .get(key)
                .filter(known -> known.sameVersion(object))
                .isEmpty()) {
            arrivals.put(key, new Arrival<>(Json.uid(object), version, outline));
        }
        return false;
    }

    /** The keys of the objects that may concern a resource, in order. */
    synchronized List<ResourceKey> candidates(Resource<S, T> resource, StoredObject stored) {
        Entry entry = resources.get(stored.key());
        List<Item> found;
        if (entry == null || entry.stored != stored) {
            found = search(resource); // the handler of the newer version queues the resource again
        } else {
            if (!entry.tested) {
                assign(entry, search(entry.resource));
            }
            entry.tested = true;
            found = entry.candidates;
        }
        if (entry != null) {
            entry.observed = true;
        }
        return found.stream().map(item -> item.key).toList();
    }

    /** The candidates that a resource had at its last test. */
    synchronized List<ResourceKey> listLastCandidates(ResourceKey resource) {
        Entry entry = resources.get(resource);
        return entry == null
                ? List.of()
                : entry.candidates.stream().map(item -> item.key).toList();
    }

    /** Has a resource tested again, because the content of a candidate has shown that it does not concern the resource. */
    synchronized void doubt(ResourceKey resource) {
        Entry entry = resources.get(resource);
        if (entry != null) {
            entry.tested = false;
        }
    }

    private List<Item> search(Resource<S, T> resource) {
        var found = new ArrayList<Item>();
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            if (mayConcern(resource, item)) {
                found.add(item);
            }
        }
        found.sort(Comparator.comparing(item -> item.key));
        found.trimToSize();
        return found;
    }

    private void assign(Entry entry, List<Item> candidates) {
        candidates.forEach(item -> item.resources++);
        for (Item item : entry.candidates) {
            item.resources--;
            releaseIfUnused(item.key);
        }
        entry.candidates = candidates;
    }

    /** Drops the content of an object that is a candidate of no resource, unless the predicate reads it. */
    synchronized void releaseIfUnused(ResourceKey object) {
        Item item = objects.get(object);
        if (item != null && item.resources == 0 && item.outline != null && !item.dataNeeded) {
            item.whole = null;
            caches.of(selector).release(object);
        }
    }

    private boolean mayConcern(Resource<S, T> resource, Item item) {
        V outline = item.outline;
        if (outline != null) {
            boolean holds = mayHold(resource, outline);
            if (!outlines.dataWasUsed()) {
                return holds;
            }
            item.dataNeeded = true;
        }
        V whole = whole(item);
        return whole == null || mayHold(resource, whole);
    }

    private boolean mayHold(Resource<S, T> resource, V object) {
        try {
            return predicate.test(resource, object);
        } catch (Exception | StackOverflowError | AssertionError | LinkageError _) {
            return true; // the observation fails in the same way, and reports that
        }
    }

    /** Null if the content was not kept, or cannot be decoded. */
    private @Nullable V whole(Item item) {
        V value = item.whole == null ? null : item.whole.get();
        if (value == null) {
            try {
                value = content(item)
                        .map(object -> reader.object(selection, object))
                        .orElse(null);
            } catch (UndecodableException _) {
                return null;
            }
            item.whole = value == null ? null : new SoftReference<>(value);
        }
        return value;
    }

    private Optional<StoredObject> content(Item item) {
        if (item.readable != null) {
            return Optional.of(item.readable);
        }
        Caches.KindCache cache = caches.of(selector);
        Contents contents = cache.contents(item.key);
        return contents == null ? cache.get(item.key) : cache.get(item.key).flatMap(contents::known);
    }

    /**
     * Handles a new readable version of an object, and returns the resources that it concerned or concerns.
     *
     * @param value the decoded object; null if its content was not kept
     */
    synchronized Set<ResourceKey> changed(StoredObject object, @Nullable V value) {
        Item item = objects.get(object.key());
        if (item != null && value != null && !(value instanceof KubernetesObject) && value.equals(whole(item))) {
            item.readable = object;
            return Set.of(); // a change that the projection hides, such as the heartbeat of a node
        }
        Set<ResourceKey> affected = concerned(object.key());
        if (item == null) {
            item = new Item(object.key());
            item.position = items.size();
            items.add(item);
            objects.put(item.key, item);
        }
        item.outline = outlined ? outline(object) : null;
        item.readable = outlined ? null : object;
        item.whole = outlined || value == null ? null : new SoftReference<>(value);
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.observed) {
                boolean concerns = mayConcern(entry.resource, item);
                if (concerns || item.resources > 0) {
                    setCandidate(entry, item, concerns);
                }
                if (concerns) {
                    affected.add(entry.stored.key());
                }
            }
        }
        return affected;
    }

    private @Nullable V outline(StoredObject object) {
        Arrival<V> arrival = arrivals.remove(object.key());
        if (object.hasContent()) {
            return outlines.of(selection.seenAs(), object.json());
        }
        return arrival != null && arrival.version().equals(object.resourceVersion()) ? arrival.outline() : null;
    }

    /** Handles the deletion of an object, and returns the resources that it concerned. */
    synchronized Set<ResourceKey> deleted(StoredObject object) {
        arrivals.computeIfPresent(object.key(), (_, arrival) -> arrival.uid().equals(object.uid()) ? null : arrival);
        Set<ResourceKey> affected = concerned(object.key());
        Item item = objects.remove(object.key());
        if (item != null) {
            entries.forEach(entry -> setCandidate(entry, item, false));
            Item last = items.removeLast();
            if (last != item) {
                items.set(item.position, last);
                last.position = item.position;
            }
        }
        return affected;
    }

    /** The observed resources that the last readable version of an object may concern. */
    synchronized Set<ResourceKey> concerned(ResourceKey object) {
        var keys = new TreeSet<ResourceKey>();
        Item item = objects.get(object);
        for (int i = 0; item != null && i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if ((item.resources > 0 && find(entry, item) >= 0)
                    || (entry.observed && !entry.tested && mayConcern(entry.resource, item))) {
                keys.add(entry.stored.key());
            }
        }
        return keys;
    }

    /** Tells whether a readable version of an object is known. */
    synchronized boolean knows(ResourceKey object) {
        return objects.containsKey(object);
    }

    private int find(Entry entry, Item item) {
        return Collections.binarySearch(entry.candidates, item, (a, b) -> a.key.compareTo(b.key));
    }

    private void setCandidate(Entry entry, Item item, boolean is) {
        int position = find(entry, item);
        if (is && position < 0) {
            if (entry.candidates.isEmpty()) {
                entry.candidates = new ArrayList<>(1);
            }
            entry.candidates.add(-position - 1, item);
            item.resources++;
        } else if (!is && position >= 0) {
            entry.candidates.remove(position);
            item.resources--;
        }
    }

    /** See {@link RelatedObjects#resourceChanged}. */
    boolean resourceChanged(Change change, boolean observes) {
        StoredObject after = change.after();
        Optional<Resource<S, T>> resource = cached.decoded(after);
        if (after != null && resource.isPresent()) {
            return put(after, resource.get(), observes, change.isOfStatus());
        }
        remove(change.key());
        return false;
    }

    private synchronized boolean put(StoredObject stored, Resource<S, T> resource, boolean observes, boolean ofStatus) {
        Entry entry = resources.get(stored.key());
        if (entry == null) {
            entry = new Entry(stored, resource);
            entry.position = entries.size();
            entries.add(entry);
            resources.put(stored.key(), entry);
        }
        entry.stored = stored;
        entry.resource = resource;
        entry.observed |= !observes;
        entry.tested = observes && ofStatus && entry.observed;
        List<Item> before = entry.candidates;
        if (entry.tested) {
            assign(entry, search(resource));
        }
        return !entry.candidates.equals(before);
    }

    private synchronized void remove(ResourceKey key) {
        Entry entry = resources.remove(key);
        if (entry != null) {
            assign(entry, List.of());
            Entry last = entries.removeLast();
            if (last != entry) {
                entries.set(entry.position, last);
                last.position = entry.position;
            }
        }
    }
}
