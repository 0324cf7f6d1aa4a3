package io.operatorlib.testing.internal.trials.children;

import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Messages;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * While a referenced object is missing, the resources must work, or their status or a Warning Event must name that object.
 *
 * <p><b>Limits.</b> If no spec names the object, the operator may find it by a label, and cannot know its name. Then the rule fails only if a
 * usual condition is missing, and no other condition has changed.
 */
public final class MissingReferences {
    private static final Set<String> VERDICTS = Set.of("Ready", "Reconciled");

    private MissingReferences() {}

    /** Two runs for each referenced object: it is missing from the beginning, and it is deleted later. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var trials = new ArrayList<Trial>();
        Phase usual = survey.phases().get(0);
        for (Dependencies.Reference one : survey.dependencies().references()) {
            trials.add(new Trial(one.id() + " is not created", stage -> {
                References.removeAtFirst(stage, one.id());
                await(stage, one.id(), usual, judge);
            }));
            trials.add(new Trial(one.id() + " is deleted after the setup", stage -> {
                References.removeLater(stage, one);
                await(stage, one.id(), usual, judge);
            }));
        }
        return trials;
    }

    private static void await(Stage stage, ObjectKey missing, Phase usual, Judge judge) {
        stage.sim.pass(Stage.SETTLED);
        if (stage.history.get(missing).isPresent()) {
            throw new Trial.Impossible(missing + " stays after its deletion");
        }
        judge.awaitNone(stage, () -> check(stage, missing, usual));
    }

    private static Stream<Violation> check(Stage stage, ObjectKey missing, Phase usual) {
        if (Messages.of(stage).newlyName(missing, Messages.of(usual))) {
            return Stream.empty();
        }
        Phase now = Phase.of(stage);
        Optional<String> changed = now.findNewReports(usual).findFirst().map(Phase.Report::toString);
        if (changed.isPresent()
                && stage.findUnmet().isEmpty()
                && now.findNewReports(usual).noneMatch(report -> VERDICTS.contains(report.type()))) {
            return Stream.empty(); // the object is optional, and a condition of the operator's own says what is off
        }
        Optional<String> lacking = usual.findNewReports(now)
                .findFirst()
                .map(report -> report.resource() + " has no condition " + report.type());
        Optional<String> symptom = usual.names(missing)
                ? changed.or(() -> lacking).or(stage::findUnmet)
                : lacking.filter(_ -> changed.isEmpty());
        return symptom.stream()
                .map(what -> new Violation(
                        missing,
                        missing
                                + " is missing, and no condition and no Warning Event names it, so a user cannot tell what to create\n"
                                + "meanwhile: " + what,
                        "while the object is missing, report Ready=False with its kind and its name in the message"));
    }
}
