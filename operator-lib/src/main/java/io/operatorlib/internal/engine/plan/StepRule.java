package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ObjectKind;
import io.operatorlib.UntypedKind;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.queue.Shares;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepName;
import java.util.List;
import java.util.Optional;

/** Decides when one step may start and when it is done, and carries it out. No purpose is inferred from the steps around it. */
record StepRule<S, T>(PlanRun<S, T> run, Step step) {
    /** The later steps of a sequence that a waiting step holds back. */
    enum Hold {
        NONE,
        /** Those that do more than add objects. */
        CHANGES,
        ALL
    }

    /** The end of a step that has not failed, with the reason for people if it is not done. */
    record Result(StepState state, String reason, Hold hold) {
        static final Result DONE = new Result(StepState.DONE, "", Hold.NONE);

        static Result waiting(String reason, Hold hold) {
            return new Result(StepState.WAITING, reason, hold);
        }
    }

    /**
     * Tells whether the step is reached although an earlier step of its sequence waits. It is if it only adds objects, or has nothing to do.
     * Pruning finds that out for itself.
     */
    boolean passesWaitingStep() {
        if (step instanceof Step.Generate generate) {
            return !run.isRotationDue(generate);
        }
        if (step instanceof Step.Remember value) {
            return run.isStored(value);
        }
        if (step instanceof Step.Action action) {
            return action.record()
                    .filter(value -> new ActionRecord(run, value).isDone())
                    .isPresent();
        }
        if (step instanceof Step.PerformOnClaims) {
            return step.parts().stream().noneMatch(Step.Action.class::isInstance);
        }
        if (step instanceof Step.RollOut) {
            return !run.lacksObject()
                    || step.parts().stream()
                            .noneMatch(part -> part instanceof Step.ApplyWorkload apply && apply.replaceable());
        }
        return step instanceof Step.OnBuilt || step instanceof Step.Wait || step instanceof Step.Prune;
    }

    /**
     * Carries out the step.
     *
     * @throws Exception if it fails, or if the engine holds it back
     */
    Result carryOut(StepName name) throws Exception {
        Optional<String> obstacle = run.missingInputRule().flatMap(rule -> rule.findObstacle(step));
        if (obstacle.isPresent()) {
            run.log().noteAwaitedAnswer();
            return new Result(StepState.SKIPPED, obstacle.get(), Hold.ALL);
        }
        Optional<String> spared = run.missingInputRule().flatMap(rule -> rule.findSparedJob(step));
        if (spared.isPresent()) {
            run.log().noteAwaitedAnswer();
            run.log().addStop(new StepLog.Open(name, StepState.SKIPPED, spared.get()));
            // a plan may delete a finished Job before it applies the pods that are to answer
            return new Result(StepState.SKIPPED, spared.get(), Hold.CHANGES);
        }
        if (step instanceof Step.RollOut rollout) {
            return rollOut(rollout);
        }
        if (step instanceof Step.PerformOnClaims work) {
            return performOnClaims(name, work);
        }
        if (step instanceof Step.Wait wait) {
            return wait.ready() ? Result.DONE : Result.waiting("waiting until " + wait.what(), Hold.ALL);
        }
        if (step instanceof Step.Prune prune) {
            return prune(name, prune);
        }
        if (step instanceof Step.Expanded external) {
            return changeExternal(name, external);
        }
        if (step instanceof Step.Perform action) {
            perform(name, action);
            return Result.DONE;
        }
        if (step instanceof Step.Remember value) {
            remember(name, value);
            return Result.DONE;
        }
        return step instanceof Step.Keep ? Result.DONE : write(name);
    }

    /** Tells whether the step runs a Job that has failed. Such a step waits for a change, and is not retried. */
    boolean hasFailedJob() {
        Optional<KubernetesObject> object =
                step instanceof Step.RollOut rollout ? Optional.of(rollout.workload()) : StepTargets.object(step);
        return object.map(this::locate)
                .filter(target -> target.kind().equals(ChildRecords.JOBS))
                .flatMap(job -> run.objects().live(run.attempt(), job))
                .filter(job -> WorkloadProgress.of("Job", job).state() == WorkloadProgress.State.FAILED)
                .isPresent();
    }

    /**
     * Stores what is known to have happened, for a step that is skipped because its plan has stopped. Otherwise a sick database would keep its claims
     * from being marked, just when a user is likely to replace one.
     */
    void storeFacts() throws Exception {
        if (step instanceof Step.Compound compound) {
            writeAll(compound.facts().steps());
        }
    }

    private void writeAll(List<Step> parts) throws Exception {
        for (Step part : parts) {
            if (!(part instanceof Step.Keep)) {
                run.write(run.name(part), part);
            }
        }
    }

    private void remember(StepName name, Step.Remember value) throws Exception {
        if (run.isStored(value)) {
            return;
        }
        checkObservation("the value is not stored");
        if (value.value() == null) {
            new ActionRecord(run, value).forget();
        } else {
            run.write(name, value);
        }
    }

    private Result write(StepName name) throws Exception {
        Optional<KubernetesObject> object = StepTargets.object(step);
        KindRef kind = object.flatMap(run.objects().targets()::kind).orElse(null);
        if (ChildRecords.JOBS.equals(kind)) {
            return poll(new PlainJob<>(run, step, locate(object.orElseThrow())).write(name), Hold.CHANGES);
        }
        if (step instanceof Step.Delete
                && !run.from().gaps().namespaces().isEmpty()
                && run.objects()
                        .targets()
                        .kindOf(step)
                        .filter(Pruner::losesData)
                        .isPresent()) {
            // the plan may take an object of such a namespace for absent
            StepRefusedException.checkObserved(
                    "the object stays", run.from().gaps().namespaces());
        }
        run.write(name, step);
        if (step instanceof Step.Generate) {
            run.records().track(run.attempt(), locate(object.orElseThrow()), run.from());
        } else if (kind != null
                && step instanceof Step.Apply
                && Pruner.losesData(kind)
                && isBeingDeleted(locate(object.orElseThrow()))) {
            // its data is about to go, so nothing may be written into it, and its predecessor must not be pruned
            run.pollIfStopped();
            return Result.waiting("the former " + kind.kind() + " is still being deleted", Hold.ALL);
        }
        return Result.DONE;
    }

    /** Tells whether a child is being deleted. Only the caches are asked, because only a child that is watched gets pruned. */
    private boolean isBeingDeleted(ObjectRef target) {
        return run.objects().caches().holding(target.kind()).stream()
                .flatMap(cache -> cache.get(target.key()).stream())
                .anyMatch(child -> child.deleting()
                        && child.owners().contains(run.from().meta().uid()));
    }

    /** The result for a workload whose changes may cause no reconcile. */
    private Result poll(WorkloadProgress progress, Hold hold) {
        if (progress.complete()) {
            return Result.DONE;
        }
        run.pollIfStopped();
        return Result.waiting(progress.message(), hold);
    }

    /** A workload of a cleanup that the observation lacks, because it is no child any more. */
    private Optional<JsonObject> findOrphan(ObjectRef target) {
        return run.from().meta().deleting()
                ? run.objects()
                        .live(run.attempt(), target)
                        .filter(live -> run.objects().staysOrphan(target, live, run.from()))
                : Optional.empty();
    }

    private Result rollOut(Step.RollOut rollout) throws Exception {
        ObjectRef target = locate(rollout.workload());
        boolean isJob = target.kind().equals(ChildRecords.JOBS);
        if (isJob) {
            run.records().track(run.attempt(), target, run.from());
        }
        writeAll(rollout.parts());
        Hold hold = rollout.awaited() ? Hold.ALL : Hold.CHANGES;
        if (!rollout.complete()) {
            return findOrphan(target)
                    .map(orphan -> poll(WorkloadProgress.of(target.kind().kind(), orphan), hold))
                    .orElse(Result.waiting(rollout.progress(), hold));
        }
        // the reconciler has judged the workload before this apply, which may have undone another client's change
        boolean restarts = !isJob
                && run.attempt().result(target).filter(WorkloadProgress::behind).isPresent();
        return restarts ? Result.waiting(WorkloadProgress.NOT_BEGUN.message(), hold) : Result.DONE;
    }

    private Result changeExternal(StepName name, Step.Expanded external) throws Exception {
        if (external.prunes() && !run.from().meta().deleting() && !PruneRule.mayGo(run, "the object")) {
            return new Result(StepState.SKIPPED, "a generated Secret is not observed yet", Hold.ALL);
        }
        if (external instanceof Step.RefuseExternal refused) {
            run.attempt().warn(refused.reason(), name + ": " + refused.message());
            throw new StepRefusedException(refused.reason(), refused.message());
        }
        if (external instanceof Step.RecordExternal records) {
            run.remember(name, records.changes());
            return Result.DONE;
        }
        var write = (Step.WriteExternal) external;
        // a write whose record says that it is done makes no call
        Optional<String> awaited =
                passesWaitingStep() ? Optional.empty() : write.action().takeTurn();
        if (awaited.isPresent()) {
            run.attempt().repeatAfter(Shares.RECHECK);
            return Result.waiting("waiting until " + awaited.get(), Hold.ALL);
        }
        perform(name, write);
        return Result.DONE;
    }

    private void perform(StepName name, Step.Action action) throws Exception {
        if (action.record().isEmpty()) {
            run.perform(name, action, run.findNewValues());
            return;
        }
        var record = new ActionRecord(run, action.record().get());
        if (!record.isDone()) {
            checkObservation("the action does not run");
            record.begin();
            run.perform(name, action, record.findValues());
            record.complete();
        }
    }

    private Result performOnClaims(StepName name, Step.PerformOnClaims work) throws Exception {
        for (Step part : work.parts()) {
            if (part instanceof Step.Action action) {
                checkObservation("the action does not run");
                run.perform(name, action, action.record().stream().toList());
            } else {
                run.write(run.name(part), part);
            }
        }
        return work.obstacle().map(why -> Result.waiting(why, Hold.ALL)).orElse(Result.DONE);
    }

    private Result prune(StepName name, Step.Prune prune) {
        try {
            ObjectKind<?> kind = prune.kind();
            // if the plan stopped after this step, the success of a Job would outlive the data that the Job has written
            if (kind != null && Pruner.losesData(KindRef.of(kind)) && run.prunes(ChildRecords.JOBS)) {
                var jobs = new Step.Prune(UntypedKind.of(ChildRecords.JOBS.apiVersion(), ChildRecords.JOBS.kind()));
                run.prune(name, jobs);
            }
            run.prune(name, prune);
            return Result.DONE;
        } catch (StepRefusedException e) {
            if (!e.reason().equals(StepRefusedException.WAITING)) {
                throw e;
            }
            return new Result(StepState.SKIPPED, String.valueOf(e.getMessage()), Hold.ALL);
        }
    }

    /** A stored value stays, so it must not come from an observation that lacks objects. */
    private void checkObservation(String result) {
        StepRefusedException.checkObserved(result, run.from().gaps().namespaces());
        run.attempt().checkChildrenSeen();
    }

    private ObjectRef locate(KubernetesObject object) {
        KindRef kind = run.objects().targets().kind(object).orElseThrow();
        return new ObjectRef(kind, StepTargets.key(object, kind, run.from().meta()));
    }
}
