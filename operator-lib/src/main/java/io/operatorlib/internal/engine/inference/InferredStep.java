package io.operatorlib.internal.engine.inference;

import io.operatorlib.Step;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.KindNotServedException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.inference.StepLedger.State;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.plan.Node;
import io.operatorlib.internal.engine.plan.PlanRun;
import io.operatorlib.internal.engine.plan.StepRule;
import io.operatorlib.internal.engine.plan.StepState;
import java.util.List;
import java.util.function.Supplier;

/** The rule for one step, inferred from the steps around it. What cannot be taken back passes the {@link StepLedger}. */
final class InferredStep<S, T> implements StepRule {
    private final InferredRules<S, T> rules;
    private final PlanRun<S, T> run;
    private final InferredRules.Sequence sequence;
    private final Node.Leaf leaf;
    private final Step step;
    private final Supplier<List<Step>> undone;
    private final boolean deleting;

    /** @param undone this step, and the later ones of its sequence */
    InferredStep(
            InferredRules<S, T> rules, InferredRules.Sequence sequence, Node.Leaf leaf, Supplier<List<Step>> undone) {
        this.rules = rules;
        this.run = rules.run;
        this.sequence = sequence;
        this.leaf = leaf;
        this.step = leaf.step();
        this.undone = undone;
        this.deleting = run.from().meta().deleting();
    }

    @Override
    public boolean passesWaitingStep() {
        return (leaf instanceof Node.Write write && write.adds())
                || leaf instanceof Node.Keep
                || (leaf instanceof Node.Replacement && !run.lacksObject());
    }

    @Override
    public void noteSkipped(String name) {
        sequence.ledger.add(name, State.SKIPPED, undone.get());
    }

    @Override
    public Result carryOut(String name) throws Exception {
        try {
            if (isAction() && sequence.ownValues.stream().anyMatch(rules::isNewValue)) {
                sequence.ledger.checkRememberedAction();
            }
            Result result = leaf instanceof Node.Release ? Result.DONE : runUnlessLapsed(name);
            new RecordedJobs(run.objects(), run.objects().writer())
                    .mark(run.attempt(), step, sequence.values, run.from());
            return result;
        } catch (Exception e) {
            if (!StepRefusedException.onlyDelays(e)) {
                sequence.ledger.addFailure(Failure.of(name, e), undone.get());
                throw e;
            }
            sequence.ledger.add(
                    name, e instanceof KindNotServedException ? State.NOT_SERVED : State.WAITING, List.of(step));
            if (!(leaf instanceof Node.Prune)) {
                throw e;
            }
            run.fail(name, e); // a child that stays for now keeps no later step from running
            return Result.waiting(String.valueOf(e.getMessage()), Hold.NONE);
        }
    }

    /** The rotation of a generated Secret counts as an action, because each repetition would change the values again. */
    private boolean isAction() {
        return StepForms.performs(step) || rules.rotations.isRotation(step);
    }

    private boolean isCleanup() {
        return rules.finalizers.areHeld() && rules.cleanup.includes(step);
    }

    private Result runUnlessLapsed(String name) throws Exception {
        try {
            if (!(leaf instanceof Node.Keep)) {
                change(name);
            }
        } catch (StepRefusedException e) {
            // a value lapses with the resource, and must not stop the cleanup
            boolean valueLapses = step instanceof Step.Remember && e.heldBack() && deleting && !isCleanup();
            if (!valueLapses && !e.reason().equals(StepRefusedException.DELETING)) {
                throw e;
            }
            // the children go anyway, so no step depends on this one; but the reconciler may be waiting for it
            if (!valueLapses && rules.finalizers.areKept()) {
                run.fail(name, e);
            }
            return new Result(StepState.SKIPPED, "the resource is being deleted", Hold.NONE);
        }
        if (isAction()) {
            sequence.ledger.addDoneAction(name);
        } else if (deleting && rules.evidence.hasUnfinishedJob(step) && isCleanup()) {
            sequence.ledger.add(name, State.RUNNING);
            return Result.waiting("the Job has not succeeded", Hold.NONE);
        } else {
            sequence.ledger.add(name, !deleting && StepForms.replacesJob(step) ? State.WAITING : State.DONE);
        }
        return Result.DONE;
    }

    private void change(String name) throws Exception {
        if (deleting && (leaf instanceof Node.Action || Cleanup.deletesOtherThanJob(step))) {
            sequence.ledger.checkNoJobRuns(this::isCleanup);
        }
        if (leaf instanceof Node.Action action) {
            run.perform(name, action, sequence.values);
        } else if (leaf instanceof Node.Prune prune) {
            run.prune(name, prune.step(), new InferredPruning(run, sequence.ledger, name));
        } else if (deleting || !rules.rotations.isRotation(step) || beginRotation(name)) {
            if (leaf instanceof Node.Value value && rules.isNewValue(step)) {
                checkValue(value.step());
            }
            run.write(name, step, deleting ? run.from().withCleanup(this::isCleanup) : run.from());
        }
    }

    /** Tells whether the former Secret is still to be deleted. */
    private boolean beginRotation(String name) {
        run.attempt().announce(name);
        if (!rules.rotations.begin(step)) {
            return false;
        }
        run.runner()
                .secrets()
                .checkSuccessor(
                        run.attempt(),
                        StepTargets.observed(step).orElseThrow().key(),
                        run.tree().steps(),
                        run.from());
        return true;
    }

    private void checkValue(Step.Remember value) {
        // A first value is stored at once: a new resource must not take a retained Secret for one that is due
        if (!sequence.ledger.hasDoneAction()
                && run.objects()
                        .remembered(run.attempt(), value.key(), run.from())
                        .isPresent()) {
            run.attempt().checkChildrenSeen();
        }
        sequence.ledger.checkRemember();
    }
}
