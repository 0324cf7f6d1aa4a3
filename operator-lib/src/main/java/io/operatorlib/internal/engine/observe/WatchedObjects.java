package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Watch;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.caches.Contents;
import io.operatorlib.internal.engine.caches.Interest;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.engine.observe.UnreadableObject.Sign;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The objects of one type that a controller watches with a mapper or a predicate, and which resources they concern.
 *
 * <p><b>Guarantees.</b> A predicate that throws fails the observation of that resource. An object that cannot be decoded,
 * projected or mapped is named in the log, and is not absent: it fails the observations of the resources that its last
 * readable version concerns, and of those that {@link UnreadableObject} finds. All other resources follow their objects.
 *
 * <p><b>Limits.</b> If no process has ever read an object, and neither names nor labels connect it with a resource, that
 * resource does not learn of it.
 */
public final class WatchedObjects<S, T, C extends KubernetesObject, V> implements RelatedObjects<S, T, C, V> {
    private static final Logger LOG = Loggers.get(WatchedObjects.class);

    /** If an observation lacks the content of more objects, one list is faster than a request for each. */
    private static final int MOST_REQUESTS = 64;

    /** After this time, the objects are requested one by one. */
    private static final Duration LIST_WAIT = Duration.ofSeconds(30);

    private final Watch<S, T, C, V> watched;
    private final WatchSelector selector;
    private final ObjectReader reader;
    private final Caches caches;
    private final ResourceCache<S, T> resources;

    private final KeyIndex mappings = new KeyIndex(); // with a mapper: from objects to resources
    private final @Nullable PredicateIndex<S, T, C, V> answers; // with a predicate
    private final Map<ResourceKey, UnreadableObject> unreadable = new ConcurrentSkipListMap<>();

    WatchedObjects(Watch<S, T, C, V> watched, ObjectReader reader, Caches caches, ResourceCache<S, T> resources) {
        this.watched = watched;
        this.selector = WatchSelector.of(watched.selection());
        this.reader = reader;
        this.caches = caches;
        this.resources = resources;
        this.answers = watched instanceof Watch.ByPredicate<S, T, C, V> concerns
                ? new PredicateIndex<>(watched.selection(), concerns.test(), reader, caches, resources)
                : null;
    }

    @Override
    public Selection<C, V> selection() {
        return watched.selection();
    }

    @Override
    public Interest interest() {
        if (answers != null) {
            return answers.interest();
        }
        return WatchSelector.isWhole(selection()) ? this::mapsToSome : Interest.ALL;
    }

    private boolean mapsToSome(JsonObject json) {
        try {
            V object = selection().seenAs().cast(ObjectCodec.decode(reader.codec(), selection(), json));
            return !map(object, Json.key(json)).isEmpty();
        } catch (CodecException | UndecodableException _) {
            return true;
        }
    }

    @Override
    public int unreadable() {
        return unreadable.size();
    }

    /** Why objects beside a resource cannot be read. */
    Stream<String> unreadableBeside(ResourceKey resource) {
        return unreadable.values().stream()
                .filter(object -> object.isBeside(resource))
                .map(object -> "the watched object " + object.stored().key() + " ("
                        + selector.kind().kind() + ") cannot be read: see the operator's log");
    }

    private boolean mapped() {
        return answers == null;
    }

    @Override
    public List<V> of(Resource<S, T> resource, StoredObject stored, SeenSecrets secrets) {
        Caches.KindCache cache = caches.of(selector);
        List<ResourceKey> keys =
                answers == null ? mappings.sources(resource.key()) : answers.candidates(resource, stored);
        listIfManyLackContent(cache, keys);
        var found = new ArrayList<V>();
        for (ResourceKey key : keys) {
            Optional<StoredObject> cached = cache.get(key);
            Optional<StoredObject> whole = cached.flatMap(cache::withContent);
            if (answers != null && !whole.equals(cached)) {
                answers.releaseIfUnused(key); // the resource may have changed during the request
            }
            whole.ifPresent(object -> secrets.add(selector, object));
            Optional<V> value = whole.map(this::read);
            if (value.isPresent() && (answers == null || test(resource, value.get(), key))) {
                found.add(value.get());
            } else if (value.isPresent() && answers != null) {
                answers.doubt(resource.key());
            }
        }
        for (UnreadableObject object : unreadable.values()) {
            if (concerns(object, stored, found.isEmpty())) {
                throw object.problem();
            }
        }
        return found;
    }

    @Override
    public List<ResourceKey> listKnown(ResourceKey resource) {
        return answers == null ? mappings.sources(resource) : answers.listLastCandidates(resource);
    }

    private static void listIfManyLackContent(Caches.KindCache cache, List<ResourceKey> keys) {
        if (keys.size() <= MOST_REQUESTS) {
            return;
        }
        var lacking = new HashMap<Contents, Integer>();
        for (ResourceKey key : keys) {
            Contents contents = cache.contents(key);
            if (contents != null
                    && cache.get(key).filter(contents::lacks).isPresent()
                    && lacking.merge(contents, 1, Integer::sum) > MOST_REQUESTS) {
                try {
                    contents.list(LIST_WAIT);
                    lacking.put(contents, Integer.MIN_VALUE); // once
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new KubeApi.NoReplyException("interrupted during a list", e);
                }
            }
        }
    }

    private V read(StoredObject object) {
        UnreadableObject known = unreadable.get(object.key());
        if (known != null && known.stored() == object) {
            throw known.problem();
        }
        return reader.object(watched.selection(), object);
    }

    /** @param wanting whether the resource would otherwise see no object at all */
    private boolean concerns(UnreadableObject object, StoredObject stored, boolean wanting) {
        Sign sign = object.concerns(stored);
        return sign == Sign.STRONG || (wanting && (sign == Sign.WEAK || isForAll(object, stored.key())));
    }

    /**
     * An object that passes the controller's selector is meant for some resource. If no resource is connected with it, it is
     * taken to be meant for all in its namespace, or for all others if there are none.
     */
    private boolean isForAll(UnreadableObject object, ResourceKey resource) {
        if (answers == null || !selects() || answers.knows(object.stored().key())) {
            return false;
        }
        List<StoredObject> all = resources.all();
        return (object.isBeside(resource) || all.stream().noneMatch(other -> object.isBeside(other.key())))
                && all.stream().noneMatch(other -> object.refersTo(other) != Sign.NONE);
    }

    private boolean selects() {
        return !selection().labels().isEmpty() || selection().fields().containsKey("metadata.name");
    }

    @Override
    public Set<ResourceKey> changed(Change change) {
        ResourceKey key = change.key();
        var affected = new TreeSet<ResourceKey>();
        UnreadableObject before;
        try {
            affected.addAll(index(change));
            before = unreadable.remove(key);
        } catch (UndecodableException e) {
            StoredObject after = Objects.requireNonNull(change.after());
            UndecodableException problem = e.conceal(SeenSecrets.findValues(selector, after));
            LOG.error("a watched object cannot be decoded problem=\"{}\"", problem.getMessage());
            before = unreadable.put(key, new UnreadableObject(after, problem, mapped()));
        }
        var doubtful =
                Stream.of(before, unreadable.get(key)).filter(Objects::nonNull).toList();
        if (!doubtful.isEmpty()) {
            affected.addAll(answers == null ? mappings.targets(key) : answers.concerned(key));
            boolean gapChanged = (before != null) != unreadable.containsKey(key);
            resources.all().stream()
                    .filter(resource -> (selects() && !mapped())
                            || (gapChanged && doubtful.get(0).isBeside(resource.key()))
                            || doubtful.stream().anyMatch(object -> object.concerns(resource) != Sign.NONE))
                    .forEach(resource -> affected.add(resource.key()));
        }
        return affected;
    }

    private Set<ResourceKey> index(Change change) {
        StoredObject after = change.after();
        V value = after != null && after.hasContent() ? read(after) : null;
        if (answers == null) {
            return mappings.put(change.key(), value == null ? Set.of() : map(value, change.key()));
        }
        return after == null ? answers.deleted(Objects.requireNonNull(change.before())) : answers.changed(after, value);
    }

    @Override
    public boolean resourceChanged(Change change, boolean observes) {
        return answers != null && answers.resourceChanged(change, observes);
    }

    private Set<ResourceKey> map(V object, ResourceKey key) {
        try {
            return watched instanceof Watch.ByMapper<S, T, C, V> mapper
                    ? Set.copyOf(Objects.requireNonNull(mapper.keys().apply(object), "it returned null"))
                    : Set.of();
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            throw new UndecodableException(title(key), "mapper", e);
        }
    }

    private boolean test(Resource<S, T> resource, V object, ResourceKey key) {
        try {
            return watched instanceof Watch.ByPredicate<S, T, C, V> concerns
                    && concerns.test().test(resource, object);
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            throw new UndecodableException(title(key), "predicate", e);
        }
    }

    private String title(ResourceKey key) {
        return selector.kind().kind() + " " + key;
    }
}
