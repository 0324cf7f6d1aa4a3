package io.operatorlib.internal.engine.crds.migration;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import java.util.List;
import java.util.Optional;

/**
 * Reads what Kubernetes' own storage migrator has left in a CRD. That of 1.37.3 shortens {@code status.storedVersions} even after a
 * failure. The API server would then allow the removal of a version in which objects are stored.
 */
final class BuiltInMigrator {
    private static final String CONDITION = "StorageMigrating";

    private BuiltInMigrator() {}

    /**
     * A merge patch of the status that lists every version as stored, if a failed migration was the last to write that list. The
     * patch takes the field from the migrator, so each failure is repaired once.
     */
    static Optional<JsonObject> findRepair(JsonObject crd) {
        var manifest = new CrdManifest(crd);
        List<String> versions = manifest.versions();
        if (!hasFailed(crd) || !managesStoredVersions(crd) || manifest.stored().size() == versions.size()) {
            return Optional.empty();
        }
        var meta = new JsonObject();
        meta.addProperty("resourceVersion", Json.resourceVersion(crd));
        var patch = new JsonObject();
        patch.add("metadata", meta);
        patch.add("status", Json.with(new JsonObject(), "storedVersions", Json.array(versions)));
        return Optional.of(patch);
    }

    private static boolean hasFailed(JsonObject crd) {
        return Json.objects(crd, "status", "conditions").stream()
                .anyMatch(condition -> Json.text(condition, "type").equals(CONDITION)
                        && Json.text(condition, "reason").equals("MigrationFailed"));
    }

    /** The migrator is the field manager of its condition. */
    private static boolean managesStoredVersions(JsonObject crd) {
        return Json.objects(crd, "metadata", "managedFields").stream()
                .map(entry -> Json.object(entry, "fieldsV1", "f:status"))
                .anyMatch(fields -> fields.has("f:storedVersions")
                        && Json.object(fields, "f:conditions").has("k:{\"type\":\"" + CONDITION + "\"}"));
    }
}
