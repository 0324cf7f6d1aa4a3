package io.operatorlib.internal.engine.inference;

import com.google.common.base.Suppliers;
import io.operatorlib.Defaults;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.Rules;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.plan.Node;
import io.operatorlib.internal.engine.plan.PlanRules;
import io.operatorlib.internal.engine.plan.PlanRun;
import io.operatorlib.internal.engine.plan.PlanTree;
import io.operatorlib.internal.kube.Remembered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The meaning of one plan with {@link Defaults#V0_2}. It rewrites the tree so that each step has its {@link InferredStep}. */
final class InferredRules<S, T> implements PlanRules {
    final PlanRun<S, T> run;
    final PlannedFinalizers finalizers;
    final StepEvidence evidence;
    final Cleanup cleanup;
    final Rotations rotations;
    private final Supplier<List<Step>> ordinary;
    private final StepLedger ledger;

    /** What the steps of one sequence share. It is set when the walk reaches the sequence. */
    static final class Sequence {
        StepLedger ledger;

        /** The new values that this sequence remembers. */
        List<Step.Remember> ownValues = List.of();

        /** Those of this sequence, and of the sequences around it. */
        List<Step.Remember> values = List.of();

        private int earlierFailures;

        private Sequence(StepLedger ledger) {
            this.ledger = ledger;
        }
    }

    InferredRules(PlanRun<S, T> run, Inference<S, T> inference) {
        List<Step> steps = StepForms.removeGroups(run.plan().steps());
        ObjectWriter objects = run.objects();
        this.run = run;
        this.ordinary =
                Suppliers.memoize(() -> inference.planWithoutDeletion(run.from().seen()));
        this.finalizers = new PlannedFinalizers(run, inference);
        this.evidence = new StepEvidence(objects, run.attempt(), run.from());
        this.cleanup = new Cleanup(objects.targets(), evidence, run.from(), steps, ordinary);
        this.rotations = new Rotations(objects, run.attempt(), run.from(), steps, this::isNewValue);
        this.ledger = new StepLedger(
                run.from().gaps(),
                objects.targets(),
                objects.warnings(),
                objects.writer().rules());
    }

    /** The library's own values state what it has observed of a child, so they depend on no step. */
    boolean isNewValue(Step step) {
        return step instanceof Step.Remember value && !Remembered.isAboutChild(value.key()) && !run.isStored(value);
    }

    @Override
    public void checkStatements() {
        for (Node node : run.tree().findAll(Node.class)) {
            if (node instanceof Node.Workload
                    || node instanceof Node.Wait
                    || node instanceof Node.OnClaims
                    || (node instanceof Node.Action action && action.record().isPresent())) {
                throw new IllegalArgumentException(
                        "applyAndWait, waitUntil, runOnce and marks on claims need newer rules: add .defaults(Defaults."
                                + Rules.LATEST + ") to the operator");
            }
        }
    }

    @Override
    public void checkRecords() {
        if (finalizers.areHeld()) {
            run.runner()
                    .secrets()
                    .showRestored(
                            run.attempt(),
                            () -> StepForms.flatten(ordinary.get()).toList(),
                            run.from());
        }
        MovedResources.check(run);
    }

    @Override
    public boolean storeFinalizers() {
        finalizers.checkDeclared();
        return run.finalizers().store(run.attempt(), run.from(), run.plan().finalizers());
    }

    @Override
    public List<Node> nodes() {
        var main = new Sequence(ledger);
        findValues(main, run.tree().nodes(), List.of());
        return rewrite(run.tree().nodes(), List.of(), main);
    }

    private void findValues(Sequence sequence, List<Node> nodes, List<Step.Remember> outerValues) {
        sequence.ownValues = nodes.stream()
                .filter(Node.Value.class::isInstance)
                .map(node -> ((Node.Value) node).step())
                .filter(this::isNewValue)
                .toList();
        sequence.values =
                Stream.concat(outerValues.stream(), sequence.ownValues.stream()).toList();
    }

    /** @param following the rest of the sequence, if the nodes are a group in it */
    private List<Node> rewrite(List<Node> nodes, List<Node> following, Sequence sequence) {
        var result = new ArrayList<Node>();
        for (int i = 0; i < nodes.size(); i++) {
            Node node = findOwnValue(nodes.get(i)).orElse(nodes.get(i));
            List<Node> rest = nodes.subList(i, nodes.size());
            if (node instanceof Node.Leaf leaf) {
                Supplier<List<Step>> undone = () -> listSteps(
                        Stream.concat(rest.stream(), following.stream()).toList());
                result.add(new Node.Inferred(leaf, new InferredStep<>(this, sequence, leaf, undone)));
            } else if (node instanceof Node.Together group) {
                List<Node> members = rewrite(group.nodes(), rest.subList(1, rest.size()), sequence);
                // a cleanup judges each step by those before it
                result.addAll(
                        run.from().meta().deleting() ? members : List.of(new Node.Together(group.applies(), members)));
            } else if (node instanceof Node.Independent) {
                result.addAll(rewriteIndependent(node.nodes(), sequence));
            } else {
                var waiting = new WaitingParts<>(
                        run.runner(),
                        finalizers,
                        run.attempt(),
                        run.from(),
                        run.plan(),
                        cleanup,
                        evidence,
                        this::isNewValue);
                result.add(new Node.Checkpoint(() -> waiting.add(listSteps(node.nodes()), sequence.ledger)));
                result.add(new Node.Postponed(node.nodes(), false));
            }
        }
        return result;
    }

    /** A rollout adds its steps to the plan itself here, so only their keys tell its values from those of the reconciler. */
    private static Optional<Node> findOwnValue(Node node) {
        return node instanceof Node.Value value
                        && Remembered.isAboutChild(value.step().key())
                ? Optional.of(new Node.Write(value.step(), true))
                : Optional.empty();
    }

    private List<Node> rewriteIndependent(List<Node> nodes, Sequence outer) {
        var part = new Sequence(outer.ledger);
        List<Failure> failures = run.log().failures();
        Runnable begin = () -> {
            part.ledger = outer.ledger.beginPart();
            part.earlierFailures = failures.size();
            findValues(part, nodes, outer.values);
        };
        Runnable end = () -> {
            if (failures.size() > part.earlierFailures && WaitingParts.hasUnrecordedAction(listSteps(nodes))) {
                outer.ledger.addFailedAction(failures.get(part.earlierFailures).step());
            }
        };
        return List.of(
                new Node.Checkpoint(begin),
                new Node.Independent(rewrite(nodes, List.of(), part)),
                new Node.Checkpoint(end));
    }

    private static List<Step> listSteps(List<Node> nodes) {
        return new PlanTree(nodes).steps();
    }

    @Override
    public boolean repairRecords() {
        return rotations.end() || run.objects().memory().repair(run.attempt(), run.from());
    }

    @Override
    public List<String> findReleased() {
        evidence.findRunningCleanupJobs()
                .forEach(job -> ledger.add("Create Job " + job.key().name(), StepLedger.State.RUNNING));
        return finalizers.findReleased(ledger);
    }
}
