package io.operatorlib.internal.engine.plan;

import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.Condition;
import io.operatorlib.Outcome;
import io.operatorlib.internal.engine.attempt.DeletionRefusedException;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.KindNotServedException;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.plan.StepRule.Hold;
import io.operatorlib.internal.engine.plan.StepRule.Result;
import io.operatorlib.internal.steps.Step;
import io.operatorlib.internal.steps.StepFailure;
import io.operatorlib.internal.steps.StepName;
import io.operatorlib.leader.LeadershipLostException;
import java.util.List;
import java.util.Optional;

/**
 * Runs one sequence of a plan's tree from top to bottom. All rules for the order of steps are here.
 *
 * <h2>Flow</h2>
 *
 * <pre>
 *  Hold.NONE ── a step waits ──▶ Hold.CHANGES ── a step would do more than add an object ──▶ Hold.ALL
 *      └───────────────────────────────┴── a step fails, or the author waits for it ───────────┘
 * </pre>
 *
 * <p>With {@code Hold.ALL}, the remaining steps are skipped. An independent part begins with the hold of the sequence around it, and
 * does not change that hold. In a cleanup, Jobs, actions and deletes also wait for the earlier Jobs of all sequences.
 *
 * <p>A new remembered value, a true condition and a Normal Event tell of the steps before them. Those are the earlier steps of their sequence with its
 * independent parts, and the earlier steps of the sequences around it without their other parts. The value and the Event wait until all those are done,
 * and the condition counts unless one has failed.
 */
final class TreeWalk<S, T> {
    private final PlanRun<S, T> run;
    private final StepLog log;
    /** False for a plan that was refused. */
    private final boolean isActive;

    private Hold hold;

    /** The first waiting step of this sequence, or of those around it. */
    private Optional<StepLog.Open> awaited;

    /** That of the steps so far, in this sequence and in those around it. */
    private Progress own;

    /** That of the independent parts of this sequence so far. */
    private Progress parts = Progress.DONE;

    private Optional<Delay> delay = Optional.empty();

    /** The first step that the engine has held back. If that was for its kind, the exception names all kinds that are not served. */
    private record Delay(StepName step, Exception why) {
        Delay and(Exception next) {
            return why instanceof KindNotServedException kinds && next instanceof KindNotServedException more
                    ? new Delay(step, kinds.and(more))
                    : this;
        }
    }

    private TreeWalk(PlanRun<S, T> run, Hold hold, Optional<StepLog.Open> awaited, Progress own, boolean isActive) {
        this.own = own;
        this.isActive = isActive;
        this.run = run;
        this.log = run.log();
        this.hold = hold;
        this.awaited = awaited;
    }

    static void runAll(PlanRun<?, ?> run) throws InterruptedException {
        new TreeWalk<>(run, Hold.NONE, Optional.empty(), Progress.DONE, /* isActive= */ true)
                .walk(run.tree().sequence());
    }

    static void skipAll(PlanRun<?, ?> run) throws InterruptedException {
        new TreeWalk<>(run, Hold.ALL, Optional.empty(), Progress.DONE, /* isActive= */ false)
                .walk(run.tree().sequence());
    }

    private void walk(List<Step> sequence) throws InterruptedException {
        for (Step step : sequence) {
            visit(step);
        }
        delay.ifPresent(first -> run.fail(first.step(), first.why()));
    }

    private void visit(Step step) throws InterruptedException {
        switch (step) {
            case Step.Independent(var steps) -> {
                int before = log.failures().size();
                var part = new TreeWalk<>(run, hold, awaited, own, isActive);
                part.walk(steps);
                parts = parts.and(part.own).and(part.parts);
                log.markIndependent(before);
            }
            case Step.Report report -> {
                Progress before = own.and(parts);
                log.addReport(
                        report.claim(),
                        report.claim() instanceof Condition
                                ? !before.hasFailed()
                                : before.open().isEmpty());
            }
            case Step.Together group -> {
                if (hold != Hold.ALL
                        && run.missingInputRule()
                                .map(rule -> rule.admits(group))
                                .orElse(true)) {
                    run.sendTogether(group);
                }
                for (Step member : group.applies()) {
                    runStep(member);
                }
                run.endTogether();
            }
            default -> runStep(step);
        }
    }

    private void runStep(Step step) throws InterruptedException {
        var rule = new StepRule<>(run, step);
        StepName name = run.name(step);
        try {
            if (hold == Hold.CHANGES && !rule.passesWaitingStep()) {
                awaited.ifPresent(log::addStop);
                hold = Hold.ALL;
            }
            if (hold != Hold.ALL && log.firstOpenJob().isPresent() && mayDestroyData(rule, name)) {
                log.addStop(log.firstOpenJob().get());
                hold = Hold.ALL;
            }
            if (hold != Hold.ALL
                    && parts.open().isPresent()
                    && step instanceof Step.Remember
                    && !rule.passesWaitingStep()) {
                log.addStop(parts.open().get());
                hold = Hold.ALL;
            }
            if (hold == Hold.ALL) {
                if (isActive) {
                    rule.storeFacts();
                }
                log.add(name, StepState.SKIPPED, "");
                noteOpen(name, StepState.SKIPPED, "", !isActive);
            } else {
                Result result = rule.carryOut(name);
                if (result.state() == StepState.WAITING && rule.hasFailedJob()) {
                    noteOpen(name, result.state(), result.reason(), /* hasFailed= */ true);
                    run.attempt()
                            .noteFailedJob(
                                    Failure.of(name, Outcome.Cause.OTHER, StepFailure.JOB_FAILED, result.reason()));
                }
                run.attempt()
                        .takeRefusedRotation()
                        .ifPresentOrElse(why -> failAlone(name, why), () -> end(name, result));
            }
        } catch (InterruptedException | StaleObservationException | LeadershipLostException e) {
            throw e;
        } catch (DeletionRefusedException e) {
            log.addRefusal(name); // the wait that follows the deletions of a kind ends this sequence
            noteOpen(name, StepState.FAILED, "", /* hasFailed= */ true);
            run.fail(name, e.refusal());
            // the conditions have only the first refusal, whose cause may be a later one
            Failure refusal = Failure.of(name, e.refusal());
            run.attempt().warn(refusal.reason(), name + ": " + refusal.message());
        } catch (Exception e) {
            var _ = run.attempt().takeRefusedRotation(); // the step has failed as a whole
            if (hold != Hold.ALL && StepRefusedException.onlyDelays(e)) {
                endDelayed(step, name, e);
            } else {
                log.add(name, StepState.FAILED, "");
                noteOpen(name, StepState.FAILED, "", /* hasFailed= */ true);
                run.fail(name, e);
                delay = Optional.empty();
                hold = Hold.ALL;
            }
        }
        if (run.from().meta().deleting() && runsJob(step)) {
            log.markLastAsJob();
        }
    }

    /** Tells whether a step is a Job, an action or a delete that has something left to do. */
    private boolean mayDestroyData(StepRule<S, T> rule, StepName name) {
        if (name.type() == StepName.Type.ACTION) {
            return !rule.passesWaitingStep();
        }
        return runsJob(rule.step()) || rule.step() instanceof Step.Delete;
    }

    private boolean runsJob(Step step) {
        if (step instanceof Step.RollOut rollout) {
            return rollout.workload() instanceof V1Job && !rollout.complete();
        }
        return (step instanceof Step.Apply || step instanceof Step.Create)
                && run.objects()
                        .targets()
                        .kindOf(step)
                        .filter(ChildRecords.JOBS::equals)
                        .isPresent();
    }

    /** No event may tell when the step can go on, so it is reported and retried like a failure. */
    private void endDelayed(Step step, StepName name, Exception why) {
        delay = Optional.of(delay.map(first -> first.and(why)).orElseGet(() -> new Delay(name, why)));
        if (name.writes()) {
            run.noteMissingObject();
        }
        noteOpen(name, StepState.WAITING, String.valueOf(why.getMessage()), /* hasFailed= */ true);
        boolean isAwaited = step instanceof Step.RollOut rollout && rollout.awaited();
        end(name, Result.waiting(String.valueOf(why.getMessage()), isAwaited ? Hold.ALL : Hold.CHANGES));
    }

    /** A refused rotation fails as an independent part would, because later steps can still use the Secret. */
    private void failAlone(StepName name, StepRefusedException why) {
        int before = log.failures().size();
        log.addRefusal(name);
        parts = parts.and(
                new Progress(Optional.of(new StepLog.Open(name, StepState.FAILED, "")), /* hasFailed= */ true));
        run.fail(name, why);
        log.markIndependent(before);
    }

    private void noteOpen(StepName name, StepState state, String reason, boolean hasFailed) {
        own = own.and(new Progress(Optional.of(new StepLog.Open(name, state, reason)), hasFailed));
    }

    private void end(StepName name, Result result) {
        log.add(name, result.state(), result.reason());
        if (result.hold() == Hold.NONE) {
            return;
        }
        // a step is left out for the sake of another step, or of a poll
        noteOpen(
                name,
                result.state(),
                result.reason(),
                result.state() == StepState.SKIPPED
                        && (log.awaitsAnswer() || !log.failures().isEmpty()));
        var step = new StepLog.Open(name, result.state(), result.reason());
        awaited = awaited.or(() -> Optional.of(step));
        hold = result.hold();
        if (hold == Hold.ALL) {
            log.addStop(step);
        }
    }
}
