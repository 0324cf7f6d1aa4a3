package io.operatorlib.testing.internal.trials.children;

import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import io.operatorlib.testing.internal.trials.Work;
import java.util.List;
import java.util.stream.Stream;

/** Backup tools restore a resource without its status. That must cause no Job and no external call, beyond those of any restart. */
public final class LostStatus {
    private LostStatus() {}

    /** One run for the setup and one for each edit, from the first such work on. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        return survey.phases().stream()
                .filter(phase ->
                        !phase.resources().isEmpty() && !listWork(phase.work()).isEmpty())
                .map(phase -> new Trial("the status is erased " + phase.describe(), stage -> play(stage, phase, judge)))
                .toList();
    }

    private static void play(Stage stage, Phase phase, Judge judge) {
        stage.playUntil(phase);
        stage.leaveScenario();
        stage.awaitRest(Stage.SETTLED);
        List<String> usual = restart(stage, List.of());
        Stream<Violation> repeated = restart(stage, stage.history.resources()).stream()
                .filter(work -> !usual.contains(work))
                .map(
                        work -> new Violation(
                                work,
                                "without its status, the operator repeats " + work
                                        + ", so a restore of the resource from a backup does that work again",
                                "do not decide from the status. Run an action with Plan.runOnce, and a Job with Rollout.oncePer, which remember the success where a backup has it"));
        stage.requireNo(judge.describeFirst(repeated));
    }

    /** Erases statuses while the operator is away, and returns its work after that. */
    private static List<String> restart(Stage stage, List<ObjectKey> erased) {
        Work before = Work.of(stage);
        var partition = new ApiFault.Partition();
        stage.sim.begin(partition);
        for (ObjectKey id : erased) {
            if (stage.history.get(id).orElseThrow().has("status")
                    && !stage.api.patch(id, "/status", Json.parse("{\"status\": null}"))) {
                throw new Trial.Impossible("the API server refuses to erase the status of " + id);
            }
        }
        stage.sim.crash();
        stage.sim.end(partition);
        stage.awaitRest(Stage.SETTLED);
        return listWork(Work.of(stage).since(before));
    }

    private static List<String> listWork(Work work) {
        return Stream.concat(
                        work.calls().stream(),
                        work.created().stream().filter(ObjectKey::isJob).map(Violation::formatSubject))
                .toList();
    }
}
