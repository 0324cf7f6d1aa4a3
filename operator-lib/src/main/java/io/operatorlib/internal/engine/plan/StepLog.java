package io.operatorlib.internal.engine.plan;

import io.operatorlib.Meta;
import io.operatorlib.internal.engine.attempt.Failure;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.steps.StepName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What has become of the steps of one plan so far. */
final class StepLog {
    private final List<String> states = new ArrayList<>();
    private final List<String> effects = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private final List<Failure> independentFailures = new ArrayList<>();
    private final Map<Object, Boolean> reports = new HashMap<>();
    private boolean awaitsAnswer;
    private Optional<Open> firstOpen = Optional.empty();
    private Optional<Open> firstOpenJob = Optional.empty();
    private Optional<Open> lastIfOpen = Optional.empty();
    private Optional<Open> stop = Optional.empty();

    /** A step that is not done, with the reason for people. */
    record Open(StepName step, StepState state, String reason) {}

    void add(StepName step, StepState state, String reason) {
        states.add(state.describe(step, reason));
        lastIfOpen = state == StepState.DONE ? Optional.empty() : Optional.of(new Open(step, state, reason));
        firstOpen = firstOpen.or(() -> lastIfOpen);
    }

    /** Adds a failed step that does not count as open, because the next deletion would wait for it. */
    void addRefusal(StepName step) {
        states.add(StepState.FAILED.describe(step, ""));
    }

    /** Records that the last step is a Job for which the rest of a cleanup waits. */
    void markLastAsJob() {
        firstOpenJob = firstOpenJob.or(() -> lastIfOpen);
    }

    Optional<Open> firstOpenJob() {
        return firstOpenJob;
    }

    /** The first step that is not done, in any sequence. */
    Optional<Open> firstOpen() {
        return firstOpen;
    }

    /** Records that the plan cannot go on before this step is done. The first such step is reported. */
    void addStop(Open step) {
        stop = stop.or(() -> Optional.of(step));
    }

    Optional<Open> stop() {
        return stop;
    }

    /** Records that a step is left out only because a poll has no answer. */
    void noteAwaitedAnswer() {
        awaitsAnswer = true;
    }

    boolean awaitsAnswer() {
        return awaitsAnswer;
    }

    /** Records whether the steps before a condition or an Event allow it. One that the plan has twice counts if either place does. */
    void addReport(Object claim, boolean counts) {
        reports.merge(claim, counts, Boolean::logicalOr);
    }

    /** The conditions and Events that would tell of work which is not done. */
    Set<Object> findWithheld() {
        var withheld = new HashSet<Object>();
        for (var report : reports.entrySet()) {
            if (!report.getValue()) {
                withheld.add(report.getKey());
            }
        }
        return withheld;
    }

    /** Records that a step has changed something. */
    void addEffect(String step) {
        effects.add(step);
    }

    void addFailure(Failure failure) {
        failures.add(failure);
    }

    List<Failure> failures() {
        return failures;
    }

    /** Records that the failures from this index on are those of an independent part. */
    void markIndependent(int first) {
        independentFailures.addAll(failures.subList(first, failures.size()));
    }

    /** The rest of a plan goes on after independent failures, and so does its timer, unless the server has asked for a pause. */
    boolean keepsTimer() {
        return independentFailures.containsAll(failures)
                && failures.stream()
                        .allMatch(failure ->
                                failure.terminal() || failure.atLeast().isZero());
    }

    ReconcileResult toResult(End end, Meta resource) {
        return new ReconcileResult(end, Optional.of(resource), states, effects);
    }
}
