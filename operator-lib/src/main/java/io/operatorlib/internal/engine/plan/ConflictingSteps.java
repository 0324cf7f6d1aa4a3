package io.operatorlib.internal.engine.plan;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.internal.engine.secrets.SecretRotation;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.steps.Facts;
import io.operatorlib.internal.steps.PlanTree;
import io.operatorlib.internal.steps.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Refuses a plan whose steps would undo each other in every reconcile. */
final class ConflictingSteps {
    private ConflictingSteps() {}

    /** Throws {@link IllegalArgumentException} for such a plan, before any of its steps has run. */
    static void check(PlanRun<?, ?> run) {
        PlanTree tree = run.tree();
        if (run.from().meta().deleting() && !tree.findAll(Step.Prune.class).isEmpty()) {
            throw new IllegalArgumentException(
                    "a cleanup cannot prune: remove the step, because Kubernetes deletes the children afterwards, or use Plan.delete");
        }
        checkMarks(tree);
        checkRecordsOfMarks(tree);
        checkRollouts(tree.sequence(), new HashMap<>());
        checkRecordsOfActions(run);
        SecretRotation.checkPlan(tree.singles(), run.from().meta());
    }

    private static void checkRecordsOfActions(PlanRun<?, ?> run) {
        var keys = new HashSet<String>();
        for (Step.Action action : run.tree().findAll(Step.Action.class)) {
            action.record()
                    .filter(value -> !keys.add(value.key()) || !run.records().claimKey(value.key(), run.from()))
                    .ifPresent(value -> {
                        throw new IllegalArgumentException("two runOnce steps have the key " + value.key()
                                + ": give each action a key of its own, also in different controllers");
                    });
        }
    }

    /** Throws {@link IllegalArgumentException} if two steps write one mark. */
    private static void checkMarks(PlanTree tree) {
        var marks = new HashSet<String>();
        // a plan may apply a Job, and wait for it further down
        var jobs = new HashSet<KubernetesObject>();
        for (Step.RollOut rollout : tree.findAll(Step.RollOut.class)) {
            if (!rollout.facts().marks().isEmpty() && jobs.add(rollout.workload())) {
                addMarks(rollout.facts(), marks);
            }
        }
        for (Step.PerformOnClaims work : tree.findAll(Step.PerformOnClaims.class)) {
            addMarks(work.facts(), marks);
        }
    }

    private static void addMarks(Facts facts, Set<String> earlier) {
        for (String mark : facts.marks()) {
            if (!earlier.add(mark)) {
                throw new IllegalArgumentException("two steps write " + mark + ": give each step a key of its own");
            }
        }
    }

    /** Throws {@link IllegalArgumentException} if another step writes the record of an action on claims. */
    private static void checkRecordsOfMarks(PlanTree tree) {
        var keys = new HashSet<String>();
        tree.values().forEach(value -> keys.add(value.key()));
        tree.findAll(Step.Action.class).forEach(action -> action.record().ifPresent(value -> keys.add(value.key())));
        for (Step.PerformOnClaims work : tree.findAll(Step.PerformOnClaims.class)) {
            if (!keys.add(work.key())) {
                throw new IllegalArgumentException("runOnceOn and another step have the key " + work.key()
                        + ": give each action a key of its own, also on different claims");
            }
        }
    }

    /** Throws {@link IllegalArgumentException} for two different rollouts of one workload, unless the plan stops between them. */
    private static void checkRollouts(List<Step> sequence, Map<String, Step.RollOut> earlier) {
        for (Step step : sequence) {
            if (step instanceof Step.RollOut rollout) {
                String name = describe(rollout.workload());
                Step.RollOut other = earlier.put(name, rollout);
                if (other != null
                        && !(other.workload().equals(rollout.workload())
                                && other.parts().equals(rollout.parts()))) {
                    throw new IllegalArgumentException(
                            "the plan has two different rollouts of " + name
                                    + ", which would alternate without end. Plan the first only while it is needed, as in:"
                                    + " if (!migration.complete()) plan = plan.applyAndWait(stopped); plan.applyAndWait(migration).apply(started)");
                }
                if (rollout.awaited() && !rollout.complete()) {
                    earlier = new HashMap<>(Map.of(name, rollout));
                }
            } else if (step instanceof Step.Wait wait && !wait.ready()) {
                earlier = new HashMap<>();
            } else if (step instanceof Step.Independent) {
                checkRollouts(step.parts(), earlier);
            }
        }
    }

    private static String describe(KubernetesObject workload) {
        V1ObjectMeta meta = workload.getMetadata();
        return BuiltInKinds.of(workload.getClass()).kind() + " " + meta.getNamespace() + "/" + meta.getName();
    }
}
