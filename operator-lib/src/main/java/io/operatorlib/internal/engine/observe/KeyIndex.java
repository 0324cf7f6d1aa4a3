package io.operatorlib.internal.engine.observe;

import io.operatorlib.ResourceKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A relation between keys, such as resources and the objects that they name, in which both directions are look-ups. */
final class KeyIndex {
    private final Map<ResourceKey, Set<ResourceKey>> targets = new HashMap<>();
    private final Map<ResourceKey, TreeSet<ResourceKey>> sources = new HashMap<>();

    /** Stores the targets that a source has now, and returns those that it has or had before. */
    synchronized Set<ResourceKey> put(ResourceKey source, Set<ResourceKey> now) {
        Set<ResourceKey> before = targets(source);
        if (before.equals(now)) {
            return new TreeSet<>(now);
        }
        if (now.isEmpty()) {
            targets.remove(source);
        } else {
            targets.put(source, Set.copyOf(now));
        }
        before.forEach(target -> remove(target, source));
        now.forEach(
                target -> sources.computeIfAbsent(target, _ -> new TreeSet<>()).add(source));
        var affected = new TreeSet<>(now);
        affected.addAll(before);
        return affected;
    }

    /** Adds a target to a source, and tells whether it is new. */
    synchronized boolean add(ResourceKey source, ResourceKey target) {
        if (targets(source).contains(target)) {
            return false;
        }
        var more = new HashSet<>(targets(source));
        more.add(target);
        put(source, more);
        return true;
    }

    private void remove(ResourceKey target, ResourceKey source) {
        var its = sources.get(target);
        if (its != null && its.remove(source) && its.isEmpty()) {
            sources.remove(target);
        }
    }

    /** The targets of a source, in no order. */
    synchronized Set<ResourceKey> targets(ResourceKey source) {
        return targets.getOrDefault(source, Set.of());
    }

    /** The number of different targets. */
    synchronized int targets() {
        return sources.size();
    }

    synchronized boolean isTarget(ResourceKey key) {
        return sources.containsKey(key);
    }

    /** The sources of a target, in the order of their keys. */
    synchronized List<ResourceKey> sources(ResourceKey target) {
        var its = sources.get(target);
        return its == null ? List.of() : new ArrayList<>(its);
    }
}
