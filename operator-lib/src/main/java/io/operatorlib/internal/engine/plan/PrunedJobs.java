package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.fields.SpecComparison;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.JobOnClaims;
import io.operatorlib.internal.pods.JobRun;
import io.operatorlib.internal.pods.Revision;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.steps.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Stops a Job that a reconciler leaves out because it has succeeded, and plans again because pruning has then removed it and its record.
 *
 * <p><b>Flow.</b> A plan prunes a successful Job, or its record → the very next plan, for the same generation of the resource, creates the Job with the
 * same input → that is refused, for as long as the plans have this Job.
 *
 * <p><b>Limits.</b> Nothing is stored, because pruning must leave no record. So the Job runs once more after each start of the operator.
 */
final class PrunedJobs {
    /** A resource is reconciled by one thread at a time, so its own map needs no lock. */
    private final Map<ResourceKey, Map<ObjectRef, Pruned>> resources = new ConcurrentHashMap<>();

    private static final class Pruned {
        private final String uid;
        private final long generation;
        private final Predicate<JsonObject> hasSameInput;
        private boolean refused;

        Pruned(PlanRun<?, ?> run, Predicate<JsonObject> hasSameInput) {
            this.uid = run.from().meta().uid();
            this.generation = run.from().meta().generation();
            this.hasSameInput = hasSameInput;
        }
    }

    /** Called before pruning forgets the record of a Job. */
    void noteRecord(PlanRun<?, ?> run, ObjectRef target) {
        run.objects()
                .remembered(run.attempt(), run.objects().keyOf(JobRun.SUCCESS, target.key(), run.from()), run.from())
                .ifPresent(hash -> note(run, target, next -> hasInput(next, hash)));
    }

    /** Called before pruning deletes a Job. A failed one may be pruned so that it runs again. */
    void noteJob(PlanRun<?, ?> run, ObjectRef target, JsonObject job) {
        if (WorkloadProgress.of("Job", job).complete()) {
            String hash = readAnnotation(job, Revision.ANNOTATION);
            note(run, target, next -> hash.isEmpty() ? SpecComparison.matches(next, job) : hasInput(next, hash));
        }
    }

    private void note(PlanRun<?, ?> run, ObjectRef target, Predicate<JsonObject> hasSameInput) {
        resources.computeIfAbsent(run.from().key(), _ -> new HashMap<>()).put(target, new Pruned(run, hasSameInput));
    }

    private static boolean hasInput(JsonObject job, String hash) {
        return hash.equals(readAnnotation(job, Revision.ANNOTATION))
                || Revision.ofJob(job).is(hash);
    }

    private static String readAnnotation(JsonObject job, String name) {
        return Json.text(job, "metadata", "annotations", name);
    }

    /** Called before each plan. It forgets the Jobs that stay away, and those that a user's edit has brought back. */
    void beginPlan(PlanRun<?, ?> run) {
        Map<ObjectRef, Pruned> jobs = resources.get(run.from().key());
        if (jobs == null) {
            return;
        }
        var resource = run.from().meta();
        Set<ObjectRef> wanted =
                run.objects().targets().wantedBy(run.tree().singles(), resource).collect(Collectors.toSet());
        jobs.keySet().retainAll(wanted);
        jobs.values()
                .removeIf(job -> resource.deleting()
                        || !job.uid.equals(resource.uid())
                        || (!job.refused && job.generation != resource.generation()));
        if (jobs.isEmpty()) {
            forget(resource.key());
        }
    }

    /** Throws {@link StepRefusedException} if the step would start a Job again that has just been pruned. */
    void check(PlanRun<?, ?> run, Step.Apply step) {
        Map<ObjectRef, Pruned> jobs = resources.get(run.from().key());
        if (jobs == null || !run.objects().targets().kindOf(step).equals(Optional.of(ChildRecords.JOBS))) {
            return;
        }
        DesiredObject next = run.objects().desired(step.object(), run.from());
        Pruned before = jobs.get(next.target());
        if (before == null || run.objects().live(run.attempt(), next.target()).isPresent()) {
            return;
        }
        // the mark on a claim outlasts pruning, so a Job that has one is due
        if (!readAnnotation(next.json(), JobOnClaims.CLAIMS).isEmpty() || !before.hasSameInput.test(next.json())) {
            jobs.remove(next.target());
            return;
        }
        before.refused = true;
        throw new StepRefusedException(
                StepRefusedException.UNSTABLE,
                "the Job has succeeded, one plan has left it out and pruned it, and the next plan has it again, so it would run"
                        + " without end. Keep a finished Job in every plan. To repeat it on purpose, pass a new text to"
                        + " Rollout.oncePer");
    }

    void forget(ResourceKey resource) {
        resources.remove(resource);
    }
}
