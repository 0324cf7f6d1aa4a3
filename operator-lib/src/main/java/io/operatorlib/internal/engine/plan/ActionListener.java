package io.operatorlib.internal.engine.plan;

import io.operatorlib.ResourceKey;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Learns when external actions begin and end: external state that was observed before the end is out of date. Decides
 * when an action may be repeated.
 */
public interface ActionListener {
    /**
     * How long an action still has to wait, because the same one has succeeded before and its effect may show late;
     * zero if it may run now.
     */
    Duration untilRepeat(ResourceKey key, PlannedAction action);

    void actionBegins(ResourceKey key);

    void actionEnds(ResourceKey key);

    /**
     * Called after the end of an action that has succeeded.
     *
     * @param plan all actions of the plan, if this is its first success
     */
    void actionDone(ResourceKey key, PlannedAction action, Optional<Set<PlannedAction>> plan);

    /** Called at the end of a plan that has begun an action. */
    void planEnds(ResourceKey key);
}
