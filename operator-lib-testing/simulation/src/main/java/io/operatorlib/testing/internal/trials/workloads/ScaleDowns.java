package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Removals;
import io.operatorlib.testing.internal.trials.Stage;
import io.operatorlib.testing.internal.trials.Survey;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import io.operatorlib.testing.internal.trials.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A scale-down must leave nothing that misleads the next one, or a new member. A StatefulSet is scaled down, up and down again,
 * between the two specs of an edit that resizes it.
 *
 * <p><b>Guarantees.</b> No claim stays that a new resource with the smaller spec lacks. The second scale-down makes the external
 * calls of the first.
 */
public final class ScaleDowns {
    private final Stage stage;
    private final ObjectKey resource;
    private final ObjectKey set;

    private ScaleDowns(Stage stage, ObjectKey resource, ObjectKey set) {
        this.stage = stage;
        this.resource = resource;
        this.set = set;
    }

    /** One run for each edit of a spec that resizes a StatefulSet with running pods. A size of 0 is a pause, which keeps its data. */
    public static List<Trial> trials(Survey survey, Judge judge) {
        var trials = new ArrayList<Trial>();
        for (int i = 1; i < survey.phases().size(); i++) {
            Phase before = survey.phases().get(i - 1);
            Phase after = survey.phases().get(i);
            for (ObjectKey set : Removals.listStatefulSets(before).toList()) {
                long from = Removals.readReplicas(before, set);
                long to = Removals.readReplicas(after, set);
                if (from != to && Math.min(from, to) > 0 && !after.pods().isEmpty()) {
                    Phase large = from > to ? before : after;
                    Phase small = from > to ? after : before;
                    findEdited(before, after)
                            .ifPresent(resource -> trials.add(new Trial(
                                    set + " is scaled down, up and down, between the specs of the edit \""
                                            + after.lastEdit() + "\"",
                                    stage -> new ScaleDowns(stage, resource, set).play(large, small, judge))));
                }
            }
        }
        return trials;
    }

    private static Optional<ObjectKey> findEdited(Phase before, Phase after) {
        return before.resources().keySet().stream()
                .filter(id ->
                        after.resources().containsKey(id) && !before.spec(id).equals(after.spec(id)))
                .findFirst();
    }

    private void play(Phase large, Phase small, Judge judge) {
        stage.playUntil(large);
        stage.leaveScenario();
        Optional<Work> first = resize(small);
        if (first.isEmpty()) {
            return;
        }
        judge.awaitNone(stage, () -> findClaims(findEnd(small), findEnd(large)));
        Optional<Work> second = resize(large).flatMap(_ -> resize(small));
        stage.requireNo(
                judge.describeFirst(
                        second.stream()
                                .flatMap(work -> first.get().beyond(work).calls().stream())
                                .map(
                                        call -> new Violation(
                                                call,
                                                "the second scale-down of " + set + " omits the call \"" + call
                                                        + "\", so a record of the first one counts for the new member",
                                                "ask the application whether the member has left, or forget the record when the member returns"))));
    }

    /** The first ordinal that has no pod. */
    private long findEnd(Phase phase) {
        return Removals.readFirstOrdinal(phase, set) + Removals.readReplicas(phase, set);
    }

    /** The work of a resize; empty if it is refused or declined. */
    private Optional<Work> resize(Phase wanted) {
        Phase start = Phase.of(stage);
        long size = Removals.readReplicas(wanted, set);
        JsonObject patch = Json.with(new JsonObject(), "spec", Json.diff(start.spec(resource), wanted.spec(resource)));
        stage.sim.note("user: " + set + " is to have " + size + " replicas");
        if (!stage.api.patch(resource, "", patch)) {
            stage.notChecked("a resize of " + set + " that the API server refuses");
            return Optional.empty();
        }
        Duration end = stage.sim.elapsed().plus(stage.scenario.convergence());
        Phase now;
        do {
            stage.awaitRest(Stage.SETTLED);
            now = Phase.of(stage);
        } while ((Removals.readReplicas(now, set) != size
                        || now.findNewReports(start).findAny().isPresent())
                && stage.sim.elapsed().compareTo(end) < 0);
        if (Removals.readReplicas(now, set) == size) {
            return Optional.of(now.work().since(start.work()));
        }
        Optional<Phase.Report> report = now.findNewReports(start).findFirst();
        stage.require(
                report.isPresent(), () -> set + " does not get its " + size + " replicas, and no condition says why");
        stage.passByReporting(report.orElseThrow().summary());
        return Optional.empty();
    }

    /** Kubernetes deletes these claims under the policy {@code whenScaled: Delete}. */
    private Stream<Violation> findClaims(long firstOrdinal, long end) {
        JsonObject spec = Json.object(stage.history.get(set).orElseThrow(), "spec");
        return Json.objects(spec, "volumeClaimTemplates").stream()
                .filter(_ -> !Json.text(spec, "persistentVolumeClaimRetentionPolicy", "whenScaled")
                        .equals("Delete"))
                .flatMap(template -> LongStream.range(firstOrdinal, end)
                        .mapToObj(
                                ordinal -> Json.text(template, "metadata", "name") + "-" + set.name() + "-" + ordinal))
                .map(name -> new ObjectKey("persistentvolumeclaims", set.namespace(), name))
                .filter(id -> stage.history
                                .get(id)
                                .filter(claim -> !Json.deleting(claim))
                                .isPresent()
                        && !stage.scenario.ignoresObject(id.resource(), id.name()))
                .map(
                        id -> new Violation(
                                id,
                                id
                                        + " stays after a scale-down, so the next member with that number starts with the data of a removed one",
                                "delete the claim when its member has left, or set persistentVolumeClaimRetentionPolicy.whenScaled to Delete"));
    }
}
