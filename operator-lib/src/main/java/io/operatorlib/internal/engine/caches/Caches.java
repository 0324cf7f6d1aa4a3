package io.operatorlib.internal.engine.caches;

import com.google.gson.JsonObject;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.ChangeHandler;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.Projection;
import io.operatorlib.internal.cache.Retention;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.spi.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The caches of all objects that an operator watches. Controllers that watch the same objects share one cache. Handlers
 * are registered before {@link #start}.
 */
public final class Caches {
    private final KubeClient client;
    private final Scheduler scheduler;
    private final List<String> namespaces;
    private final MeterRegistry meters;
    private final Map<WatchSelector, Followers> followers = new LinkedHashMap<>();
    private final Map<KindRef, WatchSelector> restricted = new HashMap<>();
    private final Set<String> keptManagers = new HashSet<>();
    private volatile Map<WatchSelector, KindCache> caches = Map.of();
    private volatile Map<KindRef, List<KindCache>> byKind = Map.of();
    private volatile Map<String, List<Informer>> byNamespace = Map.of();
    private final List<Informer> further = new CopyOnWriteArrayList<>();
    private final Queue<Meter> registered = new ConcurrentLinkedQueue<>();
    private volatile boolean stopped;

    private static final class Followers {
        private Projection projection;
        private final List<ChangeHandler> handlers = new ArrayList<>();
        private final List<Runnable> servedHandlers = new ArrayList<>();
        private final List<ChangeHandler> indexes = new ArrayList<>();
        private final List<Interest> interests = new ArrayList<>();
        private Optional<Function<JsonObject, Object>> summarizer = Optional.empty();
        private boolean required;

        Followers(Projection projection) {
            this.projection = projection;
        }
    }

    /**
     * No caches yet.
     *
     * @param namespaces the namespaces to watch; none means all
     */
    public Caches(KubeClient client, Scheduler scheduler, List<String> namespaces, MeterRegistry meters) {
        this.client = client;
        this.scheduler = scheduler;
        this.namespaces = List.copyOf(namespaces);
        this.meters = meters;
    }

    /** Limits the resources of a kind to those with these labels, before they are followed. Other watches see all. */
    public void restrict(KindRef kind, Map<String, String> labels) {
        restricted.put(kind, new WatchSelector(kind, new TreeMap<>(labels), new TreeMap<>(), JsonObject.class));
    }

    /** Keeps all entries of these field managers in cached objects. Called before {@link #start}. */
    public void keepEntriesOf(Set<String> managers) {
        keptManagers.addAll(managers);
    }

    private WatchSelector resources(KindRef kind) {
        WatchSelector some = restricted.get(kind);
        return some == null ? WatchSelector.whole(kind) : some;
    }

    /** Watches all objects of a kind, without which the operator cannot work, and caches them whole. */
    public void follow(KindRef kind, ChangeHandler handler) {
        Followers all = followers(resources(kind), Projection.whole());
        all.handlers.add(handler);
        all.required = true;
        all.interests.add(Interest.ALL);
        all.projection = Projection.WITH_STATUS_MANAGERS;
    }

    /**
     * Watches the selected objects. Their kind may be missing.
     *
     * @param servedChanged called when the API server begins or ceases to serve the kind
     */
    public void follow(WatchSelector selector, Projection projection, ChangeHandler handler, Runnable servedChanged) {
        follow(selector, projection, Interest.ALL, handler, servedChanged);
    }

    /** Watches the selected objects, and keeps the content of those in which some reader has an interest. */
    public void follow(
            WatchSelector selector,
            Projection projection,
            Interest interest,
            ChangeHandler handler,
            Runnable servedChanged) {
        Followers all = followers(selector, projection);
        all.interests.add(interest);
        all.handlers.add(handler);
        all.servedHandlers.add(servedChanged);
    }

    /** Adds a handler to a followed selector. It has seen each write that the cache {@linkplain KindCache#reflects reflects}. */
    public void index(WatchSelector selector, ChangeHandler index) {
        Objects.requireNonNull(followers.get(selector), "a followed selector")
                .indexes
                .add(index);
    }

    /** Gives each object of a followed selector a {@linkplain StoredObject#summary summary}. */
    public void summarize(WatchSelector selector, Function<JsonObject, Object> summarizer) {
        Objects.requireNonNull(followers.get(selector), "a followed selector").summarizer = Optional.of(summarizer);
    }

    private Followers followers(WatchSelector selector, Projection projection) {
        return followers.computeIfAbsent(selector, _ -> new Followers(projection));
    }

    /** Starts all watches. Called once, after all handlers have been registered. */
    public void start() {
        var started = new LinkedHashMap<WatchSelector, KindCache>();
        followers.forEach((selector, each) -> started.put(selector, cache(selector, each)));
        caches = Collections.unmodifiableMap(started);
        byKind = started.values().stream()
                .collect(Collectors.groupingBy(cache -> cache.selector().kind(), Collectors.toUnmodifiableList()));
        byNamespace = informers().stream()
                .collect(Collectors.groupingBy(informer -> informer.query().namespace()));
        informers().forEach(Informer::start);
        if (stopped) { // that stop may have come before there were informers and meters
            stop();
            removeMeters();
        }
    }

    private KindCache cache(WatchSelector selector, Followers each) {
        var interests = new Interests(each.interests, this, client);
        var informers = new ArrayList<Informer>();
        var contents = new HashMap<Informer, Contents>();
        for (String scope : selector.scopes(namespaces)) {
            var informer = new Informer(client, scheduler, selector.query(scope), each.projection, each.handlers);
            informer.store().configure(interests, each.indexes);
            informer.store().keepEntriesOf(keptManagers);
            each.summarizer.ifPresent(informer.store()::summarizeWith);
            if (!each.required) {
                informer.optional(() -> each.servedHandlers.forEach(Runnable::run));
            }
            informers.add(informer);
            Contents requested = interests.keepsAll() ? null : Contents.of(client, informer);
            if (requested != null) {
                contents.put(informer, requested);
            }
            measure(selector, scope, informer, requested);
        }
        return new KindCache(selector, informers, contents);
    }

    private void measure(WatchSelector selector, String scope, Informer informer, @Nullable Contents requested) {
        var tags = Tags.of(
                "kind",
                selector.name(),
                "namespace",
                scope,
                "kept",
                selector.seenAs().getSimpleName());
        var store = informer.store();
        registered.add(Gauge.builder("operatorlib.cache.objects", store::size)
                .tags(tags)
                .register(meters));
        registered.add(Gauge.builder("operatorlib.cache.broken", store::broken)
                .tags(tags)
                .register(meters));
        registered.add(Gauge.builder(
                        "operatorlib.cache.size", () -> store.bytes() + (requested == null ? 0 : requested.bytes()))
                .baseUnit("bytes")
                .tags(tags)
                .register(meters));
        registered.add(FunctionCounter.builder("operatorlib.cache.lists", informer, Informer::lists)
                .tags(tags)
                .register(meters));
    }

    /**
     * The cache of all whole objects of a kind, or of those to which it is {@linkplain #restrict restricted}.
     *
     * @throws IllegalArgumentException if they are not watched
     */
    public KindCache of(KindRef kind) {
        return of(resources(kind));
    }

    /**
     * The cache of the selected objects.
     *
     * @throws IllegalArgumentException if they are not watched
     */
    public KindCache of(WatchSelector selector) {
        KindCache cache = caches.get(selector);
        if (cache == null) {
            throw new IllegalArgumentException("no controller watches " + selector);
        }
        return cache;
    }

    /** The cache of all whole objects of a kind; empty where they are not watched. */
    public Optional<KindCache> find(KindRef kind) {
        return Optional.ofNullable(caches.get(WatchSelector.whole(kind)));
    }

    /** All caches that may hold objects of a kind. */
    public List<KindCache> holding(KindRef kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    /** The number of caches. */
    public int size() {
        return caches.size();
    }

    public List<Informer> informers() {
        return caches.values().stream()
                .flatMap(cache -> cache.informers().stream())
                .toList();
    }

    /** The informers that watch only this namespace. */
    List<Informer> informersIn(String namespace) {
        return byNamespace.getOrDefault(namespace, List.of());
    }

    /**
     * An informer of the metadata of a kind in a namespace, for which nothing waits. The caller {@linkplain #start(Informer) starts}
     * it.
     */
    public Informer metadata(KindRef kind, String scope, ChangeHandler handler) {
        var informer = new Informer(client, scheduler, ListQuery.all(kind).in(scope), List.of(handler));
        informer.store().configure(Retention.METADATA, List.of());
        informer.dispensable();
        return informer;
    }

    /** The namespace in which an object is watched: empty for all. */
    public String scope(ResourceKey key) {
        return namespaces.isEmpty() ? "" : key.namespace();
    }

    /** Starts a further informer, which stops with the others. */
    public void start(Informer informer) {
        further.removeIf(each -> each.health().forbidden());
        further.add(informer);
        informer.start();
        if (stopped) {
            informer.stop();
        }
    }

    /** Removes each meter once. Until then, the registry ignores those of later caches, which have the same names. */
    public void removeMeters() {
        for (Meter meter = registered.poll(); meter != null; meter = registered.poll()) {
            meters.remove(meter);
        }
    }

    public void stop() {
        stopped = true;
        further.forEach(Informer::stop);
        informers().forEach(Informer::stop);
    }

    /** The cache of one selector: one informer for each watched namespace. */
    public static final class KindCache {
        private final WatchSelector selector;
        private final List<Informer> informers;
        private final Map<String, List<Informer>> byNamespace;
        private final Map<Informer, Contents> contents; // empty if the informers keep all content

        private KindCache(WatchSelector selector, List<Informer> informers, Map<Informer, Contents> contents) {
            this.contents = contents;
            this.selector = selector;
            this.informers = List.copyOf(informers);
            this.byNamespace = informers.stream()
                    .collect(Collectors.groupingBy(informer -> informer.query().namespace()));
        }

        public WatchSelector selector() {
            return selector;
        }

        public List<Informer> informers() {
            return informers;
        }

        /**
         * A cached object with its content, which is requested if it was not kept.
         *
         * @return empty if the request finds that the object does not exist any more, or is not selected
         */
        public Optional<StoredObject> withContent(StoredObject cached) {
            Contents requested = contents(cached.key());
            return requested == null ? Optional.of(cached) : requested.of(cached, selector::matches);
        }

        /** Like {@link #withContent}, but empty where that would send a request. */
        public Optional<StoredObject> withKnownContent(StoredObject cached) {
            Contents requested = contents(cached.key());
            return requested == null ? Optional.of(cached) : requested.known(cached);
        }

        /** Null if the content of all objects is kept. */
        public @Nullable Contents contents(ResourceKey key) {
            List<Informer> covering = covering(key.namespace());
            return covering.isEmpty() ? null : contents.get(covering.get(0));
        }

        /** Drops the content of an object, unless a reader needs that of all. */
        public void release(ResourceKey key) {
            Contents requested = contents(key);
            if (requested != null) {
                requested.release(key);
            }
        }

        /** The object with this key, perhaps {@linkplain StoredObject#hasContent without its content}. */
        public Optional<StoredObject> get(ResourceKey key) {
            for (Informer informer : covering(key.namespace())) {
                Optional<StoredObject> found = informer.store().get(key);
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }

        /** The objects with this owner, ordered by key. Those of an owner in a namespace can only be there. */
        public List<StoredObject> ownedBy(ResourceKey owner, String uid) {
            List<Informer> near = near(owner);
            return near.size() == 1
                    ? near.get(0).store().ownedBy(uid)
                    : sorted(near.stream().flatMap(informer -> informer.store().ownedBy(uid).stream()));
        }

        /** The children of a resource that have lost their owner reference, ordered by key. */
        public List<StoredObject> straysOf(KindRef kind, ResourceKey owner) {
            return sorted(near(owner).stream()
                    .flatMap(informer -> informer.store().straysOf(owner).stream())
                    .filter(child -> child.formerOwners().stream().anyMatch(record -> record.isOf(kind))));
        }

        /** The objects of one namespace, ordered by key. */
        public List<StoredObject> in(String namespace) {
            return sorted(covering(namespace).stream().flatMap(informer -> informer.store().in(namespace).stream()));
        }

        /** All objects, ordered by key. */
        public List<StoredObject> all() {
            return sorted(informers.stream().flatMap(informer -> informer.store().all().stream()));
        }

        /** Tells whether the API server serves the kind, as far as it is known for a resource. */
        public boolean served(ResourceKey resource) {
            for (Informer informer : near(resource)) {
                if (informer.health().absent()) {
                    return false;
                }
            }
            return true;
        }

        /** Tells whether the namespace of this key is skipped, because the operator may not watch it. */
        public boolean isForbidden(ResourceKey key) {
            return !key.namespace().isEmpty()
                    && covering(key.namespace()).stream()
                            .anyMatch(informer ->
                                    !informer.synced() && informer.health().forbidden());
        }

        /** Tells whether the namespace of this key is watched. */
        public boolean covers(ResourceKey key) {
            return !covering(key.namespace()).isEmpty();
        }

        /** Tells whether this cache shows a write, as {@link io.operatorlib.internal.cache.Store#reflects} does. */
        public boolean reflects(ResourceKey key, String version, long repliedAt) {
            for (Informer informer : covering(key.namespace())) {
                if (!informer.store().reflects(version, repliedAt)) {
                    return false;
                }
            }
            return true;
        }

        private List<Informer> covering(String namespace) {
            // an object without a namespace is of a cluster-scoped kind, whatever was assumed of it
            return namespace.isEmpty() || byNamespace.containsKey("")
                    ? informers
                    : byNamespace.getOrDefault(namespace, List.of());
        }

        /** The informer of a resource's namespace; all, if a selection names another one. */
        private List<Informer> near(ResourceKey resource) {
            return byNamespace.getOrDefault(resource.namespace(), informers);
        }

        private static List<StoredObject> sorted(Stream<StoredObject> objects) {
            // the informers of several namespaces see the same objects if the kind turns out to be cluster-scoped
            var byKey = new TreeMap<ResourceKey, StoredObject>();
            objects.forEach(object -> byKey.put(object.key(), object));
            return List.copyOf(byKey.values());
        }
    }
}
