package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.objects.JobRecord;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.Revision;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepName;
import java.time.Duration;
import java.util.Optional;

/**
 * The step of a Job that is no rollout.
 *
 * <p><b>Flow.</b> Apply the Job without its TTL → it succeeds → mark its {@link MountedClaims} → store its {@link JobRecord} → apply it with its TTL. From
 * then on the step is done, with or without the Job, for as long as those claims have their marks.
 */
record PlainJob<S, T>(PlanRun<S, T> run, Step step, ObjectRef target) {
    /** How late the success of a Job is recorded if no watch shows it. */
    private static final Duration UNWATCHED = Duration.ofSeconds(15);

    /** Forgets the success of a plain Job that a plan deletes, because a later apply is then meant to run it again. */
    static void forgetDeleted(PlanRun<?, ?> run, Step.Delete step) {
        findForgottenBy(run, step).ifPresent(job -> run.records().forget(run.attempt(), job, run.from()));
    }

    /** The plain Job whose record goes with a deletion. */
    static Optional<ObjectRef> findForgottenBy(PlanRun<?, ?> run, Step.Delete step) {
        return run.objects()
                .targets()
                .target(step.target())
                .filter(job -> job.kind().equals(ChildRecords.JOBS)
                        && !run.from().meta().deleting()
                        && run.records().isTracked(run.attempt(), job, run.from()))
                .filter(job -> run.objects()
                        .live(run.attempt(), job)
                        .filter(live -> Json.at(live, "metadata", "annotations", Revision.ANNOTATION) == null)
                        .isPresent());
    }

    /** A plain Job of the plan that has succeeded and is gone, and for which the reconciler has looked in vain. It may take the Job for unfinished. */
    static Optional<ObjectRef> findMissed(PlanRun<?, ?> run) {
        for (Step step : run.tree().singles()) {
            if (step instanceof Step.Apply apply
                    && run.objects().targets().kindOf(apply).equals(Optional.of(ChildRecords.JOBS))) {
                var target = new ObjectRef(
                        ChildRecords.JOBS,
                        StepTargets.key(
                                apply.object(), ChildRecords.JOBS, run.from().meta()));
                if (run.from().children().stream().anyMatch(kind -> kind.wasSought(target))
                        && hasSucceededAndGone(run, run.objects().desired(apply.object(), run.from()))) {
                    return Optional.of(target);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean hasSucceededAndGone(PlanRun<?, ?> run, DesiredObject job) {
        return Json.at(job.json(), "metadata", "annotations", Revision.ANNOTATION) == null
                && new JobRecord(run.objects(), run.attempt(), job, run.from()).isStored()
                && run.objects().live(run.attempt(), job.target()).isEmpty();
    }

    /** Writes the Job. Only a cleanup can wait for one that it creates: elsewhere the next plan cannot repeat the step. */
    WorkloadProgress write(StepName name) throws Exception {
        if (step instanceof Step.Create && !run.from().meta().deleting()) {
            return send(name).orElse(WorkloadProgress.SUCCEEDED);
        }
        DesiredObject desired = run.objects().desired(StepTargets.object(step).orElseThrow(), run.from());
        var record = new JobRecord(run.objects(), run.attempt(), desired, run.from());
        run.attempt().begin(name);
        run.records().track(run.attempt(), target, run.from());
        var claims = new MountedClaims(run, desired.json(), record.key());
        boolean recorded = record.isStored();
        if (recorded && claims.askForJob()) {
            Optional<JsonObject> former = findLive();
            if (former.isPresent()) {
                return replace(former.get(), "the Job runs again, because a claim asks for it")
                        .orElseThrow();
            }
            record.forget();
            recorded = false;
        }
        if (recorded && findLive().isEmpty()) {
            return claims.confirmSuccess();
        }
        Optional<WorkloadProgress> obstacle = send(name);
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        Optional<JsonObject> live = findLive();
        WorkloadProgress progress = live.map(PlainJob::read).orElse(WorkloadProgress.NOT_BEGUN);
        if (recorded || live.filter(Json::deleting).isPresent()) {
            return recorded && progress.complete() ? claims.confirmSuccess() : progress;
        }
        if (progress.complete()) {
            claims.mark(live.orElseThrow());
            record.store();
            run.log().addEffect(name.text());
            if (!run.from().meta().deleting()) {
                run.write(name, step);
            }
            return claims.confirmSuccess();
        }
        if (record.forgetOtherSpec()) {
            run.log().addEffect(name.text());
        }
        if (progress.state() == WorkloadProgress.State.UNDER_WAY && !isWatched(desired)) {
            run.attempt().repeatAfter(UNWATCHED);
        }
        return progress;
    }

    private boolean isWatched(DesiredObject job) {
        return Owners.include(job.json(), run.from().meta().uid())
                && run.pruner().isWatched(ChildRecords.JOBS, target.key(), job::json);
    }

    /** Applies or creates the Job, unless another one is in its way. */
    private Optional<WorkloadProgress> send(StepName name) throws Exception {
        Optional<JsonObject> other = run.from().meta().deleting() ? findLive() : Optional.empty();
        // its success must not pass for this resource's last backup
        if (other.isPresent() && DesiredObject.isFromOtherCleanup(other.get(), run.from())) {
            return replace(
                    other.get(),
                    "the Job of another resource's cleanup has this name, and is deleted when it has ended");
        }
        if (other.isPresent() && precedesCleanup(other.get())) {
            return replace(
                    other.get(),
                    "the Job from before the deletion is replaced when it has ended, or when you delete it");
        }
        try {
            run.write(name, step);
        } catch (ApiException e) {
            if (!e.immutable()) {
                throw e;
            }
            JsonObject failed = findLive()
                    .filter(job -> isOurs(job) && read(job).state() == WorkloadProgress.State.FAILED)
                    .orElseThrow(() -> e);
            return replace(failed, "the failed Job is replaced");
        }
        return Optional.empty();
    }

    private boolean precedesCleanup(JsonObject job) {
        return isOurs(job) && !DesiredObject.isFromCleanup(job, run.from());
    }

    private boolean isOurs(JsonObject job) {
        KindRef kind = KindRef.of(run.from().seen().kind());
        return Owners.include(job, run.from().meta().uid())
                || (Owners.references(job).isEmpty()
                        && ChildRecord.of(job).stream()
                                .anyMatch(record -> record.isOf(kind)
                                        && record.resource().equals(run.from().key())));
    }

    private Optional<WorkloadProgress> replace(JsonObject job, String message) {
        if (!Json.deleting(job) && read(job).state() != WorkloadProgress.State.UNDER_WAY) {
            run.objects().deleteUnchanged(run.attempt(), target, job, DeletionPropagation.BACKGROUND);
            if (!run.from().meta().deleting()) {
                throw new StaleObservationException(message); // the controller may not be watching Jobs
            }
        }
        return Optional.of(WorkloadProgress.underWay(message));
    }

    private Optional<JsonObject> findLive() {
        return run.objects().live(run.attempt(), target);
    }

    private static WorkloadProgress read(JsonObject job) {
        return WorkloadProgress.of("Job", job);
    }
}
