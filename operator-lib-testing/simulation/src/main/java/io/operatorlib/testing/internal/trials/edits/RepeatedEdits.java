package io.operatorlib.testing.internal.trials.edits;

import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.List;
import java.util.stream.Stream;

/** The function of {@code AdmissionWebhook.edits} must leave its own result as it is. */
public final class RepeatedEdits {
    private RepeatedEdits() {}

    /** One run with the setup and all edits. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        return survey.dependencies().editsObjects()
                ? List.of(new Trial(
                        "none", stage -> stage.play(() -> stage.requireNo(judge.describeFirst(check(stage))))))
                : List.of();
    }

    private static Stream<Violation> check(Stage stage) {
        return SimInternals.secondEdits(stage.cluster).listChangedAgain().entrySet().stream()
                .map(
                        found -> new Violation(
                                found.getKey(),
                                "the webhook for " + found.getKey() + " " + found.getValue()
                                        + " its own result, so a reinvocation or a copy of an admitted object gets the change twice, or is refused",
                                "let the function of edits check whether the object has the change already, by a name: the API server adds defaults to an item"));
    }
}
