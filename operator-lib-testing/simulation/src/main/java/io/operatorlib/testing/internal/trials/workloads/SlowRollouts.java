package io.operatorlib.testing.internal.trials.workloads;

import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Violation;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.trials.external.Outages;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * While {@code Ready} is true for the present spec, no pod has a former template.
 *
 * <p><b>Flow.</b> An edit changes a template while the controllers of workloads lag → they catch up. A pod that is still there in
 * the end, as with the strategy {@code OnDelete}, is not judged.
 */
public final class SlowRollouts {
    private SlowRollouts() {}

    /** One run for each edit that changes the template of a workload, while pods run and a resource is ready. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var trials = new ArrayList<Trial>();
        for (int i = 1; i < survey.phases().size(); i++) {
            Phase before = survey.phases().get(i - 1);
            Phase after = survey.phases().get(i);
            if (!before.pods().isEmpty()
                    && !after.findRolledSince(before).isEmpty()
                    && after.resources().values().stream().anyMatch(resource -> SimCluster.holds(resource, "Ready"))) {
                trials.add(new Trial(
                        "the controllers of workloads lag " + after.describe(),
                        stage -> play(stage, before, after, judge)));
            }
        }
        return trials;
    }

    private static void play(Stage stage, Phase before, Phase after, Judge judge) {
        stage.playUntil(before);
        Phase start = Phase.of(stage);
        SimInternals.refuseProgramWrites(stage.cluster, true);
        stage.scenario.edit(after.lastEdit());
        stage.sim.pass(Stage.STARTUP);
        Phase now = Phase.of(stage);
        var byFormerPod = new LinkedHashMap<String, Violation>();
        for (ObjectKey workload : after.findRolledSince(before)) {
            findReadyOwner(stage, workload)
                    // without a new spec, the operator may not know of the edit yet
                    .filter(owner -> !now.spec(owner).equals(start.spec(owner))
                            || now.findRolledSince(start).contains(workload))
                    .ifPresent(owner -> listPods(stage, now, workload)
                            .forEach(uid -> byFormerPod.put(uid, describe(owner, workload))));
        }
        SimInternals.refuseProgramWrites(stage.cluster, false);
        stage.scenario.converge();
        if (!byFormerPod.isEmpty()) {
            stage.sim.pass(stage.scenario.convergence());
            byFormerPod.keySet().removeIf(uid -> stage.history.find(uid).isPresent());
            stage.requireNo(judge.describeFirst(byFormerPod.values().stream()));
        }
    }

    private static Optional<ObjectKey> findReadyOwner(Stage stage, ObjectKey id) {
        return stage.history
                .get(id)
                .flatMap(workload -> stage.history
                        .controller(workload)
                        .filter(owner ->
                                Outages.claimSuccess(stage, List.of(owner)) && !stage.isOptional(workload, owner)));
    }

    /** The UIDs of the pods that a workload controls, itself or through a ReplicaSet. */
    private static Stream<String> listPods(Stage stage, Phase phase, ObjectKey workload) {
        return phase.pods().stream()
                .map(id -> stage.history.get(id).orElseThrow())
                .filter(pod -> stage.history
                        .controller(pod)
                        .filter(owner -> owner.equals(workload)
                                || stage.history
                                        .get(owner)
                                        .flatMap(stage.history::controller)
                                        .equals(Optional.of(workload)))
                        .isPresent())
                .map(Json::uid);
    }

    private static Violation describe(ObjectKey owner, ObjectKey workload) {
        return new Violation(
                workload,
                owner + " has Ready=True, although all pods of " + workload + " still have the former template",
                "take the condition from Rollout.readyCondition, for the workload as the spec declares it");
    }
}
