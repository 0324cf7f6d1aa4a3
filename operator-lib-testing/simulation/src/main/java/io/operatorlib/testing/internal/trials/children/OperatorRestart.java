package io.operatorlib.testing.internal.trials.children;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.List;
import java.util.Set;

/** An administrator restarts an operator that has nothing to do. No pod may restart, no Job run, and no data change because of that. */
public final class OperatorRestart {
    private OperatorRestart() {}

    /** One run, as late in the scenario as the operator has children. */
    public static List<Trial> trials(Survey survey) {
        return survey.phases().stream()
                .filter(phase -> !phase.children().isEmpty())
                .reduce((_, later) -> later)
                .map(phase -> new Trial("the operator is restarted " + phase.describe(), stage -> play(stage, phase)))
                .stream()
                .toList();
    }

    private static void play(Stage stage, Phase phase) {
        stage.playUntil(phase);
        stage.awaitRest(Stage.SETTLED);
        stage.history.listen(change -> {
            ObjectKey id = change.id();
            if (change.byOperator()
                    && (phase.children().containsKey(id) || change.before() == null)
                    && changesContent(change)
                    && !stage.isPeriodic(change)
                    && !stage.scenario.ignoresObject(id.resource(), id.name())) {
                stage.violated(
                        "only because of its restart, the operator " + change.verb() + " " + id
                                + (id.isSecret() ? "" : "\n" + change)
                                + "\nadvice: a plan must not depend on the time, on random numbers or on the operator's memory");
            }
        });
        stage.sim.crash();
        stage.awaitNoProblem(stage::findUnmet);
    }

    private static boolean changesContent(History.Change change) {
        JsonObject before = change.before();
        JsonObject after = change.after();
        return before == null
                || after == null
                || change.verb().equals("deleted")
                || !Set.of("metadata", "status")
                        .containsAll(Json.diff(before, after).keySet());
    }
}
