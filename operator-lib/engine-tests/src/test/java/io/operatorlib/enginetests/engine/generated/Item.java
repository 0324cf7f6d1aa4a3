package io.operatorlib.enginetests.engine.generated;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;

/** An object of the cluster, read without the library's classes. */
record Item(String plural, String collection, JsonObject json) {
    /** The value at a dotted path, with the first element of each list on the way; empty if there is none. */
    String at(String path) {
        JsonElement value = json;
        for (String name : path.split("\\.")) {
            if (value instanceof JsonArray list && !list.isEmpty()) {
                value = list.get(0);
            }
            value = value instanceof JsonObject object ? object.get(name) : null;
        }
        return value == null ? "" : value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    boolean is(String otherPlural) {
        return plural.equals(otherPlural);
    }

    String path() {
        return collection + "/" + at("metadata.name");
    }

    String uid() {
        return at("metadata.uid");
    }

    /** The name of its {@link Site}. */
    String site() {
        return is("pods") ? Site.nameOf(at("metadata.namespace"), at("metadata.name")) : at("metadata.labels.site");
    }

    String part() {
        return at("metadata.labels.part");
    }

    boolean deleting() {
        return !at("metadata.deletionTimestamp").isEmpty();
    }

    /** The conditions about the present generation whose type contains this text. */
    List<Item> conditions(String type) {
        if (at("status.conditions").isEmpty()) {
            return List.of();
        }
        return json.getAsJsonObject("status").getAsJsonArray("conditions").asList().stream()
                .map(condition -> new Item("conditions", path(), condition.getAsJsonObject()))
                .filter(condition -> condition.at("type").contains(type)
                        && condition.at("observedGeneration").equals(at("metadata.generation")))
                .toList();
    }
}
