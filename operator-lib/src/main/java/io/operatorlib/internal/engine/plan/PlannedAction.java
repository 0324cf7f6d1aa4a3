package io.operatorlib.internal.engine.plan;

import io.operatorlib.ExternalAction;
import io.operatorlib.internal.steps.PlanTree;
import io.operatorlib.internal.steps.Step;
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
        for (Step.Action step : plan.findAll(Step.Action.class)) {
            actions.add(new PlannedAction(step.action(), counts.merge(step.action(), 1, Integer::sum), deleting));
        }
        return actions;
    }
}
