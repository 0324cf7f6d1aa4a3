package io.operatorlib.internal.engine.polls;

import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.plan.PlannedAction;
import io.operatorlib.internal.queue.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The last external actions of each resource, and when the same one may be run again although the external state does not
 * show its effect. Some services show a change seconds after they have made it: an action that is repeated before creates
 * a second account or sends a second order.
 *
 * <p><b>Limits.</b> One entry for each action that the last plans of a resource have named.
 */
final class RepeatedActions {
    /**
     * Services that answer from a replica or a search index show a change within seconds. An effect that was really lost
     * is repaired after half a minute; one that never shows costs an action every five minutes.
     */
    static final Backoff DELAY = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(5));

    private final Map<ResourceKey, Map<PlannedAction, Last>> last = new HashMap<>();

    /**
     * An action that has succeeded.
     *
     * @param times how often in a row
     * @param notBefore when it may be repeated
     */
    record Last(int times, long notBefore) {}

    /** The last success of an equal action; empty if there was none, or if another action has followed. */
    synchronized Optional<Last> last(ResourceKey key, PlannedAction action) {
        return Optional.ofNullable(last.getOrDefault(key, Map.of()).get(action));
    }

    /** Forgets the actions that a plan does not name, because one of its own may have undone them. */
    synchronized void keepOnly(ResourceKey key, Set<PlannedAction> plan) {
        last.computeIfAbsent(key, _ -> new HashMap<>()).keySet().retainAll(plan);
    }

    /** Records a success. */
    synchronized void done(ResourceKey key, PlannedAction action, long now) {
        var actions = last.computeIfAbsent(key, _ -> new HashMap<>());
        int times = last(key, action)
                .filter(before ->
                        now - before.notBefore() < DELAY.delay(before.times()).toNanos())
                .map(before -> before.times() + 1)
                .orElse(1);
        actions.put(action, new Last(times, now + DELAY.delay(times).toNanos()));
    }

    synchronized void forget(ResourceKey key) {
        last.remove(key);
    }
}
