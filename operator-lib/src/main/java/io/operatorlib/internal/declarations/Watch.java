package io.operatorlib.internal.declarations;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Objects that resources depend on without owning them.
 *
 * @param <C> the class of the objects
 * @param <V> the class as which a reconciler sees them
 */
public sealed interface Watch<S, T, C extends KubernetesObject, V> {
    Selection<C, V> selection();

    /** Each object names its resources. */
    record ByMapper<S, T, C extends KubernetesObject, V>(Selection<C, V> selection, Function<V, Set<ResourceKey>> keys)
            implements Watch<S, T, C, V> {}

    /** A predicate matches resources with objects. */
    record ByPredicate<S, T, C extends KubernetesObject, V>(
            Selection<C, V> selection, BiPredicate<Resource<S, T>, V> test) implements Watch<S, T, C, V> {}

    /** Each resource names its objects, as with {@code Controller.references}. */
    record ByReference<S, T, C extends KubernetesObject, V>(
            Selection<C, V> selection, Function<Resource<S, T>, Set<ResourceKey>> keys) implements Watch<S, T, C, V> {}
}
