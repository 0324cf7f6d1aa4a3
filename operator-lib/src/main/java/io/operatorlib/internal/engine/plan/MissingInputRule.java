package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.access.AccessCheck;
import io.operatorlib.internal.access.RequiredPermission;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.attempt.MissingInput;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.JobRecord;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.steps.Step;
import java.util.List;
import java.util.Optional;

/**
 * Holds back the steps of a plan that was made with a {@link MissingInput}. {@link PruneRule} does the same for pruning.
 *
 * <ol>
 *   <li>While the answer is about to arrive, nothing is written, and no action runs. Otherwise each restart, edit and action would change everything twice.
 *   <li>After a failure, most writes go on, because the user's next edit may be what cures the failure. But work that runs once does not run again. A cleanup
 *       starts no Job or action and deletes nothing, because it may have left out the last backup.
 *   <li>No object with data is deleted, and no workload loses a claim of the resource.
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
        if ((input.holdsAllWrites() && writes(step)) || risksData(step)) {
            return Optional.of("the step waits" + input.until());
        }
        if (step instanceof Step.Delete
                && run.objects()
                        .targets()
                        .kindOf(step)
                        .filter(Pruner::losesData)
                        .isPresent()) {
            return Optional.of("the object stays" + input.until());
        }
        for (KubernetesObject object : listApplied(step)) {
            if (isWorkload(object)) {
                DesiredObject desired = run.objects().desired(object, run.from());
                findLive(desired.target()).ifPresent(live -> checkClaims(desired, live));
            }
        }
        return Optional.empty();
    }

    /** Returns why the deletion of a Job is left out, if it is. That deletion would forget the Job's success, so the answer would start the Job again. */
    Optional<String> findSparedJob(Step step) {
        if (!(step instanceof Step.Delete delete)) {
            return Optional.empty();
        }
        return PlainJob.findForgottenBy(run, delete)
                .filter(job -> isRemembered(run.objects().keyOf(JobRun.SUCCESS, job.key(), run.from())))
                .map(_ -> "the Job stays" + input.until());
    }

    /** Tells whether applies may be sent at once, because none of them can have an obstacle. */
    boolean admits(Step.Together group) {
        return !input.holdsAllWrites() && group.applies().stream().noneMatch(apply -> isWorkload(apply.object()));
    }

    private boolean writes(Step step) {
        if (step instanceof Step.Remember value) {
            return !run.isStored(value);
        }
        if (findJob(step).isPresent() || isRecordedAction(step)) {
            return !isDone(step);
        }
        if (step instanceof Step.Generate generate) {
            return !run.runner().secrets().isUpToDate(run.attempt(), generate.secret(), run.from());
        }
        return step instanceof Step.OnObserved
                || step instanceof Step.Create
                || step instanceof Step.Action
                || listApplied(step).stream().anyMatch(this::differs);
    }

    private boolean differs(KubernetesObject object) {
        DesiredObject desired = run.objects().desired(object, run.from());
        return findLive(desired.target())
                .filter(live ->
                        run.objects().isApplied(desired, live, run.from().meta()))
                .isEmpty();
    }

    private boolean risksData(Step step) {
        if (step instanceof Step.Generate generate) {
            // a plan reads a listing for its status, and the outage of that system must not hold up its children
            return !input.onlyListings() && run.isRotationDue(generate);
        }
        boolean isRepeatable = step instanceof Step.Delete
                || (step instanceof Step.Action action && action.record().isEmpty());
        if (isRepeatable) {
            return run.from().meta().deleting();
        }
        return (findJob(step).isPresent() || isRecordedAction(step))
                && !isDone(step)
                && (run.from().meta().deleting() || hasRunBefore(step));
    }

    private static boolean isRecordedAction(Step step) {
        return step instanceof Step.PerformOnClaims
                || (step instanceof Step.Perform action && action.record().isPresent());
    }

    /** For a Job or a recorded action. */
    private boolean isDone(Step step) {
        if (step instanceof Step.RollOut rollout) {
            return rollout.complete();
        }
        if (step instanceof Step.OnBuilt job) {
            var desired = run.objects().desired(job.object(), run.from());
            return step instanceof Step.Keep
                    || new JobRecord(run.objects(), run.attempt(), desired, run.from()).isStored();
        }
        return new StepRule<>(run, step).passesWaitingStep();
    }

    /** For a Job or a recorded action. */
    private boolean hasRunBefore(Step step) {
        if (step instanceof Step.PerformOnClaims work) {
            return isRemembered(work.key());
        }
        if (step instanceof Step.Perform action) {
            return isRemembered(action.record().orElseThrow().key());
        }
        ObjectRef job = findJob(step).orElseThrow();
        return isRemembered(run.objects().keyOf(JobRun.SUCCESS, job.key(), run.from()))
                || findLive(job)
                        .filter(live -> WorkloadProgress.of("Job", live).complete())
                        .isPresent();
    }

    private boolean isRemembered(String key) {
        return run.objects().remembered(run.attempt(), key, run.from()).isPresent();
    }

    private Optional<ObjectRef> findJob(Step step) {
        return (step instanceof Step.RollOut rollout ? Optional.of(rollout.workload()) : StepTargets.object(step))
                .filter(object -> run.objects().targets().kind(object).equals(Optional.of(ChildRecords.JOBS)))
                .map(job -> new ObjectRef(
                        ChildRecords.JOBS,
                        StepTargets.key(job, ChildRecords.JOBS, run.from().meta())));
    }

    private static List<KubernetesObject> listApplied(Step step) {
        return (step instanceof Step.RollOut ? step.parts() : List.of(step))
                .stream().flatMap(part -> StepTargets.applied(part).stream()).toList();
    }

    private Optional<JsonObject> findLive(ObjectRef target) {
        return run.objects().live(run.attempt(), target);
    }

    private boolean isWorkload(KubernetesObject object) {
        return run.objects()
                .targets()
                .kind(object)
                .filter(kind -> kind.group().equals("apps") || kind.kind().equals("CronJob"))
                .isPresent();
    }

    /** Without its claim, the application would start empty, and would write into its containers. */
    private void checkClaims(DesiredObject desired, JsonObject live) {
        ObjectRef workload = desired.target();
        if (Json.number(Long.MAX_VALUE, desired.json(), "spec", "replicas") < WorkloadProgress.replicas(live)
                && Json.text(desired.json(), "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled")
                        .equals("Delete")) {
            throw new StepRefusedException(
                    StepRefusedException.WAITING,
                    "fewer replicas would delete claims, so the number stays" + input.until()
                            + ". To lower it now, use kubectl scale");
        }
        List<String> kept = listClaims(desired.json());
        for (String claim : listClaims(live)) {
            if (!kept.contains(claim) && mayHoldOwnData(locateClaim(workload, claim))) {
                throw refuseWithout(claim, workload);
            }
        }
    }

    private static ObjectRef locateClaim(ObjectRef workload, String name) {
        return new ObjectRef(CLAIMS, new ResourceKey(workload.key().namespace(), name));
    }

    private StepRefusedException refuseWithout(String claim, ObjectRef workload) {
        String kind = workload.kind().kind();
        // with the policy whenDeleted: Delete, any other deletion of a StatefulSet would delete its claims
        return new StepRefusedException(
                StepRefusedException.WAITING,
                "the pods keep the claim " + claim + input.until() + ". If they are to run without it now, delete the "
                        + kind + (kind.equals("StatefulSet") ? " with --cascade=orphan" : ""));
    }

    /** Tells whether a claim has a volume, and the resource owns it or has applied it without an owner, so that it outlives the resource. */
    private boolean mayHoldOwnData(ObjectRef claim) {
        Optional<StoredObject> owned = run.objects().caches().holding(CLAIMS).stream()
                .flatMap(cache -> cache.get(claim.key()).stream())
                .filter(stored -> stored.owners().contains(run.from().meta().uid()))
                .findFirst();
        if (owned.isPresent()) {
            return !owned.get().hasContent() || hasVolume(owned.get().json());
        }
        KindRef kind = KindRef.of(run.from().seen().kind());
        return mayRead(claim)
                && findLive(claim).filter(MissingInputRule::hasVolume).stream()
                        .flatMap(json -> ChildRecord.of(json).stream())
                        .anyMatch(record -> record.isOf(kind)
                                && record.resource().equals(run.from().key()));
    }

    /** A claim that is still pending has no data, and may be the very reason why the pods do not answer. */
    private static boolean hasVolume(JsonObject claim) {
        return !Json.text(claim, "status", "phase").equals("Pending");
    }

    /** Asks first, because a refused request fails users' tests of their roles. */
    private boolean mayRead(ObjectRef claim) {
        String namespace = claim.key().namespace();
        var permission = new RequiredPermission(
                "", CLAIMS.plural(), claim.key().name(), "get", namespace, RequiredPermission.Need.IF_PLANNED);
        return AccessCheck.isGranted(run.objects().writer().client(), permission, namespace);
    }

    private static List<String> listClaims(JsonObject workload) {
        JsonObject spec = Json.object(workload, "spec");
        JsonObject owner = spec.has("jobTemplate") ? Json.object(spec, "jobTemplate", "spec") : spec;
        return Json.objects(owner, "template", "spec", "volumes").stream()
                .map(volume -> Json.text(volume, "persistentVolumeClaim", "claimName"))
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
