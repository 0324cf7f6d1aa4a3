package io.operatorlib.internal.engine.inference;

import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.plan.PlanRun;
import io.operatorlib.internal.engine.plan.PruneRule;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rule for a prune step: it asks the {@link StepLedger}, and spares the {@link RecordedJobs} that have not succeeded. */
final class InferredPruning implements PruneRule {
    private final PlanRun<?, ?> run;
    private final StepLedger ledger;
    private final String name;
    private List<JsonObject> jobs = List.of();
    private Optional<JsonObject> awaited = Optional.empty();

    InferredPruning(PlanRun<?, ?> run, StepLedger ledger, String name) {
        this.run = run;
        this.ledger = ledger;
        this.name = name;
    }

    /** The first child that has to wait ends the step, and bindings wait for less than the others. */
    @Override
    public boolean goesFirst(KindRef kind) {
        return StepLedger.isBinding(kind);
    }

    @Override
    public boolean allows(KindRef kind) {
        return ledger.allowsPrune(kind);
    }

    @Override
    public void check(ObjectRef child) {
        ledger.checkPrune(child);
    }

    @Override
    public void begin() {
        jobs =
                run
                        .pruner()
                        .findUnplanned(
                                run.attempt(),
                                RecordedJobs.JOBS,
                                run.tree().steps(),
                                run.from().meta())
                        .stream()
                        .filter(RecordedJobs::isUnfinished)
                        .toList();
    }

    @Override
    public boolean admit(ObjectRef child, JsonObject live) {
        Optional<JsonObject> user = Stream.concat(jobs.stream(), Stream.of(live).filter(RecordedJobs::isUnfinished))
                .filter(job -> RecordedJobs.needs(job, child))
                .findFirst();
        if (user.isPresent()) {
            awaited = user;
            return false;
        }
        check(child);
        run.attempt().checkChildrenSeen();
        if (run.runner()
                .secrets()
                .areUnseen(run.attempt(), StepForms.active(run.plan().steps()), run.from())) {
            run.attempt().postponePruning(); // the plan goes on, because a later value may record the generation
            return false;
        }
        return true;
    }

    @Override
    public void end() {
        awaited.ifPresent(job -> run.fail(name, RecordedJobs.explain(job)));
    }
}
