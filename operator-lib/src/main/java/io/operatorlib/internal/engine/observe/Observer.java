package io.operatorlib.internal.engine.observe;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.CustomObject;
import io.operatorlib.ExternalState;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.ObjectKind;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.UntypedKind;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Children;
import io.operatorlib.internal.cache.Projection;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.internal.declarations.Lookup;
import io.operatorlib.internal.declarations.Watch;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.caches.SelectedNamespaces;
import io.operatorlib.internal.engine.concealment.SeenSecrets;
import io.operatorlib.internal.engine.places.ExtraMemory;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.secrets.SecretValues;
import io.operatorlib.spi.Scheduler;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Makes observations: what the caches hold for one resource, for its reconciler and its sources of external state. */
public final class Observer<S, T> {
    private final Declarations<S, T> controller;
    private final ObjectReader reader;
    private final Caches caches;
    private final SelectedNamespaces namespaces;
    private final KubeClient client;
    private final Scheduler scheduler;

    private final UnownedSecrets secrets;
    private final ForegroundDeletions foreground;
    private final IncompleteReads incompleteReads;
    private final List<RelatedObjects<S, T, ?, ?>> watched = new ArrayList<>();
    private final Map<Class<?>, ReadObjects> reads = new LinkedHashMap<>();
    private final Map<ResourceKey, SeenSecrets> seenSecrets = new ConcurrentHashMap<>();
    private final Interner<SecretValues> secretValues = Interners.newWeakInterner();

    /**
     * @param siblings all of the operator's controllers for the kind
     * @param client reads the objects that resources name
     */
    public Observer(
            Declarations<S, T> controller,
            List<Declarations<?, ?>> siblings,
            Codec codec,
            Caches caches,
            SelectedNamespaces namespaces,
            KubeClient client,
            Scheduler scheduler) {
        this.incompleteReads = new IncompleteReads(codec);
        this.controller = controller;
        this.reader = new ObjectReader(codec);
        this.caches = caches;
        this.namespaces = namespaces;
        this.client = client;
        this.scheduler = scheduler;

        this.foreground = new ForegroundDeletions(controller, siblings);
        this.secrets = new UnownedSecrets(controller, caches, client);
        controller.watches().forEach(each -> watched.add(watching(each)));
    }

    /** Gives the external state of a resource, by its type. */
    @FunctionalInterface
    public interface ExternalStates {
        Polled of(StoredObject resource, Class<?> type);
    }

    /**
     * Observes a resource.
     *
     * @param more adds what no cache holds
     * @return empty if the resource does not exist, or its namespace is not selected
     * @throws UndecodableException if the resource, or an object that belongs to its observation, cannot be decoded: a
     *     child that cannot be decoded is not an absent child
     */
    public Optional<Snapshot<S, T>> observe(
            ResourceKey key,
            Outcome lastOutcome,
            ExternalStates states,
            Gaps gaps,
            Consumer<Observed.Builder<S, T>> more) {
        return selected(key).map(stored -> {
            JsonObject object = stored.json();
            var children = new ArrayList<Children<?>>();
            SeenSecrets values = secretsSeenBy(key);
            values.beginReconcile();
            var seen = buildObservation(stored, () -> object, lastOutcome, states, children::add, values);
            Gaps missing = addUnreadableStatuses(gaps, seen.build(), object);
            missing.all().forEach(seen::unknown);
            more.accept(seen);
            lookUp(seen, values);
            return new Snapshot<>(object, seen.build(), children, missing);
        });
    }

    /** Adds why the resource, or a custom resource that it owns or watches, has lost its status in an observation. */
    private Gaps addUnreadableStatuses(Gaps gaps, Observed<S, T> seen, JsonObject resource) {
        Optional<String> own =
                seen.status().isEmpty() ? incompleteReads.checkStatus(controller.kind(), resource) : Optional.empty();
        var found = new ArrayList<String>();
        controller.owned().forEach(selection -> checkStatuses(selection, kind -> seen.owned(kind), found));
        watched.forEach(objects -> checkStatuses(objects.selection(), kind -> seen.watched(kind), found));
        return gaps.plus(own, found);
    }

    private void checkStatuses(Selection<?, ?> selection, Function<Kind<?, ?>, List<?>> observed, List<String> found) {
        Object declared = wholeKind(selection).orElse(null);
        if (!(declared instanceof Kind<?, ?> kind) || kind.status() == Void.class) {
            return;
        }
        Caches.KindCache cache = caches.of(WatchSelector.of(selection));
        List<?> all = observed.apply(kind);
        for (Object each :
                all instanceof Children<?> children ? children.read(_ -> true, Children.Read.NOTHING) : all) {
            if (each instanceof CustomObject<?, ?> object && object.status() == null) {
                String namespace = Objects.requireNonNullElse(object.metadata().getNamespace(), "");
                cache.get(new ResourceKey(
                                namespace,
                                Objects.requireNonNull(object.metadata().getName())))
                        .flatMap(cache::withContent)
                        .flatMap(stored -> incompleteReads.checkStatus(kind, stored.json()))
                        .ifPresent(found::add);
            }
        }
    }

    /** The Secrets that a resource has seen. A call keeps the result until it ends, because the resource may be deleted meanwhile. */
    public SeenSecrets secretsSeenBy(ResourceKey resource) {
        return seenSecrets.computeIfAbsent(resource, key -> new SeenSecrets(key, secretValues));
    }

    /** Drops what {@link #secretsSeenBy} returns, unless the resource is still in the cache. */
    public void forgetSecretsIfGone(ResourceKey resource) {
        if (caches.of(primary()).get(resource).isEmpty()) {
            seenSecrets.remove(resource);
        }
    }

    public IncompleteReads incompleteReads() {
        return incompleteReads;
    }

    private void lookUp(Observed.Builder<S, T> builder, SeenSecrets values) {
        if (controller.lookups().isEmpty()) {
            return;
        }
        Observed<S, T> cached = builder.build();
        for (Lookup<S, T, ?> lookup : controller.lookups()) {
            String namespace = lookup.kind().namespaced() ? cached.meta().namespace() : "";
            for (String name : findNames(lookup, cached)) {
                client.find(lookup.kind(), new ResourceKey(namespace, name))
                        .map(StoredObject::of)
                        .ifPresent(found -> {
                            values.add(lookup.kind(), found);
                            builder.lookedUp(reader.object(Selection.of(lookup.type()), found));
                        });
            }
        }
    }

    private Set<String> findNames(Lookup<S, T, ?> lookup, Observed<S, T> cached) {
        try {
            return new TreeSet<>(lookup.names().apply(cached));
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            throw UndecodableException.ofNames(lookup.kind().kind(), e);
        }
    }

    /**
     * What the next observation of a resource may lack. A mapper or a predicate can connect it with an object in any namespace.
     *
     * @param skipped the namespaces whose caches are not fit to be observed
     */
    public Gaps gaps(ResourceKey key, Supplier<List<String>> skipped) {
        var open = new ArrayList<Selection<?, ?>>(key.namespace().isEmpty() ? controller.owned() : List.of());
        var unreadable = new ArrayList<String>();
        for (RelatedObjects<S, T, ?, ?> each : watched) {
            if (each instanceof WatchedObjects<S, T, ?, ?> objects) {
                open.add(objects.selection());
                objects.unreadableBeside(key).forEach(unreadable::add);
            }
        }
        if (open.isEmpty()) {
            return Gaps.NONE;
        }
        var namespaces = skipped.get().stream()
                .filter(namespace -> open.stream()
                        .map(WatchSelector::of)
                        .anyMatch(selector -> selector.kind().namespaced()
                                && caches.of(selector).covers(new ResourceKey(namespace, ""))))
                .map(namespace -> "the operator cannot watch the namespace " + namespace
                        + ": install its Role there, or remove it from the operator's namespaces")
                .toList();
        return new Gaps(namespaces, Optional.empty(), unreadable);
    }

    /** Like {@link #observe}, for a reader that writes nothing and so does not need the resource as JSON. */
    public Observed<S, T> read(StoredObject resource, Outcome lastOutcome, ExternalStates states, SeenSecrets values) {
        return buildObservation(resource, resource::json, lastOutcome, states, Observer::decodeAll, values)
                .build();
    }

    /**
     * Estimates the memory of a call that observes a resource, with its thread, its children and the watched objects.
     *
     * @param trees how many trees of the resource the call holds at a time
     */
    public long estimateMemory(StoredObject resource, int trees) {
        long bytes = ExtraMemory.OF_THREAD + (long) trees * resource.treeSize();
        for (Selection<?, ?> selection : controller.owned()) {
            Caches.KindCache cache = caches.of(WatchSelector.of(selection));
            for (StoredObject child : cache.ownedBy(resource.key(), resource.uid())) {
                bytes += ObjectReader.estimateMemory(
                        selection, cache.withKnownContent(child).orElse(child));
            }
        }
        for (RelatedObjects<S, T, ?, ?> objects : watched) {
            Caches.KindCache cache = caches.of(WatchSelector.of(objects.selection()));
            for (ResourceKey key : objects.listKnown(resource.key())) {
                bytes += cache.get(key)
                        .flatMap(cache::withKnownContent)
                        .map(object -> ObjectReader.estimateMemory(objects.selection(), object))
                        .orElse(0L);
            }
        }
        return bytes;
    }

    /** The resource, if it exists and its namespace is selected. */
    public Optional<StoredObject> selected(ResourceKey key) {
        return namespaces.contain(key) ? caches.of(primary()).get(key) : Optional.empty();
    }

    /** All resources in selected namespaces. */
    public List<StoredObject> selected() {
        return caches.of(primary()).all().stream()
                .filter(stored -> namespaces.contain(stored.key()))
                .toList();
    }

    /** Reads external state, or objects that the resource names. */
    public Polled poll(DeclaredPoll<S, T> poll, Observed<S, T> seen, SeenSecrets values) throws Exception {
        return switch (poll.source()) {
            case DeclaredPoll.State<S, T>(var function) -> Polled.answer(function.poll(seen));
            case DeclaredPoll.PodState<S, T>(var function) -> Polled.answer(function.poll(seen, client.podsForPoll()));
            case DeclaredPoll.Reads<S, T, ?> source -> readReferenced(poll, source, seen, values);
            case DeclaredPoll.ExternalObjects<S, T, ?> _ ->
                throw new IllegalArgumentException("external objects are listed by their system");
        };
    }

    private Polled readReferenced(
            DeclaredPoll<S, T> poll, DeclaredPoll.Reads<S, T, ?> source, Observed<S, T> seen, SeenSecrets values)
            throws InterruptedException {
        ReadObjects objects = Objects.requireNonNull(reads.get(poll.type()), "followReads was called");
        Polled polled = ReferencedObjects.read(source, seen, objects, reader.codec(), values);
        if (selected(seen.resource().key()).isEmpty()) {
            objects.asked(seen.resource().key(), Set.of());
        }
        return polled;
    }

    /** Reports each resource and type of state whose poll has read an object that has changed since. Called once, before any poll. */
    public void followReads(BiConsumer<ResourceKey, Class<?>> changed) {
        for (DeclaredPoll<S, T> each : controller.polls()) {
            if (each.source() instanceof DeclaredPoll.Reads<S, T, ?> objects) {
                Consumer<ResourceKey> poll = key -> changed.accept(key, each.type());
                reads.put(each.type(), new ReadObjects(objects.kind(), client, caches, scheduler, poll));
            }
        }
    }

    /** Updates the indexes for a changed resource: see {@link RelatedObjects#resourceChanged}. */
    public boolean resourceChanged(Change change, boolean observes) {
        foreground.resourceChanged(change);
        boolean others = false;
        for (RelatedObjects<S, T, ?, ?> objects : watched) {
            others |= objects.resourceChanged(change, observes);
        }
        if (change.after() == null) {
            secrets.forget(change.key());
            reads.values().forEach(objects -> objects.asked(change.key(), Set.of()));
        } else if (!change.isOfStatus()) {
            reads.values().forEach(objects -> objects.edited(change.key()));
        }
        return others;
    }

    /** The metadata of a resource; empty if it does not exist. */
    public Optional<Meta> meta(ResourceKey key) {
        return caches.of(primary()).get(key).map(stored -> reader.codec().meta(stored.json()));
    }

    /** The version of the cached resource. Unlike {@link #meta}, it costs nothing. */
    public Optional<String> version(ResourceKey key) {
        return caches.of(primary()).get(key).map(StoredObject::resourceVersion);
    }

    public KindRef primary() {
        return KindRef.of(controller.kind());
    }

    private Observed.Builder<S, T> buildObservation(
            StoredObject stored,
            Supplier<JsonObject> object,
            Outcome lastOutcome,
            ExternalStates states,
            Consumer<Children<?>> whole,
            SeenSecrets values) {
        Kind<S, T> kind = controller.kind();
        values.add(primary(), stored);
        Resource<S, T> resource = reader.resource(kind, stored, object);
        var builder = Observed.of(kind, resource)
                .lastOutcome(lastOutcome)
                .now(scheduler.now())
                .nonce(scheduler.random().nextLong());
        var names = new ArrayList<String>(0);
        for (Selection<?, ?> selection : controller.owned()) {
            addOwned(builder, selection, stored, whole, values)
                    .forEach(child -> names.add(child.key().name()));
        }
        values.spareOwned(names);
        watched.forEach(objects -> addWatched(builder, objects, resource, stored, values));
        controller
                .polls()
                .forEach(observed -> addExternalState(builder, observed.type(), states.of(stored, observed.type())));
        return builder;
    }

    /** Adds the children of one selection, and returns them. */
    private <C extends KubernetesObject, V> List<StoredObject> addOwned(
            Observed.Builder<S, T> builder,
            Selection<C, V> selection,
            StoredObject owner,
            Consumer<Children<?>> whole,
            SeenSecrets values) {
        Caches.KindCache cache = caches.of(WatchSelector.of(selection));
        List<StoredObject> stored = new ArrayList<>();
        for (StoredObject cached : cache.ownedBy(owner.key(), owner.uid())) {
            StoredObject child = cache.withContent(cached).orElse(null);
            if (child != null && child.owners().contains(owner.uid())) {
                stored.add(child);
            }
        }
        stored = foreground.addTo(stored, cache, owner);
        if (UnownedSecrets.isSecret(cache.selector().kind())) {
            stored = secrets.addTo(stored, cache, builder.build());
            stored.forEach(secret -> values.add(cache.selector(), secret));
        }
        var children = new Children<V>(cache.selector().kind(), stored, child -> reader.object(selection, child));
        // only a class of the user's can fail to fit, and that is reported whether or not the child is read
        if (selection.kind().isPresent() || !WatchSelector.isWhole(selection)) {
            decodeAll(children);
        }
        if (WatchSelector.isWhole(selection)) {
            whole.accept(children);
        }
        wholeKind(selection)
                .ifPresentOrElse(
                        kind -> builder.owned(kind, Observer.<C>same(children)),
                        () -> builder.owned(
                                selection.seenAs(),
                                WatchSelector.isWhole(selection) ? children : List.copyOf(children)));
        noteServed(builder, selection, owner);
        return stored;
    }

    private static void decodeAll(Children<?> children) {
        children.read(_ -> true, Children.Read.NOTHING);
    }

    private static <C extends KubernetesObject> Optional<ObjectKind<C>> wholeKind(Selection<C, ?> selection) {
        return selection.kind().filter(_ -> WatchSelector.isWhole(selection));
    }

    @SuppressWarnings("unchecked") // whole objects are seen as what they are
    private static <C> List<C> same(List<?> objects) {
        return (List<C>) objects;
    }

    private void noteServed(Observed.Builder<?, ?> builder, Selection<?, ?> selection, StoredObject resource) {
        if (!caches.of(WatchSelector.of(selection)).served(resource.key())) {
            KindRef kind = KindRef.of(selection);
            builder.notServed(UntypedKind.of(kind.apiVersion(), kind.kind()));
        }
    }

    private <C extends KubernetesObject, V> void addWatched(
            Observed.Builder<S, T> builder,
            RelatedObjects<S, T, C, V> objects,
            Resource<S, T> resource,
            StoredObject stored,
            SeenSecrets values) {
        Selection<C, V> selection = objects.selection();
        List<V> concerning = objects.of(resource, stored, values);
        wholeKind(selection)
                .ifPresentOrElse(
                        kind -> builder.watched(kind, Observer.<C>same(concerning)),
                        () -> builder.watched(selection.seenAs(), concerning));
        noteServed(builder, selection, stored);
    }

    public ForegroundDeletions foreground() {
        return foreground;
    }

    public UnownedSecrets secrets() {
        return secrets;
    }

    /** The watched objects, by their types. */
    public List<RelatedObjects<S, T, ?, ?>> watched() {
        return watched;
    }

    /** The number of watched objects that cannot be decoded. */
    public int unreadable() {
        return watched.stream().mapToInt(RelatedObjects::unreadable).sum();
    }

    private <C extends KubernetesObject, V> RelatedObjects<S, T, C, V> watching(Watch<S, T, C, V> each) {
        var resources = new ResourceCache<>(controller.kind(), caches, reader);
        return switch (each) {
            case Watch.ByReference<S, T, C, V> reference -> new NamedObjects<>(reference, reader, caches, resources);
            case Watch.ByMapper<S, T, C, V> _, Watch.ByPredicate<S, T, C, V> _ ->
                new WatchedObjects<>(each, reader, caches, resources);
        };
    }

    @SuppressWarnings("unchecked") // the controller's methods keep the class and the source of one type
    private static <S, T, E> void addExternalState(Observed.Builder<S, T> builder, Class<E> type, Polled polled) {
        var state = (ExternalState<E>) polled.state();
        ExternalState.Cause cause = polled.cause();
        if (cause == null) {
            builder.externalState(type, state);
        } else {
            builder.externalState(type, state, cause);
        }
    }

    /** What the cache keeps of each selected object. */
    public Projection projection(Selection<?, ?> selection) {
        return reader.projection(selection);
    }
}
