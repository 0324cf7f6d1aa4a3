package io.operatorlib.testing.internal.trials.external;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Removals;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An operation that waits for an external system must not give up, however long that system is down.
 *
 * <p><b>Guarantees.</b> What the operator holds back at the beginning of an outage, it holds back until the end: it removes no
 * member, no claim and no finalizer only because time has passed. Afterwards it finishes the operation.
 */
public final class LongOutages {
    /** Twice the longest timeout that authors usually choose. */
    private static final Duration OUTAGE = Duration.ofHours(2);

    /** What the operator removes within this time does not wait for the external system. */
    private static final Duration AT_ONCE = Duration.ofSeconds(30);

    private final Stage stage;
    private final Judge judge;

    private LongOutages(Stage stage, Judge judge) {
        this.stage = stage;
        this.judge = judge;
    }

    /** One run for each edit that changes an external system, and one for the deletion if that does. */
    public static List<Trial> trials(Survey survey, boolean cleanupWrites, Judge judge) {
        var trials = new ArrayList<Trial>();
        String outage = "external calls fail for " + OUTAGE.toHours() + " hours, from ";
        List<Phase> phases = survey.phases();
        for (int i = 1; i < phases.size(); i++) {
            Phase before = phases.get(i - 1);
            Phase after = phases.get(i);
            if (!after.work().since(before.work()).calls().isEmpty()) {
                trials.add(new Trial(
                        outage + "the edit \"" + after.lastEdit() + "\"",
                        stage -> new LongOutages(stage, judge).edit(before, after)));
            }
        }
        if (cleanupWrites) {
            trials.add(
                    new Trial(outage + "the deletion", stage -> new LongOutages(stage, judge).delete(phases.get(0))));
        }
        return trials;
    }

    /** A member, a claim or a finalizer that the operator has removed, that long after the operation began. */
    private record Removal(ObjectKey id, String what, Duration after) {}

    private void edit(Phase before, Phase after) {
        if (!givesUp(before, run -> run.scenario.edit(after.lastEdit()))) {
            stage.scenario.finish();
            if (after.edits().stream().noneMatch(stage.scenario::isDestructive)) {
                stage.scenario.compare();
            }
        }
    }

    private void delete(Phase start) {
        boolean gaveUp = givesUp(start, run -> {
            run.leaveScenario();
            run.beginDeletion(run.history.resources(), "Background");
        });
        if (!gaveUp) {
            stage.scenario.deleteResources(_ -> false);
        }
    }

    /** Plays an operation during an outage. If the operator gives up, the run fails unless that is exempt. */
    private boolean givesUp(Phase start, Consumer<Stage> operation) {
        stage.playUntil(start);
        stage.external().failAllFor(OUTAGE);
        List<Removal> removals = recordRemovals(stage);
        operation.accept(stage);
        stage.sim.pass(stage.external().untilAvailable());
        List<Removal> late = removals.stream()
                .filter(removal -> stage.external().hasRefused()
                        && removal.after.compareTo(AT_ONCE) > 0
                        && removal.after.compareTo(OUTAGE) < 0
                        && !isJustAsLateWithoutOutage(removal, start, operation))
                .toList();
        stage.requireNo(judge.describeFirst(late.stream()
                .map(removal -> new Violation(
                        removal.id,
                        "the operator gives up after " + removal.after.toSeconds() + " s of an outage, and "
                                + removal.what + ", although its external calls still fail",
                        "wait without a time limit, and report in a condition what the operation waits for"))));
        // a back-off has grown to its limit by now
        stage.sim.pass(stage.external().untilPolledAgain().plus(stage.scenario.convergence()));
        return !late.isEmpty();
    }

    /** An operator may pace its work by the clock, such as one member a minute. */
    private boolean isJustAsLateWithoutOutage(Removal removal, Phase start, Consumer<Stage> operation) {
        return stage.scenario
                .inAnotherRun(other -> {
                    other.playUntil(start);
                    List<Removal> usual = recordRemovals(other);
                    operation.accept(other);
                    other.sim.pass(other.scenario.convergence());
                    return usual.stream()
                            .anyMatch(one -> one.what.equals(removal.what)
                                    && one.after.minus(removal.after).abs().compareTo(AT_ONCE) <= 0);
                })
                .orElse(false);
    }

    private static List<Removal> recordRemovals(Stage run) {
        var removals = new ArrayList<Removal>();
        Duration begin = run.sim.elapsed();
        run.history.listen(change -> Removals.describe(change)
                .or(() -> describeRelease(change))
                .ifPresent(what -> removals.add(
                        new Removal(change.id(), what, run.sim.elapsed().minus(begin)))));
        return removals;
    }

    private static Optional<String> describeRelease(History.Change change) {
        return Optional.ofNullable(change.before())
                .filter(before -> change.byOperator() && Json.deleting(before) && change.after() == null)
                .filter(before -> History.owners(before).findAny().isEmpty()
                        && !change.id().isSecret())
                .map(_ -> "removes the finalizer of " + change.id());
    }
}
