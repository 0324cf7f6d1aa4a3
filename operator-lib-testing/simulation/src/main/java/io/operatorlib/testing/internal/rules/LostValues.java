package io.operatorlib.testing.internal.rules;

import io.operatorlib.internal.json.DroppedValues;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.List;
import java.util.stream.Stream;

/** The operator must not write a value that the codec drops: one of an anonymous or local class. */
public final class LostValues {
    private LostValues() {}

    /** One run with the setup and all edits. */
    public static List<Trial> trials(Judge judge) {
        return List.of(new Trial(
                "none", stage -> stage.play(() -> stage.requireNo(judge.describeFirst(check(stage))))));
    }

    private static Stream<Violation> check(Stage stage) {
        return SimInternals.journal(stage.sim).errors().listDropped().stream().map(LostValues::describe);
    }

    private static Violation describe(DroppedValues.Dropped dropped) {
        return new Violation(
                dropped.typeName(),
                dropped.describe()
                        + ", so Kubernetes never gets that value: a probe is missing, or a claim becomes an emptyDir",
                DroppedValues.ADVICE);
    }
}
