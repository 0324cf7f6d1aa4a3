package io.operatorlib.internal.cache;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.Selection;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ListQuery;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Selects the objects of a kind that are watched, and what the cache keeps of each.
 *
 * @param seenAs the class of what the cache keeps of an object; {@link JsonObject} for the whole object
 */
public record WatchSelector(
        KindRef kind, SortedMap<String, String> labels, SortedMap<String, String> fields, Class<?> seenAs) {
    /** The field by which a selection names the one namespace of its objects. */
    public static final String NAMESPACE = "metadata.namespace";

    public WatchSelector {
        labels = copy(labels);
        fields = copy(fields);
    }

    // most are empty, and each observation looks up its caches by their selectors
    private static SortedMap<String, String> copy(SortedMap<String, String> map) {
        return map.isEmpty() ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }

    // faster than the generated methods, as in ResourceKey
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WatchSelector selector
                && kind.equals(selector.kind)
                && seenAs == selector.seenAs
                && labels.equals(selector.labels)
                && fields.equals(selector.fields);
    }

    @Override
    public int hashCode() {
        return kind.hashCode();
    }

    /** All objects of a kind, whole. */
    public static WatchSelector whole(KindRef kind) {
        return new WatchSelector(kind, Collections.emptySortedMap(), Collections.emptySortedMap(), JsonObject.class);
    }

    /** Tells whether reconcilers see the selected objects whole, and not a projection. */
    public static boolean isWhole(Selection<?, ?> selection) {
        return selection.seenAs() == (Class<?>) selection.type();
    }

    public static WatchSelector of(Selection<?, ?> selection) {
        return new WatchSelector(
                KindRef.of(selection),
                selection.labels(),
                selection.fields(),
                isWhole(selection) ? JsonObject.class : selection.seenAs());
    }

    /**
     * The namespaces in which the objects are watched; an empty name stands for all.
     *
     * @param namespaces those of the operator; none means all
     */
    public List<String> scopes(List<String> namespaces) {
        if (!kind.namespaced()) {
            return List.of("");
        }
        String only = fields.get(NAMESPACE);
        if (only != null) {
            return List.of(only);
        }
        return namespaces.isEmpty() ? List.of("") : namespaces;
    }

    public ListQuery query(String namespace) {
        return ListQuery.matching(kind, labels, fields).in(namespace);
    }

    /** Tells whether an object of the kind is selected. */
    public boolean matches(JsonObject object) {
        if (labels.isEmpty() && fields.isEmpty()) {
            return true;
        }
        JsonObject its = Json.object(object, "metadata", "labels");
        return labels.entrySet().stream()
                        .allMatch(label -> its.has(label.getKey())
                                && List.of(ListQuery.ANY_VALUE, Json.text(its, label.getKey()))
                                        .contains(label.getValue()))
                && fields.entrySet().stream()
                        .allMatch(field -> text(object, field.getKey()).equals(field.getValue()));
    }

    private static String text(JsonObject object, String path) {
        JsonElement value = Json.at(object, path.split("\\."));
        return value instanceof JsonPrimitive primitive ? primitive.getAsString() : "";
    }

    /** The kind with its selectors, for logs and metrics. */
    public String name() {
        return kind
                + (labels.isEmpty() ? "" : "?" + query("").labels())
                + (fields.isEmpty() ? "" : "?" + query("").fields());
    }
}
