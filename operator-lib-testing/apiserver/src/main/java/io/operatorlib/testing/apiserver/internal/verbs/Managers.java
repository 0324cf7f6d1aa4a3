package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.Meta;
import io.operatorlib.testing.apiserver.internal.patch.FieldSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The field managers of an object: {@code metadata.managedFields}, parsed. */
final class Managers {
    static final String UPDATE = "Update";

    static final String APPLY = "Apply";

    private final Map<Manager, Owned> owned = new LinkedHashMap<>();

    /**
     * A field manager.
     *
     * @param operation {@code Apply} or {@code Update}
     * @param apiVersion empty for managers that apply, which are the same at every version
     */
    record Manager(String name, String operation, String apiVersion, String subresource) {
        static Manager of(Writer writer, String apiVersion) {
            return new Manager(
                    writer.manager(),
                    writer.operation(),
                    writer.operation().equals(APPLY) ? "" : apiVersion,
                    writer.subresource());
        }
    }

    /**
     * The fields that a manager owns.
     *
     * @param time the time of its last change
     */
    record Owned(FieldSet fields, String apiVersion, String time) {}

    static Managers of(JsonArray managedFields) {
        var managers = new Managers();
        for (JsonElement element : managedFields) {
            if (element instanceof JsonObject entry && entry.has("manager")) {
                String operation = Json.text(entry, "operation");
                String version = Json.text(entry, "apiVersion");
                var manager = new Manager(
                        Json.text(entry, "manager"),
                        operation,
                        operation.equals(APPLY) ? "" : version,
                        Json.text(entry, "subresource"));
                managers.owned.put(
                        manager,
                        new Owned(FieldSet.parse(Json.object(entry, "fieldsV1")), version, Json.text(entry, "time")));
            }
        }
        return managers;
    }

    /** An object without the times of its managers. A real server stores no write that changes only those. */
    static JsonObject withoutTimes(JsonObject object) {
        var entries = new JsonArray();
        for (JsonElement entry : JsonValues.array(Meta.of(object), "managedFields")) {
            entries.add(JsonValues.with(Json.object(entry), "time", (JsonElement) null));
        }
        return Meta.with(object, "managedFields", entries);
    }

    FieldSet fields(Manager manager) {
        Owned mine = owned.get(manager);
        return mine == null ? FieldSet.EMPTY : mine.fields();
    }

    /** The time of a manager's last change; empty if unknown. */
    String time(Manager manager) {
        Owned mine = owned.get(manager);
        return mine == null ? "" : mine.time();
    }

    /** A copy of all entries. */
    List<Map.Entry<Manager, Owned>> all() {
        return List.copyOf(new LinkedHashMap<>(owned).entrySet());
    }

    FieldSet everything() {
        FieldSet all = FieldSet.EMPTY;
        for (Owned mine : owned.values()) {
            all = all.union(mine.fields());
        }
        return all;
    }

    void set(Manager manager, Owned mine) {
        if (mine.fields().empty()) {
            owned.remove(manager);
        } else {
            owned.put(manager, mine);
        }
    }

    JsonArray json() {
        var entries = new ArrayList<>(owned.entrySet());
        entries.sort(Comparator.<Map.Entry<Manager, Owned>, String>comparing(
                        entry -> entry.getKey().operation())
                .thenComparing(entry -> entry.getValue().time())
                .thenComparing(entry -> entry.getKey().name())
                .thenComparing(entry -> entry.getKey().subresource()));
        var array = new JsonArray();
        entries.forEach(entry -> array.add(json(entry.getKey(), entry.getValue())));
        return array;
    }

    private static JsonObject json(Manager manager, Owned mine) {
        var json = new JsonObject();
        json.addProperty("manager", manager.name());
        json.addProperty("operation", manager.operation());
        json.addProperty("apiVersion", mine.apiVersion());
        if (!mine.time().isEmpty()) {
            json.addProperty("time", mine.time());
        }
        json.addProperty("fieldsType", "FieldsV1");
        json.add("fieldsV1", mine.fields().json());
        if (!manager.subresource().isEmpty()) {
            json.addProperty("subresource", manager.subresource());
        }
        return json;
    }

    /**
     * The writer of a change.
     *
     * @param operation {@code Apply} or {@code Update}
     */
    record Writer(String manager, String operation, String subresource) {
        static Writer update(Options options, String subresource) {
            return new Writer(options.fieldManager(), UPDATE, subresource);
        }

        static Writer apply(Options options, String subresource) {
            return new Writer(options.fieldManager(), APPLY, subresource);
        }
    }
}
