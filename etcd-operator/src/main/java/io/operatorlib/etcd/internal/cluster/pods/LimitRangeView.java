package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1LimitRange;
import io.kubernetes.client.openapi.models.V1LimitRangeSpec;
import io.operatorlib.Resource;
import io.operatorlib.Selection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a LimitRange on which {@link DefaultRequests} depend.
 *
 * @param resources those for which it has a default or a bound, such as {@code cpu}
 */
public record LimitRangeView(String namespace, Set<String> resources) {
    public static final Selection<V1LimitRange, LimitRangeView> SELECTION =
            Selection.of(V1LimitRange.class).transform(LimitRangeView.class, LimitRangeView::of);

    static LimitRangeView of(V1LimitRange range) {
        var items = Optional.ofNullable(range.getSpec())
                .map(V1LimitRangeSpec::getLimits)
                .orElse(List.of());
        return new LimitRangeView(
                Objects.requireNonNullElse(
                        Objects.requireNonNull(range.getMetadata()).getNamespace(), ""),
                items.stream()
                        .flatMap(item -> Stream.of(
                                item.getDefault(),
                                item.getDefaultRequest(),
                                item.getMin(),
                                item.getMax(),
                                item.getMaxLimitRequestRatio()))
                        .filter(Objects::nonNull)
                        .flatMap(values -> values.keySet().stream())
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Tells whether it applies to the pods of a cluster. */
    public boolean concerns(Resource<?, ?> cluster) {
        return namespace.equals(cluster.meta().namespace());
    }
}
