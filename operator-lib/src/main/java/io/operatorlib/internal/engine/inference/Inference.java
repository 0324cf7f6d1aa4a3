package io.operatorlib.internal.engine.inference;

import io.operatorlib.Observed;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.declarations.Declarations;
import io.operatorlib.internal.engine.plan.PlanRules;
import io.operatorlib.internal.engine.plan.PlanRun;
import io.operatorlib.internal.log.Loggers;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;

/** Gives each plan of one controller its {@link InferredRules}. It is the only entry into this package. */
public final class Inference<S, T> implements Function<PlanRun<S, T>, PlanRules> {
    private static final Logger LOG = Loggers.get(Inference.class);

    private final Declarations<S, T> controller;
    private final boolean explicit;
    private final UnaryOperator<Observed<S, T>> removeDeletion;
    private final AtomicBoolean warned = new AtomicBoolean();

    /**
     * @param explicit whether only {@code Plan.release} removes a finalizer
     * @param removeDeletion gives the same observation of a resource that is not being deleted
     */
    public Inference(Declarations<S, T> controller, boolean explicit, UnaryOperator<Observed<S, T>> removeDeletion) {
        this.controller = controller;
        this.explicit = explicit;
        this.removeDeletion = removeDeletion;
    }

    @Override
    public PlanRules apply(PlanRun<S, T> run) {
        return new InferredRules<>(run, this);
    }

    Declarations<S, T> controller() {
        return controller;
    }

    boolean isExplicit() {
        return explicit;
    }

    /** The steps that a deleted resource would have if it stayed. If the reconciler does not tell, all steps count as cleanup. */
    List<Step> planWithoutDeletion(Observed<S, T> seen) {
        try {
            return StepForms.removeGroups(controller
                    .reconciler()
                    .reconcile(removeDeletion.apply(seen))
                    .steps());
        } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            return List.of(); // a spec that no plan can serve must not block its own cleanup
        }
    }

    void warnOfImplicitRelease() {
        if (!explicit && !warned.getAndSet(true)) {
            LOG.warn(
                    "any plan without a finalizer removes it, also an early return: use Controller.cleanup kind={}",
                    controller.kind());
        }
    }
}
