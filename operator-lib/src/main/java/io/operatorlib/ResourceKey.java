package io.operatorlib;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What names an object among those of its kind.
 *
 * @param namespace the namespace; empty for a cluster-scoped object
 * @param name the name
 */
public record ResourceKey(String namespace, String name) implements Comparable<ResourceKey> {
    /** {@code namespace/name}, or the bare name of a cluster-scoped object. */
    @Override
    public String toString() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    // The generated methods are chains of method handles, which only the optimizing compiler makes fast. Keys are
    // looked up
    // dozens of times in each reconcile.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ResourceKey key
                && Objects.equals(name, key.name)
                && Objects.equals(namespace, key.namespace);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(namespace) * 31 + Objects.hashCode(name);
    }

    @Override
    public int compareTo(ResourceKey other) {
        int byNamespace = namespace.compareTo(other.namespace);
        return byNamespace != 0 ? byNamespace : name.compareTo(other.name);
    }
}
