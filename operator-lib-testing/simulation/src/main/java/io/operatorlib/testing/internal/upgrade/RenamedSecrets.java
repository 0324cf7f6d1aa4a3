package io.operatorlib.testing.internal.upgrade;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.internal.state.ObjectId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds generated values that a release draws again under another name. If the old value stays, no object changes. A run
 * without an upgrade tells a renamed value from an added one.
 *
 * @param generatedKeys gives the keys of a Secret that the operator has filled, and none for other objects
 */
public record RenamedSecrets(
        List<JsonObject> before, List<JsonObject> after, Function<JsonObject, Collection<String>> generatedKeys) {
    /** Whether there are both old and new values. Otherwise, no run without an upgrade is needed. */
    public boolean arePossible() {
        return before.stream().anyMatch(secret -> !generatedKeys.apply(secret).isEmpty())
                && !listDrawn().isEmpty();
    }

    /** @param fresh the objects that today's release makes without an upgrade */
    public List<Disruption> find(List<JsonObject> fresh) {
        Map<String, String> old = StandIns.values(before);
        Map<String, String> now = StandIns.values(after);
        Set<String> inUse = StandIns.values(fresh).keySet();
        List<String> drawn = listDrawn();
        var found = new ArrayList<Disruption>();
        for (JsonObject secret : before) {
            for (String key : generatedKeys.apply(secret)) {
                String value = Json.text(secret, "data", key);
                boolean leftBehind = value.equals(now.get(Json.key(secret) + "/" + key))
                        && fresh.stream()
                                .noneMatch(other -> Json.at(other, "data", key) != null
                                        && ObjectId.patternOf(other).equals(ObjectId.patternOf(secret)));
                boolean moved =
                        inUse.stream().anyMatch(other -> !old.containsKey(other) && value.equals(now.get(other)));
                if (leftBehind && !moved && !drawn.isEmpty()) {
                    found.add(new Disruption(
                            Disruption.Kind.CHANGED,
                            UpgradeComparison.title(secret),
                            "data." + key,
                            "no longer generated; new values: " + String.join(", ", drawn)));
                }
            }
        }
        return found;
    }

    private List<String> listDrawn() {
        Map<String, String> old = StandIns.values(before);
        Map<String, String> now = StandIns.values(after);
        return after.stream()
                .flatMap(secret -> generatedKeys.apply(secret).stream().map(key -> Json.key(secret) + "/" + key))
                .filter(place -> !old.containsKey(place) && !old.containsValue(now.get(place)))
                .toList();
    }
}
