package io.operatorlib.testing.apiserver.internal.table;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import java.time.Instant;
import java.util.List;

/**
 * Converts replies to tables ({@code meta.k8s.io/v1 Table}).
 *
 * @param columns the columns of the kind
 * @param includeObject the part of the object in each row: {@code Metadata}, {@code Object} or {@code None}
 * @param now the current time, for ages
 */
public record Tables(List<Column> columns, String includeObject, Instant now) {

    /** Tables of a kind. */
    public static Tables of(ServedKind kind, String includeObject, Instant now) {
        List<Column> columns = kind.definition()
                .map(definition -> CustomColumns.of(definition, kind.version()))
                .orElseGet(() -> BuiltInColumns.of(kind.resource()));
        return new Tables(columns, includeObject.isEmpty() ? "Metadata" : includeObject, now);
    }

    /** A table of one object, or of the items of a list. */
    public JsonObject table(JsonObject answer, boolean withColumns) {
        JsonObject table = new JsonObject();
        table.addProperty("kind", "Table");
        table.addProperty("apiVersion", "meta.k8s.io/v1");
        JsonObject metadata = new JsonObject();
        if (answer.get("metadata") instanceof JsonObject own) {
            for (String name : List.of("resourceVersion", "continue", "remainingItemCount")) {
                if (own.has(name)) {
                    metadata.add(name, own.get(name));
                }
            }
        }
        table.add("metadata", metadata);
        JsonArray definitions = new JsonArray();
        if (withColumns) {
            columns.forEach(column -> definitions.add(column.definition()));
        }
        table.add("columnDefinitions", definitions);
        JsonArray rows = new JsonArray();
        if (answer.get("items") instanceof JsonArray items
                && answer.get("kind") instanceof JsonPrimitive kind
                && kind.getAsString().endsWith("List")) {
            for (JsonElement item : items) {
                // the items of a built-in list have no type, without which kubectl cannot decode a row's object
                JsonObject typed = JsonValues.with(
                        item.getAsJsonObject(), "kind", kind.getAsString().replaceFirst("List$", ""));
                rows.add(row(JsonValues.with(typed, "apiVersion", answer.get("apiVersion"))));
            }
        } else {
            rows.add(row(answer));
        }
        table.add("rows", rows);
        return table;
    }

    private JsonObject row(JsonObject object) {
        JsonObject row = new JsonObject();
        JsonArray cells = new JsonArray();
        View view = new View(object, now);
        columns.forEach(column -> cells.add(column.cell().apply(view)));
        row.add("cells", cells);
        switch (includeObject) {
            case "Object" -> row.add("object", withEventTimes(object));
            case "Metadata" -> row.add("object", metadataOnly(object));
            default -> {}
        }
        return row;
    }

    /** A real server writes an Event's absent times as null, and kubectl refuses to sort by a field that no row has. */
    private static JsonObject withEventTimes(JsonObject object) {
        if (!Json.text(object, "kind").equals("Event")
                || !Json.text(object, "apiVersion").equals("v1")) {
            return object;
        }
        JsonObject event = JsonValues.shallow(object);
        List.of("firstTimestamp", "lastTimestamp", "eventTime")
                .forEach(time -> event.asMap().putIfAbsent(time, JsonNull.INSTANCE));
        return event;
    }

    /** The object's metadata only ({@code meta.k8s.io/v1 PartialObjectMetadata}). */
    public static JsonObject metadataOnly(JsonObject object) {
        JsonObject partial = new JsonObject();
        partial.addProperty("kind", "PartialObjectMetadata");
        partial.addProperty("apiVersion", "meta.k8s.io/v1");
        partial.add("metadata", object.has("metadata") ? object.get("metadata") : new JsonObject());
        return partial;
    }
}
