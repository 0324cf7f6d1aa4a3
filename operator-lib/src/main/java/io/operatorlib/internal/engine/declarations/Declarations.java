package io.operatorlib.internal.engine.declarations;

import io.operatorlib.ActionHandler;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Measure;
import io.operatorlib.Reconciler;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import io.operatorlib.internal.compat.DeprecatedTypes.RegisteredHandler;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Everything that a {@link Controller} declares, in the form that the engine reads.
 *
 * <p>To add a declaration, give this record a component, and fill it in {@link #of} from {@link Carriers#findAttached}. The new method of
 * {@code Controller} stores its value with {@link Carriers#attach}. The cleanups are an example.
 *
 * @param name empty if the controller has none
 * @param cleanups in the order in which they run
 * @param finalizers those of the cleanups, and those that plans keep by the rules of 0.2
 * @param handlers the first one that accepts an action gets the action
 * @param watches also the references, and one for all needed Secrets
 * @param polls also one for each kind of external objects
 * @param requestedKinds the kinds of which polls and lookups request single objects, in the order of their declaration
 */
public record Declarations<S, T>(
        Kind<S, T> kind,
        String name,
        Reconciler<S, T> reconciler,
        List<DeclaredCleanup<S, T>> cleanups,
        Optional<Reconciler<S, T>> whileDeleted, List<String> finalizers, List<RegisteredHandler<S, T>> handlers,
        List<Selection<?, ?>> owned,
        List<Watch<S, T, ?, ?>> watches,
        List<SecretNeed<S, T>> secretNeeds,
        List<DeclaredPoll<S, T>> polls,
        List<Lookup<S, T, ?>> lookups,
        List<KindRef> requestedKinds,
        Function<Resource<S, T>, List<Measure>> gauges,
        int workers,
        List<CallLimit<S, T>> limits,
        Duration deadline) {

    /** A declaration for which {@link Controller} has no component. */
    public interface Attached<S, T> {}

    /** See {@link Controller#whileDeleted}. */
    public record WhileDeleted<S, T>(Reconciler<S, T> function) implements Attached<S, T> {}

    /** @throws IllegalArgumentException if the controller has no reconciler */
    public static <S, T> Declarations<S, T> of(Controller<S, T> controller) {
        return new Declarations<>(
                controller.kind(),
                Carriers.findName(controller),
                Carriers.findReconciler(controller)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the controller of " + controller.kind() + " has no reconciler: add .reconcile(...)")),
                DeclaredCleanup.sort(Carriers.findAttached(controller, DeclaredCleanup.class)),
                Carriers.<S, T, WhileDeleted<S, T>>findAttached(controller, WhileDeleted.class).stream().map(WhileDeleted::function).findFirst(), controller.finalizers(),
                Carriers.findHandlers(controller),
                controller.owned(),
                Carriers.findWatches(controller),
                Carriers.findSecretNeeds(controller),
                Carriers.findPolls(controller),
                Carriers.findLookups(controller),
                Carriers.findRequestedKinds(controller),
                controller.gauges(),
                controller.workers(),
                Carriers.findAttached(controller, CallLimit.class),
                controller.deadline());
    }

    /** The engine tells controllers apart by identity, so one instance gives one instance. */
    public static List<Declarations<?, ?>> ofAll(List<Controller<?, ?>> controllers) {
        var made = new IdentityHashMap<Controller<?, ?>, Declarations<?, ?>>();
        return controllers.stream()
                .<Declarations<?, ?>>map(controller -> made.computeIfAbsent(controller, any -> of(controller)))
                .toList();
    }

    /** A copy that passes the actions of all families to one handler, in place of their own. */
    public Declarations<S, T> withHandler(ActionHandler<ExternalAction, S, T> handler) {
        List<RegisteredHandler<S, T>> replaced = handlers.stream()
                .map(own -> new RegisteredHandler<>(own.family(), own.deadline(), handler))
                .toList();
        return new Declarations<>(
                kind,
                name,
                reconciler,
                cleanups, whileDeleted, finalizers, replaced,
                owned,
                watches,
                secretNeeds,
                polls,
                lookups,
                requestedKinds,
                gauges,
                workers,
                limits,
                deadline);
    }

    /** Tells whether the author has stated the number of workers. */
    public boolean limitsWorkers() {
        return workers != Controller.WORKERS || limits.stream().anyMatch(CallLimit.UsualWorkers.class::isInstance);
    }

    /** The number of concurrent polls that the author has stated last; empty if there is none. */
    public Optional<Integer> findPollLimit() {
        return limits.stream()
                .flatMap(limit ->
                        limit instanceof CallLimit.Polls<S, T> most ? Stream.of(most.number()) : Stream.empty())
                .reduce((earlier, later) -> later);
    }

    /** Tells whether the reconciler writes by itself, and makes no plans. */
    public boolean isImperative() {
        return reconciler instanceof ImperativeReconciler;
    }

    /** The selections of the owned objects, and then those of the watched objects. */
    public Stream<Selection<?, ?>> selections() {
        return Stream.concat(owned.stream(), watches.stream().map(Watch::selection));
    }

    /** The kinds of all external systems. */
    public List<DeclaredPoll.ExternalObjects<S, T, ?>> externalKinds() {
        return DeclaredPoll.findExternalKinds(polls);
    }

    /** The finalizers that the controller puts on Secrets. */
    public List<String> secretFinalizers() {
        return secretNeeds.stream()
                .map(need -> need.finalizer(KindRef.of(kind)))
                .toList();
    }
}
