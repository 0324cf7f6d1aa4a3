package io.operatorlib.internal.engine.plan;

import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.DeprecatedTypes;
import io.operatorlib.internal.engine.markers.ActionOnClaims;
import io.operatorlib.internal.engine.markers.ApplyGroup;
import io.operatorlib.internal.engine.markers.DryRunCreation;
import io.operatorlib.internal.engine.markers.FinalizerRelease;
import io.operatorlib.internal.engine.markers.RolloutSteps;
import io.operatorlib.internal.engine.markers.RunOnce;
import io.operatorlib.internal.engine.markers.WaitUntil;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The structure of a plan: its steps and markers, translated once into {@link Node}s. */
public final class PlanTree {
    private final List<Node> nodes;
    private final List<Node> all = new ArrayList<>();
    private final List<Node> active = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();

    public PlanTree(List<Node> nodes) {
        this.nodes = nodes;
        index(nodes, true);
    }

    public static PlanTree of(Plan<?> plan) {
        return new PlanTree(translateAll(plan.steps()));
    }

    /** The main sequence. */
    public List<Node> nodes() {
        return nodes;
    }

    /** The single steps at any depth, in order, whether or not they are carried out. */
    public List<Step> steps() {
        return steps;
    }

    /** The nodes of one type at any depth, in order. */
    public <N extends Node> List<N> findAll(Class<N> type) {
        return filter(all, type);
    }

    /** Like {@link #findAll}, without those that are postponed. */
    public <N extends Node> List<N> findActive(Class<N> type) {
        return filter(active, type);
    }

    private static <N> List<N> filter(List<Node> nodes, Class<N> type) {
        var found = new ArrayList<N>();
        for (Node node : nodes) {
            if (type.isInstance(node)) {
                found.add(type.cast(node));
            }
        }
        return found;
    }

    private void index(List<Node> sequence, boolean isActive) {
        for (Node node : sequence) {
            all.add(node);
            if (isActive) {
                active.add(node);
            }
            if (node instanceof Node.Leaf leaf) {
                steps.add(leaf.step());
            } else if (node instanceof Node.Workload each && each.rollout().workload() instanceof V1Job job) {
                steps.add(new Step.Keep(job)); // the plan still names a Job that has succeeded and is gone
            }
            index(node.nodes(), isActive && !(node instanceof Node.Postponed));
        }
    }

    private static List<Node> translateAll(List<Step> steps) {
        var sequence = new ArrayList<Node>(steps.size());
        for (Step step : steps) {
            ApplyGroup.of(step)
                    .ifPresentOrElse(group -> joinLast(sequence, group.applies()), () -> sequence.add(translate(step)));
        }
        return sequence;
    }

    /** The library's own values state what it has observed of a child, so they depend on no step. */
    private static List<Node> translateOwn(List<Step> steps) {
        return steps.stream()
                .map(step -> step instanceof Step.Remember ? new Node.Write(step, true) : translate(step))
                .toList();
    }

    /** A group follows its applies. If a program has taken the list of steps apart, the applies are sent one by one. */
    private static void joinLast(List<Node> sequence, List<Step.Apply> applies) {
        List<Node> members = applies.stream().map(PlanTree::translate).toList();
        List<Node> last = sequence.subList(Math.max(0, sequence.size() - members.size()), sequence.size());
        if (last.equals(members)) {
            last.clear();
            sequence.add(new Node.Together(applies, members));
        }
    }

    private static Node translate(Step step) {
        if (step instanceof Step.Apply || step instanceof Step.Create || step instanceof Step.Generate) {
            return new Node.Write(step, true);
        }
        if (step instanceof Step.ApplyWorkload workload) {
            return workload.replaceable() ? new Node.Replacement(step) : new Node.Write(step, true);
        }
        if (step instanceof Step.Perform perform) {
            return translateAction(step, DeprecatedTypes.actionOf(perform));
        }
        if (step instanceof Step.Remember value) {
            return new Node.Value(value);
        }
        if (step instanceof Step.Independent part) {
            return new Node.Independent(translateAll(part.steps()));
        }
        if (step instanceof Step.Waiting part) {
            return new Node.Postponed(translateAll(part.steps()), true);
        }
        if (step instanceof Step.Prune prune) {
            return new Node.Prune(prune);
        }
        return step instanceof Step.Keep ? new Node.Keep(step) : new Node.Write(step, false);
    }

    private static Node translateAction(Step step, ExternalAction action) {
        if (action instanceof RolloutSteps rollout) {
            return new Node.Workload(rollout, translateOwn(rollout.steps()));
        }
        if (action instanceof ActionOnClaims statement) {
            return new Node.OnClaims(statement, translateOwn(statement.steps()));
        }
        if (action instanceof WaitUntil wait) {
            return new Node.Wait(wait.ready(), wait.what());
        }
        if (action instanceof RunOnce once) {
            return new Node.Action(DeprecatedTypes.stepOf(once.action()), once.action(), Optional.of(once.record()));
        }
        if (action instanceof FinalizerRelease release) {
            return new Node.Release(step, release.finalizer());
        }
        return action instanceof DryRunCreation
                ? new Node.Write(step, false)
                : new Node.Action(step, action, Optional.empty());
    }
}
