package io.operatorlib.internal.formats.earlier;

import com.google.gson.JsonObject;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.json.Json;

/**
 * Finds the remembered value {@code rotation.SECRET-HASH}. It has the UID of a generated Secret that a plan was deleting in order to generate it again.
 * No plan can do that any more, so the value is forgotten once the Secret exists.
 */
public final class RotationRecords {
    public static final String TOPIC = "rotation";

    private static final String PREFIX = Remembered.PREFIX + TOPIC + ".";

    private RotationRecords() {}

    /** A quick test, because few resources have such a value, and the key of one costs a hash. */
    public static boolean mayBeIn(JsonObject resource) {
        return Json.object(resource, "metadata", "annotations").keySet().stream()
                .anyMatch(name -> name.startsWith(PREFIX));
    }
}
