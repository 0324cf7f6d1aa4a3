package io.operatorlib.testing.internal.trials.workloads;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.internal.trials.Edits;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.PodTemplates;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.List;
import java.util.stream.Stream;

/** A Service that an edit points to the new pods of a workload must keep the running ones, until a new one is ready. */
public final class Endpoints {
    private Endpoints() {}

    public static List<Trial> trials(Edits edits, Judge judge) {
        return edits.trials(
                judge,
                (_, start) -> listServices(start).findAny().isPresent()
                        && !PodTemplates.in(start).isEmpty(),
                Endpoints::check);
    }

    private static Stream<ObjectKey> listServices(Phase phase) {
        return phase.children().keySet().stream().filter(id -> id.resource().equals("services"));
    }

    private static Stream<Violation> check(Edits.Edit edit, Reaction reaction) {
        return listServices(reaction.before())
                .filter(service -> isCutOff(service, reaction))
                .map(service -> new Violation(
                        service,
                        edit + " takes all running pods out of " + service
                                + ", so its clients fail until a new pod is ready",
                        "select pods only by labels that never change, not by a version or by the user's labels"));
    }

    private static boolean isCutOff(ObjectKey service, Reaction reaction) {
        JsonObject former = readSelector(reaction.before(), service);
        JsonObject selector = readSelector(reaction.after(), service);
        if (!selects(reaction.before(), former)
                || selects(reaction.before(), selector)
                || !selects(reaction.after(), selector)) {
            return false;
        }
        return reaction.changes().stream()
                .filter(change -> change.id().isPod() || change.id().equals(service))
                .flatMap(change -> Stream.ofNullable(change.after()))
                .takeWhile(object -> !Json.object(object, "spec", "selector").equals(selector))
                .noneMatch(object -> PodTemplates.hasLabels(object, selector) && SimCluster.holds(object, "Ready"));
    }

    private static JsonObject readSelector(Phase phase, ObjectKey service) {
        return Json.object(phase.children().getOrDefault(service, new JsonObject()), "spec", "selector");
    }

    private static boolean selects(Phase phase, JsonObject selector) {
        return PodTemplates.in(phase).values().stream().anyMatch(pod -> PodTemplates.hasLabels(pod, selector));
    }
}
