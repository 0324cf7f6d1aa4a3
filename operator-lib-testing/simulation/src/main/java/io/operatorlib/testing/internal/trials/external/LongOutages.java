package io.operatorlib.testing.internal.trials.external;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.Judge;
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
import java.util.stream.Stream;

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
    private boolean gaveUp;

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

    private void edit(Phase before, Phase after) {
        stage.playUntil(before);
        stage.external().failAllFor(OUTAGE);
        stage.scenario.edit(after.lastEdit());
        awaitEndOfOutage();
        if (!gaveUp) {
            stage.scenario.finish();
            if (after.edits().stream().noneMatch(stage.scenario::isDestructive)) {
                stage.scenario.compare();
            }
        }
    }

    private void delete(Phase start) {
        stage.playUntil(start);
        stage.external().failAllFor(OUTAGE);
        stage.leaveScenario();
        stage.beginDeletion(stage.history.resources(), "Background");
        awaitEndOfOutage();
        if (!gaveUp) {
            stage.scenario.deleteResources(any -> false);
        }
    }

    private void awaitEndOfOutage() {
        Duration begin = stage.sim.elapsed();
        stage.history.listen(change -> {
            Duration waited = stage.sim.elapsed().minus(begin);
            if (waited.compareTo(AT_ONCE) > 0
                    && !stage.external().untilAvailable().isZero()
                    && stage.external().hasRefused()) {
                Removals.describe(change).or(() -> describeRelease(change)).ifPresent(removal -> {
                    gaveUp = true;
                    judge.describeFirst(
                                    Stream.of(
                                            new Violation(
                                                    change.id(),
                                                    "the operator gives up after " + waited.toSeconds()
                                                            + " s of an outage, and " + removal
                                                            + ", although its external calls still fail",
                                                    "wait without a time limit, and report in a condition what the operation waits for")))
                            .ifPresent(stage::violated);
                });
            }
        });
        stage.sim.pass(stage.external().untilAvailable());
        // a back-off has grown to its limit by now
        stage.sim.pass(stage.external().untilPolledAgain().plus(stage.scenario.convergence()));
    }

    private static Optional<String> describeRelease(History.Change change) {
        return Optional.ofNullable(change.before())
                .filter(before -> change.byOperator() && Json.deleting(before) && change.after() == null)
                .filter(before -> History.owners(before).findAny().isEmpty()
                        && !change.id().isSecret())
                .map(any -> "removes the finalizer of " + change.id());
    }
}
