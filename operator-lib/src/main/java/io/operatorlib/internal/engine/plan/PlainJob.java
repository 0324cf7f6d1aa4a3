package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepName;
import java.util.Optional;

/** The step of a Job that is no rollout, and so has no record. */
record PlainJob<S, T>(PlanRun<S, T> run, Step step, ObjectRef target) {
    /** Writes the Job. Only a cleanup can wait for one that it creates: elsewhere the next plan cannot repeat the step. */
    WorkloadProgress write(StepName name) throws Exception {
        boolean deleting = run.from().meta().deleting();
        Optional<JsonObject> other = deleting ? findLive() : Optional.empty();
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
        if (step instanceof Step.Create && !deleting) {
            return WorkloadProgress.SUCCEEDED;
        }
        return findLive().map(PlainJob::read).orElse(WorkloadProgress.NOT_BEGUN);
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

    private WorkloadProgress replace(JsonObject job, String message) {
        if (!Json.deleting(job) && read(job).state() != WorkloadProgress.State.UNDER_WAY) {
            run.objects().deleteUnchanged(run.attempt(), target, job, DeletionPropagation.BACKGROUND);
            if (!run.from().meta().deleting()) {
                throw new StaleObservationException(message); // the controller may not be watching Jobs
            }
        }
        return WorkloadProgress.underWay(message);
    }

    private Optional<JsonObject> findLive() {
        return run.objects().live(run.attempt(), target);
    }

    private static WorkloadProgress read(JsonObject job) {
        return WorkloadProgress.of("Job", job);
    }
}
