package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import java.util.Map;
import java.util.Optional;

/**
 * The mark that claims get when a Job has succeeded. The Job carries it as JSON in an annotation until then, so the claims get their
 * mark even if the next plan no longer has the Job.
 *
 * @param claims their UIDs, by their names
 */
public record PendingMark(String key, String text, Map<String, String> claims) {
    public static final String ANNOTATION = "operatorlib.io/pending-mark";

    /** Empty if the Job has no such annotation, or a damaged one. */
    public static Optional<PendingMark> of(JsonObject job) {
        String stored = Json.text(job, "metadata", "annotations", ANNOTATION);
        try {
            return stored.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Codec.SHARED.decode(PendingMark.class, Json.parse(stored)));
        } catch (CodecException _) {
            return Optional.empty();
        }
    }

    String toJson() {
        return Codec.SHARED.encode(this).toString();
    }
}
