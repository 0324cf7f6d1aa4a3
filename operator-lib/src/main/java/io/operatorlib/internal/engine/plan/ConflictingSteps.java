package io.operatorlib.internal.engine.plan;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.internal.engine.markers.RolloutSteps;
import io.operatorlib.internal.kube.BuiltInKinds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Refuses a plan whose steps would undo each other in every reconcile. */
final class ConflictingSteps {
    private ConflictingSteps() {}

    /** Throws {@link IllegalArgumentException} if two steps write one mark. */
    static void checkMarks(PlanTree tree) {
        var marks = new HashSet<String>();
        // a plan may apply a Job, and wait for it further down
        var jobs = new HashSet<KubernetesObject>();
        Stream.concat(
                        tree.findAll(Node.Workload.class).stream()
                                .map(Node.Workload::rollout)
                                .filter(rollout -> !rollout.facts().marks().isEmpty() && jobs.add(rollout.workload()))
                                .flatMap(rollout -> rollout.facts().marks().stream()),
                        tree.findAll(Node.OnClaims.class).stream()
                                .flatMap(work -> work.statement().facts().marks().stream()))
                .filter(mark -> !marks.add(mark))
                .findFirst()
                .ifPresent(mark -> {
                    throw new IllegalArgumentException("two steps write " + mark + ": give each step a key of its own");
                });
    }

    /** Throws {@link IllegalArgumentException} if another step writes the record of an action on claims. */
    static void checkRecordsOfMarks(PlanTree tree) {
        var keys = new HashSet<String>();
        tree.findAll(Node.Value.class).forEach(value -> keys.add(value.step().key()));
        tree.findAll(Node.Action.class).forEach(action -> action.record().ifPresent(value -> keys.add(value.key())));
        for (Node.OnClaims work : tree.findAll(Node.OnClaims.class)) {
            if (!keys.add(work.statement().key())) {
                throw new IllegalArgumentException("runOnceOn and another step have the key "
                        + work.statement().key() + ": give each action a key of its own, also on different claims");
            }
        }
    }

    /** Throws {@link IllegalArgumentException} for two different rollouts of one workload, unless the plan stops between them. */
    static void checkRollouts(PlanTree tree) {
        checkRollouts(tree.nodes(), new HashMap<>());
    }

    private static void checkRollouts(List<Node> sequence, Map<String, RolloutSteps> earlier) {
        for (Node node : sequence) {
            if (node instanceof Node.Workload workload) {
                RolloutSteps rollout = workload.rollout();
                String name = describe(rollout.workload());
                RolloutSteps other = earlier.put(name, rollout);
                if (other != null
                        && !(other.workload().equals(rollout.workload())
                                && other.steps().equals(rollout.steps()))) {
                    throw new IllegalArgumentException(
                            "the plan has two different rollouts of " + name
                                    + ", which would alternate without end. Plan the first only while it is needed, as in:"
                                    + " if (!migration.complete()) plan = plan.applyAndWait(stopped); plan.applyAndWait(migration).apply(started)");
                }
                if (rollout.awaited() && !rollout.complete()) {
                    earlier = new HashMap<>(Map.of(name, rollout));
                }
            } else if (node instanceof Node.Wait wait && !wait.ready()) {
                earlier = new HashMap<>();
            } else if (node instanceof Node.Independent) {
                checkRollouts(node.nodes(), earlier);
            }
        }
    }

    private static String describe(KubernetesObject workload) {
        V1ObjectMeta meta = workload.getMetadata();
        return BuiltInKinds.of(workload.getClass()).kind() + " " + meta.getNamespace() + "/" + meta.getName();
    }
}
