package io.operatorlib.testing.internal.rules;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.History;
import io.operatorlib.testing.internal.trials.ObjectKey;
import io.operatorlib.testing.internal.trials.Phase;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes the writes by which an operator takes members or their data away. The deletion of a pod is only a restart. */
final class Removals {
    private Removals() {}

    /** What a change removes, as the rest of a sentence about the operator. */
    static Optional<String> describe(History.Change change) {
        JsonObject before = change.before();
        JsonObject after = change.after();
        ObjectKey id = change.id();
        if (!change.byOperator() || before == null || !(id.isClaim() || isStatefulSet(id))) {
            return Optional.empty();
        }
        if (after == null || change.verb().equals("deleted")) {
            return Optional.of("deletes " + id).filter(any -> id.isClaim());
        }
        return Optional.of("scales " + id + " down from " + readReplicas(before) + " to " + readReplicas(after))
                .filter(any -> readReplicas(after) < readReplicas(before));
    }

    static Stream<ObjectKey> listStatefulSets(Phase phase) {
        return phase.children().keySet().stream().filter(Removals::isStatefulSet);
    }

    /** The size of a StatefulSet; 0 if it does not exist. */
    static long readReplicas(Phase phase, ObjectKey set) {
        return readReplicas(phase.children().getOrDefault(set, new JsonObject()));
    }

    static long readReplicas(JsonObject set) {
        return Json.number(0, set, "spec", "replicas");
    }

    private static boolean isStatefulSet(ObjectKey id) {
        return id.resource().equals("statefulsets.apps");
    }
}
