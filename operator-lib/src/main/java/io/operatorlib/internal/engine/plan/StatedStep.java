package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.operatorlib.ObjectKind;
import io.operatorlib.Step;
import io.operatorlib.UntypedKind;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.markers.Facts;
import io.operatorlib.internal.engine.markers.PruningAction;
import io.operatorlib.internal.engine.markers.RecordChanges;
import io.operatorlib.internal.engine.markers.RefusedWrite;
import io.operatorlib.internal.engine.markers.RolloutSteps;
import io.operatorlib.internal.engine.markers.ServerCall;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.pods.WorkloadProgress;
import io.operatorlib.internal.queue.Shares;
import java.util.Optional;

/** The rule for one step as its author has stated it. No purpose is inferred from the steps around it. */
record StatedStep<S, T>(PlanRun<S, T> run, Node node) implements StepRule {

    /** A step passes if it only adds objects, or has nothing to do. Pruning finds that out for itself. */
    @Override
    public boolean passesWaitingStep() {
        if (node instanceof Node.Write write) {
            return write.adds()
                    && !(write.step() instanceof Step.Generate generate
                            && run.runner().secrets().isRotationDue(run.attempt(), generate.secret(), run.from()));
        }
        if (node instanceof Node.Value value) {
            return run.isStored(value.step());
        }
        if (node instanceof Node.Action action) {
            return action.record()
                    .filter(value -> new ActionRecord(run, value).isDone())
                    .isPresent();
        }
        if (node instanceof Node.OnClaims) {
            return node.nodes().stream().noneMatch(Node.Action.class::isInstance);
        }
        boolean replaces =
                node instanceof Node.Replacement || node.nodes().stream().anyMatch(Node.Replacement.class::isInstance);
        return !(replaces && run.lacksObject());
    }

    @Override
    public Result carryOut(String name) throws Exception {
        if (node instanceof Node.Write || node instanceof Node.Replacement) {
            return write(name, ((Node.Leaf) node).step());
        }
        if (node instanceof Node.Workload workload) {
            return rollOut(workload);
        }
        if (node instanceof Node.OnClaims work) {
            return performOnClaims(name, work);
        }
        if (node instanceof Node.Wait wait) {
            return wait.ready() ? Result.DONE : Result.waiting("waiting until " + wait.what(), Hold.ALL);
        }
        if (node instanceof Node.Prune prune) {
            return prune(name, prune.step());
        }
        if (node instanceof Node.Action action) {
            if (action.action() instanceof PruningAction deletion
                    && deletion.prunes()
                    && !run.from().meta().deleting()
                    && !StatedPruning.mayGo(run, "the object")) {
                return new Result(StepState.SKIPPED, "a generated Secret is not observed yet", Hold.ALL);
            }
            // an action whose record says that it is done makes no call
            Optional<String> awaited = action.action() instanceof ServerCall call && !passesWaitingStep()
                    ? call.takeTurn()
                    : Optional.empty();
            if (awaited.isPresent()) {
                run.attempt().repeatAfter(Shares.RECHECK);
                return Result.waiting("waiting until " + awaited.get(), Hold.ALL);
            }
            perform(name, action);
        } else if (node instanceof Node.Value value && !run.isStored(value.step())) {
            checkObservation("the value is not stored");
            if (value.step().value() == null) {
                new ActionRecord(run, value.step()).forget();
            } else {
                run.write(name, value.step(), run.from());
            }
        }
        return Result.DONE;
    }

    /** Otherwise a sick database would keep its claims from being marked, just when a user is likely to replace one. */
    @Override
    public void storeFacts() throws Exception {
        Facts facts = node instanceof Node.Workload workload
                ? workload.rollout().facts()
                : node instanceof Node.OnClaims work ? work.statement().facts() : Facts.NONE;
        for (Step step : facts.steps()) {
            if (!(step instanceof Step.Keep)) {
                run.write(run.objects().targets().describe(step), step, run.from());
            }
        }
    }

    private Result write(String name, Step step) throws Exception {
        Optional<KubernetesObject> object = StepTargets.object(step);
        KindRef kind = object.flatMap(run.objects().targets()::kind).orElse(null);
        if (ChildRecords.JOBS.equals(kind)) {
            return poll(new PlainJob<>(run, step, locate(object.orElseThrow())).write(name), Hold.CHANGES);
        }
        run.write(name, step, run.from());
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

    private Result rollOut(Node.Workload workload) throws Exception {
        RolloutSteps rollout = workload.rollout();
        ObjectRef target = locate(rollout.workload());
        boolean isJob = target.kind().equals(ChildRecords.JOBS);
        if (isJob) {
            run.records().track(run.attempt(), target, run.from());
        }
        for (Node part : workload.nodes()) {
            if (part instanceof Node.Leaf leaf && !(part instanceof Node.Keep)) {
                run.write(run.describe(leaf), leaf.step(), run.from());
            }
        }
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

    private void perform(String name, Node.Action action) throws Exception {
        if (action.action() instanceof RefusedWrite refused) {
            run.attempt().warn(refused.reason(), name + ": " + refused.message());
            throw new StepRefusedException(refused.reason(), refused.message());
        }
        if (action.action() instanceof RecordChanges records) {
            run.remember(name, records.changes());
            return;
        }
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

    private Result performOnClaims(String name, Node.OnClaims work) throws Exception {
        for (Node part : work.nodes()) {
            if (part instanceof Node.Action action) {
                checkObservation("the action does not run");
                run.perform(name, action, action.record().stream().toList());
            } else if (part instanceof Node.Leaf leaf) {
                run.write(run.describe(leaf), leaf.step(), run.from());
            }
        }
        return work.statement()
                .obstacle()
                .map(why -> Result.waiting(why, Hold.ALL))
                .orElse(Result.DONE);
    }

    private Result prune(String name, Step.Prune step) {
        try {
            ObjectKind<?> kind = step.kind();
            // if the plan stopped after this step, the success of a Job would outlive the data that the Job has written
            if (kind != null && Pruner.losesData(KindRef.of(kind)) && run.prunes(ChildRecords.JOBS)) {
                var jobs = new Step.Prune(UntypedKind.of(ChildRecords.JOBS.apiVersion(), ChildRecords.JOBS.kind()));
                run.prune(name, jobs, new StatedPruning(run, jobs));
            }
            run.prune(name, step, new StatedPruning(run, step));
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
