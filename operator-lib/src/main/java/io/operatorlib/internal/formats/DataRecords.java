package io.operatorlib.internal.formats;

import com.google.common.base.Splitter;
import com.google.gson.JsonPrimitive;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The stored format of what a resource remembers about the external objects of one kind that holds data: one remembered value for each
 * object, and a second one if the kind names its ID. A deleted resource can have one more, for the objects that its cleanups have missed.
 * The keys have a form that all releases hide from the reconciler.
 *
 * @param prefix of all keys of the kind
 * @param owner the resource's key in the system. A copy of the resource with another key has other objects, and so other records
 */
public record DataRecords(String prefix, String owner) {
    /** The object is about to be created or deleted, so it may be missing. */
    public static final String PLANNED = "planned";

    /** A listing has shown the object without a reason to wait, or before it had a record, so it may have data. */
    public static final String LISTED = "listed";

    private static final String TOPIC = "child.data";

    /** The beginning of the keys of all kinds. */
    public static final String COMMON_PREFIX = TOPIC + "-";

    private static final String ID = "id-";

    private static final String MISSED = "missed-";

    /** Stands for more missed objects than one value has room for. */
    private static final String ALL = "*";

    private static final int HALF_HASH = 8;

    public static DataRecords of(String system, String kind, String owner) {
        return new DataRecords(Remembered.hashed(TOPIC, system + " " + kind) + "-", owner);
    }

    /** The key of {@link #PLANNED} or {@link #LISTED}. */
    public String keyOf(String name) {
        return prefix + hashName(name);
    }

    /**
     * The key of the {@linkplain #hashId ID} that the object had when it became {@link #LISTED}. It has the {@link #prefix} too, so that release 0.5.0
     * drops it when it prunes: that release would not update the ID of an object that it creates again.
     */
    public String keyOfId(String name) {
        return prefix + ID + hashName(name);
    }

    /** The key of the objects that were {@link #LISTED}, but missing when a cleanup ended. Its value has their hashes, with commas between. */
    public String keyOfMissed() {
        return prefix + MISSED + hashName("");
    }

    /**
     * The value for {@link #keyOfMissed} at the end of a cleanup; empty if no object was ever missed. It keeps what earlier cleanups have missed.
     *
     * @param listed the names of the objects that exist now
     */
    public String addMissed(Map<String, String> remembered, Collection<String> listed) {
        Set<String> present = listed.stream().map(this::keyOf).collect(Collectors.toSet());
        var missed = new TreeSet<>(readMissed(remembered));
        remembered.forEach((key, value) -> {
            if (key.startsWith(prefix) && value.equals(LISTED) && !present.contains(key)) {
                missed.add(key.substring(prefix.length()));
            }
        });
        String value = String.join(",", missed);
        return missed.contains(ALL) || value.length() > Remembered.LONGEST_VALUE ? ALL : value;
    }

    /** Tells whether a cleanup has ended without this object. */
    public boolean isMissed(Map<String, String> remembered, String name) {
        List<String> missed = readMissed(remembered);
        return !missed.isEmpty() && (missed.contains(ALL) || missed.contains(hashName(name)));
    }

    private List<String> readMissed(Map<String, String> remembered) {
        return Splitter.on(',').omitEmptyStrings().splitToList(remembered.getOrDefault(keyOfMissed(), ""));
    }

    /** It is the whole hash, because half of it would be the same for two of some thousand names too often. */
    private String hashName(String name) {
        String hash = Remembered.hash(new JsonPrimitive(owner + "\n" + name));
        return hash.substring(0, HALF_HASH) + "-" + hash.substring(HALF_HASH);
    }

    /** The stored form of an ID, which may be long, and is not meant for everybody who may read the resource. */
    public static String hashId(String id) {
        return Remembered.hash(new JsonPrimitive(id));
    }

    /** Tells whether a key is that of an ID, of any kind. */
    public static boolean isKeyOfId(String key) {
        return key.startsWith(COMMON_PREFIX) && key.contains("-" + ID);
    }

    /** Tells whether a remembered value is such a record, of any kind. */
    public static boolean isRecord(String key, String value) {
        return isKeyOfId(key)
                || (key.startsWith(COMMON_PREFIX)
                        && (value.equals(PLANNED) || value.equals(LISTED) || key.contains("-" + MISSED)));
    }
}
