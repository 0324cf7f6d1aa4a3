package io.operatorlib.etcd.legacy;

import io.operatorlib.etcd.internal.coreos.conversion.JsonTree;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads manifests that are trees of maps, lists, strings, numbers and booleans. */
public final class Trees {
    private Trees() {}

    /** A copy of the object with this name, which the caller may change; an empty one if there is none. */
    public static Map<String, Object> object(Map<String, Object> in, String name) {
        return JsonTree.object(in, name);
    }

    /** The value at a path, or null if there is none. */
    public static @Nullable Object at(Map<String, Object> in, String... path) {
        return JsonTree.at(in, path);
    }

    /** The string at a path; empty if there is none. */
    public static Optional<String> text(Map<String, Object> in, String... path) {
        return at(in, path) instanceof String text ? Optional.of(text) : Optional.empty();
    }
}
