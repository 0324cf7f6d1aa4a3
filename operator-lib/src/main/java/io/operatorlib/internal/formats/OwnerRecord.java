package io.operatorlib.internal.formats;

import io.operatorlib.ResourceKey;

/**
 * The stored format of the owner key under which a resource has objects with data in an external system: one remembered value, which is
 * that owner key. It has a form that all releases hide from the reconciler.
 */
public final class OwnerRecord {
    private static final String TOPIC = "child.owner";

    private OwnerRecord() {}

    /** The key depends on the resource, because a copy in another namespace is meant to have other objects. */
    public static String keyOf(String system, ResourceKey resource) {
        return Remembered.hashed(TOPIC, system + " " + resource.namespace() + "/" + resource.name());
    }

    /** Tells whether a key is that of such a record, for any system and resource. */
    public static boolean isKey(String key) {
        return Remembered.isHashed(key, TOPIC + "-");
    }
}
