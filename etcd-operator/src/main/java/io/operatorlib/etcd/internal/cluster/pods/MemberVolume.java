package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimCondition;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimStatus;
import io.kubernetes.client.openapi.models.V1VolumeResourceRequirements;
import io.operatorlib.Observed;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import io.operatorlib.Selection;
import io.operatorlib.etcd.Storage;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.StorageSizes;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The volume claims of members. A claim that must be deleted together with its cluster has the cluster as its owner. One that
 * must be kept has no owner, and belongs to the cluster by its labels.
 */
public final class MemberVolume {
    /** The kubelet looks for file systems to expand when it syncs a pod, about once a minute. */
    private static final Duration ONLINE_RESIZE = Duration.ofMinutes(5);

    /** Not by {@link Labels#APP}, which other tools overwrite: no record has the names of retired and retained claims. */
    public static final Selection<V1PersistentVolumeClaim, V1PersistentVolumeClaim> SELECTION =
            Selection.of(V1PersistentVolumeClaim.class).withLabel(Labels.CLUSTER);

    private MemberVolume() {}

    /** @param template of the member's pod */
    public static V1PersistentVolumeClaim claim(
            Observed<ClusterSpec, ?> seen, BootstrapRecord record, MemberTemplate template, String name) {
        return claim(seen, record, template, name, outlivesCluster(seen.spec()));
    }

    /**
     * The claim of a seed member. Unless the spec asks for its retention, it has an owner until a member is ready, so that a
     * cluster that never ran leaves nothing behind.
     */
    public static V1PersistentVolumeClaim claimOfSeed(
            Observed<ClusterSpec, ?> seen, BootstrapRecord record, String name) {
        var claim = claim(seen, record, record.template(), name, isKeptOnRequest(seen.spec()));
        Objects.requireNonNull(claim.getMetadata()).putAnnotationsItem(Annotations.UNFORMED, "true");
        return claim;
    }

    private static V1PersistentVolumeClaim claim(
            Observed<ClusterSpec, ?> seen, BootstrapRecord record, MemberTemplate template, String name, boolean kept) {
        var storage = Objects.requireNonNull(template.persistent());
        var meta = kept ? new V1ObjectMeta().namespace(seen.meta().namespace()).name(name) : seen.ownedMeta(name);
        meta.labels(Labels.of(seen.meta(), name))
                .annotations(new TreeMap<>(Map.of(
                        Annotations.TOKEN, record.token(),
                        Annotations.CLUSTER_ID, Long.toHexString(record.clusterId()),
                        Annotations.NAMESPACE, seen.meta().namespace(),
                        Annotations.TEMPLATE, template.json())));
        if (kept) {
            meta.putAnnotationsItem(keptAnnotation(seen.spec()), "true");
        }
        ClaimMetadata.addTo(meta, seen.spec());
        return Resources.persistentVolumeClaim(meta, storage.size(), storage.storageClassName());
    }

    /** Tells whether the volumes of former members are kept. They are if the spec has no volumes any more. */
    public static boolean isRetained(ClusterSpec spec) {
        var storage = spec.storage() == null ? null : spec.storage().persistent();
        return storage == null || storage.retained();
    }

    /** Tells whether volumes are kept when their cluster is deleted. */
    public static boolean outlivesCluster(ClusterSpec spec) {
        var volumes = spec.storage() == null ? null : spec.storage().persistent();
        return spec.isProtected() || volumes == null || volumes.retention() != Storage.Retention.DELETE;
    }

    /** Tells whether they are kept because the spec says so, and not by default. */
    public static boolean isKeptOnRequest(ClusterSpec spec) {
        return spec.isProtected() || isRetained(spec);
    }

    /** The annotation of a claim that the operator leaves without an owner. */
    public static String keptAnnotation(ClusterSpec spec) {
        return isKeptOnRequest(spec) ? Annotations.KEPT : Annotations.KEPT_BY_DEFAULT;
    }

    /** The cluster to which a volume claim belongs, for the controller's watch. */
    public static Set<ResourceKey> clusterOf(V1PersistentVolumeClaim claim) {
        var meta = Objects.requireNonNull(claim.getMetadata());
        return Optional.ofNullable(meta.getLabels())
                .map(labels -> labels.get(Labels.CLUSTER))
                .map(cluster -> Set.of(new ResourceKey(Objects.requireNonNull(meta.getNamespace()), cluster)))
                .orElse(Set.of());
    }

    /** The claims of this cluster that are not retired. Those of a deleted cluster with the same name have another UID. */
    public static List<V1PersistentVolumeClaim> of(Observed<?, ?> seen) {
        return seen.watched(V1PersistentVolumeClaim.class).stream()
                .filter(claim -> {
                    var labels = Optional.ofNullable(
                                    Objects.requireNonNull(claim.getMetadata()).getLabels())
                            .orElse(Map.of());
                    return seen.meta().uid().equals(labels.get(Labels.CLUSTER_UID))
                            && !labels.containsKey(Labels.RETIRED);
                })
                .toList();
    }

    /** The size that a claim requests. Users and autoscalers may have raised it. */
    public static String request(V1PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getSpec())
                .map(V1PersistentVolumeClaimSpec::getResources)
                .map(V1VolumeResourceRequirements::getRequests)
                .map(requests -> requests.get("storage"))
                .map(Quantity::toSuffixedString)
                .orElse("0");
    }

    /**
     * The storage that a member has, to be compared with the declared one.
     *
     * <p>The size is the recorded one, unless the claim has never grown to it. So neither an expansion by somebody else nor one
     * that was refused and reverted looks like a request for smaller volumes. A declared class counts as present if the claim has
     * got it as the default one.
     *
     * @param recorded in the template on the claim
     */
    public static Storage.Persistent present(
            V1PersistentVolumeClaim claim, Storage.Persistent recorded, Storage.@Nullable Persistent declared) {
        String request = request(claim);
        String actualClass = claim.getSpec() == null ? null : claim.getSpec().getStorageClassName();
        boolean hasDeclaredClass =
                declared != null && actualClass != null && actualClass.equals(declared.storageClassName());
        return new Storage.Persistent(
                StorageSizes.isLess(request, recorded.size()) ? request : recorded.size(),
                hasDeclaredClass ? actualClass : recorded.storageClassName(),
                recorded.retention());
    }

    /**
     * When a pod has to be recreated so that the file system on its volume grows; empty if it need not. Most drivers do that while
     * the volume is mounted, and get time for it.
     */
    public static Optional<Instant> remountAt(V1PersistentVolumeClaim claim, PodView pod) {
        return conditions(claim).stream()
                .filter(condition -> "FileSystemResizePending".equals(condition.getType()))
                .flatMap(condition -> Stream.ofNullable(condition.getLastTransitionTime()))
                .map(OffsetDateTime::toInstant)
                .filter(since -> pod.madeAt().isBefore(since))
                .map(since -> since.plus(ONLINE_RESIZE))
                .findFirst();
    }

    /** Tells whether etcd cannot start, so that a remount interrupts nothing. A pod whose sidecar fails may still serve. */
    public static boolean isIdleIn(PodView pod) {
        return pod.trouble().isPresent()
                && pod.containers().stream().anyMatch(etcd -> !etcd.waitsFor().isEmpty());
    }

    /** The size of the volume; empty until the claim is bound. */
    public static Optional<String> capacity(V1PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .filter(status -> "Bound".equals(status.getPhase()))
                .map(V1PersistentVolumeClaimStatus::getCapacity)
                .map(capacity -> capacity.get("storage"))
                .map(Quantity::toSuffixedString);
    }

    /** The conditions of a claim that hold. */
    public static List<V1PersistentVolumeClaimCondition> conditions(V1PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus()).map(V1PersistentVolumeClaimStatus::getConditions).stream()
                .flatMap(List::stream)
                .filter(condition -> "True".equals(condition.getStatus()))
                .toList();
    }

    /** Tells whether the volume of the claim no longer exists. */
    public static boolean lost(V1PersistentVolumeClaim claim) {
        return claim.getStatus() != null && "Lost".equals(claim.getStatus().getPhase());
    }
}
