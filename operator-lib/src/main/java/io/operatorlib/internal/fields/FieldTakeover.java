package io.operatorlib.internal.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a server-side apply, so that it removes what the desired object no longer has.
 *
 * <p>An apply removes only fields that its manager has applied before and that no other manager owns. The API server counts
 * the operator's creates and patches as those of another manager, and defaults as those of none. So the managed fields are
 * rewritten before the apply:
 *
 * <ul>
 *   <li>Before the first apply, what the operator has created or patched becomes applied.
 *   <li>A field that was applied and is not desired any more ceases to be shared with the operator's patches.
 *   <li>{@linkplain StaleDefaults Stale defaults} become applied.
 *   <li>The keys that an earlier release applied as {@code stringData} of a Secret become applied as {@code data}.
 * </ul>
 *
 * <p><b>Guarantees.</b> Entries of other managers stay as they are. A field that was patched after the first apply, and never
 * applied, stays too: a plan may apply an object and label it. The rewriting changes no value, so a crash before the apply
 * does no damage. Of a Secret, only the metadata is taken over, and of a generated one nothing.
 *
 * @param applier the manager of the controller's applies
 * @param updater the manager of the operator's creates and patches
 * @param whole whether the desired object describes the whole object, and not some fields of an object of others
 */
public record FieldTakeover(JsonObject desired, String applier, String updater, boolean whole) {
    /** The annotation of a Secret that lists its generated keys. */
    public static final String GENERATED_KEYS = "operatorlib.io/generated-keys";

    /** Members whose entries are independent: if an apply leaves one out, the entries that were only patched stay. */
    private static final Set<String> MAPS =
            Set.of("f:metadata", "f:labels", "f:annotations", "f:data", "f:binaryData", "f:spec");

    /** A finalizer stands for work that is still to be done, so only a patch that names it removes it. */
    static final List<String> FINALIZERS = List.of("f:metadata", "f:finalizers");

    /** Tells from an object of which only the entries of applies are known whether the others have to be read. */
    public boolean mayBeNeeded(JsonObject cached) {
        return ManagedFields.applied(cached, applier)
                        .map(entry ->
                                !dropped(ManagedFields.fields(entry), desired).isEmpty())
                        .orElse(whole)
                || !StaleDefaults.of(cached, desired, appliedFields(cached)).isEmpty();
    }

    /** The managed fields that the object needs before the apply; empty if it has them. */
    public Optional<JsonArray> managedFields(JsonObject live) {
        Optional<JsonObject> entry = ManagedFields.applied(live, applier);
        if (entry.filter(other -> !sameVersion(other)).isPresent()) {
            return Optional.empty(); // its paths are those of another version, which only the server can convert
        }
        JsonObject before = appliedFields(live);
        JsonObject applied = before;
        JsonObject dropped = dropped(before, desired);
        boolean released = false;
        var entries = new JsonArray();
        for (JsonObject other : ManagedFields.entries(live)) {
            if (ManagedFields.is(other, updater, "Update") && sameVersion(other)) {
                JsonObject updated = ManagedFields.fields(other);
                JsonObject left = secretValues(updated);
                JsonObject removable = updated.deepCopy();
                removable.keySet().removeAll(left.keySet());
                if (entry.isEmpty() && whole && Json.at(live, "metadata", "annotations", GENERATED_KEYS) == null) {
                    JsonObject marks = marks(updated);
                    JsonObject kept = ManagedFields.union(ManagedFields.path(FINALIZERS), marks);
                    applied = ManagedFields.union(applied, ManagedFields.without(removable, kept));
                    left = ManagedFields.union(left, ManagedFields.union(finalizers(updated), marks));
                } else {
                    left = ManagedFields.union(left, ManagedFields.without(removable, dropped));
                }
                released |= !left.equals(updated);
                add(entries, other, left);
            } else if (!ManagedFields.is(other, applier, "Apply")) {
                entries.add(other);
            }
        }
        applied = ManagedFields.union(applied, StaleDefaults.of(live, desired, applied));
        applied = ManagedFields.union(applied, droppedStringData(before));
        add(entries, entry.orElseGet(this::newEntry), applied);
        return released || !applied.equals(before) ? Optional.of(entries) : Optional.empty();
    }

    /** A Secret may hold the only copy of a password, and its type and immutability cannot be taken back. */
    private JsonObject secretValues(JsonObject fields) {
        JsonObject values = isSecret() ? fields.deepCopy() : new JsonObject();
        values.remove("f:metadata");

        return values;
    }

    private boolean isSecret() {
        return Json.text(desired, "kind").equals("Secret")
                && Json.text(desired, "apiVersion").equals("v1");
    }

    private JsonObject appliedFields(JsonObject object) {
        return ManagedFields.applied(object, applier).map(ManagedFields::fields).orElseGet(JsonObject::new);
    }

    private boolean sameVersion(JsonObject entry) {
        return Json.text(entry, "apiVersion").equals(Json.text(desired, "apiVersion"));
    }

    /** Without its marks, a claim would get its imports again. */
    private static JsonObject marks(JsonObject fields) {
        return Json.object(fields, "f:metadata", "f:annotations").keySet().stream()
                .filter(name -> name.startsWith("f:" + Remembered.MARK_PREFIX))
                .map(name -> ManagedFields.path(List.of("f:metadata", "f:annotations", name)))
                .reduce(new JsonObject(), ManagedFields::union);
    }

    static JsonObject finalizers(JsonObject fields) {
        var only = new JsonObject();
        if (Json.at(fields, FINALIZERS.toArray(String[]::new)) instanceof JsonObject names) {
            only.add(FINALIZERS.get(0), Json.with(new JsonObject(), FINALIZERS.get(1), names));
        }
        return only;
    }

    private static void add(JsonArray entries, JsonObject entry, JsonObject fields) {
        if (!fields.isEmpty()) {
            entries.add(Json.with(entry, "fieldsV1", fields));
        }
    }

    private JsonObject newEntry() {
        var entry = new JsonObject();
        entry.addProperty("manager", applier);
        entry.addProperty("operation", "Apply");
        entry.add("apiVersion", desired.get("apiVersion"));
        entry.addProperty("fieldsType", "FieldsV1");
        return entry;
    }

    /** The outermost fields of a set that a value does not have. */
    static JsonObject dropped(JsonObject fields, @Nullable JsonElement value) {
        var dropped = new JsonObject();
        var parts = ManagedFields.parts(value, fields);
        fields.asMap().forEach((edge, below) -> {
            if (edge.equals(ManagedFields.ITSELF)) {
                return;
            }
            JsonElement part = parts.apply(edge);
            JsonObject inner = dropped(below.getAsJsonObject(), part);
            if (part == null && !MAPS.contains(edge)) {
                dropped.add(edge, new JsonObject());
            } else if (!inner.isEmpty()) {
                dropped.add(edge, inner);
            }
        });
        return dropped;
    }

    private JsonObject droppedStringData(JsonObject applied) {
        if (!isSecret()) {
            return new JsonObject();
        }
        return dropped(Json.with(new JsonObject(), "f:data", Json.object(applied, "f:stringData")), desired);
    }
}
