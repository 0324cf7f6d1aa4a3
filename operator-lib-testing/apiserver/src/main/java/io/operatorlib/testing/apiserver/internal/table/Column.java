package io.operatorlib.testing.apiserver.internal.table;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.function.Function;

/**
 * A table column.
 *
 * @param name the heading, which kubectl prints in capitals
 * @param type {@code string}, {@code integer}, {@code number}, {@code boolean} or {@code date}
 * @param format {@code name} for the column that names the object
 * @param priority 0 if the column is always shown, higher if only with {@code -o wide}
 * @param cell computes the value from an object
 */
record Column(
        String name, String type, String format, String description, int priority, Function<View, JsonElement> cell) {

    /** The object's name. */
    static final Column NAME = text("Name", view -> view.text("metadata.name")).withFormat("name");

    /** The object's age. */
    static final Column AGE = text("Age", view -> view.since("metadata.creationTimestamp"));

    static Column text(String name, Function<View, String> cell) {
        return new Column(name, "string", "", name, 0, view -> new JsonPrimitive(cell.apply(view)));
    }

    static Column integer(String name, Function<View, Long> cell) {
        return new Column(name, "integer", "", name, 0, view -> new JsonPrimitive(cell.apply(view)));
    }

    static Column flag(String name, Function<View, Boolean> cell) {
        return new Column(name, "boolean", "", name, 0, view -> new JsonPrimitive(cell.apply(view)));
    }

    /** The column, shown only with {@code -o wide}. */
    Column wide() {
        return new Column(name, type, format, description, 1, cell);
    }

    private Column withFormat(String other) {
        return new Column(name, type, other, description, priority, cell);
    }

    JsonObject definition() {
        JsonObject json = new JsonObject();
        json.addProperty("name", name);
        json.addProperty("type", type);
        json.addProperty("format", format);
        json.addProperty("description", description);
        json.addProperty("priority", priority);
        return json;
    }
}
