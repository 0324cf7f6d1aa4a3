package io.operatorlib.internal.kube;

import io.operatorlib.ResourceKey;
import org.jspecify.annotations.Nullable;

/** Identifies one object in the API by its kind, namespace and name. */
public record ObjectRef(KindRef kind, ResourceKey key) {
    // as in ResourceKey, faster than the generated methods
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ObjectRef ref && key.equals(ref.key) && kind.equals(ref.kind);
    }

    @Override
    public int hashCode() {
        return kind.hashCode() * 31 + key.hashCode();
    }

    @Override
    public String toString() {
        return kind.kind() + " " + key;
    }
}
