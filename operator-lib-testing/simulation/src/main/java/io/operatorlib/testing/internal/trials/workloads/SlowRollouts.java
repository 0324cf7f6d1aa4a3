package io.operatorlib.testing.internal.trials.workloads;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import io.operatorlib.testing.internal.trials.external.Outages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * While {@code Ready} is true for the present spec, no pod has a former template.
 *
 * <p><b>Flow.</b> An edit changes a template while the controllers of workloads lag → they catch up. A pod that is still there in
 * the end, as with the strategy {@code OnDelete}, is not judged.
 */
public final class SlowRollouts {
    private SlowRollouts() {}

    /** One run for each edit that changes the template of a workload, and for each referenced object that a pod mounts, while pods run and a resource is ready. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var trials = new ArrayList<Trial>();
        for (int i = 1; i < survey.phases().size(); i++) {
            Phase before = survey.phases().get(i - 1);
            Phase after = survey.phases().get(i);
            if (!before.pods().isEmpty() && !after.findRolledSince(before).isEmpty() && isReady(after)) {
                trials.add(new Trial(
                        "the controllers of workloads lag " + after.describe(),
                        stage -> playEdit(stage, before, after, judge)));
            }
        }
        Phase start = survey.phases().get(0);
        for (Dependencies.Reference one : survey.dependencies().references()) {
            if (!start.pods().isEmpty() && isReady(start)) {
                MountedFiles.findMountedKey(start, one)
                        .ifPresent(key -> trials.add(new Trial(
                                "the controllers of workloads lag while the key " + key + " of " + one.id()
                                        + " is edited",
                                stage -> playRenewal(stage, start, one, key, judge))));
            }
        }
        return trials;
    }

    private static boolean isReady(Phase phase) {
        return phase.resources().values().stream().anyMatch(resource -> SimCluster.holds(resource, "Ready"));
    }

    private static void playRenewal(
            Stage stage, Phase start, Dependencies.Reference reference, String key, Judge judge) {
        stage.playUntil(start);
        stage.leaveScenario();
        Phase before = Phase.of(stage);
        Phase now = lagDuring(stage, () -> stage.api.patch(reference.id(), "", reference.toEdit(key)));
        var byFormerPod = new LinkedHashMap<String, Violation>();
        now.findRolledSince(before)
                .forEach(workload -> byFormerPod.putAll(findFormerPods(stage, now, workload, _ -> true)));
        judgeFormerPods(stage, byFormerPod, judge);
    }

    private static void playEdit(Stage stage, Phase before, Phase after, Judge judge) {
        stage.playUntil(before);
        Phase start = Phase.of(stage);
        Phase now = lagDuring(stage, () -> stage.scenario.edit(after.lastEdit()));
        var byFormerPod = new LinkedHashMap<String, Violation>();
        for (ObjectKey workload : after.findRolledSince(before)) {
            // without a new spec, the operator may not know of the edit yet
            byFormerPod.putAll(findFormerPods(
                    stage,
                    now,
                    workload,
                    owner -> !now.spec(owner).equals(start.spec(owner))
                            || now.findRolledSince(start).contains(workload)));
        }
        stage.scenario.converge();
        judgeFormerPods(stage, byFormerPod, judge);
    }

    /** Makes an edit, and returns the state before the controllers catch up. */
    private static Phase lagDuring(Stage stage, Runnable edit) {
        SimInternals.refuseProgramWrites(stage.cluster, true);
        edit.run();
        stage.sim.pass(Stage.STARTUP);
        SimInternals.refuseProgramWrites(stage.cluster, false);
        return Phase.of(stage);
    }

    /** A violation for each pod of a workload whose owner is ready, by the pod's UID. */
    private static Map<String, Violation> findFormerPods(
            Stage stage, Phase now, ObjectKey workload, Predicate<ObjectKey> knowsOfEdit) {
        var byFormerPod = new LinkedHashMap<String, Violation>();
        findReadyOwner(stage, workload)
                .filter(knowsOfEdit)
                .ifPresent(owner ->
                        listPods(stage, now, workload).forEach(uid -> byFormerPod.put(uid, describe(owner, workload))));
        return byFormerPod;
    }

    private static void judgeFormerPods(Stage stage, Map<String, Violation> byFormerPod, Judge judge) {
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
