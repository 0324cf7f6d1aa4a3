package io.operatorlib.testing.internal.upgrade;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds generated values that a release draws again under another name. The library never removes the old value, so no object
 * changes. A run without an upgrade tells a renamed value from an added one.
 */
final class RenamedSecrets {
    private RenamedSecrets() {}

    /** @param fresh the objects that today's release makes without an upgrade */
    static List<Disruption> find(List<JsonObject> before, List<JsonObject> after, List<JsonObject> fresh) {
        Map<String, String> old = StandIns.values(before);
        Map<String, String> now = StandIns.values(after);
        Set<String> inUse = StandIns.values(fresh).keySet();
        List<String> drawn = after.stream()
                .flatMap(secret -> StandIns.generatedKeys(secret).stream().map(key -> Json.key(secret) + "/" + key))
                .filter(place -> !old.containsKey(place) && !old.containsValue(now.get(place)))
                .toList();
        var found = new ArrayList<Disruption>();
        for (JsonObject secret : before) {
            for (String key : StandIns.generatedKeys(secret)) {
                String place = Json.key(secret) + "/" + key;
                String value = Json.text(secret, "data", key);
                boolean leftBehind = value.equals(now.get(place)) && !inUse.contains(place);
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
}
