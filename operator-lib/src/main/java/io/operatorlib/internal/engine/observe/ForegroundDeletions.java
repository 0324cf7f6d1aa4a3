package io.operatorlib.internal.engine.observe;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.DeclaredCleanup;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.formats.CleanupHold;
import io.operatorlib.internal.formats.RememberedValues;
import io.operatorlib.internal.json.Json;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells which resources are deleted in the foreground, so that their cleanups still see the children with a {@link CleanupHold}.
 *
 * <p><b>Flow.</b> The finalizer {@code foregroundDeletion} may be gone after milliseconds, so it is noted as the watch shows it. The cleanup's first
 * plan then stores the fact on the resource.
 *
 * <p><b>Limits.</b> Kubernetes leaves no trace of how a resource was deleted. If no operator has seen that finalizer, the children look like those of
 * {@code --cascade=orphan}, and stay.
 */
public final class ForegroundDeletions {
    /** Kubernetes keeps this finalizer on a resource until the children that block its deletion are gone. */
    public static final String FINALIZER = "foregroundDeletion";

    private final List<String> finalizers;
    private final List<Declarations<?, ?>> controllers;
    private final List<String> allFinalizers;
    private final Set<String> uids = ConcurrentHashMap.newKeySet();

    /** @param controllers all of the operator's controllers for the kind */
    ForegroundDeletions(Declarations<?, ?> controller, List<Declarations<?, ?>> controllers) {
        this.finalizers = findFinalizers(controller);
        this.controllers = controllers;
        this.allFinalizers = controllers.stream()
                .flatMap(each -> findFinalizers(each).stream())
                .toList();
    }

    private static List<String> findFinalizers(Declarations<?, ?> controller) {
        return controller.cleanups().stream()
                .filter(cleanup -> !cleanup.last())
                .map(DeclaredCleanup::finalizer)
                .toList();
    }

    /** The finalizers for which children are held, in the order of their cleanups: all but those of external systems, which run no pods. */
    public List<String> finalizers() {
        return finalizers;
    }

    /** The same for all controllers of the kind. A child has one hold, which names the finalizer of the controller that came first. */
    public List<String> allFinalizers() {
        return allFinalizers;
    }

    /** What the controllers own whose cleanups have one of these finalizers. */
    public List<WatchSelector> findOwnedFor(Collection<String> pending) {
        return controllers.stream()
                .filter(each -> findFinalizers(each).stream().anyMatch(pending::contains))
                .flatMap(each -> each.owned().stream())
                .map(WatchSelector::of)
                .toList();
    }

    void resourceChanged(Change change) {
        StoredObject before = change.before();
        StoredObject after = change.after();
        if (before != null && (after == null || !after.uid().equals(before.uid()))) {
            uids.remove(before.uid());
        }
        if (after != null && mayHold(after) && awaitsChildren(after)) {
            uids.add(after.uid());
        }
    }

    private boolean mayHold(StoredObject resource) {
        return resource.deleting() && !finalizers.isEmpty() && !resource.broken();
    }

    private static boolean awaitsChildren(StoredObject resource) {
        return Json.list(resource.json(), "metadata", "finalizers").stream()
                .anyMatch(name -> name.getAsString().equals(FINALIZER));
    }

    public boolean include(StoredObject resource) {
        return mayHold(resource)
                && (uids.contains(resource.uid())
                        || awaitsChildren(resource)
                        || RememberedValues.of(resource.json())
                                .get(CleanupHold.FOREGROUND)
                                .filter(resource.uid()::equals)
                                .isPresent());
    }

    /** Adds the held children from which the garbage collector has removed the reference to a resource that is deleted in the foreground. */
    List<StoredObject> addTo(List<StoredObject> children, Caches.KindCache cache, StoredObject resource) {
        if (!include(resource)) {
            return children;
        }
        var all = new TreeMap<ResourceKey, StoredObject>();
        for (String finalizer : allFinalizers) {
            cache.ownedBy(resource.key(), new CleanupHold(resource.uid(), finalizer).format()).stream()
                    .flatMap(child -> cache.withContent(child).stream())
                    .forEach(child -> all.put(child.key(), child));
        }
        children.forEach(child -> all.put(child.key(), child));
        return List.copyOf(all.values());
    }
}
