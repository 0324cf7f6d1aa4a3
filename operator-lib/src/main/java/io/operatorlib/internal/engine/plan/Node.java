package io.operatorlib.internal.engine.plan;

import io.operatorlib.ExternalAction;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.markers.ActionOnClaims;
import io.operatorlib.internal.engine.markers.RolloutSteps;
import java.util.List;
import java.util.Optional;

/** A part of the tree into which {@link PlanTree} translates a plan. */
public sealed interface Node {

    /** The nodes inside this one. */
    default List<Node> nodes() {
        return List.of();
    }

    /** One step. */
    sealed interface Leaf extends Node {
        Step step();
    }

    /**
     * A step that writes one object.
     *
     * @param adds whether it takes nothing away, as an apply; false for a patch or a deletion
     */
    record Write(Step step, boolean adds) implements Leaf {}

    /** The apply of a StatefulSet that may have to be deleted and created again. */
    record Replacement(Step step) implements Leaf {}

    /** An object that the plan only names. */
    record Keep(Step step) implements Leaf {}

    /** A value that the reconciler remembers or forgets. */
    record Value(Step.Remember step) implements Leaf {}

    /** An external action, and the value that records it if it is to run once. */
    record Action(Step step, ExternalAction action, Optional<Step.Remember> record) implements Leaf {}

    /** The deletion of the children that the plan does not name. */
    record Prune(Step.Prune step) implements Leaf {}

    /** The release of a finalizer by a controller that declares no cleanup. */
    record Release(Step step, String finalizer) implements Leaf {}

    /** A rollout, with the writes that it needs now. */
    record Workload(RolloutSteps rollout, List<Node> nodes) implements Node {}

    /** An action that runs once for the data of claims, with the steps that it needs now. */
    record OnClaims(ActionOnClaims statement, List<Node> nodes) implements Node {}

    /** The end of its sequence, unless it is ready. */
    record Wait(boolean ready, String what) implements Node {}

    /** Applies that are sent at the same time, and the node of each. */
    record Together(List<Step.Apply> applies, List<Node> nodes) implements Node {}

    /** A sequence of its own, which does not hold back the sequence around it. */
    record Independent(List<Node> nodes) implements Node {}

    /**
     * Steps that are not carried out yet.
     *
     * @param holdsBack whether they count as a waiting step of their sequence
     */
    record Postponed(List<Node> nodes, boolean holdsBack) implements Node {}

    /** A step with an inferred rule in place of {@link StatedStep}. */
    record Inferred(Leaf leaf, StepRule rule) implements Node {}

    /** Tells inferred rules that the walk has come this far. */
    record Checkpoint(Runnable listener) implements Node {}
}
