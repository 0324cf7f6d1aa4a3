package io.operatorlib.internal.engine.plan;

import io.operatorlib.Defaults;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.declarations.DeclaredCleanup;
import io.operatorlib.internal.engine.secrets.SecretRotation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** The meaning of a plan with {@link Defaults#V0_3} or later, and of every declared cleanup: the tree runs as the author has stated it. */
record StatedRules<S, T>(PlanRun<S, T> run) implements PlanRules {

    @Override
    public void checkStatements() {
        PlanTree tree = run.tree();
        if (!run.plan().finalizers().isEmpty()
                || !tree.findAll(Node.Release.class).isEmpty()) {
            throw new IllegalArgumentException(
                    "the library stores and removes the finalizer of Controller.cleanup itself: remove Plan.finalizer and Plan.release");
        }
        if (run.from().meta().deleting() && !tree.findAll(Node.Prune.class).isEmpty()) {
            throw new IllegalArgumentException(
                    "a cleanup cannot prune: remove the step, because Kubernetes deletes the children afterwards, or use Plan.delete");
        }
        ConflictingSteps.checkMarks(tree);
        ConflictingSteps.checkRecordsOfMarks(tree);
        if (run.rules().refusesConflictingRollouts()) {
            ConflictingSteps.checkRollouts(tree);
        }
        var keys = new HashSet<String>();
        for (Node.Action action : tree.findAll(Node.Action.class)) {
            action.record()
                    .filter(value -> !keys.add(value.key()) || !run.records().claimKey(value.key(), run.from()))
                    .ifPresent(value -> {
                        throw new IllegalArgumentException("two runOnce steps have the key " + value.key()
                                + ": give each action a key of its own, also in different controllers");
                    });
        }
        SecretRotation.checkPlan(tree.steps(), run.from().meta());
    }

    @Override
    public void checkRecords() {
        new FinishedJobs(run).markClaims();
        if (run.from().meta().deleting()) {
            run.runner().secrets().showRestored(run.attempt(), run.tree()::steps, run.from());
        }
    }

    @Override
    public boolean storeFinalizers() {
        return run.finalizers().store(run.attempt(), run.from(), List.of());
    }

    @Override
    public List<Node> nodes() {
        return run.tree().nodes();
    }

    @Override
    public boolean repairRecords() {
        return run.objects().memory().repair(run.attempt(), run.from());
    }

    @Override
    public List<String> findReleased() {
        Optional<DeclaredCleanup<S, T>> cleanup =
                run.finalizers().findDue(run.from().meta());
        if (cleanup.isEmpty()) {
            return List.of();
        }
        Optional<StepLog.Open> open = run.log().firstOpen();
        if (open.isPresent()) {
            run.log().addStop(open.get());
            return List.of();
        }
        StepRefusedException.checkObserved(
                "the finalizer stays", run.from().gaps().namespaces());
        return List.of(cleanup.get().finalizer());
    }
}
