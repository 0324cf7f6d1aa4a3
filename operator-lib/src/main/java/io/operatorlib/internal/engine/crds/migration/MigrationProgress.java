package io.operatorlib.internal.engine.crds.migration;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.CrdManifest;
import java.util.Optional;

/**
 * The progress of a storage migration. It is kept in an annotation of the CRD, so that a later run can resume.
 *
 * @param to the version in which objects are written
 * @param generation the CRD's generation that the progress is valid for; with another one the migration starts again
 * @param next the continue token of the next page; empty for the first
 * @param refused how many objects were refused so far
 * @param done how many objects the recorded pages had
 */
record MigrationProgress(String to, long generation, String next, int refused, long done) {
    static final String ANNOTATION = CrdManifest.MIGRATION_PROGRESS;

    /** The start of a migration, for the current generation of a CRD. */
    static MigrationProgress beginning(JsonObject crd, String to) {
        return new MigrationProgress(to, Json.number(0, crd, "metadata", "generation"), "", 0, 0);
    }

    /** The progress that is recorded in a CRD; empty if it has none for this migration. */
    static Optional<MigrationProgress> in(JsonObject crd, String to) {
        try {
            JsonObject json = Json.parse(Json.text(crd, "metadata", "annotations", ANNOTATION));
            var known = new MigrationProgress(
                    Json.text(json, "to"),
                    Json.number(0, json, "generation"),
                    Json.text(json, "continue"),
                    (int) Json.number(0, json, "refused"),
                    Json.number(0, json, "done"));
            return known.to.equals(to) && known.isValidFor(crd) ? Optional.of(known) : Optional.empty();
        } catch (CodecException _) {
            return Optional.empty();
        }
    }

    MigrationProgress at(String token, int moreRefused, int moreDone) {
        return new MigrationProgress(to, generation, token, refused + moreRefused, done + moreDone);
    }

    boolean isValidFor(JsonObject crd) {
        return beginning(crd, to).generation == generation;
    }

    String text() {
        var json = new JsonObject();
        json.addProperty("to", to);
        json.addProperty("generation", generation);
        json.addProperty("continue", next);
        json.addProperty("refused", refused);
        json.addProperty("done", done);
        return json.toString();
    }
}
