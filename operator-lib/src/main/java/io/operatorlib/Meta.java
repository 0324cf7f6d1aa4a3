package io.operatorlib;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of an object's metadata that reconcilers use. Read-only: the engine writes metadata by patches of its own.
 *
 * @param generation counts the changes of the spec
 * @param labels sorted by key, like the annotations
 * @param deletionTimestamp when the grace period of the deletion ends; null if the object is not being deleted
 */
public record Meta(
        String namespace,
        String name,
        String uid,
        String resourceVersion,
        long generation,
        Map<String, String> labels,
        Map<String, String> annotations,
        List<Owner> owners,
        List<String> finalizers,
        @Nullable Instant creationTimestamp,
        @Nullable Instant deletionTimestamp) {

    public Meta {
        labels = sorted(labels);
        annotations = sorted(annotations);
        owners = List.copyOf(owners);
        finalizers = List.copyOf(finalizers);
    }

    // Map.copyOf has another order in each JVM
    private static Map<String, String> sorted(Map<String, String> map) {
        return map.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(map));
    }

    /**
     * An owner reference.
     *
     * @param controller whether this owner is the managing controller
     */
    public record Owner(String apiVersion, String kind, String name, String uid, boolean controller) {}

    /** The namespace and the name. */
    public ResourceKey key() {
        return new ResourceKey(namespace, name);
    }

    /** Tells whether the object has been deleted and waits for its finalizers or its grace period. */
    public boolean deleting() {
        return deletionTimestamp != null;
    }

    /** The owner that manages the object, if there is one. */
    public Optional<Owner> controllingOwner() {
        return owners.stream().filter(Owner::controller).findFirst();
    }
}
