package io.operatorlib.internal.engine.crds.migration;

import io.operatorlib.conversion.Conversion;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.engine.caches.SelectedNamespaces;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What an operator watches and converts. A migration lists the same objects as its caches, so the same roles suffice.
 *
 * @param namespaces empty for all
 */
public record MigrationScope(
        List<Declarations<?, ?>> controllers,
        List<String> namespaces,
        Map<String, String> namespaceLabels,
        Function<KindRef, Optional<Conversion<?, ?>>> conversions) {
    public static final MigrationScope NONE = new MigrationScope(List.of(), List.of(), Map.of(), _ -> Optional.empty());

    /** The watched namespaces; one empty name for all. */
    List<String> findNamespaces(KubeClient client) {
        if (namespaceLabels.isEmpty()) {
            return namespaces.isEmpty() ? List.of("") : namespaces;
        }
        var selector = new WatchSelector(
                SelectedNamespaces.KIND, new TreeMap<>(namespaceLabels), new TreeMap<>(), Object.class);
        var names = new ArrayList<String>();
        client.list(
                selector.query(""), namespace -> names.add(Json.key(namespace).name()));
        return names;
    }

    /** The lists of the resources of a kind. */
    List<ListQuery> resources(KindRef kind, List<String> watched) {
        return controllersOf(kind).isEmpty() ? List.of() : spread(ListQuery.all(kind), watched);
    }

    /** The lists of the objects that resources of a kind may own. */
    List<ListQuery> children(KindRef kind, List<String> watched) {
        var selectors = new LinkedHashSet<WatchSelector>();
        for (Declarations<?, ?> controller : controllersOf(kind)) {
            controller.selections().map(WatchSelector::of).forEach(selectors::add);
        }
        return selectors.stream()
                .filter(selector -> selector.kind().namespaced() || !kind.namespaced())
                .map(selector -> selector.query(selector.fields().getOrDefault(WatchSelector.NAMESPACE, "")))
                .flatMap(query -> spread(query, watched).stream())
                .distinct()
                .toList();
    }

    Optional<Conversion<?, ?>> conversionOf(KindRef hub) {
        return conversions.apply(hub);
    }

    private List<Declarations<?, ?>> controllersOf(KindRef kind) {
        return controllers.stream()
                .filter(controller -> controller.kind().group().equals(kind.group())
                        && controller.kind().kind().equals(kind.kind()))
                .toList();
    }

    private static List<ListQuery> spread(ListQuery query, List<String> watched) {
        return query.kind().namespaced() && query.namespace().isEmpty()
                ? watched.stream().map(query::in).toList()
                : List.of(query);
    }
}
