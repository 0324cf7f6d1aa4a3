package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.operatorlib.ObjectKind;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;

/**
 * The rule for a stated prune step: it waits until all earlier steps are done, and the record of a child goes with the child.
 *
 * <p><b>Guarantees.</b> Records are forgotten first, and Jobs are deleted next. So no crash leaves the success of a Job behind after the
 * database that it has filled is gone.
 */
record StatedPruning(PlanRun<?, ?> run, Step.Prune step) implements PruneRule {

    @Override
    public boolean goesFirst(KindRef kind) {
        return kind.equals(ChildRecords.JOBS);
    }

    @Override
    public boolean allows(KindRef kind) {
        return run.from().gaps().all().isEmpty() && run.log().firstOpen().isEmpty();
    }

    @Override
    public void check(ObjectRef child) {
        check(run, child.toString());
    }

    private static void check(PlanRun<?, ?> run, String child) {
        StepRefusedException.checkObserved(child + " stays", run.from().gaps().all());
        run.log().firstOpen().ifPresent(open -> {
            throw new StepRefusedException(
                    StepRefusedException.WAITING,
                    child + " stays until this step is done: " + open.state().describe(open.step(), open.reason()));
        });
    }

    /** A Job may be gone already, and a generated Secret is never pruned. So the records are not found through the children. */
    @Override
    public void begin() {
        ObjectKind<?> only = step.kind();
        for (ObjectRef child :
                run.records().findUnplanned(run.attempt(), run.tree().steps(), run.from())) {
            if ((only == null || KindRef.of(only).equals(child.kind()))
                    && (child.kind().equals(ChildRecords.JOBS)
                            || run.objects().live(run.attempt(), child).isEmpty())
                    && mayGo(child)) {
                forget(child);
            }
        }
    }

    @Override
    public boolean admit(ObjectRef child, JsonObject live) {
        if (!mayGo(child)) {
            return false;
        }
        if (child.kind().equals(ChildRecords.JOBS)) {
            forget(child);
        } else if (child.kind().equals(ChildRecords.NAMESPACES)) {
            run.records().findUnplanned(run.attempt(), run.tree().steps(), run.from()).stream()
                    .filter(inside ->
                            inside.key().namespace().equals(child.key().name()))
                    .forEach(this::forget);
        }
        return true;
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
        if (run.records().forget(run.attempt(), child, run.from())) {
            run.log().addEffect("Forget " + child);
        }
    }
}
