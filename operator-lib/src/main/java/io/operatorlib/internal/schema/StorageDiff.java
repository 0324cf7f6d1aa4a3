package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.SchemaChange.Category;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** What a new CRD does to the objects that are stored in another version than its hub. */
public record StorageDiff(CrdManifest before, CrdManifest after) {

    List<SchemaChange> changes() {
        var changes = new ArrayList<SchemaChange>();
        String hub = after.storage();
        boolean moved = !before.storage().isEmpty() && !before.storage().equals(hub);
        if (moved) {
            changes.add(new SchemaChange(
                    Category.OTHER,
                    Impact.RISKY,
                    hub,
                    "",
                    "objects are stored in it from now on instead of in " + before.storage()
                            + ": a rollback to a release without this version is not possible"));
        }
        var stored = new TreeSet<>(before.stored());
        stored.add(before.storage());
        stored.retainAll(after.versions()); // the removal of a stored version is reported as such
        stored.remove(hub);
        for (String version : stored) {
            // once a version is not served, no client can read the values that only it has
            if (after.convertsByPruning() && (moved || (before.serves(version) && !after.serves(version)))) {
                compare(version, hub, changes);
            }
        }
        return changes;
    }

    /** Returns the schema without its permission for unknown fields. Only the cluster can tell whether an object has such fields. */
    private static JsonObject removeUnnamed(JsonObject schema) {
        JsonObject named = schema.deepCopy();
        named.remove(TypeLimits.PRESERVING);
        Json.object(named, "properties", "spec").remove(TypeLimits.PRESERVING);
        Json.object(named, "properties", "status").remove(TypeLimits.PRESERVING);
        return named;
    }

    private void compare(String version, String hub, List<SchemaChange> changes) {
        String when = " when an object is stored in " + hub + " without a conversion";
        var lost = new LostFields(before.schema(version), DroppedFields.in(after.json()));
        List<String> named =
                new LostFields(removeUnnamed(lost.source()), lost.dropped()).findMissingIn(after.schema(hub));
        for (String path : lost.findMissingIn(after.schema(hub))) {
            Impact impact = named.contains(path) ? Impact.BREAKING : Impact.RISKY;
            changes.add(new SchemaChange(Category.LOST_IN_HUB, impact, version, path, "lost" + when));
        }
        var differences = new ArrayList<SchemaChange>();
        new SchemaDiff(version, differences).compare(before.schema(version), after.schema(hub), "");
        for (SchemaChange change : differences) {
            if (change.isBreaking()
                    && change.category() != Category.FIELD_REMOVED
                    && !KindSchema.followsFromRole(change)) {
                // a value outside of new bounds stays, but one of another type can be neither read nor written
                Impact impact = change.category() == Category.TYPE_CHANGED ? Impact.BREAKING : Impact.RISKY;
                changes.add(new SchemaChange(
                        Category.DIFFERENT_IN_HUB, impact, version, change.path(), change.what() + when));
            }
        }
    }
}
