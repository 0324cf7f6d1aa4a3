package io.operatorlib.internal.pods;

import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Plan;
import java.util.Map;
import java.util.Optional;

/**
 * Decides what a Job needs to run once for the data of its claims: a pure function of an observation.
 *
 * <p><b>Flow.</b> Wait for the claims → create the Job with its {@link PendingMark} → the engine moves that to the claims when the Job has
 * succeeded → write the record of {@code oncePer}, for a rollback → set the TTL.
 *
 * <p><b>Limits.</b> A Job that disappears before the claims have their mark counts as interrupted, and runs again.
 */
public final class JobOnClaims {
    /** The key of the mark, and the UIDs of the claims for which a Job runs. */
    public static final String CLAIMS = "operatorlib.io/for-claims";

    private final JobRun run;
    private final MarkedClaims claims;
    private final MarkedClaims.Work work;
    private final boolean done;

    /** The progress so far, and the next steps. */
    public record Decision(WorkloadProgress progress, Plan<Void> plan) {}

    /** @param run the same Job with {@code oncePer(text)} */
    public JobOnClaims(JobRun run, MarkedClaims claims, String text) {
        this.run = run;
        this.claims = claims;
        this.work = new MarkedClaims.Work(text, run.success, run.revision.written());
        this.done = claims.isDone(work);
    }

    /** The steps that only follow from what has happened already. */
    public Plan<Void> planFacts() {
        Decision next = decide();
        // even a finished pod keeps a deleted claim from going, and the plan may be waiting for just that
        boolean hasLostClaims = run.live
                .flatMap(job -> Revision.readAnnotation(job, CLAIMS))
                .filter(uids -> !claims.includeAny(uids))
                .isPresent();
        return next.progress().complete() || hasLostClaims ? next.plan() : claims.preserve(work);
    }

    public Decision decide() {
        Plan<Void> plan = done ? Plan.withoutStatus() : claims.preserve(work);
        if (run.live.isEmpty()) {
            return done ? finish(plan) : start(plan);
        }
        KubernetesObject job = run.live.get();
        return Revision.readAnnotation(job, CLAIMS)
                .map(uids -> follow(plan, job, claims.includeAny(uids)))
                .orElseGet(() -> takeOver(plan, job));
    }

    private Decision start(Plan<Void> plan) {
        return claims.findObstacle(work)
                .map(obstacle -> new Decision(obstacle, plan))
                .orElseGet(() -> new Decision(
                        WorkloadProgress.NOT_BEGUN, claims.begin(plan, work).apply(run.build(annotations()))));
    }

    private Decision follow(Plan<Void> plan, KubernetesObject job, boolean hasTheseClaims) {
        if (done && claims.areGone()) {
            return new Decision(WorkloadProgress.SUCCEEDED, plan.delete(job, DeletionPropagation.FOREGROUND));
        }
        boolean succeeded = JobRun.read(job).complete();
        // a success that was recorded, and that the mark no longer shows, has been overruled
        boolean isWanted = done ? succeeded : hasTheseClaims && !claims.wasDoneHere(work) && !run.isCorrected(job);
        if (!isWanted || !run.hasInput(job)) {
            return new Decision(WorkloadProgress.NOT_BEGUN, plan.delete(job, DeletionPropagation.FOREGROUND));
        }
        return succeeded ? finish(plan) : new Decision(run.describe(job), plan);
    }

    /** Continues a Job that was created before the plan named its claims. */
    private Decision takeOver(Plan<Void> plan, KubernetesObject job) {
        if (!run.hasInput(job) || Revision.of(job).isEmpty()) {
            return new Decision(run.hasInput(job) ? WorkloadProgress.NOT_BEGUN : run.progress(), run.addTo(plan));
        }
        Optional<WorkloadProgress> missing = claims.findMissing().filter(_ -> !done);
        if (missing.isPresent()) {
            return new Decision(missing.get(), plan);
        }
        Plan<Void> bound = plan.patch(job, Map.of("metadata", Map.of("annotations", annotations())));
        return done ? finish(bound) : new Decision(WorkloadProgress.NOT_BEGUN, bound);
    }

    private Map<String, String> annotations() {
        return done
                ? Map.of(CLAIMS, claims.uids())
                : Map.of(
                        CLAIMS,
                        claims.uids(),
                        PendingMark.ANNOTATION,
                        claims.toPending(work.text()).toJson());
    }

    private Decision finish(Plan<Void> plan) {
        Plan<Void> recorded = claims.finish(plan, work);
        return new Decision(
                WorkloadProgress.SUCCEEDED,
                run.live.map(job -> run.expire(recorded, job)).orElse(recorded));
    }
}
