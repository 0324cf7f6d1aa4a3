package io.operatorlib.internal.formats;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Fingerprint;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.kube.Texts;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The format of what plans remember: one annotation of the resource for each key. Names and hashes are stored, so they must be
 * the same in every release; otherwise an upgrade would run Jobs again.
 */
public final class Remembered {
    public static final String PREFIX = "remembered.operatorlib.io/";

    /** Of the annotations on claims: see {@link io.operatorlib.ClaimMark}. */
    public static final String MARK_PREFIX = "done.operatorlib.io/";

    /** All annotations of an object share 256 KiB, and each watch event carries them. */
    public static final int LONGEST_VALUE = 4096;

    private static final int LONGEST_KEY = 63;
    private static final int HASH_DIGITS = 8;
    private static final Pattern ABOUT_CHILD =
            Pattern.compile("(job|job-order|secret|replicas|child|rotation)\\..*-[0-9a-f]{8}");
    private static final Pattern UNOWNED_SECRETS = Pattern.compile("secrets\\..*-[0-9a-f]{8}");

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

    /** The key under which the library remembers something about a child. */
    public static String keyOf(String topic, ResourceKey child) {
        return hashed(topic + "." + child.name(), child.namespace() + "/" + child.name());
    }

    /** The beginning of a name and the hash of an identity, in at most 63 characters. */
    public static String hashed(String name, String identity) {
        return hashed(name, identity, LONGEST_KEY);
    }

    /** As {@link #hashed(String, String)}, with another limit. */
    public static String hashed(String name, String identity, int longest) {
        String shortened = Texts.shortened(name, longest - HASH_DIGITS - 1);
        String start = shortened.endsWith(".") ? shortened.substring(0, shortened.length() - 1) : shortened;
        return start + "-" + hash(new JsonPrimitive(identity)).substring(0, HASH_DIGITS);
    }

    /** Tells whether the library has made a key, for something that it has observed of a child. */
    public static boolean isAboutChild(String key) {
        return ABOUT_CHILD.matcher(key).matches();
    }

    /** Tells whether an annotation holds a value of a reconciler, and not one of the library. */
    public static boolean isReconcilersAnnotation(String name) {
        if (!name.startsWith(PREFIX)) {
            return false;
        }
        String key = name.substring(PREFIX.length());
        return !isAboutChild(key) && !UNOWNED_SECRETS.matcher(key).matches();
    }

    /** Tells whether a key is this start and a hash, with nothing cut off. */
    static boolean isHashed(String key, String start) {
        return key.startsWith(start) && key.length() == start.length() + HASH_DIGITS && key.length() < LONGEST_KEY - 1;
    }

    /** Sixteen hexadecimal digits. */
    public static String hash(JsonElement value) {
        return HexFormat.of().toHexDigits(Fingerprint.of(value));
    }
}
