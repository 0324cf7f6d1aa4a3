package io.operatorlib.testing.chaos;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.trials.Dependencies;
import io.operatorlib.testing.internal.trials.Survey;
import java.util.ArrayList;
import java.util.List;

/**
 * Edits of the ConfigMaps and Secrets that resources refer to, each of which changes one character of one value, or removes a key.
 *
 * <p>The new value can be nonsense, such as a token that the external system refuses. So an edit is used only if a fresh
 * start with it works as well as one without it. What the edit changes in a fresh start must then change
 * under the running operator, too.
 */
final class ReferenceEdits<W> {
    /** The keys of one object that are edited: each costs up to four runs, and an operator treats many keys alike. */
    private static final int MOST_KEYS = 6;

    private final List<String> edits = new ArrayList<>();
    private final WholeLife<W> life;

    ReferenceEdits(ChaosScenario<W> plain, Survey survey) {
        ChaosScenario<W> scenario = plain;
        for (Dependencies.Reference reference : survey.dependencies().references()) {
            String kind = Json.text(reference.object(), "kind");
            JsonObject data =
                    kind.matches("ConfigMap|Secret") ? Json.object(reference.object(), "data") : new JsonObject();
            for (String key : data.keySet().stream().limit(MOST_KEYS).toList()) {
                String edit = "the key " + key + " of " + kind + " " + Json.key(reference.object()) + " is edited";
                scenario = scenario.patch(
                        edit, reference.path(), reference.toEdit(key).toString());
                edits.add(edit);
                String removal = edit.replaceFirst("edited$", "removed");
                var changed = new JsonObject();
                changed.add(key, JsonNull.INSTANCE);
                scenario = scenario.patch(removal, reference.path(), "{\"data\": " + changed + "}");
                edits.add(removal);
            }
        }
        this.life = new WholeLife<>(scenario, survey);
    }

    /** A schedule for each edit with which the resources work. */
    List<Schedule> findValid() {
        return edits.stream()
                .filter(edit -> life.findFreshStart(List.of(edit))
                        .flatMap(edited -> life.findFreshStart(List.of()).filter(edited::worksLike))
                        .isPresent())
                .map(EditSchedules::single)
                .toList();
    }

    Check<W> check() {
        return new Check<>(
                life.scenario() + "/" + CheckName.EDITED_REFERENCES,
                life.scenario(),
                List.of(FaultFreeRuns.Timing.BEFORE_START),
                /* onlyOutdated= */ true);
    }
}
