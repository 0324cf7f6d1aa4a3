package io.operatorlib.internal.schema;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;

/** The deprecated properties for names that are only read. The API server would prune a stored field without a property. */
final class OtherNames {
    /** The description of a component that is not written. Like {@link #describe}, it is read back from installed CRDs. */
    static final String IGNORED = "Deprecated: do not set it.";

    private OtherNames() {}

    /** The description of a property that stands for the one with this name. */
    static String describe(String writtenName) {
        return "Deprecated: use " + writtenName + ".";
    }

    /** Adds a property for each other name of a member whose own property is there. */
    static void add(SchemaProperty member, JsonObject properties) {
        JsonObject schema = properties.getAsJsonObject(member.name());
        if (!hasObjectAsDefault(schema)) {
            member.otherNames()
                    .forEach(name -> addCopy(member, properties, name).remove("default"));
        } else if (member.annotations() instanceof Method accessor
                && member.otherNames().contains(accessor.getName())) {
            // The API server adds the inner defaults, so the codec could not tell this default from a user's value.
            // It goes to the name that yields if both are set.
            addCopy(member, properties, accessor.getName());
            schema.remove("default");
        }
    }

    /** Tells whether a property only stands for another one. */
    static boolean isOtherName(JsonObject property, Set<String> siblings) {
        return siblings.stream().map(OtherNames::describe).anyMatch(Json.text(property, "description")::equals);
    }

    /** Each item of a list must have its keys, so these can have only one name. */
    static List<SchemaProperty> removeFromKeys(List<SchemaProperty> members, List<String> keys) {
        return members.stream()
                .map(member -> member.required() && keys.contains(member.name()) ? member.withoutOtherNames() : member)
                .toList();
    }

    private static boolean hasObjectAsDefault(JsonObject schema) {
        JsonElement value = Json.at(schema, "default");
        return (value instanceof JsonObject || (value instanceof JsonArray items && !items.isEmpty()))
                && schema.toString().contains("\"properties\"");
    }

    private static JsonObject addCopy(SchemaProperty member, JsonObject properties, String name) {
        JsonObject copy = properties.getAsJsonObject(member.name()).deepCopy();
        copy.addProperty("description", describe(member.name()));
        properties.add(name, copy);
        return copy;
    }
}
