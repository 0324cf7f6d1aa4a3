package io.operatorlib;

import com.google.common.collect.Maps;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.cache.Children;
import io.operatorlib.internal.external.Listing;
import io.operatorlib.internal.fields.OwnAnnotations;
import io.operatorlib.internal.formats.ChildNames;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.pods.Inspection;
import io.operatorlib.internal.pods.OutdatedAnswer;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.SchemaDefaults;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that your {@link Reconciler} may read: one resource, the objects that the resource owns and watches, the
 * state of external systems, and the outcome of the last plan. The {@link Controller} declares which objects and
 * systems those are.
 *
 * <pre>{@code
 * boolean deployed = seen.owned(V1Deployment.class, seen.meta().name() + "-web").isPresent();
 * }</pre>
 *
 * <p>An observation is a snapshot, so its methods send no requests. It includes the operator's earlier writes, even
 * those of a former leader: a child that your last plan has created is there. A change by another client may be
 * missing, and then causes another reconcile.
 *
 * <p>In a unit test, build an observation with {@link #by(Operator, Kind, String, String, Object)}.
 */
public final class Observed<S, T> {
    private static final String NOT_POLLED = "not polled yet";

    private final Kind<S, T> kind;
    private final Resource<S, T> stored;
    private final Resource<S, T> resource;
    private final List<String> unknown;
    private final List<KubernetesObject> lookedUp;
    private final Map<Object, List<?>> owned; // by class, or by kind where several have the same class
    private final Map<Object, List<?>> watched;
    private final Map<Class<?>, ExternalState<?>> externalStates;
    private final Map<Class<?>, ExternalState.Cause> causes;
    private final Set<KindRef> notServed;
    private final Outcome lastOutcome;
    private final Instant now;
    private final long nonce;
    private final boolean
            restMissing; // what was not given is missing, rather than a mistake of the controller's wiring

    /**
     * The unknown states that were read, and {@code Resource} for an absent status. The engine prunes nothing, and ends no cleanup, by a plan that depends on one of them.
     * It also has {@code Outcome} if the failure of the last plan was read.
     */
    private final Set<Class<?>> unknownReads;

    private Observed(Builder<S, T> builder) {
        this.kind = builder.kind;
        this.stored = builder.resource;
        this.resource = withoutOwnAnnotations(stored);
        this.unknown = List.copyOf(builder.unknown);
        this.lookedUp = List.copyOf(builder.lookedUp);
        this.owned = Map.copyOf(builder.owned);
        this.watched = Map.copyOf(builder.watched);
        this.externalStates = Map.copyOf(builder.externalStates);
        this.causes = Map.copyOf(builder.causes);
        this.notServed = Set.copyOf(builder.notServed);
        this.lastOutcome = builder.lastOutcome;
        this.now = builder.now;
        this.nonce = builder.nonce;

        this.restMissing = builder.restMissing;
        this.unknownReads = ConcurrentHashMap.newKeySet();
    }

    private Observed(Observed<S, T> original, S spec) {
        this.kind = original.kind;
        this.stored = original.stored;
        this.resource = new Resource<>(original.meta(), spec, original.resource.status());
        this.unknown = original.unknown;
        this.lookedUp = original.lookedUp;
        this.owned = original.owned;
        this.watched = original.watched;
        this.externalStates = original.externalStates;
        this.causes = original.causes;
        this.notServed = original.notServed;
        this.lastOutcome = original.lastOutcome;
        this.now = original.now;
        this.nonce = original.nonce;
        this.restMissing = original.restMissing;
        this.unknownReads = original.unknownReads; // the engine asks the original which unknown states were read
    }

    /**
     * Begins what an operator would observe of a resource that was just created, for tests of reconcilers. The spec
     * has the {@linkplain io.operatorlib.crd.Default default values} of the operator's CRD. Admission
     * webhooks are not called.
     *
     * <p>What the test does not add is missing: there are no other objects, and the state of external systems is not known yet.
     *
     * <pre>{@code
     * var seen = Observed.by(SiteOperator.operator(), SITE, "default", "hello", new SiteSpec("pages", "www.example.com", 1))
     *         .watched(V1ConfigMap.class, List.of(pages))
     *         .build();
     * }</pre>
     */
    public static <S, T> Builder<S, T> by(Operator operator, Kind<S, T> kind, String namespace, String name, S spec) {
        return of(kind, namespace, name, passThroughServer(operator, kind, spec));
    }

    /** Takes the way that a spec takes in a cluster: it is written, gets the default values of the CRD, and is read again. */
    @SuppressWarnings("unchecked") // it is decoded into the type of the spec
    private static <S> S passThroughServer(Operator operator, Kind<S, ?> kind, S spec) {
        if (spec == null || !(Codec.SHARED.encodeWithNulls(spec, kind.spec()) instanceof JsonObject written)) {
            return spec;
        }
        JsonObject schema = operator.parts.crds().stream()
                .filter(crd -> crd.name().equals(kind.plural() + "." + kind.group()))
                .findFirst()
                .map(crd -> new CrdManifest(Json.parse(crd.json())).schema(kind.version()))
                .orElseGet(JsonObject::new);
        JsonObject stored = SchemaDefaults.fillIn(Json.object(schema, "properties", "spec"), written);
        return (S) Codec.SHARED.decode(kind.spec(), stored, "spec");
    }

    /**
     * Begins an observation of a resource with your own metadata or status. Add every kind and external state that the
     * reconciler reads, even if it is empty: reading anything else throws an exception.
     */
    public static <S, T> Builder<S, T> of(Kind<S, T> kind, Resource<S, T> resource) {
        return new Builder<>(kind, resource, false);
    }

    /**
     * Like {@link #by}, for a test that has no operator. The spec stays as it is, so a field with a default value can be null.
     */
    public static <S, T> Builder<S, T> of(Kind<S, T> kind, String namespace, String name, S spec) {
        var meta = new Meta(
                namespace,
                name,
                "uid-of-" + name,
                "1",
                1,
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                Instant.EPOCH,
                null);
        return new Builder<>(kind, new Resource<>(meta, spec, null), true);
    }

    /** The kind of the resource. */
    public Kind<S, T> kind() {
        return kind;
    }

    /** The resource as it was read. */
    public Resource<S, T> resource() {
        if (resource.status() == null) {
            unknownReads.add(Resource.class);
        }
        return resource;
    }

    /**
     * The metadata of the resource. Its annotations can be passed on to children: those of the library are left out, and
     * {@linkplain Plan#remember remembered} values are removed from the objects that a plan writes.
     */
    public Meta meta() {
        return resource.meta();
    }

    /** The desired state, as the user wrote it. */
    public S spec() {
        return resource.spec();
    }

    /**
     * The same observation with another spec. Use it to fill in omitted fields once, where their meaning depends on what runs, so
     * that the rest of a reconciler reads a complete spec. The resource in the API server does not change.
     */
    public Observed<S, T> withSpec(S spec) {
        return new Observed<>(this, spec);
    }

    /**
     * The stored status, for reporting what changed. Do not base decisions on it: any client may have written it, and it
     * may be outdated. It is also empty if it does not fit its type: {@link #unknown} then says so, and a cleanup that
     * has read it keeps its finalizer.
     */
    public Optional<T> status() {
        return Optional.ofNullable(resource().status());
    }

    /** The value that a plan has {@linkplain Plan#remember remembered} under this key. */
    public Optional<String> remembered(String key) {
        return Optional.ofNullable(stored.meta().annotations().get(Remembered.annotation(key)));
    }

    /** The key under which the library remembers something about a child. */
    String keyOf(String topic, ResourceKey child) {
        return RememberedValues.of(meta().key(), stored.meta().annotations()).keyOf(topic, child, meta().key());
    }

    /**
     * The reasons why objects may be missing from this observation, such as a namespace that cannot be watched. The
     * list is usually empty. While it has entries, the library prunes nothing. While a namespace is missing, it also
     * {@linkplain Plan#delete deletes} no object that holds data. Check the list yourself before you report an object as absent.
     */
    public List<String> unknown() {
        return unknown;
    }

    private static <S, T> Resource<S, T> withoutOwnAnnotations(Resource<S, T> resource) {
        Meta meta = resource.meta();
        var foreign = Maps.filterKeys(meta.annotations(), name -> !OwnAnnotations.isHidden(name));
        return foreign.size() == meta.annotations().size()
                ? resource
                : withMeta(resource, foreign, meta.deletionTimestamp());
    }

    private static <S, T> Resource<S, T> withMeta(
            Resource<S, T> resource, Map<String, String> annotations, @Nullable Instant deletion) {
        Meta meta = resource.meta();
        var changed = new Meta(
                meta.namespace(),
                meta.name(),
                meta.uid(),
                meta.resourceVersion(),
                meta.generation(),
                meta.labels(),
                annotations,
                meta.owners(),
                meta.finalizers(),
                meta.creationTimestamp(),
                deletion);
        return new Resource<>(changed, resource.spec(), resource.status());
    }

    /** Tells whether the resource is being deleted. */
    public boolean deleting() {
        return meta().deleting();
    }

    /**
     * The resource's children of a type, sorted by name. A child is an object with an owner reference to this
     * resource's UID.
     *
     * @param type their class, or the class that the controller transforms them to
     * @throws IllegalArgumentException if the controller does not {@linkplain Controller#owns own} the type
     */
    public <V> List<V> owned(Class<V> type) {
        return objects(owned, type, type.getSimpleName(), "does not own", ".owns(...)");
    }

    /**
     * The objects of a kind that this resource owns, by UID, in the order of their names. There are none while the kind
     * is not {@linkplain #served served}.
     *
     * @throws IllegalArgumentException if the controller was not told that it {@code owns} the kind
     */
    public <O extends KubernetesObject> List<O> owned(ObjectKind<O> type) {
        return objects(owned, Selection.name(type), type.kind(), "does not own", ".owns(...)");
    }

    @SuppressWarnings("unchecked") // the builder's methods keep the key and the elements of one type
    private <V> List<V> objects(Map<Object, List<?>> all, Object key, String name, String problem, String remedy) {
        var objects = all.get(key);
        if (objects == null && restMissing) {
            return List.of();
        }
        if (objects == null) {
            throw new IllegalArgumentException(
                    "the controller of " + kind + " " + problem + " " + name + ": add " + remedy);
        }
        return (List<V>) objects;
    }

    /** The owned object of a type and name. */
    public <C extends KubernetesObject> Optional<C> owned(Class<C> type, String name) {
        return findNamed(owned(type), name, Children.Read.WHOLE).findFirst();
    }

    /** The owned object of a kind and name. */
    public <O extends KubernetesObject> Optional<O> owned(ObjectKind<O> type, String name) {
        return findNamed(owned(type), name, Children.Read.WHOLE).findFirst();
    }

    /** The children with a name. The others do not count as read. */
    static <O extends KubernetesObject> Stream<O> findNamed(List<O> all, String name, Children.Read extent) {
        return all instanceof Children<O> children
                ? children.readNamed(name, extent).stream()
                : all.stream().filter(object -> name.equals(object.getMetadata().getName()));
    }

    /**
     * The objects of a type that the controller {@linkplain Controller#referencesLocal references} or watches for this resource,
     * in the order of their namespaces and names.
     *
     * @param type their class, or the class that the controller transforms them to
     * @throws IllegalArgumentException if the controller does not {@linkplain Controller#watches watch} the type
     */
    public <V> List<V> watched(Class<V> type) {
        return objects(watched, type, type.getSimpleName(), "does not watch", ".watches(...)");
    }

    /**
     * The objects of a kind that concern this resource without being owned by it, in the order of their namespaces and
     * names. There are none while the kind is not {@linkplain #served served}.
     *
     * @throws IllegalArgumentException if the controller was not told that it {@code watches} the kind
     */
    public <O extends KubernetesObject> List<O> watched(ObjectKind<O> type) {
        return objects(watched, Selection.name(type), type.kind(), "does not watch", ".watches(...)");
    }

    /**
     * Tells whether the API server serves a kind that the controller owns or watches. It does not while the CRD of the
     * kind is not installed. The resource is reconciled again when that changes. While requests fail, this is the last
     * answer of the API server.
     */
    public boolean served(ObjectKind<?> type) {
        return !notServed.contains(KindRef.of(type));
    }

    /**
     * The state of an external system, as it was last polled for this spec.
     *
     * <p>If you read a state that is unknown, your plan {@linkplain Plan#prune prunes} nothing and deletes no object with data, and a {@linkplain Controller#cleanup cleanup} keeps
     * its finalizer, until the poll has an answer.
     *
     * @param type the class with which the controller {@linkplain Controller#polls polls} it
     * @throws IllegalArgumentException if the controller does not poll it
     */
    @SuppressWarnings("unchecked") // the builder's methods keep the key and the state of one type
    public <E> ExternalState<E> externalState(Class<E> type) {
        var state = externalStates.get(type);
        if (state == null && restMissing) {
            return ExternalState.pending(NOT_POLLED);
        }
        if (state == null) {
            throw new IllegalArgumentException(
                    "the controller of " + kind + " does not poll " + type.getSimpleName() + ": add .polls(...)");
        }
        if (state instanceof ExternalState.Unknown) {
            unknownReads.add(type);
        }
        return (ExternalState<E>) state;
    }

    /** The unknown states that were read since the last call. */
    Set<Class<?>> takeUnknownReads() {
        Set<Class<?>> read = Set.copyOf(unknownReads);
        unknownReads.clear();
        return read;
    }

    /**
     * Why an {@linkplain #externalState external state} is unknown; empty if it is known.
     *
     * <pre>{@code
     * boolean missing = seen.whyUnknown(Password.class)
     *         .filter(cause -> cause.type() == ExternalState.Cause.Type.NOT_FOUND)
     *         .isPresent();
     * }</pre>
     *
     * @throws IllegalArgumentException if the controller does not poll it
     */
    public Optional<ExternalState.Cause> whyUnknown(Class<?> type) {
        if (!(externalState(type) instanceof ExternalState.Unknown<?> unknown)) {
            return Optional.empty();
        }
        var usual = unknown.pending() ? ExternalState.Cause.Type.NOT_POLLED : ExternalState.Cause.Type.SOURCE_FAILED;
        return Optional.of(causes.getOrDefault(type, ExternalState.Cause.of(usual)));
    }

    /** The objects of a type that the controller has {@linkplain Controller#looksUp looked up} for this reconcile, and that exist. */
    public <O extends KubernetesObject> List<O> lookedUp(Class<O> type) {
        return lookedUp.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** The outcome of the last plan for this resource. A {@linkplain ControllerOptions#plainStatus plain status} can report a failure with it. */
    public Outcome lastOutcome() {
        if (lastOutcome instanceof Outcome.Failed failed && !failed.waiting()) {
            unknownReads.add(Outcome.class);
        }
        return lastOutcome;
    }

    /** The time of this observation. Use it instead of the system clock, so that tests can control the time. */
    public Instant now() {
        return now;
    }

    /** A random number for this observation, from which a reconciler can make a new name. For a password, use {@link Plan#generate}. */
    public long nonce() {
        return nonce;
    }

    /**
     * Metadata for a child, with this resource's namespace and an owner reference. For the Site {@code hello},
     * {@code childMeta("web")} has the name {@code hello-web}. Kubernetes deletes the child when the resource is
     * deleted.
     *
     * <p>A name of more than 253 characters is shortened, and ends with a hash. {@link Resources} does the same for kinds with a lower limit.
     */
    public V1ObjectMeta childMeta(String suffix) {
        return ownedMeta(ChildNames.shorten(meta().name() + "-" + suffix, ChildNames.LONGEST));
    }

    /** Metadata for an object with that name, in this resource's namespace, owned by it. */
    public V1ObjectMeta ownedMeta(String name) {
        return new V1ObjectMeta().namespace(meta().namespace()).name(name).addOwnerReferencesItem(ownerReference());
    }

    /** The owner reference that makes an object a child of this resource. */
    public V1OwnerReference ownerReference() {
        return new V1OwnerReference()
                .apiVersion(kind.apiVersion())
                .kind(kind.kind())
                .name(meta().name())
                .uid(meta().uid())
                .controller(true)
                .blockOwnerDeletion(true);
    }

    /** Tells whether {@link #watched(Class)} accepts a type. */
    boolean watches(Class<?> type) {
        return restMissing || watched.containsKey(type);
    }

    /** The whole claims that the resource owns or watches. */
    List<V1PersistentVolumeClaim> findClaims() {
        var type = V1PersistentVolumeClaim.class;
        if (!restMissing && !owned.containsKey(type) && !watched.containsKey(type)) {
            throw new IllegalArgumentException(
                    "the controller of " + kind + " does not see claims: add"
                            + " .referencesLocal(V1PersistentVolumeClaim.class, ...), or .owns(...) if the resource owns the claim");
        }
        return Stream.of(owned, watched)
                .flatMap(all -> all.getOrDefault(type, List.of()).stream())
                .map(type::cast)
                .toList();
    }

    /** What the engine has read of the pods and claims of owned workloads; empty in a unit test. */
    Optional<Inspection> inspection() {
        var type = Inspection.class;
        return owned.getOrDefault(type, List.of()).stream().findFirst().map(type::cast);
    }

    /** Tells whether the pods of the members have changed since the poll of their state began; false in a unit test. */
    boolean hasOutdatedAnswer() {
        return owned.containsKey(OutdatedAnswer.class);
    }

    /** Builds an observation. */
    public static final class Builder<S, T> {
        private final Kind<S, T> kind;
        private final boolean restMissing;
        private Resource<S, T> resource;
        private final Map<Object, List<?>> owned = new LinkedHashMap<>();
        private final Map<Object, List<?>> watched = new LinkedHashMap<>();
        private final Map<Class<?>, ExternalState<?>> externalStates = new LinkedHashMap<>();
        private final Map<Class<?>, ExternalState.Cause> causes = new LinkedHashMap<>();
        private final Set<KindRef> notServed = new HashSet<>();
        private final List<String> unknown = new ArrayList<>();
        private final List<KubernetesObject> lookedUp = new ArrayList<>();
        private Outcome lastOutcome = new Outcome.None();
        private Instant now = Instant.EPOCH;
        private long nonce;

        private Builder(Kind<S, T> kind, Resource<S, T> resource, boolean restMissing) {
            this.kind = kind;
            this.resource = resource;
            this.restMissing = restMissing;
        }

        public <V> Builder<S, T> owned(Class<V> type, List<V> objects) {
            owned.put(type, objects instanceof Children ? objects : List.copyOf(objects));
            return this;
        }

        public <V> Builder<S, T> watched(Class<V> type, List<V> objects) {
            watched.put(type, List.copyOf(objects));
            return this;
        }

        public <O extends KubernetesObject> Builder<S, T> owned(ObjectKind<O> type, List<O> objects) {
            owned.put(Selection.name(type), objects instanceof Children ? objects : List.copyOf(objects));
            return this;
        }

        public <O extends KubernetesObject> Builder<S, T> watched(ObjectKind<O> type, List<O> objects) {
            watched.put(Selection.name(type), List.copyOf(objects));
            return this;
        }

        /** Adds an object that a {@linkplain Controller#looksUp lookup} has found. */
        public Builder<S, T> lookedUp(KubernetesObject object) {
            lookedUp.add(object);
            return this;
        }

        /** Marks a kind as one that the API server does not serve. */
        public Builder<S, T> notServed(ObjectKind<?> type) {
            notServed.add(KindRef.of(type));
            return this;
        }

        /** Adds the state of an external system. */
        public <E> Builder<S, T> externalState(Class<E> type, ExternalState<E> state) {
            externalStates.put(type, state);
            causes.remove(type);
            return this;
        }

        /**
         * Adds an unknown state of an external system, with its cause.
         *
         * <pre>{@code
         * builder.externalState(Tenant.class, ExternalState.unknown("refused"), ExternalState.Cause.of(new LoginException()))
         * }</pre>
         */
        public <E> Builder<S, T> externalState(Class<E> type, ExternalState<E> state, ExternalState.Cause cause) {
            externalStates.put(type, state);
            causes.put(type, cause);
            return this;
        }

        /**
         * Sets the resource's objects of an external kind, by their names, for {@link ExternalKind#find}.
         *
         * <pre>{@code
         * builder.externalObjects(QUEUE, Map.of("orders", new Queue(3)))
         * }</pre>
         */
        public <D> Builder<S, T> externalObjects(ExternalKind<D> type, Map<String, D> objects) {
            externalStates.put(type.type(), ExternalState.known(new Listing(objects)));
            causes.remove(type.type());
            return this;
        }

        /** Marks the resource as being deleted. */
        public Builder<S, T> deleting() {
            resource = withMeta(resource, resource.meta().annotations(), now);
            return this;
        }

        /** Adds a value that an earlier plan has {@linkplain Plan#remember remembered}. */
        public Builder<S, T> remembered(String key, String value) {
            var annotations = new LinkedHashMap<>(resource.meta().annotations());
            annotations.put(Remembered.annotation(key), value);
            resource = withMeta(resource, annotations, resource.meta().deletionTimestamp());
            return this;
        }

        /** Adds a reason why objects may be {@linkplain Observed#unknown missing}. */
        public Builder<S, T> unknown(String why) {
            unknown.add(why);
            return this;
        }

        public Builder<S, T> lastOutcome(Outcome outcome) {
            lastOutcome = outcome;
            return this;
        }

        public Builder<S, T> now(Instant time) {
            now = time;
            return this;
        }

        public Builder<S, T> nonce(long random) {
            nonce = random;
            return this;
        }

        public Observed<S, T> build() {
            return new Observed<>(this);
        }
    }
}
