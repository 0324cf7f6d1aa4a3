package io.operatorlib.internal.engine.caches;

import io.kubernetes.client.openapi.models.V1Namespace;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.internal.cache.ChangeHandler;
import io.operatorlib.internal.cache.Projection;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.kube.KindRef;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The namespaces whose resources are reconciled: those that have certain labels now, or all if there are no labels. */
public final class SelectedNamespaces {
    public static final KindRef KIND = new KindRef("", "v1", "Namespace", "namespaces", false);

    private static final String NAME = "[A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?";
    private static final Pattern LABEL =
            Pattern.compile("([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?" + NAME + "=(" + NAME + ")?");

    private final Caches caches;
    private final @Nullable WatchSelector selector;
    private final Predicate<ResourceKey> hidden;
    private final Predicate<ResourceKey> added;

    public SelectedNamespaces(Caches caches, Map<String, String> labels) {
        this(caches, labels.isEmpty() ? null : selector(labels), _ -> false, _ -> false);
    }

    private SelectedNamespaces(
            Caches caches,
            @Nullable WatchSelector selector,
            Predicate<ResourceKey> hidden,
            Predicate<ResourceKey> added) {
        this.caches = caches;
        this.selector = selector;
        this.hidden = hidden;
        this.added = added;
    }

    /** The same namespaces, which do not {@link #contain} some of their resources, and do contain some others. */
    public SelectedNamespaces except(Predicate<ResourceKey> without, Predicate<ResourceKey> with) {
        return new SelectedNamespaces(caches, selector, without, with);
    }

    private static WatchSelector selector(Map<String, String> labels) {
        var selection = Selection.of(V1Namespace.class);
        for (var label : labels.entrySet()) {
            selection = selection.withLabel(label.getKey(), label.getValue());
        }
        return WatchSelector.of(selection);
    }

    /**
     * The labels with one more.
     *
     * @throws IllegalArgumentException if it is no valid label, or its key has another value already
     */
    public static Map<String, String> plus(Map<String, String> labels, String key, String value) {
        if (!LABEL.matcher(key + "=" + value).matches()) {
            throw new IllegalArgumentException(
                    "not the key and the value of a label, such as \"example.com/team\" and \"web\": \"" + key
                            + "\" and \"" + value + "\"");
        }
        if (!labels.getOrDefault(key, value).equals(value)) {
            throw new IllegalArgumentException("a namespace needs all the labels, so give " + key + " only one value");
        }
        var more = new TreeMap<>(labels);
        more.put(key, value);
        return Collections.unmodifiableMap(more);
    }

    /** Reports each namespace that enters or leaves the selection. Called before the caches start. */
    public void follow(Consumer<String> changed) {
        if (selector != null) {
            ChangeHandler handler = change -> {
                if (change.before() == null || change.after() == null) {
                    changed.accept(change.key().name());
                }
            };
            caches.follow(selector, Projection.whole(), handler, () -> {});
        }
    }

    /** Tells whether a resource is in a selected namespace, or is cluster-scoped. */
    public boolean contain(ResourceKey key) {
        return !hidden.test(key)
                && (selector == null
                        || key.namespace().isEmpty()
                        || caches.of(selector)
                                .get(new ResourceKey("", key.namespace()))
                                .isPresent()
                        || added.test(key));
    }
}
