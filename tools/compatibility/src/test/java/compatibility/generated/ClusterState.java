package compatibility.generated;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.RoleUse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Describes what a program has left behind: objects, calls of the external system, and refused requests.
 *
 * <p>The description leaves out times, messages, Events and the library's own annotations. UIDs and the values of Secrets depend on
 * chance, so they are numbered in their order: a replaced object or a new password still shows.
 */
final class ClusterState {
    private static final List<String> COLLECTIONS = List.of(
            "/apis/example.com/v1/apps",
            "/api/v1/configmaps",
            "/api/v1/secrets",
            "/api/v1/persistentvolumeclaims",
            "/apis/apps/v1/statefulsets",
            "/apis/batch/v1/jobs",
            "/apis/rbac.authorization.k8s.io/v1/rolebindings");
    private static final Pattern UID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final SimCluster cluster;
    private final RoleUse roles;
    private final Set<String> calls = new TreeSet<>();
    private final Map<String, List<JsonElement>> randomValues = new HashMap<>();

    ClusterState(SimCluster cluster) {
        this.cluster = cluster;
        this.roles = cluster.roleUse();
    }

    void recordCall(String call) {
        calls.add(call);
    }

    /** The present objects, and the calls since the last description. */
    JsonObject describe() {
        return describe(COLLECTIONS);
    }

    JsonObject describe(List<String> collections) {
        var state = new JsonObject();
        for (String collection : collections) {
            String plural = collection.substring(collection.lastIndexOf('/') + 1);
            for (JsonObject object : cluster.list(collection)) {
                JsonObject metadata = object.getAsJsonObject("metadata");
                String name = plural + "/" + metadata.get("namespace").getAsString() + "/"
                        + metadata.get("name").getAsString();
                state.add(name, describeObject(name, object.deepCopy()));
            }
        }
        calls.forEach(call -> state.addProperty("call " + call, "made"));
        calls.clear();
        roles.forbidden()
                .forEach(request -> state.addProperty("request for " + request.qualifiedResource(), "forbidden"));
        return state;
    }

    private JsonElement describeObject(String name, JsonObject object) {
        JsonObject metadata = object.remove("metadata").getAsJsonObject();
        object.addProperty("incarnation", number(name, metadata.get("uid")));
        object.addProperty("deleting", metadata.has("deletionTimestamp"));
        List.of("labels", "finalizers", "ownerReferences").forEach(field -> object.add(field, metadata.get(field)));
        if (metadata.get("annotations") instanceof JsonObject annotations) {
            annotations
                    .keySet()
                    .removeIf(key -> key.contains("operatorlib.io/") && !key.contains("/" + App.KEY_PREFIX));
            annotations.asMap().forEach((key, value) -> object.add("annotation " + key, value));
        }
        if (name.startsWith("secrets/") && object.get("data") instanceof JsonObject data) {
            data.asMap()
                    .replaceAll((key, value) -> new JsonPrimitive("value %d of length %d"
                            .formatted(
                                    number(name + "/" + key, value),
                                    value.getAsString().length())));
        }
        if (object.remove("status") instanceof JsonObject status && name.startsWith("apps/")) {
            object.add("status", status);
            if (status.remove("conditions") instanceof JsonArray conditions) {
                conditions.forEach(condition -> addCondition(object, condition.getAsJsonObject()));
            }
        }
        return JsonParser.parseString(UID.matcher(object.toString()).replaceAll("UID"));
    }

    private static void addCondition(JsonObject object, JsonObject condition) {
        object.addProperty(
                "condition " + condition.get("type").getAsString(),
                condition.get("status").getAsString() + " "
                        + condition.get("reason").getAsString() + " at generation "
                        + condition.get("observedGeneration"));
    }

    private int number(String place, JsonElement value) {
        List<JsonElement> seen = randomValues.computeIfAbsent(place, any -> new ArrayList<>());
        if (!seen.contains(value)) {
            seen.add(value);
        }
        return seen.indexOf(value) + 1;
    }
}
