package io.operatorlib;

import static java.util.Collections.emptySortedMap;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Which objects of a type a controller follows, and what it keeps of them: an immutable value.
 *
 * <p>Objects may be selected by labels and fields, which the API server does, so that the others are never sent. What is
 * kept may be smaller than the object: a value that is made of it while it is read, after which the rest is dropped.
 * Two selections that keep values of the same class are taken to make them the same way.
 *
 * @param <K> client-java's class for the objects
 * @param <V> the class of what is kept: {@code K} itself, or a record or Immutables value
 */
public final class Selection<K extends KubernetesObject, V> {
    private final Class<K> type;
    private final @Nullable ObjectKind<K> kind;
    private final Class<V> seenAs;
    private final Function<K, V> projection;
    private final SortedMap<String, String> labels;
    private final SortedMap<String, String> fields;

    private Selection(
            Class<K> type,
            @Nullable ObjectKind<K> kind,
            Class<V> seenAs,
            Function<K, V> projection,
            SortedMap<String, String> labels,
            SortedMap<String, String> fields) {
        this.type = type;
        this.kind = kind;
        this.seenAs = seenAs;
        this.projection = projection;
        this.labels = labels;
        this.fields = fields;
    }

    /** All objects of a type, whole. */
    public static <K extends KubernetesObject> Selection<K, K> of(Class<K> type) {
        return new Selection<>(type, null, type, Function.identity(), emptySortedMap(), emptySortedMap());
    }

    /**
     * All objects of a kind, whole.
     *
     * @param kind one that is not Kubernetes' own, or one without a class
     */
    @SuppressWarnings("unchecked") // the class of a kind's objects
    public static <O extends KubernetesObject> Selection<O, O> of(ObjectKind<O> kind) {
        Class<O> type = (Class<O>) typeOf(kind);
        return new Selection<>(type, kind, type, Function.identity(), emptySortedMap(), emptySortedMap());
    }

    private static Class<?> typeOf(ObjectKind<?> kind) {
        return switch (kind) {
            case ModelKind<?> model -> model.type();
            case UntypedKind _ -> DynamicKubernetesObject.class;
            case Kind<?, ?> _ -> CustomObject.class;
        };
    }

    /** The kind of the objects; empty if only their class is given, which is then that of a built-in kind. */
    public Optional<ObjectKind<K>> kind() {
        return Optional.ofNullable(kind);
    }

    /** What reconcilers ask by: the class, or the kind where the objects of several kinds have the same class. */
    Object name() {
        return kind().filter(_ -> seenAs == (Class<?>) type)
                .<Object>map(Selection::name)
                .orElse(seenAs);
    }

    static Object name(ObjectKind<?> kind) {
        return switch (kind) {
            case ModelKind<?> model -> model.type();
            case UntypedKind _, Kind<?, ?> _ -> KindRef.of(kind);
        };
    }

    /** Selects only objects that have this label. */
    public Selection<K, V> withLabel(String name, String value) {
        return new Selection<>(type, kind, seenAs, projection, with(labels, name, value), fields);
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
        return new Selection<>(type, kind, seenAs, projection, labels, with(fields, path, value));
    }

    /**
     * Transforms each object before it is cached: the cache keeps the result only.
     *
     * @param otherSeenAs a record or Immutables value, by which the reconciler asks for them
     * @param otherProjection makes it from the object; free of effects
     */
    public <W> Selection<K, W> transform(Class<W> otherSeenAs, Function<K, W> otherProjection) {
        return new Selection<>(type, kind, otherSeenAs, otherProjection, labels, fields);
    }

    private static SortedMap<String, String> with(SortedMap<String, String> map, String name, String value) {
        var more = new TreeMap<>(map);
        more.put(name, value);
        return Collections.unmodifiableSortedMap(more);
    }

    /** The class of client-java for the objects. */
    public Class<K> type() {
        return type;
    }

    /**
     * The class of what is kept of each object.
     *
     * @hidden
     */
    public Class<V> seenAs() {
        return seenAs;
    }

    /**
     * Makes what is kept.
     *
     * @hidden
     */
    public Function<K, V> projection() {
        return projection;
    }

    /**
     * The labels that an object must have; {@code *}, which no label can have, stands for any value.
     *
     * @hidden
     */
    public SortedMap<String, String> labels() {
        return labels;
    }

    /**
     * The fields that an object must have, by their paths.
     *
     * @hidden
     */
    public SortedMap<String, String> fields() {
        return fields;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Selection<?, ?> that
                && type.equals(that.type)
                && Objects.equals(kind, that.kind)
                && seenAs.equals(that.seenAs)
                && projection.equals(that.projection)
                && labels.equals(that.labels)
                && fields.equals(that.fields);
    }

    @Override
    public int hashCode() {
        return Objects.hash(type, kind, seenAs, labels, fields);
    }

    @Override
    public String toString() {
        return (kind == null ? type.getSimpleName() : kind) + " with the labels " + labels + " and the fields "
                + fields;
    }
}
