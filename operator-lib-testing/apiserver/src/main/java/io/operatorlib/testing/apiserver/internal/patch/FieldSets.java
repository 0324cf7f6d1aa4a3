package io.operatorlib.testing.apiserver.internal.patch;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.testing.apiserver.internal.schema.FieldSchema;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Computes the field paths of an object, and the difference between two objects. */
public final class FieldSets {
    private FieldSets() {}

    /** The field paths that an apply of the value owns. */
    public static FieldSet claimed(JsonElement value, FieldSchema schema) {
        Parts parts = Parts.of(value, schema);
        if (parts == null) {
            return FieldSet.LEAF;
        }
        var children = new TreeMap<String, FieldSet>();
        parts.byEdge().forEach((edge, part) -> {
            FieldSet below = claimed(part.value(), part.schema());
            boolean self = parts.list() || (part.value() instanceof JsonObject object && object.isEmpty());
            FieldSet child = self ? new FieldSet(true, below.children()) : below;
            if (!child.empty()) {
                children.put(edge, child);
            }
        });
        return new FieldSet(false, children);
    }

    /** The first list of a configuration in which two items have the same keys, as a message; empty if there is none. */
    public static Optional<String> duplicate(String path, JsonElement value, FieldSchema schema) {
        Parts parts = Parts.of(value, schema);
        if (parts == null) {
            return Optional.empty();
        }
        if (value instanceof JsonArray list && list.size() > parts.byEdge().size()) {
            return Optional.of(path + ": duplicate entries for key");
        }
        return parts.byEdge().entrySet().stream()
                .flatMap(part -> duplicate(
                        path + (parts.list() ? "[]" : "." + part.getKey().substring(2)),
                        part.getValue().value(),
                        part.getValue().schema())
                        .stream())
                .findFirst();
    }

    /**
     * The field paths at which two values differ.
     *
     * @param changed paths that were added or have a new value
     * @param removed paths that were removed
     */
    public record Difference(FieldSet changed, FieldSet removed) {
        static final Difference NONE = new Difference(FieldSet.EMPTY, FieldSet.EMPTY);
    }

    public static Difference between(@Nullable JsonElement before, @Nullable JsonElement after, FieldSchema schema) {
        if (before == null || before.isJsonNull()) {
            return after == null || after.isJsonNull()
                    ? Difference.NONE
                    : new Difference(everything(after, schema), FieldSet.EMPTY);
        }
        if (after == null || after.isJsonNull()) {
            return new Difference(FieldSet.EMPTY, everything(before, schema));
        }
        if (before.equals(after)) {
            return Difference.NONE;
        }
        Parts was = Parts.of(before, schema);
        Parts is = Parts.of(after, schema);
        return was == null || is == null ? new Difference(FieldSet.LEAF, FieldSet.EMPTY) : between(was, is);
    }

    private static Difference between(Parts was, Parts is) {
        var changed = new TreeMap<String, FieldSet>();
        var removed = new TreeMap<String, FieldSet>();
        is.byEdge().forEach((edge, part) -> {
            Parts.Part old = was.part(edge);
            put(edge, between(old == null ? null : old.value(), part.value(), part.schema()), changed, removed);
        });
        was.byEdge().forEach((edge, part) -> {
            if (is.part(edge) == null) {
                put(edge, between(part.value(), null, part.schema()), changed, removed);
            }
        });
        return new Difference(new FieldSet(false, changed), new FieldSet(false, removed));
    }

    private static void put(
            String edge, Difference difference, Map<String, FieldSet> changed, Map<String, FieldSet> removed) {
        if (!difference.changed().empty()) {
            changed.put(edge, difference.changed());
        }
        if (!difference.removed().empty()) {
            removed.put(edge, difference.removed());
        }
    }

    /** The path of a value and all paths below it. */
    private static FieldSet everything(JsonElement value, FieldSchema schema) {
        Parts parts = Parts.of(value, schema);
        if (parts == null) {
            return FieldSet.LEAF;
        }
        var children = new TreeMap<String, FieldSet>();
        parts.byEdge().forEach((edge, part) -> {
            if (!part.value().isJsonNull()) {
                children.put(edge, everything(part.value(), part.schema()));
            }
        });
        return new FieldSet(true, children);
    }
}
