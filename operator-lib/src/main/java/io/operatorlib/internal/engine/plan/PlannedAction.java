package io.operatorlib.internal.engine.plan;

import io.operatorlib.ExternalAction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;

/**
 * An external action of a plan.
 *
 * @param number counts equal actions of the same plan
 * @param deleting whether the resource is being deleted: an action that cleans up is never taken for an earlier one
 */
public record PlannedAction(ExternalAction action, int number, boolean deleting) {
    static Set<PlannedAction> in(PlanTree plan, boolean deleting) {
        var counts = new HashMap<ExternalAction, Integer>();
        var actions = new HashSet<PlannedAction>();
        for (Node.Action node : plan.findActive(Node.Action.class)) {
            actions.add(new PlannedAction(node.action(), counts.merge(node.action(), 1, Integer::sum), deleting));
        }
        return actions;
    }
}
