package io.operatorlib.internal.engine.declarations;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.ActionHandler;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.compat.DeprecatedTypes.RegisteredHandler;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stores declarations in a {@link Controller}, and finds them again. A released record cannot get more components, and programs copy a
 * controller by its constructor. So each later declaration is inside a <em>carrier</em>: a private value that has the type of a component.
 *
 * <ul>
 *   <li>The reconciler carries the name and the {@linkplain #attach attached} declarations, such as cleanups.
 *   <li>The source of a poll carries a lookup, or a source that only a running operator can call.
 *   <li>The predicate of a watch carries a reference, and the needed Secrets that the reference stands for.
 * </ul>
 *
 * <p>Programs can read the components, so a released declaration stays in its place. Attach every new one.
 */
public final class Carriers {
    private Carriers() {}

    private record ReconcilerCarrier<S, T>(
            String name, @Nullable Reconciler<S, T> reconciler, List<Declarations.Attached<S, T>> attached)
            implements Reconciler<S, T> {
        @Override
        public Plan<T> reconcile(Observed<S, T> seen) {
            return Objects.requireNonNull(reconciler, "the controller has no reconciler")
                    .reconcile(seen);
        }
    }

    private record PollCarrier<S, T, E>(DeclaredPoll.Source<S, T> source) implements ExternalStateSource<S, T, E> {
        @Override
        public E poll(Observed<S, T> seen) {
            throw new UnsupportedOperationException(
                    "only an operator can read objects, poll pods or list external objects");
        }
    }

    private record LookupCarrier<S, T, E>(Lookup<S, T, ?> lookup) implements ExternalStateSource<S, T, E> {
        @Override
        public E poll(Observed<S, T> seen) {
            throw new UnsupportedOperationException("only an operator can read objects");
        }
    }

    private record ReferenceCarrier<S, T, V>(Function<Resource<S, T>, Set<ResourceKey>> keys)
            implements BiPredicate<Resource<S, T>, V> {
        @Override
        public boolean test(Resource<S, T> resource, V value) {
            if (!(value instanceof KubernetesObject object)) {
                throw new UnsupportedOperationException("only an operator knows the name of a projection");
            }
            V1ObjectMeta meta = object.getMetadata();
            return keys.apply(resource)
                    .contains(new ResourceKey(
                            Objects.requireNonNullElse(meta.getNamespace(), ""),
                            Objects.requireNonNullElse(meta.getName(), "")));
        }
    }

    private record SecretsCarrier<S, T>(List<SecretNeed<S, T>> needs)
            implements Function<Resource<S, T>, Set<ResourceKey>> {
        @Override
        public Set<ResourceKey> apply(Resource<S, T> resource) {
            return needs.stream()
                    .flatMap(need -> need.names().apply(resource).stream())
                    .map(name -> new ResourceKey(resource.meta().namespace(), name))
                    .collect(Collectors.toSet());
        }
    }

    // ---- in the reconciler

    /** A reconciler with the name of its controller. */
    public static <S, T> Reconciler<S, T> packName(String name, Reconciler<S, T> reconciler) {
        Names.requirePrintable("a controller", name);
        Names.requireLabelOrEmpty("a controller", name);
        return new ReconcilerCarrier<>(name, Objects.requireNonNull(reconciler), List.of());
    }

    /** A controller with another reconciler, which brings its own name. The attached declarations stay. */
    public static <S, T> Controller<S, T> replaceReconciler(Controller<S, T> controller, Reconciler<S, T> other) {
        ReconcilerCarrier<S, T> given = unpackReconciler(other);
        var attached = unpackReconciler(controller.reconciler()).attached;
        return ControllerDraft.from(controller)
                .withReconciler(
                        given.attached.equals(attached)
                                ? other
                                : new ReconcilerCarrier<>(given.name, given.reconciler, attached))
                .build();
    }

    /** A controller with one more declaration, for {@link #findAttached}. */
    public static <S, T> Controller<S, T> attach(Controller<S, T> controller, Declarations.Attached<S, T> declaration) {
        ReconcilerCarrier<S, T> before = unpackReconciler(controller.reconciler());
        return ControllerDraft.from(controller)
                .withReconciler(new ReconcilerCarrier<>(
                        before.name, before.reconciler, ControllerDraft.plus(before.attached, declaration)))
                .build();
    }

    /** A controller with one more cleanup, and with its finalizer. */
    public static <S, T> Controller<S, T> addCleanup(Controller<S, T> controller, DeclaredCleanup<S, T> cleanup) {
        List<DeclaredCleanup<S, T>> others = findAttached(controller, DeclaredCleanup.class);
        if (others.stream().anyMatch(other -> other.finalizer().equals(cleanup.finalizer()))) {
            throw new IllegalArgumentException("the finalizer " + cleanup.finalizer()
                    + " has a cleanup already: join the two plans with Plan.and");
        }
        return ControllerDraft.from(attach(controller, cleanup))
                .withFinalizers(ControllerDraft.plus(controller.finalizers(), cleanup.finalizer()))
                .build();
    }

    /** The attached declarations of one class, in the order in which they were attached. */
    @SuppressWarnings("unchecked") // a class literal has no type arguments, and attach has checked them
    static <S, T, D extends Declarations.Attached<S, T>> List<D> findAttached(
            Controller<S, T> controller, Class<? super D> type) {
        return unpackReconciler(controller.reconciler()).attached.stream()
                .filter(type::isInstance)
                .map(declaration -> (D) declaration)
                .toList();
    }

    static <S, T> String findName(Controller<S, T> controller) {
        return unpackReconciler(controller.reconciler()).name;
    }

    static <S, T> Optional<Reconciler<S, T>> findReconciler(Controller<S, T> controller) {
        return Optional.ofNullable(unpackReconciler(controller.reconciler()).reconciler);
    }

    private static <S, T> ReconcilerCarrier<S, T> unpackReconciler(@Nullable Reconciler<S, T> component) {
        return component instanceof ReconcilerCarrier<S, T> carrier
                ? carrier
                : new ReconcilerCarrier<>("", component, List.of());
    }

    // ---- among the polls

    /** The argument for {@link Controller#polls} that stands for a source. */
    public static <S, T, E> ExternalStateSource<S, T, E> packSource(DeclaredPoll.Source<S, T> source) {
        return new PollCarrier<>(source);
    }

    /** A controller with one more lookup. */
    public static <S, T, O extends KubernetesObject> Controller<S, T> addLookup(
            Controller<S, T> controller, Lookup<S, T, O> lookup) {
        return controller.polls(lookup.type(), any -> Duration.ZERO, new LookupCarrier<>(lookup));
    }

    /** The polls, also of a controller that has no reconciler yet. */
    public static <S, T> List<DeclaredPoll<S, T>> findPolls(Controller<S, T> controller) {
        var polls = new ArrayList<DeclaredPoll<S, T>>();
        for (Controller.Observation<S, T, ?> stored : controller.observations()) {
            ExternalStateSource<S, T, ?> function = DeprecatedTypes.sourceOf(stored);
            if (!(function instanceof LookupCarrier)) {
                DeclaredPoll.Source<S, T> source = function instanceof PollCarrier<S, T, ?> carrier
                        ? carrier.source
                        : new DeclaredPoll.State<>(function);
                polls.add(new DeclaredPoll<>(stored.type(), stored.interval(), stored.deadline(), source));
            }
        }
        return List.copyOf(polls);
    }

    static <S, T> List<Lookup<S, T, ?>> findLookups(Controller<S, T> controller) {
        var lookups = new ArrayList<Lookup<S, T, ?>>();
        for (Controller.Observation<S, T, ?> stored : controller.observations()) {
            ExternalStateSource<S, T, ?> function = DeprecatedTypes.sourceOf(stored);
            if (function instanceof LookupCarrier<S, T, ?> carrier) {
                lookups.add(carrier.lookup);
            }
        }
        return List.copyOf(lookups);
    }

    static <S, T> List<KindRef> findRequestedKinds(Controller<S, T> controller) {
        var kinds = new ArrayList<KindRef>();
        for (Controller.Observation<S, T, ?> stored : controller.observations()) {
            ExternalStateSource<S, T, ?> function = DeprecatedTypes.sourceOf(stored);
            if (function instanceof LookupCarrier<S, T, ?> carrier) {
                kinds.add(carrier.lookup.kind());
            } else if (function instanceof PollCarrier<S, T, ?> carrier
                    && carrier.source instanceof DeclaredPoll.Reads<S, T, ?> reads) {
                kinds.add(reads.kind());
            }
        }
        return List.copyOf(kinds);
    }

    // ---- among the watches

    /** The predicate that stands for a reference. */
    public static <S, T, V> BiPredicate<Resource<S, T>, V> packReference(
            Function<Resource<S, T>, Set<ResourceKey>> keys) {
        return new ReferenceCarrier<>(keys);
    }

    /** A controller that needs further Secrets. All needs share one reference. */
    public static <S, T> Controller<S, T> addSecretNeed(Controller<S, T> controller, SecretNeed<S, T> need) {
        List<SecretNeed<S, T>> needs = findSecretNeeds(controller);
        if (!controller.kind().namespaced()) {
            throw new IllegalArgumentException(controller.kind().kind()
                    + " has no namespace for Secrets: give the credentials to the operator itself");
        }
        if (needs.stream().anyMatch(other -> other.cleanup().equals(need.cleanup()))) {
            throw new IllegalArgumentException(
                    "the cleanup " + need.cleanup() + " has its Secrets already: name them all in one call");
        }
        var others = new ArrayList<>(controller.watched());
        others.removeIf(stored -> !unpackSecretNeeds(stored).isEmpty());
        return ControllerDraft.from(controller)
                .withWatched(others)
                .build()
                .references(NeededSecret.SELECTION, new SecretsCarrier<>(ControllerDraft.plus(needs, need)));
    }

    static <S, T> List<Watch<S, T, ?, ?>> findWatches(Controller<S, T> controller) {
        return controller.watched().stream()
                .<Watch<S, T, ?, ?>>map(Carriers::unpackWatch)
                .toList();
    }

    static <S, T> List<SecretNeed<S, T>> findSecretNeeds(Controller<S, T> controller) {
        return controller.watched().stream()
                .flatMap(stored -> unpackSecretNeeds(stored).stream())
                .toList();
    }

    private static <S, T, C extends KubernetesObject, V> Watch<S, T, C, V> unpackWatch(
            Controller.Watched<S, T, C, V> stored) {
        if (stored.relation() instanceof Controller.Relation.Mapper<S, T, V> mapper) {
            return new Watch.ByMapper<>(stored.selection(), mapper.keys());
        }
        var test = ((Controller.Relation.Concerns<S, T, V>) stored.relation()).test();
        return test instanceof ReferenceCarrier<S, T, V> carrier
                ? new Watch.ByReference<>(stored.selection(), carrier.keys)
                : new Watch.ByPredicate<>(stored.selection(), test);
    }

    private static <S, T, C extends KubernetesObject, V> List<SecretNeed<S, T>> unpackSecretNeeds(
            Controller.Watched<S, T, C, V> stored) {
        return unpackWatch(stored) instanceof Watch.ByReference<S, T, C, V> reference
                        && reference.keys() instanceof SecretsCarrier<S, T> carrier
                ? carrier.needs
                : List.of();
    }

    // ---- among the handlers

    /** A controller with a handler before all others. */
    public static <A extends ExternalAction, S, T> Controller<S, T> addFirstHandler(
            Controller<S, T> controller, Class<A> family, Duration deadline, ActionHandler<A, S, T> handler) {
        var handlers = new ArrayList<>(controller.performers());
        handlers.add(0, DeprecatedTypes.storedHandler(family, deadline, handler));
        return ControllerDraft.from(controller).withHandlers(handlers).build();
    }

    static <S, T> List<RegisteredHandler<S, T>> findHandlers(Controller<S, T> controller) {
        return controller.performers().stream()
                .<RegisteredHandler<S, T>>map(DeprecatedTypes::handlerOf)
                .toList();
    }
}
