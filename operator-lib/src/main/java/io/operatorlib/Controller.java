package io.operatorlib;

import static io.operatorlib.internal.declarations.Declarations.plus;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.external.ExternalInternals;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredCleanup;
import io.operatorlib.internal.declarations.DeclaredHandler;
import io.operatorlib.internal.declarations.DeclaredPoll;
import io.operatorlib.internal.declarations.DeclaredSystems;
import io.operatorlib.internal.declarations.ImmutableDeclarations;
import io.operatorlib.internal.declarations.Lookup;
import io.operatorlib.internal.declarations.SecretNeed;
import io.operatorlib.internal.declarations.Watch;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Names;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Connects your {@link Reconciler} to a kind, and declares what the reconciler may read. This controller calls its
 * reconciler when a Site changes, when the Site's Deployment changes, or when the ConfigMap that the Site names
 * changes:
 *
 * <pre>{@code
 * Controller.of(SITE)
 *         .owns(V1Deployment.class)
 *         .referencesLocal(V1ConfigMap.class, site -> Set.of(site.spec().files()))
 *         .reconcile(SiteOperator::reconcile)
 * }</pre>
 *
 * <p>Declare children with {@link #owns(Class)}, and other objects with {@link #referencesLocal(Class, Function)} or
 * {@link #watches(Class, Function)}. If the reconciler asks for a kind that you have not declared, {@link Observed}
 * throws an exception. The generated RBAC roles follow from the same declarations.
 *
 * <p>Each method returns a new controller. Pass the last one to {@link Operator#controller}.
 */
public final class Controller<S, T> {

    /**
     * The default number of {@link #workers(int) workers}. More workers would mostly wait for the API server together.
     */
    public static final int WORKERS = Declarations.WORKERS;

    /**
     * The default deadline of a poll: long enough for a slow answer, and short enough to notice a dead system within
     * seconds.
     */
    public static final Duration OBSERVATION_DEADLINE = Declarations.POLL_DEADLINE;

    /**
     * The default {@link #deadline(Duration) deadline} of a reconcile, which allows for many steps at a slow API
     * server.
     */
    public static final Duration DEADLINE = Declarations.DEADLINE;

    /**
     * The default deadline of an external action. An action is a few requests, so a slower one will probably get no
     * reply.
     */
    public static final Duration ACT_DEADLINE = DeclaredHandler.DEADLINE;

    private final ImmutableDeclarations<S, T> declared;

    private Controller(ImmutableDeclarations<S, T> declared) {
        this.declared = declared;
        distinct(kind(), declared.owned().stream().map(Selection::name).toList());
        distinct(
                kind(),
                declared.watches().stream().map(each -> each.selection().name()).toList());
    }

    // a reconciler gets the objects by their class
    private static void distinct(Kind<?, ?> kind, List<Object> seenAs) {
        if (new HashSet<>(seenAs).size() < seenAs.size()) {
            throw new IllegalArgumentException("the controller of " + kind
                    + " has two selections with the same class: use transform(...) to give one of them another class");
        }
    }

    /** A controller of this kind, to which you add what it watches and its reconciler. */
    public static <S, T> Controller<S, T> of(Kind<S, T> kind) {
        return new Controller<>(ImmutableDeclarations.of(kind));
    }

    /** The kind whose resources are reconciled. */
    public Kind<S, T> kind() {
        return declared.kind();
    }

    /** The selections of the objects that the resources own. */
    public List<Selection<?, ?>> owned() {
        return declared.owned();
    }

    /**
     * Declares a kind of children, such as {@code V1Deployment}. Your reconciler finds the resource's children in
     * {@link Observed#owned(Class)}, and runs again when a child changes. To make an object a child, build it with
     * {@link Observed#childMeta}.
     *
     * <p>A change of only the child's status starts a reconcile if the last one has read that status: any field of an object from
     * {@link Observed#owned(Class)}, the progress of a {@link Rollout} (for a StatefulSet, any field), or a projection. The beginning and the end
     * of a rolling update always count. Nothing is filtered for a Job, for a controller with {@link #looksUp}, or while a plan fails, waits or
     * writes.
     */
    public Controller<S, T> owns(Class<? extends KubernetesObject> type) {
        return owns(Selection.of(type));
    }

    /**
     * Lets the reconciler see the objects of a kind that the resource owns, and reconciles when one of them changes. The
     * kind may be installed later, or removed, while the operator runs.
     */
    public Controller<S, T> owns(ObjectKind<?> type) {
        return owns(Selection.of(type));
    }

    /** Lets the reconciler see the selected objects that the resource owns, and reconciles when one of them changes. */
    public Controller<S, T> owns(Selection<?, ?> selection) {
        return new Controller<>(declared.withOwned(plus(declared.owned(), selection)));
    }

    /**
     * Lets the reconciler see the objects of a type that the resource names in its own namespace, and reconciles it when
     * one of them is created, changed or deleted. The reconciler gets those that exist from {@link Observed#watched}. The operator
     * keeps no content of objects that no resource names.
     *
     * <pre>{@code
     * controller.referencesLocal(V1Secret.class, site -> Set.of(site.spec().tlsSecret()))
     * }</pre>
     *
     * <p>The operator usually watches only metadata, and requests each version of a named object. Many such requests would cost more than they
     * save, so it watches whole objects once the resources name more than 20 objects and at least a tenth of their kind. It also does so for a
     * projection of a kind other than Secrets and ConfigMaps.
     *
     * @param names a pure function
     * @throws IllegalArgumentException if the objects are in namespaces, and the resources are not
     */
    public <C extends KubernetesObject> Controller<S, T> referencesLocal(
            Class<C> type, Function<Resource<S, T>, Set<String>> names) {
        return referencesLocal(Selection.of(type), names);
    }

    /** As {@link #referencesLocal(Class, Function)}, for any kind. It may be installed later, or removed. */
    public <C extends KubernetesObject> Controller<S, T> referencesLocal(
            ObjectKind<C> type, Function<Resource<S, T>, Set<String>> names) {
        return referencesLocal(Selection.of(type), names);
    }

    /** As {@link #referencesLocal(Class, Function)}, of the selected objects. One that is not selected counts as missing. */
    public <C extends KubernetesObject, V> Controller<S, T> referencesLocal(
            Selection<C, V> selection, Function<Resource<S, T>, Set<String>> names) {
        boolean namespaced = KindRef.of(selection).namespaced();
        if (namespaced && !kind().namespaced()) {
            throw new IllegalArgumentException(kind().kind() + " has no namespace of its own: use references(...)");
        }
        return references(
                selection,
                resource -> names.apply(resource).stream()
                        .map(name ->
                                new ResourceKey(namespaced ? resource.meta().namespace() : "", name))
                        .collect(Collectors.toSet()));
    }

    /**
     * As {@link #referencesLocal(Class, Function)}, for objects in any namespace. The function decides which namespaces a
     * resource may read through the operator. The first reference from one namespace into another is logged as a warning.
     *
     * @param names a pure function; the key of a cluster-scoped object has an empty namespace
     */
    public <C extends KubernetesObject> Controller<S, T> references(
            Class<C> type, Function<Resource<S, T>, Set<ResourceKey>> names) {
        return references(Selection.of(type), names);
    }

    /** As {@link #references(Class, Function)}, for any kind. It may be installed later, or removed. */
    public <C extends KubernetesObject> Controller<S, T> references(
            ObjectKind<C> type, Function<Resource<S, T>, Set<ResourceKey>> names) {
        return references(Selection.of(type), names);
    }

    /** As {@link #references(Class, Function)}, of the selected objects. One that is not selected counts as missing. */
    public <C extends KubernetesObject, V> Controller<S, T> references(
            Selection<C, V> selection, Function<Resource<S, T>, Set<ResourceKey>> names) {
        return addWatch(new Watch.ByReference<>(selection, names));
    }

    /**
     * Watches objects that name their resources, for example in a label. The mapper is a pure function that gets an
     * object, and returns the namespaces and names of its resources. Those resources find the object in
     * {@link Observed#watched(Class)}, and are reconciled when the object changes.
     *
     * <p>If the mapper throws or an object cannot be read, the library cannot know which resources need the object. If it stopped all of them, any
     * stray ConfigMap could halt the operator. So it stops a resource only on one of these signs, which also hold for a predicate:
     *
     * <ul>
     *   <li>The resource needed the last readable version of the object. This sign survives a restart.
     *   <li>With a mapper, the object has the resource's name in its labels, annotations, owner references or spec. With a predicate, the resource
     *       has the object's name in its spec or annotations.
     *   <li>The object seems related, and the resource would otherwise see no object of that kind. An object seems related if its name contains
     *       the resource's name, if the spec has one of its labels, or if your {@link Selection} picks it by label or name and it fits no other
     *       resource.
     * </ul>
     */
    public <C extends KubernetesObject> Controller<S, T> watches(Class<C> type, Function<C, Set<ResourceKey>> mapper) {
        return watches(Selection.of(type), mapper);
    }

    /** As {@link #watches(Class, Function)}, for any kind. It may be installed later, or removed. */
    public <C extends KubernetesObject> Controller<S, T> watches(
            ObjectKind<C> type, Function<C, Set<ResourceKey>> mapper) {
        return watches(Selection.of(type), mapper);
    }

    /** As {@link #watches(Class, Function)}, of the selected objects. */
    public <C extends KubernetesObject, V> Controller<S, T> watches(
            Selection<C, V> selection, Function<V, Set<ResourceKey>> mapper) {
        return addWatch(new Watch.ByMapper<>(selection, mapper));
    }

    /**
     * Watches objects that you match to resources with a pure predicate, for example by a selector in the spec. A
     * resource finds the matching objects in {@link Observed#watched(Class)}, and is reconciled when one of them
     * changes.
     *
     * <p>The predicate is called for all resources when an object changes, and for all objects when a resource changes.
     * If the resource names its objects, {@link #referencesLocal(Class, Function)} is cheaper.
     */
    public <C extends KubernetesObject> Controller<S, T> watches(
            Class<C> type, BiPredicate<Resource<S, T>, C> concerns) {
        return watches(Selection.of(type), concerns);
    }

    /** As {@link #watches(Class, BiPredicate)}, for any kind. It may be installed later, or removed. */
    public <C extends KubernetesObject> Controller<S, T> watches(
            ObjectKind<C> type, BiPredicate<Resource<S, T>, C> concerns) {
        return watches(Selection.of(type), concerns);
    }

    /** As {@link #watches(Class, BiPredicate)}, of the selected objects. */
    public <C extends KubernetesObject, V> Controller<S, T> watches(
            Selection<C, V> selection, BiPredicate<Resource<S, T>, V> concerns) {
        return addWatch(new Watch.ByPredicate<>(selection, concerns));
    }

    private Controller<S, T> addWatch(Watch<S, T, ?, ?> watch) {
        return new Controller<>(declared.withWatches(plus(declared.watches(), watch)));
    }

    /**
     * Polls the state of an external system for each resource, and reconciles the resource when it has changed. The
     * reconciler gets it from {@link Observed#externalState}.
     *
     * @param type the class of the state, such as a record
     * @param interval from the end of one poll to the beginning of the next
     */
    public <E> Controller<S, T> polls(Class<E> type, Duration interval, ExternalStateSource<S, T, E> source) {
        return polls(type, interval, OBSERVATION_DEADLINE, source);
    }

    /** As {@link #polls(Class, Duration, ExternalStateSource)}, with a deadline for each poll. */
    public <E> Controller<S, T> polls(
            Class<E> type, Duration interval, Duration deadline, ExternalStateSource<S, T, E> source) {
        return polls(type, _ -> interval, deadline, source);
    }

    /** As {@link #polls(Class, Duration, ExternalStateSource)}, with an interval that depends on the resource. */
    public <E> Controller<S, T> polls(
            Class<E> type, Function<Observed<S, T>, Duration> interval, ExternalStateSource<S, T, E> source) {
        return polls(type, interval, OBSERVATION_DEADLINE, source);
    }

    /**
     * As {@link #polls(Class, Function, ExternalStateSource)}, with a deadline for each poll.
     *
     * <pre>{@code
     * controller.polls(Checksum.class, seen -> seen.spec().checkInterval(), Duration.ofMinutes(5), checksums::compute)
     * }</pre>
     */
    public <E> Controller<S, T> polls(
            Class<E> type,
            Function<Observed<S, T>, Duration> interval,
            Duration deadline,
            ExternalStateSource<S, T, E> source) {
        Objects.requireNonNull(source, "source");
        return addPoll(new DeclaredPoll<>(type, interval, deadline, new DeclaredPoll.State<>(source)));
    }

    /**
     * Holds back a poll that you have declared before, until the observation has what the poll needs. It begins as soon as the predicate is true.
     *
     * <pre>{@code
     * controller.pollsOnlyWhen(Ring.class, seen -> !seen.owned(V1Secret.class).isEmpty(), "the password exists")
     * }</pre>
     *
     * <p>Meanwhile the state is unknown, with the cause {@link ExternalState.Cause.Type#NOT_DUE}. That is no failure, so it causes no warning and leaves
     * {@code Reconciled} alone, and the plan can create what is missing. But it is no answer either: a plan that has read the state
     * {@linkplain Observed#externalState prunes nothing}, and such a cleanup keeps its finalizer. With
     * {@link ControllerOptions#expectsFailedPolls}, it counts as an answer, as a failure does.
     *
     * @param due a pure function
     * @param what completes the state's reason, "not due until …"
     */
    public Controller<S, T> pollsOnlyWhen(Class<?> type, Predicate<Observed<S, T>> due, String what) {
        Optional<String> awaited = Optional.of(what);
        return new Controller<>(declared.addPollInput(
                type, seen -> due.test(seen) ? Optional.empty() : awaited, ".pollsOnlyWhen(...)"));
    }

    private Controller<S, T> addPoll(DeclaredPoll<S, T> poll) {
        return new Controller<>(declared.withPolls(plus(declared.polls(), poll)));
    }

    /**
     * As {@link #polls(Class, Duration, Duration, ExternalStateSource)}, for state that a command in a pod prints, or that is in a pod's log.
     * Declare the permissions with {@link ControllerOptions#podClientMay}.
     *
     * @param deadline for one poll with all its commands
     */
    public <E> Controller<S, T> pollsPods(
            Class<E> type, Duration interval, Duration deadline, PodStateSource<S, T, E> source) {
        Objects.requireNonNull(source, "source");
        return addPoll(new DeclaredPoll<>(type, _ -> interval, deadline, new DeclaredPoll.PodState<>(source)));
    }

    /**
     * Reads objects that a resource names, such as a Secret, for an operator that may only {@code get} them. Other operators
     * use {@link #referencesLocal(Class, Function)}. The source is called every
     * 15 seconds, and the reconciler gets its result from {@link Observed#externalState}. If the operator may also list and watch
     * the kind, it requests an object only when that has changed, and then calls the source at once.
     */
    public <O extends KubernetesObject, E> Controller<S, T> reads(
            Class<O> kind, Class<E> type, ReferenceSource<S, T, O, E> source) {
        return reads(kind, type, _ -> DeclaredPoll.Reads.INTERVAL, source);
    }

    /** As {@link #reads(Class, Class, ReferenceSource)}, with an interval that depends on the resource. */
    public <O extends KubernetesObject, E> Controller<S, T> reads(
            Class<O> kind,
            Class<E> type,
            Function<Observed<S, T>, Duration> interval,
            ReferenceSource<S, T, O, E> source) {
        return addPoll(new DeclaredPoll<>(
                type, interval, OBSERVATION_DEADLINE, new DeclaredPoll.Reads<>(Selection.of(kind), source)));
    }

    /**
     * Reads objects of a built-in kind from the API server right before each reconcile, for {@link Observed#lookedUp}. Use it to
     * confirm that an object is gone: one that has lost the label of its {@link Selection} is missing from the caches too. If a
     * request fails, the reconciler is not called. The objects are not watched.
     *
     * <pre>{@code
     * controller.looksUp(V1Pod.class, seen -> seen.owned(V1Pod.class).isEmpty() ? Set.of(seen.meta().name()) : Set.of())
     * }</pre>
     *
     * @param names a pure function that names objects in the resource's namespace. Each costs a request in every reconcile
     */
    public <O extends KubernetesObject> Controller<S, T> looksUp(
            Class<O> type, Function<Observed<S, T>, Set<String>> names) {
        var lookup = new Lookup<>(type, names);
        if (lookup.kind().namespaced() && !kind().namespaced()) {
            throw new IllegalArgumentException(kind().kind() + " has no namespace in which to look up objects");
        }
        return new Controller<>(declared.withLookups(plus(declared.lookups(), lookup)));
    }

    /** Sets the handler of the external actions that are of this type; plans run them with {@link Plan#run}. */
    public <A extends ExternalAction> Controller<S, T> handles(Class<A> type, ActionHandler<A, S, T> handler) {
        return handles(type, ACT_DEADLINE, handler);
    }

    /**
     * As {@link #handles(Class, ActionHandler)}, with a deadline for each action. A handler that exceeds it is
     * interrupted, the action has failed, and the steps after it are skipped.
     */
    public <A extends ExternalAction> Controller<S, T> handles(
            Class<A> type, Duration deadline, ActionHandler<A, S, T> handler) {
        return new Controller<>(
                declared.withHandlers(plus(declared.handlers(), DeclaredHandler.of(type, deadline, handler))));
    }

    /**
     * Declares a finalizer, and the function that plans the cleanup of a deleted resource.
     *
     * <pre>{@code
     * controller.cleanup("example.com/dns-record", SiteOperator::unregister)
     * }</pre>
     *
     * <p>The library stores the finalizer before it carries out the first plan for a resource. For a deleted resource it calls this
     * function instead of the reconciler, and removes the finalizer when all steps of the function's plan are done. A plan without
     * steps is done at once; to say "not yet", use {@link Plan#waitUntil}. Several cleanups run one after the other.
     *
     * <p>The claims and Secrets that the controller {@linkplain #owns(Class) owns} stay until the cleanup has ended, even if the resource is deleted in
     * the foreground. Kubernetes then deletes other children, such as a Deployment, without waiting for the cleanup.
     */
    public Controller<S, T> cleanup(String finalizer, Reconciler<S, T> function) {
        var cleanup = new DeclaredCleanup<S, T>(
                finalizer, _ -> true, Objects.requireNonNull(function), /* conditional= */ false, /* last= */ false);
        return new Controller<>(declared.addCleanup(cleanup));
    }

    /**
     * As {@link #cleanup(String, Reconciler)}, for a cleanup that only some resources need. The others have no finalizer, so users can
     * delete them while the operator is away.
     *
     * @param needed a pure function. If it turns false, the finalizer is removed without a cleanup. It is asked for the last time when
     *     the operator first sees the deletion, so a cleanup that has begun is carried out
     */
    public Controller<S, T> cleanup(String finalizer, Predicate<Resource<S, T>> needed, Reconciler<S, T> function) {
        Objects.requireNonNull(needed);
        var cleanup = new DeclaredCleanup<S, T>(
                finalizer,
                seen -> needed.test(seen.resource()),
                Objects.requireNonNull(function),
                /* conditional= */ true,
                /* last= */ false);
        return new Controller<>(declared.addCleanup(cleanup));
    }

    /**
     * Sets the function that plans for a deleted resource on which this controller has no finalizer, or no longer has one. Without this call,
     * such a resource gets no plan. Use it to report the status while other finalizers keep the resource:
     *
     * <pre>{@code
     * controller.whileDeleted(seen -> Plan.of(new SiteStatus(0)).condition(Condition.ready(false, "Deleting", "the site is being deleted")))
     * }</pre>
     *
     * <p>The deletion does not wait for this function, so it may never be called. Work that must happen belongs into a {@link #cleanup}. The plan
     * runs like that of a cleanup: it cannot prune, and it creates each object that it applies, so do not pass a reconciler that applies children.
     */
    public Controller<S, T> whileDeleted(Reconciler<S, T> function) {
        return new Controller<>(declared.withWhileDeleted(function));
    }

    /**
     * Keeps the Secrets that a {@linkplain #cleanup cleanup} reads, so that it also works while its namespace is being deleted. Each
     * Secret gets a finalizer, which goes with the last resource that names the Secret. The operator then watches and patches Secrets.
     *
     * <pre>{@code
     * controller.cleanupNeedsSecrets("example.com/dns-record", site -> Set.of(site.spec().tokenSecret()))
     * }</pre>
     *
     * @param secrets a pure function that names Secrets in the resource's namespace, which the resource does not own
     */
    public Controller<S, T> cleanupNeedsSecrets(String finalizer, Function<Resource<S, T>, Set<String>> secrets) {
        return new Controller<>(
                declared.addSecretNeed(new SecretNeed<>(finalizer, Objects.requireNonNull(secrets), _ -> true)));
    }

    /** Lets plans {@linkplain Plan#apply(ExternalKind, String, Object) apply} the objects of an external system, and adds their cleanup. */
    public Controller<S, T> manages(ExternalSystem<S, T> system) {
        return new Controller<>(DeclaredSystems.add(declared, ExternalInternals.settingsOf(system)));
    }

    /**
     * Lets the reconciler plan the {@linkplain Members#rollout rollout of members}. Declare the poll of their state first.
     *
     * <p>The controller then {@linkplain #owns(Class) owns} StatefulSets. It also watches the pods and claims with the members' label, which the reconciler, its polls
     * and its actions find in {@link Observed#watched(Class)}. Its resources count as having {@linkplain #serverPerResource servers of their own}.
     */
    public Controller<S, T> manages(Members<?> members) {
        return new Controller<>(members.declared().addTo(declared));
    }

    /**
     * Exposes gauges for each resource, with its namespace and name as tags, for as long as it exists.
     *
     * @param measures a pure function, called at each reconcile
     */
    public Controller<S, T> gauges(Function<Resource<S, T>, List<Measure>> measures) {
        return new Controller<>(declared.withGauges(measures));
    }

    /**
     * Reconciles at most that many resources at the same time. One resource is never reconciled twice at once.
     *
     * <p>This is a hard limit, so a few slow calls hold up all other resources. Without this call there are four workers too, but while they are
     * waiting, up to ten extra threads reconcile resources that have just changed.
     *
     * <p>A call counts as waiting after a quarter of a second. The extra threads follow these rules:
     *
     * <ul>
     *   <li>They take no retry. Two of them also serve the {@link Plan#requeueAfter(Duration) timers} of resources that were healthy last time.
     *   <li>When many resources change at once, one thread tries them in turn. If one of them is slow too, the others of its namespace are left to
     *       the workers. Once the burst has proved slow in two namespaces, that holds for all namespaces.
     *   <li>Resources that fall sick one by one, with more than a second between them, each get a thread. When they hold all ten, or six in one
     *       namespace, the next edit waits until one of their calls has ended.
     * </ul>
     */
    public Controller<S, T> workers(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("a controller needs at least one worker, not " + number);
        }
        return new Controller<>(declared.withWorkerLimit(number));
    }

    /**
     * Keeps at most that many polls open at the same time, for all resources and all types of state together. The sources of
     * {@link #reads} and the listings of {@link #manages} count too, and so does a poll that runs on after its deadline.
     *
     * <p>This is a hard limit. Without this call there are eight places for polls, and two more for those of edits.
     *
     * @throws IllegalArgumentException if the number is not positive
     */
    public Controller<S, T> concurrentPolls(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("concurrentPolls must allow at least one poll, not " + number);
        }
        return new Controller<>(declared.withPollLimit(number));
    }

    /**
     * Declares that the polls of each resource call a server of its own, as when the operator asks the resource's pods. A slow poll then gives up its
     * place to the next one, so a hundred sick servers do not delay the poll of a healthy one.
     *
     * <p>Do not call this if resources share a server: while that is slow, it would get a poll for each of them at once. A limit of
     * {@link #concurrentPolls} still holds.
     *
     * <p>Such polls and the extra threads of {@link #workers} together hold at most 64 MiB, by an estimate from the sizes of their resources,
     * children and watched objects. That is enough for about 300 polls of small resources. Further calls wait for a place.
     */
    public Controller<S, T> serverPerResource() {
        return new Controller<>(declared.withServerPerResource(true));
    }

    /**
     * Sets how long a reconcile may take, without its external actions. One that takes longer is interrupted, counts as
     * failed and can write no more. If it ignores the interrupt, it keeps its thread and blocks only its own resource;
     * when many hang like that for five minutes, the operator reports itself as unhealthy.
     */
    public Controller<S, T> deadline(Duration time) {
        if (!time.isPositive()) {
            throw new IllegalArgumentException("a reconcile needs some time, not " + time);
        }
        return new Controller<>(declared.withDeadline(time));
    }

    /**
     * Sets the function that plans for each resource. For a second controller of the same kind, use
     * {@link #reconcile(String, Reconciler)}.
     */
    public Controller<S, T> reconcile(Reconciler<S, T> planner) {
        return new Controller<>(declared.withName("").withDeclaredReconciler(planner));
    }

    /**
     * Sets the reconciler, and the name by which children record this controller. With names, later releases can add and reorder
     * controllers of the same kind, and each still {@linkplain Plan#prune prunes} exactly its own children.
     *
     * @param name lower-case letters, digits and {@code -}; unique among the controllers of the kind
     */
    public Controller<S, T> reconcile(String name, Reconciler<S, T> planner) {
        Names.requirePrintable("a controller", name);
        Names.requireLabelOrEmpty("a controller", name);
        return new Controller<>(declared.withName(name).withDeclaredReconciler(planner));
    }

    /** Throws {@link IllegalArgumentException} if the controller has no reconciler. */
    Declarations<S, T> declarations() {
        if (declared.declaredReconciler().isEmpty()) {
            throw new IllegalArgumentException(
                    "the controller of " + kind() + " has no reconciler: add .reconcile(...)");
        }
        return declared;
    }
}
