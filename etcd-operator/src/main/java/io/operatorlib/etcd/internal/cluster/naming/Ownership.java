package io.operatorlib.etcd.internal.cluster.naming;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.util.generic.dynamic.DynamicKubernetesObject;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads and changes the owner references of objects that may have outlived their owner. */
public final class Ownership {
    public static final String CLAIM = "PersistentVolumeClaim";

    private Ownership() {}

    /** The metadata of an object that was read from the API server. */
    public static Meta meta(@Nullable V1ObjectMeta given) {
        var meta = Objects.requireNonNullElseGet(given, V1ObjectMeta::new);
        return new Meta(
                Objects.requireNonNullElse(meta.getNamespace(), ""),
                Objects.requireNonNullElse(meta.getName(), ""),
                Objects.requireNonNullElse(meta.getUid(), ""),
                Objects.requireNonNullElse(meta.getResourceVersion(), ""),
                0,
                Objects.requireNonNullElse(meta.getLabels(), Map.of()),
                Objects.requireNonNullElse(meta.getAnnotations(), Map.of()),
                owners(meta),
                List.of(),
                instant(meta.getCreationTimestamp()),
                instant(meta.getDeletionTimestamp()));
    }

    public static List<Meta.Owner> owners(V1ObjectMeta meta) {
        return Objects.requireNonNullElse(meta.getOwnerReferences(), List.<V1OwnerReference>of()).stream()
                .map(owner -> new Meta.Owner(
                        owner.getApiVersion(),
                        owner.getKind(),
                        owner.getName(),
                        owner.getUid(),
                        Boolean.TRUE.equals(owner.getController())))
                .toList();
    }

    private static @Nullable Instant instant(@Nullable OffsetDateTime time) {
        return time == null ? null : time.toInstant();
    }

    /** Tells whether the observed resource is an owner of the object. */
    public static boolean isOwn(Meta object, Observed<?, ?> seen) {
        return object.owners().stream()
                .anyMatch(owner -> owner.uid().equals(seen.meta().uid()));
    }

    /** Tells whether an earlier resource of this name owns the object, so that the garbage collector is about to delete it. */
    public static boolean isGarbage(Meta object, Observed<?, ?> seen) {
        return !isOwn(object, seen) && object.owners().stream().anyMatch(owner -> hasName(owner, seen));
    }

    /** The controller of the object, or another resource of the observed kind that owns it. Such an object is never adopted. */
    public static Optional<Meta.Owner> otherOwner(Meta object, Observed<?, ?> seen) {
        return object.owners().stream()
                .filter(owner -> !hasName(owner, seen) && (owner.controller() || hasKind(owner, seen)))
                .findFirst();
    }

    private static boolean hasKind(Meta.Owner owner, Observed<?, ?> seen) {
        return owner.kind().equals(seen.kind().kind())
                && owner.apiVersion().startsWith(seen.kind().group() + "/");
    }

    private static boolean hasName(Meta.Owner owner, Observed<?, ?> seen) {
        return hasKind(owner, seen) && owner.name().equals(seen.meta().name());
    }

    /**
     * The metadata for a merge patch after which the observed resource owns the object, or does not. Other owners stay. A merge
     * patch replaces the whole list, so it requires the version that was read. The caller may add to the result.
     */
    public static Map<String, Object> change(Meta object, Observed<?, ?> seen, boolean owned) {
        return replaceOwners(object, owner -> hasName(owner, seen), owned ? List.of(seen.ownerReference()) : List.of());
    }

    /** The same for an object that the observed resource owns, and of all volume claims exactly these. */
    public static Map<String, Object> shareWithClaims(Meta object, Observed<?, ?> seen, List<V1OwnerReference> claims) {
        var added = new ArrayList<>(List.of(seen.ownerReference()));
        added.addAll(claims);
        return replaceOwners(
                object, owner -> hasName(owner, seen) || owner.kind().equals(CLAIM), added);
    }

    /** The same for an object that is to stay until a user deletes it, whatever happens to the resource and its claims. */
    public static Map<String, Object> orphan(Meta object, Observed<?, ?> seen) {
        return replaceOwners(
                object, owner -> hasName(owner, seen) || owner.kind().equals(CLAIM), List.of());
    }

    private static Map<String, Object> replaceOwners(
            Meta object, Predicate<Meta.Owner> removed, List<V1OwnerReference> added) {
        var owners = new ArrayList<V1OwnerReference>();
        object.owners().stream()
                .filter(removed.negate())
                .forEach(owner -> owners.add(new V1OwnerReference()
                        .apiVersion(owner.apiVersion())
                        .kind(owner.kind())
                        .name(owner.name())
                        .uid(owner.uid())
                        .controller(owner.controller() ? true : null)));
        owners.addAll(added);
        var metadata = new TreeMap<String, Object>();
        metadata.put("resourceVersion", object.resourceVersion());
        metadata.put("ownerReferences", owners.isEmpty() ? null : owners);
        return metadata;
    }

    /** The observed resource as the target of a patch. */
    public static KubernetesObject toObject(Meta cluster) {
        var object = new DynamicKubernetesObject();
        object.setMetadata(new V1ObjectMeta()
                .namespace(cluster.namespace())
                .name(cluster.name())
                .uid(cluster.uid()));
        return object;
    }
}
