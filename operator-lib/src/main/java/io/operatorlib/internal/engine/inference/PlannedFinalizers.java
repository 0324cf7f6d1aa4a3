package io.operatorlib.internal.engine.inference;

import com.google.common.collect.Iterables;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.declarations.Declarations;
import io.operatorlib.internal.engine.plan.Node;
import io.operatorlib.internal.engine.plan.PlanRun;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The finalizers that one plan keeps with {@code Plan.finalizer}, and those that it ends. */
final class PlannedFinalizers {
    private final PlanRun<?, ?> run;
    private final Inference<?, ?> inference;
    private final List<String> kept;
    private final List<String> released;
    private final List<String> held;
    private final List<Passed> passed = new ArrayList<>();

    /** A waiting step that was not taken for a part of the cleanup. */
    private record Passed(Step step, BooleanSupplier needless) {}

    PlannedFinalizers(PlanRun<?, ?> run, Inference<?, ?> inference) {
        this.run = run;
        this.inference = inference;
        this.kept = run.plan().finalizers();
        this.released = run.tree().findActive(Node.Release.class).stream()
                .map(Node.Release::finalizer)
                .toList();
        this.held = run.finalizers().held(run.from().meta()).toList();
    }

    void checkDeclared() {
        Declarations<?, ?> controller = inference.controller();
        for (String name : Iterables.concat(kept, released)) {
            if (!controller.finalizers().contains(name)) {
                throw new IllegalArgumentException("the controller of " + controller.kind()
                        + " does not declare the finalizer " + name + ": add .finalizer(...)");
            }
        }
    }

    /** Tells whether the deletion of the resource waits for this controller. */
    boolean areHeld() {
        return !held.isEmpty();
    }

    /** Tells whether it still does after the plan. */
    boolean areKept() {
        return areHeld() && findEnding().isEmpty();
    }

    private List<String> findEnding() {
        return held.stream()
                .filter(name -> released.contains(name) || (!inference.isExplicit() && !kept.contains(name)))
                .toList();
    }

    /** Tells whether a waiting part of a live resource's plan may be a cleanup, although it has no release. */
    boolean mayHideCleanup() {
        return !released.isEmpty()
                || (!inference.isExplicit()
                        && !kept.isEmpty()
                        && !Cleanup.hasRelease(run.tree().steps()));
    }

    /** Notes a waiting step that keeps no finalizer. */
    void notePassed(Step step, BooleanSupplier needless) {
        passed.add(new Passed(step, needless));
    }

    /**
     * The finalizers to remove now.
     *
     * @throws StepRefusedException if one has to stay although the plan does not keep it
     */
    List<String> findReleased(StepLedger ledger) {
        List<String> ending = findEnding();
        if (ending.isEmpty()) {
            held.stream().filter(name -> !kept.contains(name)).findFirst().ifPresent(name -> {
                ledger.checkRelease();
                throw new StepRefusedException(
                        StepRefusedException.WAITING, "the finalizer " + name + " stays until a plan releases it");
            });
            return ending;
        }
        ledger.checkRelease();
        inference.warnOfImplicitRelease();
        passed.stream().filter(PlannedFinalizers::isUnfinished).findFirst().ifPresent(this::warnOfUnfinished);
        return ending;
    }

    private static boolean isUnfinished(Passed passed) {
        try {
            return !passed.needless().getAsBoolean();
        } catch (RuntimeException e) {
            return true; // a step that cannot be judged deserves the warning, but must not block the deletion
        }
    }

    private void warnOfUnfinished(Passed unfinished) {
        String step = run.objects().targets().describe(unfinished.step());
        String problem =
                "the finalizer is released although a step still waits. If the step belongs to the cleanup, plan it in Controller.cleanup";
        run.objects().warnings().warnOnce(problem, step);
        run.attempt().warn("StepSkipped", step + ": " + problem);
    }
}
