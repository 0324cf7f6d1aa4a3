package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodWebhook;
import io.operatorlib.testing.internal.trials.Removals;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import io.operatorlib.testing.internal.trials.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A member that does not answer is still a member. The last pod of a StatefulSet stays unready during an edit, and then recovers.
 *
 * <p><b>Guarantees.</b> The operator removes no member and no claim that the edit keeps. It removes none without the external work
 * that the edit otherwise causes. In the end the state is that of an undisturbed run.
 */
public final class UnreadyPods {
    private static final String UNREADY =
            "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"False\", \"reason\": \"ContainersNotReady\"}]}}";

    private static final String REPAIR =
            "count the members that the application knows, or the claims, and not those that answer. Wait for a silent member";

    private final Stage stage;
    private final Judge judge;
    private final Phase before;
    private final Phase after;
    private final ObjectKey set;
    private final ObjectKey pod;
    private boolean unready = true;
    private Optional<String> removal = Optional.empty();
    private final List<String> removalsOfNeeded = new ArrayList<>();

    private UnreadyPods(Stage stage, Judge judge, Phase before, Phase after, ObjectKey set) {
        this.stage = stage;
        this.judge = judge;
        this.before = before;
        this.after = after;
        this.set = set;
        this.pod = findLastPod(before, set);
    }

    /** One run for each edit, and each StatefulSet that has several pods before it. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var trials = new ArrayList<Trial>();
        for (int i = 1; i < survey.phases().size(); i++) {
            Phase before = survey.phases().get(i - 1);
            Phase after = survey.phases().get(i);
            Removals.listStatefulSets(before)
                    .filter(set -> Removals.readReplicas(before, set) > 1
                            && before.pods().contains(findLastPod(before, set)))
                    .forEach(set -> trials.add(new Trial(
                            findLastPod(before, set) + " stays unready during the edit \"" + after.lastEdit() + "\"",
                            stage -> new UnreadyPods(stage, judge, before, after, set).play())));
        }
        return trials;
    }

    private static ObjectKey findLastPod(Phase phase, ObjectKey set) {
        return new ObjectKey(
                "pods",
                set.namespace(),
                set.name() + "-" + (Removals.readFirstOrdinal(phase, set) + Removals.readReplicas(phase, set) - 1));
    }

    private void play() {
        stage.playUntil(before);
        Work earlier = Work.of(stage);
        PodWebhook.install(stage, request -> allows(Json.object(request, "object")));
        stage.history.listen(this::check);
        stage.requireInjected(stage.api.patch(pod, "/status", Json.parse(UNREADY)));
        stage.sim.pass(Stage.SETTLED);
        stage.scenario.edit(after.lastEdit());
        stage.sim.pass(stage.scenario.convergence());
        unready = false;
        if (removal.isPresent() && judge.isExempt(Violation.formatSubject(set))) {
            return;
        }
        stage.requireNo(removalsOfNeeded.stream()
                .filter(what -> !isUsual(what))
                .findFirst()
                .flatMap(what -> accuse(what + ", although the spec still needs that member")));
        // both the pod's status and the operator's calls are repeated after a back-off
        stage.sim.pass(stage.scenario.convergence());
        Optional<String> omitted =
                after.work().since(before.work()).beyond(Work.of(stage).since(earlier)).calls().stream()
                        .findFirst();
        removal.ifPresent(what -> stage.requireNo(omitted.flatMap(
                call -> accuse(what + ", and never makes the call \"" + call + "\", which belongs to that edit"))));
        stage.scenario.finish();
        if (after.edits().stream().noneMatch(stage.scenario::isDestructive)) {
            stage.scenario.compare();
        }
    }

    /** Whether the undisturbed edit makes a removal too, as when the servers stop for a migration. */
    private boolean isUsual(String what) {
        return stage.scenario
                .inAnotherRun(other -> {
                    other.playUntil(before);
                    var removals = new ArrayList<String>();
                    other.history.listen(change -> Removals.describe(change).ifPresent(removals::add));
                    other.scenario.edit(after.lastEdit());
                    other.sim.pass(other.scenario.convergence());
                    return removals.contains(what);
                })
                .orElse(false);
    }

    /** A successor of the pod has its name, and stays unready too. */
    private boolean allows(JsonObject written) {
        return !unready || !Json.key(written).name().equals(pod.name()) || !SimCluster.holds(written, "Ready");
    }

    private void check(History.Change change) {
        if (unready && (change.id().equals(set) || change.id().isClaim())) {
            Removals.describe(change).ifPresent(what -> {
                removal = removal.or(() -> Optional.of(what));
                if (isKeptByEdit(change)) {
                    removalsOfNeeded.add(what);
                }
            });
        }
    }

    private boolean isKeptByEdit(History.Change change) {
        long needed = Removals.readReplicas(after, set);
        JsonObject now = change.after();
        return change.id().isClaim()
                ? change.id().name().endsWith("-" + pod.name()) && needed >= Removals.readReplicas(before, set)
                : now != null && Removals.readReplicas(now) < Math.min(needed, Removals.readReplicas(before, set));
    }

    private Optional<String> accuse(String what) {
        return judge.describeFirst(
                Stream.of(new Violation(set, "while " + pod + " is unready, the operator " + what, REPAIR)));
    }
}
