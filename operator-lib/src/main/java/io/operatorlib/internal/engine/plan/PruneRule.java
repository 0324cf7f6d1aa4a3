package io.operatorlib.internal.engine.plan;

import com.google.common.base.Suppliers;
import com.google.gson.JsonObject;
import io.operatorlib.ObjectKind;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.formats.earlier.RecordedJobs;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepName;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides when the {@link Pruner} may delete the children that it has found for one step. The step waits until all earlier steps are done, and until the polls that the reconciler has read have answered. The record of a child goes with the child.
 *
 * <p><b>Guarantees.</b> Records are forgotten first, and Jobs are deleted next. So no crash leaves the success of a Job behind after the
 * database that it has filled is gone. One of the {@link RecordedJobs} stays until it has succeeded, and so does what its pods need.
 */
final class PruneRule {
    private final PlanRun<?, ?> run;
    private final StepName name;
    private final Step.Prune step;
    private final Supplier<List<JsonObject>> recordedJobs;
    private Optional<JsonObject> awaitedJob = Optional.empty();

    PruneRule(PlanRun<?, ?> run, StepName name, Step.Prune step) {
        this.run = run;
        this.name = name;
        this.step = step;
        this.recordedJobs =
                Suppliers.memoize(() -> run
                        .pruner()
                        .findUnplanned(
                                run.attempt(),
                                ChildRecords.JOBS,
                                run.tree().singles(),
                                run.from().meta())
                        .stream()
                        .filter(PruneRule::isRecordedAndUnfinished)
                        .toList());
    }

    /** Tells whether {@link #admit} would not have to wait for another step. */
    boolean mayBegin() {
        return run.from().gaps().all().isEmpty()
                && run.log().firstOpen().isEmpty()
                && run.describeMissingInput().isEmpty()
                && PlainJob.findMissed(run).isEmpty();
    }

    /** Throws {@link StepRefusedException} if a child has to wait for another step. */
    void check(ObjectRef child) {
        check(run, child.toString());
    }

    private static void check(PlanRun<?, ?> run, String child) {
        StepRefusedException.checkObserved(child + " stays", run.from().gaps().all());
        run.log().firstOpen().ifPresent(open -> {
            throw new StepRefusedException(
                    StepRefusedException.WAITING,
                    child + " stays until this step is done: " + open.state().describe(open.step(), open.reason()));
        });
        run.describeMissingInput().ifPresent(until -> {
            run.log().noteAwaitedAnswer();
            throw new StepRefusedException(StepRefusedException.WAITING, child + " stays" + until);
        });
        PlainJob.findMissed(run).ifPresent(job -> {
            throw new StepRefusedException(
                    StepRefusedException.UNSTABLE,
                    child + " stays, because the reconciler has looked in seen.owned for " + job
                            + ", which has succeeded and is gone. Apply the Job as Rollout.of(seen, job), and ask that"
                            + " rollout's complete(), which stays true");
        });
    }

    /**
     * Called before the first deletion. A Job may be gone already, and a generated Secret is never pruned, so the records are not found through the
     * children.
     */
    void begin() {
        ObjectKind<?> only = step.kind();
        for (ObjectRef child :
                run.records().findUnplanned(run.attempt(), run.tree().singles(), run.from())) {
            if ((only == null || KindRef.of(only).equals(child.kind()))
                    && (child.kind().equals(ChildRecords.JOBS)
                            || run.objects().live(run.attempt(), child).isEmpty())
                    && mayGo(child)) {
                forget(child);
            }
        }
    }

    /** Called right before a child is deleted. It returns false if only this child stays, and throws as {@link #check} does. */
    boolean admit(ObjectRef child, JsonObject live) {
        if (!mayGo(child) || isSpared(child, live)) {
            return false;
        }
        if (child.kind().equals(ChildRecords.JOBS)) {
            forget(child);
            run.prunedJobs().noteJob(run, child, live);
        } else if (child.kind().equals(ChildRecords.NAMESPACES)) {
            run.records().findUnplanned(run.attempt(), run.tree().singles(), run.from()).stream()
                    .filter(inside ->
                            inside.key().namespace().equals(child.key().name()))
                    .forEach(this::forget);
        }
        return true;
    }

    /** Called after the last deletion. A Job that stays is reported, but holds back no later step. */
    void end() {
        awaitedJob.ifPresent(job -> {
            String why = RecordedJobs.explain(job, readState(job) == WorkloadProgress.State.FAILED);
            run.attempt().warn(StepRefusedException.WAITING, name + ": " + why);
            run.fail(name, new StepRefusedException(StepRefusedException.WAITING, why));
        });
    }

    private boolean isSpared(ObjectRef child, JsonObject live) {
        Optional<JsonObject> job = child.kind().equals(ChildRecords.JOBS)
                ? Optional.of(live).filter(PruneRule::isRecordedAndUnfinished)
                : recordedJobs.get().stream()
                        .filter(each -> RecordedJobs.mayNeed(each, child.key().name()))
                        .findFirst();
        awaitedJob = awaitedJob.or(() -> job);
        return job.isPresent();
    }

    private static boolean isRecordedAndUnfinished(JsonObject job) {
        return RecordedJobs.isRecorded(job) && readState(job) != WorkloadProgress.State.COMPLETE;
    }

    private static WorkloadProgress.State readState(JsonObject job) {
        return WorkloadProgress.of("Job", job).state();
    }

    private boolean mayGo(ObjectRef child) {
        return mayGo(run, child.toString());
    }

    /** Returns false if the next plan has to decide, and throws if the step has to wait. */
    static boolean mayGo(PlanRun<?, ?> run, String child) {
        check(run, child);
        run.attempt().checkChildrenSeen();
        if (run.attempt().hasGenerated()) {
            run.attempt().postponePruning(); // the reconciler may plan the child once it sees the new Secret
            return false;
        }
        return true;
    }

    private void forget(ObjectRef child) {
        if (child.kind().equals(ChildRecords.JOBS)) {
            run.prunedJobs().noteRecord(run, child);
        }
        if (run.records().forget(run.attempt(), child, run.from())) {
            run.log().addEffect("Forget " + child);
        }
    }
}
