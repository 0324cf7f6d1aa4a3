package io.operatorlib.internal.engine;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Meta;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.engine.monitor.ResourceGauges;
import io.operatorlib.internal.engine.observe.Observer;
import io.operatorlib.internal.engine.observe.ReadParts;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Saves the reconcile that the events of our own writes cause, where it would make the same plan and write nothing.
 *
 * <p><b>Flow.</b> A reconciler is a pure function. If it has read nothing that the writes of its plan change, the plan is
 * <i>settled</i>, and its result is kept. The next attempt takes that result if all events since were those of the writes.
 *
 * <p><b>Guarantees.</b> A result is taken at most once. Any other cause reconciles as usual, and so does any doubt.
 *
 * <p><b>Limits.</b> The read of a single field of {@link Meta} cannot be seen, so a plan must not depend on the resource's own
 * {@code resourceVersion}. One entry for each resource whose events have not arrived yet.
 */
final class SettledPlans {
    private final KindRef primary;
    private final boolean enabled;
    private final Map<ResourceKey, Settled> settled = new ConcurrentHashMap<>();

    /** @param substance the fingerprint of the resource without its status */
    private record Settled(ReconcileResult result, Meta meta, long substance) {}

    SettledPlans(Controller<?, ?> controller, EngineSettings.Loop loop) {
        this.primary = KindRef.of(controller.kind());
        // gauges and polls read each observation, too
        this.enabled = !loop.afterOwnWrites()
                && controller.gauges().equals(ResourceGauges.none())
                && controller.observations().isEmpty();
    }

    /** Keeps the result of an attempt, if its plan is settled. */
    void executed(
            ReconcileAttempt attempt, Snapshot<?, ?> from, ReadParts reads, Plan<?> plan, ReconcileResult result) {
        if (enabled
                && result.end() instanceof End.Done done
                && done.repeatAfter().isEmpty()
                && !result.effects().isEmpty()
                && !reads.changing()
                && plan.events().isEmpty() // one that could not be written is tried again
                && plan.steps().stream().allMatch(Step.Apply.class::isInstance)
                && attempt.written().stream().allMatch(target -> unread(attempt, target, reads))) {
            settled.put(from.key(), new Settled(result, from.meta(), Fingerprint.withoutStatus(from.object())));
        }
    }

    private boolean unread(ReconcileAttempt attempt, ObjectRef target, ReadParts reads) {
        if (reads.include(target.kind())) {
            return false;
        }
        // a child with a generation is rolled out, which the condition Ready shows
        JsonObject written = attempt.result(target).orElseGet(JsonObject::new);
        return (target.kind().equals(primary) && target.key().equals(attempt.key()))
                || Json.at(written, "metadata", "generation") == null;
    }

    /**
     * Forgets the last plan of a resource, and returns the result that another reconcile would have, if that is known.
     *
     * @param ownEventsOnly whether only the events of the last plan's writes have caused this attempt
     */
    Optional<ReconcileResult> take(ResourceKey key, boolean ownEventsOnly, Observer<?, ?> observer) {
        Settled last = settled.remove(key);
        if (last == null || !ownEventsOnly) {
            return Optional.empty();
        }
        // after a re-list, the version of our status write can contain an edit that had no event of its own
        return observer.selected(key)
                .filter(now -> now.substance() == last.substance())
                .map(now -> new ReconcileResult(
                        last.result().end(),
                        Optional.of(at(last.meta(), now.resourceVersion())),
                        last.result().planned(),
                        List.of()));
    }

    void forget(ResourceKey key) {
        settled.remove(key);
    }

    private static Meta at(Meta meta, String version) {
        return new Meta(
                meta.namespace(),
                meta.name(),
                meta.uid(),
                version,
                meta.generation(),
                meta.labels(),
                meta.annotations(),
                meta.owners(),
                meta.finalizers(),
                meta.creationTimestamp(),
                meta.deletionTimestamp());
    }
}
