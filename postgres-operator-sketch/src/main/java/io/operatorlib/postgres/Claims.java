package io.operatorlib.postgres;

import com.google.common.base.Strings;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The volume claims of a cluster. They have no owner, so they outlive the cluster. They belong to the cluster that their label
 * names, so the next cluster of that name takes them back.
 */
final class Claims {
    /** The annotation of a claim with the size and the class that the spec declared. The claim may have got a default class. */
    private static final String STORAGE = PostgresCluster.GROUP + "/storage";

    private Claims() {}

    static V1PersistentVolumeClaim render(Observed<?, ?> seen, String instance, ClusterSpec.Storage storage) {
        var meta =
                InstancePod.meta(seen, instance).ownerReferences(null).putAnnotationsItem(STORAGE, describe(storage));
        return Resources.persistentVolumeClaim(
                meta, Objects.requireNonNull(storage.size()), storage.storageClassName());
    }

    /** The cluster that the label of a claim names. A user's own claim may have the labels too, but not an instance's name. */
    static Set<ResourceKey> findCluster(V1PersistentVolumeClaim claim) {
        V1ObjectMeta meta = Objects.requireNonNull(claim.getMetadata());
        Map<String, String> labels = Objects.requireNonNullElse(meta.getLabels(), Map.of());
        String cluster = labels.get(PostgresCluster.CLUSTER_LABEL);
        return cluster != null && InstancePod.name(claim).equals(labels.get(PostgresCluster.INSTANCE_LABEL))
                ? Set.of(new ResourceKey(Objects.requireNonNull(meta.getNamespace()), cluster))
                : Set.of();
    }

    static List<V1PersistentVolumeClaim> of(Observed<?, ?> seen) {
        return seen.watched(V1PersistentVolumeClaim.class);
    }

    static Optional<V1PersistentVolumeClaim> find(Observed<?, ?> seen, String instance) {
        return of(seen).stream()
                .filter(claim -> InstancePod.name(claim).equals(instance))
                .findFirst();
    }

    /** The storage of a new instance; empty for no volume. A cluster that has volumes keeps them, whatever the spec says. */
    static Optional<ClusterSpec.Storage> chooseStorage(Observed<ClusterSpec, ?> seen) {
        return seen.spec().volumes().or(() -> of(seen).stream().findFirst().map(Claims::readStorage));
    }

    private static ClusterSpec.Storage readStorage(V1PersistentVolumeClaim claim) {
        var has = Objects.requireNonNull(claim.getSpec());
        var requests = Objects.requireNonNull(
                Objects.requireNonNull(has.getResources()).getRequests());
        String size = Objects.requireNonNull(requests.get("storage")).toSuffixedString();
        return new ClusterSpec.Storage(size, has.getStorageClassName(), null);
    }

    /** Removes the cluster from the owners of its claims. Earlier releases have put it there. */
    static <T> Plan<T> retain(Observed<?, ?> seen, Plan<T> plan) {
        for (var claim : seen.owned(V1PersistentVolumeClaim.class)) {
            List<V1OwnerReference> others = Objects.requireNonNull(
                            claim.getMetadata().getOwnerReferences())
                    .stream()
                    .filter(owner -> !seen.meta().uid().equals(owner.getUid()))
                    .toList();
            plan = plan.independently(part -> part.patch(claim, Map.of("metadata", Map.of("ownerReferences", others))));
        }
        return plan;
    }

    /** Tells whether a claim has never got a volume, and was made for other storage than this. */
    static boolean isUnboundFor(V1PersistentVolumeClaim claim, ClusterSpec.Storage storage) {
        var annotations = Objects.requireNonNull(claim.getMetadata()).getAnnotations();
        String declared = annotations == null ? null : annotations.get(STORAGE);
        return declared != null && !declared.equals(describe(storage)) && !isBound(claim);
    }

    /** Tells whether the operator has made the claim of this instance, and has never seen a ready pod on it. */
    static boolean hasNeverServed(Observed<?, ?> seen, String instance) {
        return find(seen, instance)
                .map(claim -> claim.getMetadata().getAnnotations())
                .filter(notes -> notes.containsKey(STORAGE) && !notes.containsKey(PodTemplate.ANNOTATION))
                .isPresent();
    }

    static boolean isBound(V1PersistentVolumeClaim claim) {
        return !Strings.isNullOrEmpty(Objects.requireNonNull(claim.getSpec()).getVolumeName());
    }

    private static String describe(ClusterSpec.Storage storage) {
        return storage.size() + "/" + Strings.nullToEmpty(storage.storageClassName());
    }
}
