package io.operatorlib.internal.steps;

import io.kubernetes.client.openapi.models.V1Job;
import java.util.ArrayList;
import java.util.List;

/** The steps of one plan, with an index of those at any depth. */
public final class PlanTree {
    private final List<Step> sequence;
    private final List<Step> all = new ArrayList<>();
    private final List<Step> singles = new ArrayList<>();
    private final List<Step.Remember> values = new ArrayList<>();

    public PlanTree(List<Step> sequence) {
        this.sequence = sequence;
        index(sequence, /* byAuthor= */ true);
    }

    /** The main sequence. */
    public List<Step> sequence() {
        return sequence;
    }

    /** The steps that have no parts and are no mere wait or report, at any depth and in order, whether or not the plan gets that far. */
    public List<Step> singles() {
        return singles;
    }

    /** The values that the reconciler remembers or forgets, without the library's own. */
    public List<Step.Remember> values() {
        return values;
    }

    /** Tells whether a step stores a value on the resource, or has done so in an earlier plan. */
    public boolean storesValues() {
        return all.stream().anyMatch(PlanTree::storesValue);
    }

    private static boolean storesValue(Step step) {
        return switch (step) {
            case Step.Remember _, Step.Generate _ -> true;
            case Step.RollOut rollout -> rollout.workload() instanceof V1Job;
            case Step.Action action -> action.record().isPresent();
            case Step.OnBuilt _,
                    Step.OnObserved _,
                    Step.DryRun _,
                    Step.Prune _,
                    Step.ApplyExternal _,
                    Step.PruneExternal _,
                    Step.Expanded _,
                    Step.Wait _,
                    Step.Report _,
                    Step.Together _,
                    Step.Independent _,
                    Step.PerformOnClaims _ -> false;
        };
    }

    /** The steps of one type at any depth, in order. */
    public <N extends Step> List<N> findAll(Class<N> type) {
        var found = new ArrayList<N>();
        for (Step step : all) {
            if (type.isInstance(step)) {
                found.add(type.cast(step));
            }
        }
        return found;
    }

    private void index(List<Step> steps, boolean byAuthor) {
        for (Step step : steps) {
            all.add(step);
            switch (step) {
                // the plan still names a Job that has succeeded and is gone
                case Step.RollOut rollout
                when rollout.workload() instanceof V1Job job -> singles.add(new Step.Keep(job));
                case Step.Compound _, Step.Independent _, Step.Report _, Step.Wait _ -> {}
                case Step.OnBuilt _,
                        Step.OnObserved _,
                        Step.Action _,
                        Step.DryRun _,
                        Step.Prune _,
                        Step.Remember _,
                        Step.ApplyExternal _,
                        Step.PruneExternal _,
                        Step.Expanded _,
                        Step.Together _ -> {
                    if (step.parts().isEmpty()) {
                        singles.add(step);
                    }
                }
            }
            if (byAuthor && step instanceof Step.Remember value) {
                values.add(value);
            }
            index(step.parts(), byAuthor && !(step instanceof Step.Compound));
        }
    }
}
