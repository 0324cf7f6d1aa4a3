package io.operatorlib.internal.engine.write;

import com.google.common.collect.Sets;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The objects without an owner that the plans for each resource of one kind name. Such an object belongs to the resource in its
 * {@link ChildRecord} only for as long as that resource plans it.
 *
 * <p><b>Guarantees.</b> The plans for one generation add up, so an early return of the reconciler gives no object away. A resource for
 * which this process has no plan yet keeps its objects.
 *
 * <p><b>Limits.</b> One entry for each resource and controller.
 */
public final class OwnerlessObjects {
    private final Map<String, Map<ResourceKey, Planned>> byController = new HashMap<>();

    private record Planned(long generation, Set<ObjectRef> objects) {}

    /** Adds a controller by its field manager, before any of them starts. */
    synchronized void add(String applier) {
        byController.put(applier, new HashMap<>());
    }

    /** Records the objects of a plan. */
    public synchronized void planned(String applier, Meta resource, Set<ObjectRef> objects) {
        Objects.requireNonNull(byController.get(applier))
                .merge(
                        resource.key(),
                        new Planned(resource.generation(), objects),
                        (before, now) -> before.generation() == now.generation() || resource.deleting()
                                ? new Planned(now.generation(), Set.copyOf(Sets.union(before.objects(), objects)))
                                : now);
    }

    /** Tells whether all controllers have planned for a resource without naming an object. */
    public synchronized boolean hasDropped(ResourceKey resource, ObjectRef object) {
        return byController.values().stream().allMatch(plans -> {
            Planned planned = plans.get(resource);
            return planned != null && planned.objects().stream().noneMatch(named -> isSame(named, object));
        });
    }

    /** A plan may name another version of the kind, and does not know the scope of every kind. */
    private static boolean isSame(ObjectRef named, ObjectRef object) {
        return named.kind().kind().equals(object.kind().kind())
                && named.key().name().equals(object.key().name())
                && (object.key().namespace().isEmpty() || named.key().equals(object.key()));
    }

    public synchronized void forget(String applier, ResourceKey resource) {
        Objects.requireNonNull(byController.get(applier)).remove(resource);
    }
}
