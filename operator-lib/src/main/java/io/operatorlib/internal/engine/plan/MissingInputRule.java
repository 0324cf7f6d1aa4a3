package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.MissingInput;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.steps.Step;
import java.util.List;
import java.util.Optional;

/**
 * Protects existing objects from a plan that was made with a {@link MissingInput}. {@link PruneRule} does the same for pruning.
 *
 * <ol>
 *   <li>While the answer is about to arrive, no object is changed or deleted. Otherwise each restart, edit and action would rewrite the children twice.
 *   <li>After a failure, other changes go on, because the user's next edit may be what cures the failure. But no object with data is deleted, and
 *       no workload loses a claim of the resource.
 * </ol>
 */
record MissingInputRule(PlanRun<?, ?> run, MissingInput input) {
    private static final KindRef CLAIMS = BuiltInKinds.of(V1PersistentVolumeClaim.class);

    /**
     * Returns why a step is left out, if it is.
     *
     * @throws StepRefusedException if it would take a claim from a workload
     */
    Optional<String> findObstacle(Step step) {
        if (step instanceof Step.Delete && (input.holdsChanges() || holdsData(step))) {
            return Optional.of("the object stays" + input.until());
        }
        boolean waits = step instanceof Step.Patch && input.holdsChanges();
        for (Step part : step instanceof Step.RollOut ? step.parts() : List.of(step)) {
            waits |= StepTargets.applied(part).filter(this::mustWait).isPresent();
        }
        return waits ? Optional.of("the object stays as it is" + input.until()) : Optional.empty();
    }

    /** Tells whether applies may be sent at once. They may if the caches show that all of them create their objects. */
    boolean admits(Step.Together group) {
        return run.objects()
                .targets()
                .namedBy(group.parts(), run.from().meta())
                .allMatch(target -> run.objects()
                        .caches()
                        .find(target.kind())
                        .filter(cache -> cache.covers(target.key())
                                && cache.get(target.key()).isEmpty())
                        .isPresent());
    }

    private boolean holdsData(Step step) {
        return run.objects().targets().kindOf(step).filter(Pruner::losesData).isPresent();
    }

    private boolean mustWait(KubernetesObject object) {
        if (!input.holdsChanges() && !isWorkload(object)) {
            return false;
        }
        DesiredObject desired = run.objects().desired(object, run.from());
        if (run.attempt().hasWritten(desired.target())) {
            return false; // it was created with its group
        }
        Optional<JsonObject> live = run.objects().live(run.attempt(), desired.target());
        if (live.isEmpty()) {
            return false;
        }
        if (input.holdsChanges()) {
            return !run.objects().isApplied(desired, live.get(), run.from().meta());
        }
        checkClaims(desired, live.get());
        return false;
    }

    private boolean isWorkload(KubernetesObject object) {
        return run.objects()
                .targets()
                .kind(object)
                .filter(kind -> kind.group().equals("apps"))
                .isPresent();
    }

    /** Without its claim, the application would start empty, and would write into its containers. */
    private void checkClaims(DesiredObject desired, JsonObject live) {
        ObjectRef workload = desired.target();
        List<String> kept = listClaims(desired.json());
        for (String claim : listClaims(live)) {
            if (!kept.contains(claim)
                    && mayHoldOwnData(new ResourceKey(workload.key().namespace(), claim))) {
                throw new StepRefusedException(
                        StepRefusedException.WAITING,
                        "the pods keep the claim " + claim + input.until()
                                + ". If they are to run without it now, delete the "
                                + workload.kind().kind());
            }
        }
    }

    /** A claim that is still pending has no data, and may be the very reason why the pods do not answer. */
    private boolean mayHoldOwnData(ResourceKey claim) {
        return run.objects().caches().holding(CLAIMS).stream()
                .flatMap(cache -> cache.get(claim).stream())
                .anyMatch(stored -> stored.owners().contains(run.from().meta().uid())
                        && !(stored.hasContent()
                                && Json.text(stored.json(), "status", "phase").equals("Pending")));
    }

    private static List<String> listClaims(JsonObject workload) {
        return Json.objects(workload, "spec", "template", "spec", "volumes").stream()
                .map(volume -> Json.text(volume, "persistentVolumeClaim", "claimName"))
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
