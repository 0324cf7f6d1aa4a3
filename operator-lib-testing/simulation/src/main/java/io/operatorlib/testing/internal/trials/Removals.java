package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes the writes by which an operator takes members or their data away. The deletion of a pod is only a restart. */
public final class Removals {
    private Removals() {}

    /** What a change removes, as the rest of a sentence about the operator. */
    public static Optional<String> describe(History.Change change) {
        JsonObject before = change.before();
        JsonObject after = change.after();
        ObjectKey id = change.id();
        if (!change.byOperator() || before == null || !(id.isClaim() || isStatefulSet(id))) {
            return Optional.empty();
        }
        if (after == null || change.verb().equals("deleted")) {
            return Optional.of("deletes " + id).filter(_ -> id.isClaim());
        }
        return Optional.of("scales " + id + " down from " + readReplicas(before) + " to " + readReplicas(after))
                .filter(_ -> readReplicas(after) < readReplicas(before));
    }

    public static Stream<ObjectKey> listStatefulSets(Phase phase) {
        return phase.children().keySet().stream().filter(Removals::isStatefulSet);
    }

    /** The size of a StatefulSet; 0 if it does not exist. */
    public static long readReplicas(Phase phase, ObjectKey set) {
        return readReplicas(phase.children().getOrDefault(set, new JsonObject()));
    }

    /** The ordinal of the first pod of a StatefulSet. */
    public static long readFirstOrdinal(Phase phase, ObjectKey set) {
        return Json.number(0, phase.children().getOrDefault(set, new JsonObject()), "spec", "ordinals", "start");
    }

    public static long readReplicas(JsonObject set) {
        return Json.number(0, set, "spec", "replicas");
    }

    private static boolean isStatefulSet(ObjectKey id) {
        return id.resource().equals("statefulsets.apps");
    }
}
