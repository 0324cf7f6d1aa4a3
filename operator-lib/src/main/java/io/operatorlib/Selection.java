package io.operatorlib;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Which objects of a type a controller follows, and what it keeps of them: an immutable value.
 *
 * <p>Objects may be selected by labels and fields, which the API server does, so that the others are never sent. What is
 * kept may be smaller than the object: a value that is made of it while it is read, after which the rest is dropped.
 * Two selections that keep values of the same class are taken to make them the same way.
 *
 * @param type client-java's class for the objects
 * @param seenAs the class of what is kept: {@code type} itself, or a record or Immutables value
 * @param projection makes what is kept; free of effects
 * @param labels the labels that an object must have; {@code *}, which no label can have, stands for any value
 * @param fields the fields that an object must have, by their paths; the API server knows which it can select by
 */
public record Selection<K extends KubernetesObject, V>(
        Class<K> type,
        Class<V> seenAs,
        Function<K, V> projection,
        SortedMap<String, String> labels,
        SortedMap<String, String> fields) {

    public Selection {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    }

    /** All objects of a type, whole. */
    public static <K extends KubernetesObject> Selection<K, K> of(Class<K> type) {
        return new Selection<>(type, type, Function.identity(), new TreeMap<>(), new TreeMap<>());
    }

    /**
     * All objects of a kind, whole.
     *
     * @param kind one that is not Kubernetes' own, or one without a class
     */
    @SuppressWarnings("unchecked") // the class of a kind's objects
    public static <O extends KubernetesObject> Selection<O, O> of(ObjectKind<O> kind) {
        Class<O> type = (Class<O>) typeOf(kind);
        return new Selection<>(type, type, new OfKind<>(kind, Function.identity()), new TreeMap<>(), new TreeMap<>());
    }

    private static Class<?> typeOf(ObjectKind<?> kind) {
        if (kind instanceof ModelKind<?> model) {
            return model.type();
        }
        return kind instanceof UntypedKind ? DynamicKubernetesObject.class : CustomObject.class;
    }

    /**
     * Carries the kind beside the projection, because the components of a public record are part of the API and cannot
     * become more.
     */
    private record OfKind<K extends KubernetesObject, V>(ObjectKind<K> kind, Function<K, V> projection)
            implements Function<K, V> {
        @Override
        public V apply(K object) {
            return projection.apply(object);
        }
    }

    /** The kind of the objects; empty if only their class is given, which is then that of a built-in kind. */
    public Optional<ObjectKind<K>> kind() {
        return projection instanceof OfKind<K, V> of ? Optional.of(of.kind()) : Optional.empty();
    }

    /** What reconcilers ask by: the class, or the kind where the objects of several kinds have the same class. */
    Object name() {
        return kind().filter(of -> seenAs == (Class<?>) type)
                .<Object>map(Selection::name)
                .orElse(seenAs);
    }

    static Object name(ObjectKind<?> kind) {
        return kind instanceof ModelKind<?> model ? model.type() : KindRef.of(kind);
    }

    /** Selects only objects that have this label. */
    public Selection<K, V> withLabel(String name, String value) {
        return new Selection<>(type, seenAs, projection, with(labels, name, value), fields);
    }

    /** Selects only objects that have this label, with any value. */
    public Selection<K, V> withLabel(String name) {
        return withLabel(name, ListQuery.ANY_VALUE);
    }

    /**
     * Selects only objects with this value in a field, for example {@code metadata.name} or {@code spec.nodeName}. With {@code
     * metadata.namespace}, the objects are watched in that namespace, whether or not it is one of the operator's.
     */
    public Selection<K, V> withField(String path, String value) {
        return new Selection<>(type, seenAs, projection, labels, with(fields, path, value));
    }

    /**
     * Transforms each object before it is cached: the cache keeps the result only.
     *
     * @param otherSeenAs a record or Immutables value, by which the reconciler asks for them
     * @param otherProjection makes it from the object; free of effects
     */
    public <W> Selection<K, W> transform(Class<W> otherSeenAs, Function<K, W> otherProjection) {
        Function<K, W> smaller = kind().<Function<K, W>>map(of -> new OfKind<>(of, otherProjection))
                .orElse(otherProjection);
        return new Selection<>(type, otherSeenAs, smaller, labels, fields);
    }

    private static SortedMap<String, String> with(SortedMap<String, String> map, String name, String value) {
        var more = new TreeMap<>(map);
        more.put(name, value);
        return more;
    }
}
