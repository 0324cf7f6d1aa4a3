package io.operatorlib.internal.engine.monitor;

import io.operatorlib.ResourceKey;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Why resources are reconciled: the events since their last reconcile began. */
public final class TriggerReasons {
    /** The first few reasons are enough for an explanation. */
    static final int MOST = 5;

    private final Map<ResourceKey, Set<String>> since = new HashMap<>();

    public synchronized void note(ResourceKey key, String reason) {
        var reasons = since.computeIfAbsent(key, _ -> new LinkedHashSet<>());
        if (reasons.size() < MOST) {
            reasons.add(reason);
        }
    }

    /** Removes and returns the reasons of a reconcile that begins. */
    public synchronized List<String> take(ResourceKey key) {
        var reasons = since.remove(key);
        return reasons == null ? List.of() : List.copyOf(reasons);
    }
}
