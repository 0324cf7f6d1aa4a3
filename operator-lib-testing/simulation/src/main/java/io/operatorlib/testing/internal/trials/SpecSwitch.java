package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * A change of one field of a spec that can turn a part off or on.
 *
 * @param spec the whole spec after the change
 * @param turnsOff false if a boolean becomes true
 * @param flips whether the field is a boolean, of which either value can turn a part off or pause the operator
 */
public record SpecSwitch(String description, JsonObject spec, boolean turnsOff, boolean flips) {
    /** Flips each boolean, removes each optional field that has no default, and shortens each list and map. */
    public static List<SpecSwitch> findAll(JsonObject schema, JsonObject spec) {
        return findIn("spec", schema, spec);
    }

    private static List<SpecSwitch> findIn(String path, JsonObject schema, JsonObject object) {
        var found = new ArrayList<SpecSwitch>();
        Json.object(schema, "properties").asMap().forEach((name, property) -> {
            String field = path + "." + name;
            JsonElement value = object.get(name);
            boolean optional = !Json.list(schema, "required").contains(new JsonPrimitive(name))
                    && Json.at(property, "default") == null;
            if (Json.text(property, "type").equals("boolean")) {
                boolean on = Json.flag(object, name);
                // an embedded type of Kubernetes has dozens of booleans that the example does not use
                if (value != null || path.equals("spec")) {
                    found.add(new SpecSwitch(
                            field + " is set to " + !on, replace(object, name, new JsonPrimitive(!on)), on, true));
                }
            } else if (value != null && optional) {
                found.add(remove(path, object, name));
            }
            if (value instanceof JsonArray list && list.size() > Json.number(0, property, "minItems")) {
                JsonArray shorter = list.deepCopy();
                shorter.remove(list.size() - 1);
                found.add(new SpecSwitch(
                        "the last item of " + field + " is removed", replace(object, name, shorter), true, false));
            } else if (value instanceof JsonObject part) {
                findIn(field, property.getAsJsonObject(), part)
                        .forEach(inner -> found.add(new SpecSwitch(
                                inner.description, replace(object, name, inner.spec), inner.turnsOff, inner.flips)));
            }
        });
        if (schema.has("additionalProperties") && !object.isEmpty()) {
            found.add(remove(path, object, new TreeSet<>(object.keySet()).last()));
        }
        return found;
    }

    private static SpecSwitch remove(String path, JsonObject object, String name) {
        JsonObject copy = object.deepCopy();
        copy.remove(name);
        return new SpecSwitch(path + "." + name + " is removed", copy, true, false);
    }

    private static JsonObject replace(JsonObject object, String name, JsonElement value) {
        return Json.with(object.deepCopy(), name, value);
    }
}
