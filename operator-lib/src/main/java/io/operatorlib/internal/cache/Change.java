package io.operatorlib.internal.cache;

import io.operatorlib.ResourceKey;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change of one object in a store. At least one side is present. If both are, they are two versions of the same
 * object, by UID. When an object is replaced by another one of the same name, that makes two changes.
 *
 * @param before the old version; null if the object is new
 * @param after the new version; null if the object was deleted
 */
public record Change(
        @Nullable StoredObject before, @Nullable StoredObject after) {

    /** Tells whether only the status of the object has changed. */
    public boolean isOfStatus() {
        return before != null && after != null && after.sameButForStatus(before);
    }

    public ResourceKey key() {
        return Objects.requireNonNull(after == null ? before : after).key();
    }
}
