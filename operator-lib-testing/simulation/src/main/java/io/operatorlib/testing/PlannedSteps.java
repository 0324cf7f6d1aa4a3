package io.operatorlib.testing;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ExternalAction;
import io.operatorlib.Plan;
import io.operatorlib.ValueInternals;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.internal.steps.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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
 * <p>It looks into independent parts. It leaves out the steps
 * after an {@link Plan#applyAndWait} or a {@link Plan#waitUntil} that waits. It does not predict what becomes of the other steps, for
 * example whether an apply would change anything: a {@code SimCluster} shows that.
 */
public final class PlannedSteps {
    private final List<Step> steps = new ArrayList<>();
    private final List<String> awaited = new ArrayList<>();

    private PlannedSteps() {}

    /** The steps of this plan. */
    public static PlannedSteps of(Plan<?> plan) {
        var planned = new PlannedSteps();
        planned.collect(ValueInternals.stepsOf(plan));
        return planned;
    }

    private void collect(List<Step> sequence) {
        for (Step step : sequence) {
            steps.add(step);
            collect(step.parts());
            Optional<String> stop = findStop(step);
            if (stop.isPresent()) {
                awaited.add(stop.get());
                return;
            }
        }
    }

    private static Optional<String> findStop(Step step) {
        return switch (step) {
            case Step.RollOut rollout ->
                rollout.awaited() && !rollout.complete()
                        ? Optional.ofNullable(rollout.workload().getMetadata().getName())
                        : Optional.empty();
            case Step.PerformOnClaims work -> work.obstacle();
            case Step.Wait(boolean ready, var what) -> ready ? Optional.empty() : Optional.of(what);
            case Step.OnBuilt _,
                    Step.OnObserved _,
                    Step.Action _,
                    Step.Expanded _,
                    Step.DryRun _,
                    Step.Prune _,
                    Step.Remember _,
                    Step.ApplyExternal _,
                    Step.PruneExternal _,
                    Step.Report _,
                    Step.Together _,
                    Step.Independent _ -> Optional.empty();
        };
    }

    private <N extends Step> Stream<N> find(Class<N> type) {
        return steps.stream().filter(type::isInstance).map(type::cast);
    }

    /** The objects of a class that the plan applies, creates or generates, in order. A generated Secret has no random values here. */
    public <O extends KubernetesObject> List<O> objects(Class<O> type) {
        return find(Step.OnBuilt.class)
                .filter(step -> !(step instanceof Step.Keep))
                .map(Step.OnBuilt::object)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** The external objects of a kind that the plan applies, by their names and in order. */
    public <D> Map<String, D> objects(ExternalKind<D> kind) {
        var objects = new LinkedHashMap<String, D>();
        find(Step.ApplyExternal.class)
                .filter(step -> step.kind().type().equals(kind.type()))
                .forEach(step -> objects.put(step.objectName(), kind.type().cast(step.wanted())));
        return objects;
    }

    /** The names of the objects of a class that the plan deletes, in order. */
    public List<String> deleted(Class<? extends KubernetesObject> type) {
        return find(Step.Delete.class)
                .map(Step.Delete::target)
                .filter(target -> type.isAssignableFrom(target.type()))
                .map(target -> target.key().name())
                .toList();
    }

    /** The external actions of {@link Plan#run} and {@link Plan#runOnce}, and those of {@link Plan#runOnceOn} that are due, in order. */
    public List<ExternalAction> actions() {
        return find(Step.Perform.class).map(Step.Perform::action).toList();
    }

    /** Where the plan and its independent parts stop: the names of incomplete workloads, and the texts of {@link Plan#waitUntil}. */
    public List<String> waitsFor() {
        return List.copyOf(awaited);
    }
}
