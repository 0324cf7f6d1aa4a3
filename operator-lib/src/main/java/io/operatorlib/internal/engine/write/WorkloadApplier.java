package io.operatorlib.internal.engine.write;

import com.google.gson.JsonObject;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Meta;
import io.operatorlib.Outcome;
import io.operatorlib.Step;
import io.operatorlib.internal.engine.attempt.FailureCauses;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.fields.ManagedFields;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.Optional;

/**
 * Applies a workload whose replicas belong to an autoscaler, or a StatefulSet that may be replaced.
 *
 * <p><b>Flow.</b> A replacement: the apply is refused for an immutable field → a dry run shows that the new StatefulSet is
 * valid → remember the autoscaler's replicas → delete the StatefulSet, and orphan its pods → create it when it is gone.
 *
 * <p><b>Guarantees.</b> The replicas of an autoscaled workload never change by a write of the operator.
 */
final class WorkloadApplier<S, T> {
    private final StepRunner<S, T> runner;
    private final Writer writer;

    WorkloadApplier(StepRunner<S, T> runner, Writer writer) {
        this.runner = runner;
        this.writer = writer;
    }

    /** Carries out the step, and tells whether it changed something. */
    boolean apply(ReconcileAttempt attempt, Step.ApplyWorkload step, Snapshot<S, T> from) {
        DesiredObject desired = runner.desired(step.object(), from);
        String memory = runner.keyOf("replicas", desired.target().key(), from);
        Optional<JsonObject> live = runner.live(attempt, desired.target());
        if (step.replaceable()
                && !from.meta().deleting()
                && live.filter(WorkloadApplier::deleting).isPresent()) {
            throw replacing();
        }
        if (step.autoscaled()) {
            desired = withPresentReplicas(desired, live, runner.remembered(attempt, memory, from));
        }
        boolean changed;
        try {
            changed = runner.apply(attempt, step.object(), desired, live, from);
        } catch (ApiException e) {
            if (!step.replaceable() || live.isEmpty() || !needsReplacement(e, desired, live.get(), from.meta())) {
                throw e;
            }
            checkSuccessor(desired);
            if (step.autoscaled()) {
                runner.remember(attempt, memory, Long.toString(replicas(live.get())), from);
            }
            runner.deleteUnchanged(attempt, desired.target(), live.get(), DeletionPropagation.ORPHAN);
            throw replacing();
        }
        return runner.remember(attempt, memory, null, from) || changed;
    }

    /**
     * The API server resets a field that its last manager stops applying. So the present value is applied, to the version that
     * has it, until the autoscaler takes the field by changing it.
     */
    private DesiredObject withPresentReplicas(
            DesiredObject desired, Optional<JsonObject> live, Optional<String> beforeReplacement) {
        JsonObject spec = Json.object(desired.json(), "spec");
        if (live.isEmpty()) {
            beforeReplacement.ifPresent(replicas -> spec.addProperty("replicas", Integer.parseInt(replicas)));
            return desired;
        }
        boolean taken = ManagedFields.applied(live.get(), writer.applier())
                .filter(entry -> Json.at(ManagedFields.fields(entry), "f:spec", "f:replicas") == null)
                .isPresent();
        if (taken) {
            spec.remove("replicas");
            return desired;
        }
        spec.addProperty("replicas", replicas(live.get()));
        return desired.onlyFor(live.get());
    }

    /** With another selector, the successor would not adopt the pods, and could not create its own under their names. */
    private static boolean needsReplacement(ApiException e, DesiredObject desired, JsonObject live, Meta resource) {
        return FailureCauses.of("", e.reason(), e.status()) == Outcome.Cause.IMMUTABLE
                && !resource.deleting()
                && Owners.include(live, resource.uid())
                && Json.equal(Json.at(live, "spec", "selector"), Json.at(desired.json(), "spec", "selector"));
    }

    /** The API server looks at the name only after validation and admission. */
    private void checkSuccessor(DesiredObject desired) {
        ObjectRef target = desired.target();
        try {
            writer.client().dryRun().create(target.kind(), target.key().namespace(), desired.json(), writer.applier());
        } catch (ApiException e) {
            if (!e.alreadyExists()) {
                throw e;
            }
        }
    }

    private static long replicas(JsonObject workload) {
        return Json.number(1, workload, "spec", "replicas");
    }

    private static boolean deleting(JsonObject workload) {
        return !Json.text(workload, "metadata", "deletionTimestamp").isEmpty();
    }

    private static StepRefusedException replacing() {
        return new StepRefusedException(
                StepRefusedException.REPLACING, "the StatefulSet is created again when the former one is deleted");
    }
}
