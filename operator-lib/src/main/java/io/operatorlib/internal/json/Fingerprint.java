package io.operatorlib.internal.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Set;

/**
 * A 64-bit hash of a JSON value, independent of the order of members. Two different values have the same hash with a
 * probability of 2⁻⁶⁴. It is not cryptographic: collisions are easy to construct, so it must not protect anything.
 * The revisions of rollouts store its results, so the algorithm must not change.
 */
public final class Fingerprint {
    private static final long OBJECT =
            0x9E3779B97F4A7C15L; // odd numbers without a pattern, which distinguish the types of JSON
    private static final long ARRAY = 0xC2B2AE3D27D4EB4FL;
    private static final long TEXT = 0x165667B19E3779F9L;
    private static final long OTHER = 0x27D4EB2F165667C5L;

    /** Metadata that changes with every write, but does not describe the object. */
    private static final Set<String> VERSIONS = Set.of("resourceVersion", "managedFields");

    private static final Set<String> BESIDE_SPEC = Set.of("status", "metadata");

    private Fingerprint() {}

    public static long of(JsonElement json) {
        if (json instanceof JsonObject object) {
            return members(object, Set.of());
        }
        if (json instanceof JsonArray array) {
            long sum = ARRAY;
            for (JsonElement item : array) {
                sum = mixed(sum + of(item));
            }
            return sum;
        }
        return json instanceof JsonPrimitive value
                ? mixed((value.isString() ? TEXT : OTHER) + text(value.getAsString()))
                : mixed(OTHER + text("null"));
    }

    /** The fingerprint of a Kubernetes object without its status, its resource version and its managed fields. */
    public static long withoutStatus(JsonObject object) {
        return withoutStatus(object, ofSpec(object));
    }

    /** The same, for a caller that has the result of {@link #ofSpec}. */
    public static long withoutStatus(JsonObject object, long spec) {
        return mixed(spec + members(Json.object(object, "metadata"), VERSIONS));
    }

    /** The fingerprint of all members of a Kubernetes object beside its metadata and its status. */
    public static long ofSpec(JsonObject object) {
        return members(object, BESIDE_SPEC);
    }

    private static long members(JsonObject object, Set<String> without) {
        long sum = OBJECT;
        for (var member : object.entrySet()) {
            if (!without.contains(member.getKey())) {
                sum += mixed(text(member.getKey()) * OBJECT + of(member.getValue()));
            }
        }
        return mixed(sum);
    }

    // FNV-1a
    private static long text(String text) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
        }
        return hash;
    }

    // the finalizer of MurmurHash3: each input bit affects each output bit
    private static long mixed(long number) {
        long hash = (number ^ (number >>> 33)) * 0xFF51AFD7ED558CCDL;
        hash = (hash ^ (hash >>> 33)) * 0xC4CEB9FE1A85EC53L;
        return hash ^ (hash >>> 33);
    }
}
