package io.operatorlib.internal.engine.observe;

import com.google.gson.JsonElement;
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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells why a child with a {@link CleanupHold} has lost its reference to a deleted resource. After a deletion in the foreground the cleanup must
 * still see the child, and after {@code --cascade=orphan} the child must stay.
 *
 * <p><b>Flow.</b> The finalizers {@code foregroundDeletion} and {@code orphan} may be gone after milliseconds, so the last one that the watch shows is
 * noted. The cleanup's next plan then stores a deletion in the foreground on the resource, or releases the orphans.
 *
 * <p><b>Limits.</b> Kubernetes leaves no trace of how a resource was deleted. If no operator has seen either finalizer, both must be assumed: the
 * cleanup sees the children, and they stay.
 */
public final class ForegroundDeletions {
    /** Kubernetes keeps this finalizer on a resource until the children that block its deletion are gone. */
    public static final String FINALIZER = "foregroundDeletion";

    /** What a deletion means for a held child that has lost its reference to the resource. */
    public enum Cascade {
        FOREGROUND,
        ORPHAN,
        /** Also for a deletion in the background, which removes no reference. */
        UNKNOWN
    }

    private final List<String> finalizers;
    private final List<Declarations<?, ?>> controllers;
    private final List<String> allFinalizers;
    private final Map<String, Cascade> byUid = new ConcurrentHashMap<>();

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
            byUid.remove(before.uid());
        }
        if (after != null && mayHold(after)) {
            readFinalizers(after).ifPresent(cascade -> byUid.put(after.uid(), cascade));
        }
    }

    private boolean mayHold(StoredObject resource) {
        return resource.deleting() && !finalizers.isEmpty() && !resource.broken();
    }

    private static Optional<Cascade> readFinalizers(StoredObject resource) {
        List<String> names = Json.list(resource.json(), "metadata", "finalizers").stream()
                .map(JsonElement::getAsString)
                .toList();
        return names.contains("orphan")
                ? Optional.of(Cascade.ORPHAN)
                : Optional.of(Cascade.FOREGROUND).filter(_ -> names.contains(FINALIZER));
    }

    public Cascade findCascade(StoredObject resource) {
        if (!mayHold(resource)) {
            return Cascade.UNKNOWN;
        }
        return Optional.ofNullable(byUid.get(resource.uid()))
                .or(() -> readFinalizers(resource))
                .or(() -> RememberedValues.of(resource.json())
                        .get(CleanupHold.FOREGROUND)
                        .filter(resource.uid()::equals)
                        .map(_ -> Cascade.FOREGROUND))
                .orElse(Cascade.UNKNOWN);
    }

    /** Adds the held children that have lost their reference to a deleted resource, unless they are known to be orphans. */
    List<StoredObject> addTo(List<StoredObject> children, Caches.KindCache cache, StoredObject resource) {
        if (!mayHold(resource) || findCascade(resource) == Cascade.ORPHAN) {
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
