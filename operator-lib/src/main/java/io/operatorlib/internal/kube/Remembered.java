package io.operatorlib.internal.kube;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Fingerprint;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The format of what plans remember: one annotation of the resource for each key. Names and hashes are stored, so they must be
 * the same in every release; otherwise an upgrade would run Jobs again.
 */
public final class Remembered {
    private static final String PREFIX = "remembered.operatorlib.io/";

    /** All annotations of an object share 256 KiB, and each watch event carries them. */
    private static final int LONGEST_VALUE = 4096;

    private static final int LONGEST_KEY = 63;
    private static final int HASH_DIGITS = 8;

    private Remembered() {}

    /**
     * The annotation of a key.
     *
     * @throws IllegalArgumentException if the API server would refuse it
     */
    public static String annotation(String key) {
        Names.requireWord("a remembered value", key);
        return PREFIX + key;
    }

    /** Throws {@link IllegalArgumentException} unless the value can be remembered under the key. */
    public static void check(String key, @Nullable String value) {
        String annotation = annotation(key);
        if (value != null && value.length() > LONGEST_VALUE) {
            throw new IllegalArgumentException("the value for " + annotation + " has more than " + LONGEST_VALUE
                    + " characters: remember a hash of it, or apply a ConfigMap");
        }
    }

    /** The key under which the library remembers something about a child. A copy of the resource has other keys. */
    public static String keyOf(String topic, ResourceKey child) {
        return hashed(topic + "." + child.name(), child.namespace() + "/" + child.name());
    }

    /** The beginning of a name and the hash of an identity, in at most 63 characters. */
    public static String hashed(String name, String identity) {
        String start = Texts.shortened(name, LONGEST_KEY - HASH_DIGITS - 1).replaceFirst("\\.$", "");
        return start + "-" + hash(new JsonPrimitive(identity)).substring(0, HASH_DIGITS);
    }

    /** Sixteen hexadecimal digits. */
    public static String hash(JsonElement value) {
        return HexFormat.of().toHexDigits(Fingerprint.of(value));
    }
}
