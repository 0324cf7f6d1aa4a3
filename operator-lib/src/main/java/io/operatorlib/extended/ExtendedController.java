package io.operatorlib.extended;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.extended.controller.reconciler.Reconciler;
import io.kubernetes.client.extended.controller.reconciler.Request;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Wires an existing client-java-extended {@link Reconciler}, unchanged, to this library's queue, informers, leader
 * election and metrics. Used by one thread, before the operator starts.
 *
 * <p>The reconciler is called with a {@link Request} for each resource at startup, when the resource changes, when a
 * watched object that maps to it changes, and when it is deleted. It reads from the informers of this class, and writes
 * with its own client as before. Those writes are not fenced when the leadership is lost.
 *
 * @param <K> the class of the resources
 */
public final class ExtendedController<K extends KubernetesObject> {
    private final Class<K> type;
    private final Kind<Object, Void> kind;
    private final Map<Class<?>, FollowedInformer<?>> informers = new LinkedHashMap<>();
    private final Map<Class<?>, Function<Object, @Nullable Request>> watches = new LinkedHashMap<>();
    private @Nullable Integer workers;

    private ExtendedController(Class<K> type, Kind<Object, Void> kind) {
        this.type = type;
        this.kind = kind;
    }

    /** Starts to build a controller for a built-in kind. */
    public static <K extends KubernetesObject> ExtendedController<K> of(Class<K> type) {
        KindRef ref = BuiltInKinds.of(type);
        return new ExtendedController<>(
                type,
                new Kind<>(ref.group(), ref.version(), ref.kind(), ref.plural(), ref.namespaced(), type, Void.class));
    }

    /**
     * Starts to build a controller for a custom resource.
     *
     * @param type the class of the whole resource
     * @param kind the group, version and names of the resource; its types for spec and status are not used
     */
    public static <K extends KubernetesObject> ExtendedController<K> of(Class<K> type, Kind<?, ?> kind) {
        return new ExtendedController<>(
                type,
                new Kind<>(
                        kind.group(), kind.version(), kind.kind(), kind.plural(), kind.namespaced(), type, Void.class));
    }

    /**
     * Returns the informer of a type, to pass to the reconciler's constructor. It is up to date while the operator
     * runs.
     *
     * @param followed the class of the resources, or that of a built-in kind
     */
    @SuppressWarnings("unchecked") // the key and the value are of one type
    public <C extends KubernetesObject> SharedIndexInformer<C> informer(Class<C> followed) {
        KindRef ref = followed.equals(type) ? KindRef.of(kind) : BuiltInKinds.of(followed);
        return (SharedIndexInformer<C>) informers.computeIfAbsent(followed, _ -> new FollowedInformer<>(followed, ref));
    }

    /**
     * Calls the reconciler when objects of another type change.
     *
     * @param key maps an object to the resource to reconcile; returns null for none
     */
    public <C extends KubernetesObject> ExtendedController<K> watch(
            Class<C> followed, Function<C, @Nullable Request> key) {
        informer(followed);
        watches.put(followed, object -> key.apply(followed.cast(object)));
        return this;
    }

    /** Reconciles at most that many resources at the same time: see {@link Controller#workers(int)}. */
    public ExtendedController<K> workers(int number) {
        workers = number;
        return this;
    }

    /** Builds the controller, to add to an {@link io.operatorlib.Operator}. */
    public Controller<?, ?> reconcile(Reconciler reconciler) {
        Controller<Object, Void> controller =
                workers == null ? Controller.of(kind) : Controller.of(kind).workers(workers);
        for (Class<?> followed : informers.keySet()) {
            if (!followed.equals(type)) {
                controller = watching(controller, followed.asSubclass(KubernetesObject.class));
            }
        }
        return controller.reconcile(new ReconcilerAdapter(reconciler, informers.values()));
    }

    private <C extends KubernetesObject> Controller<Object, Void> watching(
            Controller<Object, Void> controller, Class<C> followed) {
        var key = watches.get(followed);
        return controller.watches(Selection.of(followed), (C object) -> {
            Request request = key == null ? null : key.apply(object);
            return request == null
                    ? Set.of()
                    : Set.of(new ResourceKey(
                            request.getNamespace() == null ? "" : request.getNamespace(), request.getName()));
        });
    }
}
