package io.operatorlib.internal.fields;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the ports of a built-in object whose number or protocol somebody has edited. Those are the keys of a port, so an apply
 * would add the desired one beside it, and be refused because both have the same name. A patch restores them first.
 */
public final class RenumberedPorts {
    private static final Set<String> KINDS = Set.of("Service", "Deployment", "StatefulSet", "DaemonSet", "CronJob");
    private static final Set<String> KEYS = Set.of("port", "containerPort", "protocol");

    /** The members that lead to the ports of Services and of pod templates. */
    private static final List<String> WAY = List.of("spec", "jobTemplate", "template", "containers", "initContainers");

    private RenumberedPorts() {}

    /** The merge patch that restores them; an empty one if there are none. */
    public static JsonObject patch(JsonObject live, JsonObject desired, String applier) {
        String kind = Json.text(desired, "kind");
        Optional<JsonObject> entry = ManagedFields.applied(live, applier);
        if (entry.isEmpty() || !KINDS.contains(kind)) {
            return new JsonObject();
        }
        JsonObject restored = live.deepCopy();
        restore(restored, desired, ManagedFields.fields(entry.get()));
        return Json.diff(live, restored);
    }

    private static void restore(JsonObject live, JsonObject desired, JsonObject ours) {
        var own = new OwnedItems(Json.object(ours, "f:ports"));
        for (JsonObject wanted : Json.objects(desired, "ports")) {
            named(live, "ports", wanted)
                    .filter(port -> own.edgeOf(port) == null)
                    .ifPresent(port -> {
                        // the protocol of the desired port may be left to its default
                        port.addProperty("protocol", "TCP");
                        KEYS.stream().filter(wanted::has).forEach(key -> port.add(key, wanted.get(key)));
                    });
        }
        for (String name : WAY) {
            JsonObject below = Json.object(ours, "f:" + name);
            if (live.get(name) instanceof JsonObject object) {
                restore(object, Json.object(desired, name), below);
            }
            for (JsonObject wanted : Json.objects(desired, name)) {
                JsonObject item = Json.object(below, ManagedFields.itemEdge("name", Json.text(wanted, "name")));
                named(live, name, wanted).ifPresent(container -> restore(container, wanted, item));
            }
        }
    }

    private static Optional<JsonObject> named(JsonObject parent, String list, JsonObject wanted) {
        List<JsonObject> items = Json.objects(parent, list);
        String name = Json.text(wanted, "name");
        // only the ports of a Service must differ in their names if they have none
        return name.isEmpty() && !wanted.has("port")
                ? Optional.empty()
                : items.stream()
                        .filter(item -> Json.text(item, "name").equals(name))
                        .findFirst();
    }
}
