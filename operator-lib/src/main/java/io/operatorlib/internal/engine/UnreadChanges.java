package io.operatorlib.internal.engine;

import com.google.common.collect.Comparators;
import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Children.Read;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.pods.WorkloadSummary;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Recognizes the changes of children after which a reconciler, being a pure function, would return the same plan.
 *
 * <p><b>Flow.</b> A resource is <i>converged</i> from the end of a reconcile that had nothing to do, until the next one begins. During
 * that time, a change of a child's status counts only as far as that reconcile has read it.
 *
 * <p><b>Guarantees.</b> Any change outside the status counts, also one of the applied fields' owners, so drift is repaired. So does any
 * change of a Job, whose end the engine itself waits for.
 *
 * <p><b>Limits.</b> One entry for each converged resource, and for each child that it has read.
 */
final class UnreadChanges {
    private final Map<ResourceKey, Map<String, Read>> converged = new ConcurrentHashMap<>();

    /** Called before a reconcile reads any cache. */
    void beginReconcile(ResourceKey resource) {
        converged.remove(resource);
    }

    /** Called after a reconcile that has changed nothing, and has left nothing for later. */
    void markConverged(Snapshot<?, ?> from) {
        var reads = new HashMap<String, Read>();
        from.children().forEach(kind -> kind.forEachRead((uid, read) -> reads.merge(uid, read, Comparators::max)));
        converged.put(from.key(), Map.copyOf(reads));
    }

    /** Tells whether a change of a child needs no reconcile of its owner. */
    boolean include(ResourceKey owner, WatchSelector selector, Change change) {
        Map<String, Read> reads = converged.get(owner);
        StoredObject before = change.before();
        StoredObject after = change.after();
        if (reads == null
                || before == null
                || after == null
                || before.fingerprint() != after.fingerprint()
                || selector.kind().kind().equals("Job")) {
            return false;
        }
        if (WorkloadSummary.of(before).rolling() != WorkloadSummary.of(after).rolling()) {
            return false; // the condition Ready waits for a rolling workload, whatever the reconciler reads
        }
        if (selector.seenAs() != JsonObject.class) {
            return after.hasSameContent(before);
        }
        return switch (reads.getOrDefault(after.uid(), Read.NOTHING)) {
            case NOTHING -> true;
            case SUMMARY -> WorkloadSummary.of(before).equals(WorkloadSummary.of(after));
            case WHOLE -> false;
        };
    }
}
