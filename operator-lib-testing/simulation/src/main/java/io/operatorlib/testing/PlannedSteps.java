package io.operatorlib.testing;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.Step;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.engine.markers.ExternalApply;
import io.operatorlib.internal.engine.markers.ExternalPrune;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.plan.Node;
import io.operatorlib.internal.engine.plan.PlanTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a plan asks for, for the unit tests of a reconciler. It works with any library of assertions.
 *
 * <pre>{@code
 * var planned = PlannedSteps.of(WikiOperator.reconcile(seen));
 * assertThat(planned.objects(V1StatefulSet.class)).hasSize(1);
 * assertThat(planned.objects(V1Job.class)).isEmpty();
 * assertThat(planned.waitsFor()).containsExactly("wiki-database");
 * }</pre>
 *
 * <p>Unlike {@link Plan#steps()}, it looks into independent parts, and shows none of the library's own markers. It leaves out the steps
 * after an {@link Plan#applyAndWait} or a {@link Plan#waitUntil} that waits. It does not predict what becomes of the other steps, for
 * example whether an apply would change anything: a {@code SimCluster} shows that.
 */
public final class PlannedSteps {
    private final List<Node.Leaf> leaves = new ArrayList<>();
    private final List<String> awaited = new ArrayList<>();

    private PlannedSteps() {}

    /** The steps of this plan. */
    public static PlannedSteps of(Plan<?> plan) {
        var planned = new PlannedSteps();
        planned.collect(PlanTree.of(plan).nodes());
        return planned;
    }

    private void collect(List<Node> sequence) {
        for (Node node : sequence) {
            if (node instanceof Node.Leaf leaf) {
                leaves.add(leaf);
            } else if (!(node instanceof Node.Postponed)) {
                collect(node.nodes());
            }
            Optional<String> stop = findStop(node);
            if (stop.isPresent()) {
                awaited.add(stop.get());
                return;
            }
        }
    }

    private static Optional<String> findStop(Node node) {
        if (node instanceof Node.Workload each
                && each.rollout().awaited()
                && !each.rollout().complete()) {
            return Optional.ofNullable(each.rollout().workload().getMetadata().getName());
        }
        if (node instanceof Node.OnClaims work) {
            return work.statement().obstacle();
        }
        return node instanceof Node.Wait wait && !wait.ready() ? Optional.of(wait.what()) : Optional.empty();
    }

    /** The objects of a class that the plan applies, creates or generates, in order. A generated Secret has no random values here. */
    public <O extends KubernetesObject> List<O> objects(Class<O> type) {
        return leaves.stream()
                .filter(leaf -> !(leaf instanceof Node.Keep))
                .flatMap(leaf -> StepTargets.object(leaf.step()).stream())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** The external objects of a kind that the plan applies, by their names and in order. */
    public <D> Map<String, D> objects(ExternalKind<D> kind) {
        var objects = new LinkedHashMap<String, D>();
        for (Node.Leaf leaf : leaves) {
            if (leaf instanceof Node.Action step
                    && step.action() instanceof ExternalApply object
                    && object.kind().type().equals(kind.type())) {
                objects.put(object.name(), kind.type().cast(object.wanted()));
            }
        }
        return objects;
    }

    /** The names of the objects of a class that the plan deletes, in order. */
    public List<String> deleted(Class<? extends KubernetesObject> type) {
        return leaves.stream()
                .map(Node.Leaf::step)
                .filter(step -> step instanceof Step.Delete || step instanceof Step.DeleteWithPropagation)
                .flatMap(step -> StepTargets.observed(step).stream())
                .filter(target -> type.isAssignableFrom(target.type()))
                .map(target -> target.key().name())
                .toList();
    }

    /** The external actions of {@link Plan#run} and {@link Plan#runOnce}, and those of {@link Plan#runOnceOn} that are due, in order. */
    public List<ExternalAction> actions() {
        return leaves.stream()
                .filter(Node.Action.class::isInstance)
                .map(leaf -> ((Node.Action) leaf).action())
                .filter(action -> !(action instanceof ExternalApply || action instanceof ExternalPrune))
                .toList();
    }

    /** Where the plan and its independent parts stop: the names of incomplete workloads, and the texts of {@link Plan#waitUntil}. */
    public List<String> waitsFor() {
        return List.copyOf(awaited);
    }
}
