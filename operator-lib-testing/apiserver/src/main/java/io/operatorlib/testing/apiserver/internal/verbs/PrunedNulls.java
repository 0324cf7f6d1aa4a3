package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nulls that an apply leaves where it removes the last entry of a map. */
final class PrunedNulls {
    private PrunedNulls() {}

    /** Removes them. In a custom resource they get a default, or else are refused. */
    static JsonObject removed(ServedKind kind, JsonObject object) {
        if (!kind.custom()) {
            return (JsonObject) withoutNulls(object);
        }
        JsonObject content = JsonValues.with(object, "metadata", withoutNulls(Meta.of(object)));
        var causes = new ArrayList<Cause>();
        findRefusedNulls("", content, kind.rules().defaulted(content), causes);
        Writes.refuse(kind, object, causes);
        return content;
    }

    private static void findRefusedNulls(
            String path, JsonElement value, @Nullable JsonElement defaulted, List<Cause> causes) {
        if (value.isJsonNull() && defaulted == null) {
            causes.add(new Cause(
                    "FieldValueTypeInvalid",
                    "Invalid value: \"null\": " + path + " in body must be of type object: \"null\"",
                    path));
        } else if (value instanceof JsonObject object && defaulted instanceof JsonObject other) {
            object.asMap()
                    .forEach((name, member) -> findRefusedNulls(
                            path.isEmpty() ? name : path + "." + name, member, other.get(name), causes));
        } else if (value instanceof JsonArray list && defaulted instanceof JsonArray other) {
            for (int i = 0; i < list.size(); i++) {
                findRefusedNulls(path + "[" + i + "]", list.get(i), other.get(i), causes);
            }
        }
    }

    private static JsonElement withoutNulls(JsonElement value) {
        if (value instanceof JsonArray list) {
            var items = new JsonArray();
            list.forEach(item -> items.add(withoutNulls(item)));
            return items;
        }
        if (value instanceof JsonObject object) {
            var members = new JsonObject();
            object.asMap().forEach((name, member) -> {
                if (!member.isJsonNull()) {
                    members.add(name, withoutNulls(member));
                }
            });
            return members;
        }
        return value;
    }
}
