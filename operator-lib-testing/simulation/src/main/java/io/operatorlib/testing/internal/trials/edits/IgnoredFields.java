package io.operatorlib.testing.internal.trials.edits;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.Edits;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Phase;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An edit of a field must change something: another object, an external system, or the status. */
public final class IgnoredFields {
    private IgnoredFields() {}

    public static List<Trial> trials(Edits edits, Judge judge) {
        return edits.trials(judge, (edit, _) -> edit.ofField(), IgnoredFields::check);
    }

    private static Stream<Violation> check(Edits.Edit edit, Reaction reaction) {
        boolean wrote = reaction.changes().stream()
                .anyMatch(change ->
                        change.byOperator() && !reaction.before().resources().containsKey(change.id()));
        return wrote
                        || reaction.acted()
                        || !reaction.immutable().isEmpty()
                        || !readStatuses(reaction.before()).equals(readStatuses(reaction.after()))
                ? Stream.empty()
                : Stream.of(
                        new Violation(
                                edit.subject(),
                                edit + " changes nothing, so a user who sets that field gets no effect and no error",
                                "let the plan depend on the field. If it matters only together with another setting, such as enabled: true, set that in the scenario too"));
    }

    /** Leaves out what follows any edit. */
    private static List<JsonObject> readStatuses(Phase phase) {
        var statuses = new ArrayList<JsonObject>();
        for (JsonObject resource : phase.resources().values()) {
            JsonObject status = Json.object(resource, "status").deepCopy();
            status.remove("observedGeneration");
            Json.objects(status, "conditions")
                    .forEach(condition ->
                            condition.keySet().removeAll(Set.of("observedGeneration", "lastTransitionTime")));
            statuses.add(status);
        }
        return statuses;
    }
}
