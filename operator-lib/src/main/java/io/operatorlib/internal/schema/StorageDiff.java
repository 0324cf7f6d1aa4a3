package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.crd.CrdChange;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** What a new CRD does to the objects that are stored in another version than its hub. */
public record StorageDiff(CrdManifest before, CrdManifest after) {
    private static final String LOST = "lost";
    private static final String UNCONVERTED = " without a conversion";

    /** Tells whether a change is one of this class that a conversion webhook would prevent. */
    public static boolean needsConversion(CrdChange change) {
        return change.what().endsWith(UNCONVERTED);
    }

    /** Tells whether {@code Crd.dropping} excuses a change. A value of another type is not pruned, so it cannot be dropped. */
    public static boolean isDroppable(CrdChange change) {
        return change.what().equals(SchemaDiff.FIELD_REMOVED) || change.what().startsWith(LOST);
    }

    /** What to do about breaking changes of which one {@link #needsConversion}. */
    public static String advise(List<CrdChange> breaking) {
        return "add a conversion between the versions"
                + (breaking.stream().allMatch(StorageDiff::isDroppable)
                        ? ", or name the fields that may be lost in Crd.dropping"
                        : "");
    }

    List<CrdChange> changes() {
        var changes = new ArrayList<CrdChange>();
        String hub = after.storage();
        boolean moved = !before.storage().isEmpty() && !before.storage().equals(hub);
        if (moved) {
            changes.add(new CrdChange(
                    Impact.RISKY,
                    hub,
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

    /** Whether any object has fields that its types do not name shows only in the cluster, where each is checked before it is written. */
    private static JsonObject removeUnnamed(JsonObject schema) {
        JsonObject named = schema.deepCopy();
        named.remove(TypeLimits.PRESERVING);
        Json.object(named, "properties", "spec").remove(TypeLimits.PRESERVING);
        Json.object(named, "properties", "status").remove(TypeLimits.PRESERVING);
        return named;
    }

    private void compare(String version, String hub, List<CrdChange> changes) {
        String when = " when an object is stored in " + hub + UNCONVERTED;
        var lost = new LostFields(before.schema(version), DroppedFields.in(after.json()));
        List<String> named =
                new LostFields(removeUnnamed(lost.source()), lost.dropped()).findMissingIn(after.schema(hub));
        for (String path : lost.findMissingIn(after.schema(hub))) {
            Impact impact = named.contains(path) ? Impact.BREAKING : Impact.RISKY;
            changes.add(new CrdChange(impact, version + " " + path, LOST + when));
        }
        var differences = new ArrayList<CrdChange>();
        new SchemaDiff(version, differences).compare(before.schema(version), after.schema(hub), "");
        for (CrdChange change : differences) {
            if (change.impact() == Impact.BREAKING
                    && !change.what().equals(SchemaDiff.FIELD_REMOVED)
                    && !KindSchema.followsFromRole(change)) {
                // a value outside of new bounds stays, but one of another type can be neither read nor written
                Impact impact = change.what().startsWith(SchemaDiff.TYPE_CHANGED) ? Impact.BREAKING : Impact.RISKY;
                changes.add(new CrdChange(impact, change.where(), change.what() + when));
            }
        }
    }
}
