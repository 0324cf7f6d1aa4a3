package io.operatorlib.testing.internal.trials.deletion;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A resource is deleted alone, and the operator crashes after each external write of its cleanup, so that it finds that work done. Other runs delete all
 * resources at once, and then the cleanup of a user has little to do, because its server goes too.
 */
public final class RepeatedCleanups {
    /** Ends the run of a cleanup whose calls have a new name each time. */
    private static final int MOST_CRASHES = 20;

    private RepeatedCleanups() {}

    /** With resources of several kinds, one run for each kind that has a finalizer. */
    public static List<Trial> trials(Survey survey) {
        Phase start = survey.phases().get(0);
        return survey.resources().stream()
                .filter(id -> survey.resources().size() > 1
                        && !Json.list(Objects.requireNonNull(start.resources().get(id)), "metadata", "finalizers")
                                .isEmpty())
                .map(id -> new Trial(
                        id + " is deleted alone, and the operator crashes after each external write",
                        stage -> play(stage, id)))
                .toList();
    }

    private static void play(Stage stage, ObjectKey id) {
        Set<String> writes = new LinkedHashSet<>();
        beginDeletion(stage, id);
        stage.sim.observeActs(writes::add);
        while (writes.size() < MOST_CRASHES && stage.history.get(id).isPresent()) {
            int known = writes.size();
            if (!stage.passUntil(
                    () -> writes.size() > known || stage.history.get(id).isEmpty())) {
                if (endsWithoutCrashes(stage, id)) {
                    stage.requireNo(
                            Optional.of(
                                    "the deletion of " + id
                                            + " does not end after a crash that follows each of the calls "
                                            + SimInternals.journal(stage.sim)
                                                    .generated()
                                                    .conceal(writes.toString())
                                            + "\nadvice: a cleanup can run twice, so count an external object that is already gone as removed"));
                }
                throw new Trial.Impossible(id + " cannot be deleted alone");
            }
            if (writes.size() > known) {
                stage.sim.crash();
            }
        }
    }

    private static void beginDeletion(Stage stage, ObjectKey id) {
        stage.setUp();
        stage.leaveScenario();
        stage.beginDeletion(List.of(id), "Background");
    }

    private static boolean endsWithoutCrashes(Stage stage, ObjectKey id) {
        return stage.scenario
                .inAnotherRun(other -> {
                    beginDeletion(other, id);
                    return other.passUntil(() -> other.history.get(id).isEmpty());
                })
                .orElse(false);
    }
}
