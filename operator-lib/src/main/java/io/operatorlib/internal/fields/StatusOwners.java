package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Who has written one part of a status: this controller, others, or both. It merges what the controller reports into what is
 * stored, so that only the controller's own fields and conditions change.
 *
 * <p>A part that the controller has written and no longer reports is removed. A part that no manager owns is a default in a
 * built-in kind, and stays. In a custom kind it was written before the managed fields were lost, or without the status
 * subresource, and is removed.
 */
public final class StatusOwners {
    private static final String CONDITIONS = "conditions";
    private static final String TYPE = "type";

    private final @Nullable JsonObject ours;
    private final @Nullable JsonObject others;
    private final boolean custom;

    private StatusOwners(@Nullable JsonObject ours, @Nullable JsonObject others, boolean custom) {
        this.ours = ours;
        this.others = others;
        this.custom = custom;
    }

    /**
     * The owners of an object's whole status.
     *
     * @param manager tells the field managers of the controller's status writes
     * @param custom whether the kind has a CRD
     */
    public static StatusOwners of(JsonObject object, Predicate<String> manager, boolean custom) {
        var ours = new JsonObject();
        var others = new JsonObject();
        for (JsonObject entry : statusEntries(object)) {
            JsonObject fields = Json.object(ManagedFields.fields(entry), "f:status");
            if (manager.test(Json.text(entry, "manager"))) {
                ours = ours.isEmpty() ? fields : ManagedFields.union(ours, fields);
            } else {
                others = ManagedFields.union(others, fields);
            }
        }
        return new StatusOwners(ours, others, custom);
    }

    private static List<JsonObject> statusEntries(JsonObject object) {
        return ManagedFields.entries(object).stream()
                .filter(entry -> Json.text(entry, "subresource").equals("status"))
                .toList();
    }

    /** The manager that wrote the message of a condition; empty if the managed fields do not tell. */
    public static Optional<String> authorOf(JsonObject object, String type) {
        String item = ManagedFields.itemEdge(TYPE, type);
        return statusEntries(object).stream()
                .filter(entry -> Json.at(entry, "fieldsV1", "f:status", "f:" + CONDITIONS, item, "f:message") != null)
                .map(entry -> Json.text(entry, "manager"))
                .findFirst();
    }

    private StatusOwners at(String edge) {
        return new StatusOwners(below(ours, edge), below(others, edge), custom);
    }

    private static @Nullable JsonObject below(@Nullable JsonObject fields, String edge) {
        return fields != null && fields.get(edge) instanceof JsonObject inner ? inner : null;
    }

    /** Tells whether the controller has written this member. */
    public boolean wrote(String member) {
        return at("f:" + member).ours != null;
    }

    /** The stored members with the reported ones, and without those that the controller has ceased to report. */
    public JsonObject members(JsonObject stored, JsonObject reported) {
        var merged = new JsonObject();
        reported.asMap()
                .forEach((name, value) -> merged.add(name, at("f:" + name).mergeValue(stored.get(name), value)));
        stored.asMap().forEach((name, value) -> {
            JsonElement left = reported.has(name) ? null : at("f:" + name).unreported(value);
            if (left != null) {
                merged.add(name, left);
            }
        });
        return merged;
    }

    private JsonElement mergeValue(@Nullable JsonElement stored, JsonElement reported) {
        boolean defaults = !custom && ours == null && others == null;
        if ((divided() || defaults) && stored instanceof JsonObject was && reported instanceof JsonObject is) {
            return members(was, is);
        }
        if (others != null && divided() && stored instanceof JsonArray was && reported instanceof JsonArray is) {
            var own = new OwnedItems(ours == null ? new JsonObject() : ours);
            var foreign = new OwnedItems(others);
            Set<String> keys = own.keys().isEmpty() ? foreign.keys() : own.keys();
            return items(
                    was.asList(),
                    is.asList(),
                    keys,
                    item -> own.edgeOf(item) != null || (custom && foreign.edgeOf(item) == null));
        }
        return reported;
    }

    /** Tells whether the parts of this value have separate owners. */
    private boolean divided() {
        return (ours != null && !ManagedFields.leaf(ours)) || (others != null && !ManagedFields.leaf(others));
    }

    /** What stays of a value that the controller does not report; null if nothing does. */
    private @Nullable JsonElement unreported(JsonElement stored) {
        if (others == null) {
            return ours != null || custom ? null : stored;
        }
        if (ours == null || !divided()) {
            return stored;
        }
        return mergeValue(stored, stored.isJsonArray() ? new JsonArray() : new JsonObject());
    }

    /**
     * Tells whether the condition of a type is the controller's own.
     *
     * @param reportedBefore decides where the conditions are an atomic list, which has one owner for all of them
     */
    public boolean ownsCondition(String type, Predicate<String> reportedBefore) {
        StatusOwners list = at("f:" + CONDITIONS);
        if (!list.divided() && (list.ours != null || list.others != null)) {
            return reportedBefore.test(type);
        }
        StatusOwners item = list.at(ManagedFields.itemEdge(TYPE, type));
        return item.ours != null || (item.others == null && custom);
    }

    /**
     * The stored conditions with the reported ones.
     *
     * @param removed tells whether a condition of this type is removed if it is not reported
     */
    public static JsonArray conditions(List<JsonObject> stored, List<JsonObject> reported, Predicate<String> removed) {
        return items(stored, reported, Set.of(TYPE), item -> removed.test(Json.text(item, TYPE)));
    }

    /** Reported items take the places of their stored forms, in the reported order. So two writers do not fight over the order. */
    private static JsonArray items(
            List<? extends JsonElement> stored,
            List<? extends JsonElement> reported,
            Set<String> keys,
            Predicate<JsonElement> removed) {
        Set<Long> replaced = new HashSet<>();
        reported.forEach(item -> replaced.add(OwnedItems.identity(item, keys)));
        Iterator<? extends JsonElement> next = reported.iterator();
        var merged = new JsonArray();
        for (JsonElement item : stored) {
            if (replaced.contains(OwnedItems.identity(item, keys))) {
                if (next.hasNext()) {
                    merged.add(next.next());
                }
            } else if (!removed.test(item)) {
                merged.add(item);
            }
        }
        next.forEachRemaining(merged::add);
        return merged;
    }
}
