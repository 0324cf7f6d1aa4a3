package io.operatorlib.internal.engine.inference;

import com.google.gson.JsonObject;
import io.operatorlib.Plan;
import io.operatorlib.Step;
import io.operatorlib.internal.compat.FormerBehavior;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.fields.OwnAnnotations;
import io.operatorlib.internal.engine.inference.StepLedger.State;
import io.operatorlib.internal.engine.markers.DryRunCreation;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.steps.StepRunner;
import io.operatorlib.internal.engine.write.DesiredObject;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Enters the steps of a waiting part into the ledger. Nothing has to wait for those whose result the cluster has already. */
record WaitingParts<S, T>(
        StepRunner<S, T> runner,
        PlannedFinalizers finalizers,
        ReconcileAttempt attempt,
        Snapshot<S, T> from,
        Plan<T> plan,
        Cleanup cleanup,
        StepEvidence evidence,
        Predicate<Step> isNewValue) {
    void add(List<Step> steps, StepLedger ledger) {
        if (!from.meta().deleting() && Cleanup.hasRelease(steps)) {
            return; // a cleanup, on which nothing depends before the deletion
        }
        boolean unrecordedAction = hasUnrecordedAction(steps);
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            // an action is done if the value that records it is stored
            Step result = StepForms.performs(step) || Cleanup.deletesSecret(step)
                    ? findRecord(steps.subList(i, steps.size())).orElse(step)
                    : step;
            String name = runner.objects().targets().describe(step);
            ledger.addWaiting(
                    name,
                    step,
                    StepForms.performs(step) && unrecordedAction,
                    () -> from.meta().deleting() ? judgeForRelease(step, result) : judgeWaiting(step, result));
        }
    }

    private Optional<Step> findRecord(List<Step> steps) {
        return from.meta().deleting() ? Cleanup.findRecord(steps) : Cleanup.findLaterRecord(steps);
    }

    private State judgeWaiting(Step step, Step result) {
        if (isNeedless(result, from)) {
            return State.DONE;
        }
        boolean forgets = step instanceof Step.Remember remember && remember.value() == null;
        return finalizers.mayHideCleanup() && (forgets || cleanup.isCandidate(step))
                ? State.PERHAPS_CLEANUP
                : State.WAITING;
    }

    private State judgeForRelease(Step step, Step result) {
        boolean certain = cleanup.includesWaiting(step);
        if (!certain && !cleanup.mayInclude(step)) {
            finalizers.notePassed(step, () -> isNeedless(result, from) && !evidence.hasUnfinishedJob(step));
            return State.DONE;
        }
        if (!finalizers.areHeld()
                || (step instanceof Step.Remember && !isNewValue.test(step))
                || (isNeedless(result, from.withCleanup(() -> true)) && !evidence.hasUnfinishedJob(step))) {
            return State.DONE;
        }
        if (certain) {
            return State.WAITING_CLEANUP;
        }
        if (Cleanup.hasRelease(plan.steps())
                || !cleanup.exists()
                || (runner.objects().writer().rules().keeps(FormerBehavior.LATER_STEPS_KEEP_THE_FINALIZER)
                        && cleanup.beginsBefore(step))) {
            return State.IN_DOUBT;
        }
        finalizers.notePassed(step, () -> false);
        // programs without a release rely on their cleanup to end the finalizer, whatever waits beside it
        runner.objects()
                .warnings()
                .warnOnce(
                        "a step that waits beside the cleanup keeps no finalizer: if it should, use Plan.release",
                        runner.objects().targets().describe(step));
        return State.DONE;
    }

    static boolean hasUnrecordedAction(List<Step> part) {
        return StepForms.flatten(part).anyMatch(StepForms::performs)
                && StepForms.flatten(part).noneMatch(Step.Remember.class::isInstance);
    }

    /** Tells whether a step would change nothing, as far as that is known without trying. */
    private boolean isNeedless(Step step, Snapshot<S, T> state) {
        if (step instanceof Step.Apply apply) {
            return runner.isApplied(attempt, apply.object(), false, state);
        }
        if (step instanceof Step.ApplyWorkload apply) {
            return runner.isApplied(attempt, apply.object(), apply.autoscaled(), state);
        }
        if (step instanceof Step.Remember remember) {
            return runner.objects()
                    .remembered(attempt, remember.key(), state)
                    .equals(Optional.ofNullable(remember.value()));
        }
        if (step instanceof Step.Create create) {
            return runner.objects()
                    .live(
                            attempt,
                            runner.objects().desired(create.object(), state).target())
                    .filter(live -> state.meta().deleting()
                            ? DesiredObject.isFromCleanup(live, state)
                            : Owners.include(live, state.meta().uid()) && !Json.deleting(live))
                    .isPresent();
        }
        if (step instanceof Step.Patch patch) {
            JsonObject change = Codec.SHARED.encodePatch(patch.patch());
            OwnAnnotations.removeCopies(change, state.meta());
            return runner.objects()
                    .targets()
                    .target(patch.target())
                    .flatMap(target -> runner.objects().live(attempt, target))
                    .filter(live -> Json.equal(Json.merged(live, change), live))
                    .isPresent();
        }
        if (step instanceof Step.Generate generate) {
            return runner.secrets().exists(attempt, generate.secret(), state);
        }
        return step instanceof Step.Keep
                || step instanceof Step.Prune
                || DryRunCreation.of(step).isPresent();
    }
}
