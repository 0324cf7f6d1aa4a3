package io.operatorlib.internal.engine.write;

import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the controllers of one kind have planned for each resource since the process started. That decides whose a child is where its
 * {@link ChildRecord} does not, because the controllers had no names when it was written, or a release has moved the child.
 *
 * <p><b>Limits.</b> One entry for each child of each resource, and none if the kind has one controller.
 */
public final class Siblings {
    private final Map<String, Declarations<?, ?>> controllers = new LinkedHashMap<>();
    private final Map<ResourceKey, Map<String, View>> views = new HashMap<>();

    /** The controller that uses each key of a recorded action. */
    private final Map<ResourceKey, Map<String, String>> keys = new HashMap<>();

    /** Whether a controller may prune a child. */
    public enum Verdict {
        PRUNE,
        KEEP,
        /** Another controller has yet to say whether it wants the child. */
        LATER,
        IN_DOUBT
    }

    /**
     * One controller's view of a resource.
     *
     * @param named the existing objects that any of its plans has named
     * @param wanted the objects that its last plan builds or keeps
     * @param prunes the kinds that its last plan prunes
     * @param unwanted the children that its last plan would have pruned
     */
    private record View(
            String version,
            Set<ObjectRef> named,
            Set<ObjectRef> wanted,
            Set<KindRef> prunes,
            Set<ObjectRef> unwanted) {}

    /** Adds a controller by its field manager, before any of them starts. */
    void add(String applier, Declarations<?, ?> controller) {
        controllers.put(applier, controller);
    }

    public List<Declarations<?, ?>> controllers() {
        return List.copyOf(controllers.values());
    }

    public boolean isAlone() {
        return controllers.size() == 1;
    }

    /** Records the objects that a plan names. */
    public synchronized void planned(
            String applier,
            Meta resource,
            Set<ObjectRef> named,
            Set<ObjectRef> wanted,
            Set<KindRef> prunes,
            Predicate<ObjectRef> exists) {
        var all = views.computeIfAbsent(resource.key(), _ -> new HashMap<>());
        var view = new View(version(resource), new HashSet<>(named), wanted, prunes, new HashSet<>());
        View before = all.put(applier, view);
        if (before != null) {
            before.named().stream().filter(exists).forEach(view.named()::add);
        }
    }

    /**
     * Decides on a child that a controller would prune.
     *
     * @param mayPrune false while its replacement may be unwritten: then no other controller may prune it either
     */
    public synchronized Verdict judge(String applier, Meta resource, ObjectRef child, boolean mayPrune) {
        Map<String, View> all = views.getOrDefault(resource.key(), Map.of());
        View own = Objects.requireNonNull(all.get(applier), "the plan is recorded before its steps");
        if (mayPrune) {
            own.unwanted().add(child);
        }
        Verdict verdict = Verdict.PRUNE;
        for (var sibling : controllers.entrySet()) {
            View view = all.get(sibling.getKey());
            boolean current = view != null && view.version().equals(own.version());
            if (sibling.getKey().equals(applier)
                    || (view != null && current && view.unwanted().contains(child))) {
                continue;
            }
            if (view != null && view.named().contains(child)) {
                return Verdict.KEEP;
            }
            if (own.named().contains(child)) {
                continue;
            }
            if (view == null || !current || view.prunes().contains(child.kind())) {
                verdict = Verdict.LATER;
            } else if (verdict == Verdict.PRUNE && owns(sibling.getValue(), child.kind())) {
                verdict = Verdict.IN_DOUBT;
            }
        }
        return verdict;
    }

    /** Decides on a child whose record names only this controller. A release may have moved it to one that has yet to apply it. */
    public synchronized Verdict judgeOwn(String applier, Meta resource, ObjectRef child) {
        Map<String, View> all = views.getOrDefault(resource.key(), Map.of());
        View own = all.get(applier);
        boolean mayHaveMoved = own == null || !own.named().contains(child);
        for (var sibling : controllers.entrySet()) {
            View view = all.get(sibling.getKey());
            if (view != null && view.wanted().contains(child)) {
                return view.version().equals(version(resource)) ? Verdict.KEEP : Verdict.LATER;
            }
            if (view == null
                    && mayHaveMoved
                    && !sibling.getKey().equals(applier)
                    && owns(sibling.getValue(), child.kind())) {
                return Verdict.LATER;
            }
        }
        return Verdict.PRUNE;
    }

    /** Tells whether the last plan of any controller builds or keeps an object. */
    public synchronized boolean isWanted(ResourceKey resource, ObjectRef child) {
        return views.getOrDefault(resource, Map.of()).values().stream()
                .anyMatch(view -> view.wanted().contains(child));
    }

    /** The field managers of the controllers that have planned for a resource, and have never named this object. */
    synchronized List<String> strangersTo(Meta resource, ObjectRef child) {
        var known = views.get(resource.key());
        if (known == null) {
            return List.of();
        }
        return known.entrySet().stream()
                .filter(view -> !view.getValue().named().contains(child))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Reserves the key of a recorded action for a controller. Returns false if another one has used it for this resource. */
    public synchronized boolean claimKey(String applier, ResourceKey resource, String key) {
        return isAlone()
                || keys.computeIfAbsent(resource, _ -> new HashMap<>())
                        .computeIfAbsent(key, _ -> applier)
                        .equals(applier);
    }

    public synchronized void forget(String applier, ResourceKey resource) {
        keys.remove(resource);
        Map<String, View> all = views.get(resource);
        if (all != null && all.remove(applier) != null && all.isEmpty()) {
            views.remove(resource);
        }
    }

    private static boolean owns(Declarations<?, ?> controller, KindRef kind) {
        return controller.owned().stream().map(KindRef::of).anyMatch(kind::equals);
    }

    private static String version(Meta resource) {
        return resource.uid() + " " + resource.generation();
    }
}
