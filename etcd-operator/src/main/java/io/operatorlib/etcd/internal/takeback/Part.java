package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.etcd.internal.backup.SnapshotRequest;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.SecretNames;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An object that the operator has created for an EtcdCluster with the observed name: for this one, or for an earlier one.
 *
 * @param named what the steps of a plan need
 */
record Part(Type type, KubernetesObject named, Meta meta) {
    /** In the order of their adoption. */
    enum Type {
        SERVICE,
        BUDGET,
        RECORD,
        SECRET,
        SNAPSHOT_REQUEST,
        CLAIM,
        POD
    }

    /** The classes as which the controller of clusters sees its objects. */
    static final List<Class<?>> CLASSES = List.of(
            V1Service.class,
            V1PodDisruptionBudget.class,
            V1ConfigMap.class,
            IssuedSecret.class,
            SnapshotRequest.class,
            V1PersistentVolumeClaim.class,
            PodView.class);

    /** All of them, regardless of their owner. Users' copies have the labels too, but other names. */
    static List<Part> all(Observed<?, ?> seen) {
        return CLASSES.stream()
                .flatMap(type -> seen.watched(type).stream())
                .map(Part::of)
                .filter(part -> part.hasNameIn(seen.meta()))
                .toList();
    }

    static Part of(Object object) {
        if (object instanceof PodView pod) {
            return new Part(Type.POD, pod.named(), meta(pod));
        }
        if (object instanceof IssuedSecret secret) {
            return new Part(Type.SECRET, secret.named(), secret.meta());
        }
        if (object instanceof SnapshotRequest request) {
            return new Part(Type.SNAPSHOT_REQUEST, request.named(), request.meta());
        }
        var whole = (KubernetesObject) object;
        return new Part(typeOf(whole), whole, Ownership.meta(whole.getMetadata()));
    }

    private static Type typeOf(KubernetesObject object) {
        if (object instanceof V1Service) {
            return Type.SERVICE;
        }
        if (object instanceof V1ConfigMap) {
            return Type.RECORD;
        }
        return object instanceof V1PodDisruptionBudget ? Type.BUDGET : Type.CLAIM;
    }

    private static Meta meta(PodView pod) {
        return new Meta(
                pod.namespace(),
                pod.name(),
                pod.uid(),
                pod.resourceVersion(),
                0,
                pod.labels(),
                pod.annotations(),
                pod.owners(),
                List.of(),
                pod.madeAt(),
                pod.endsAt());
    }

    /** The cluster for which an object was created, for the controller's watch. */
    static Set<ResourceKey> clusterOf(Object object) {
        var part = of(object);
        String cluster = object instanceof SnapshotRequest request
                ? request.cluster()
                : part.restores() ? part.name().replaceFirst("-[^-]*$", "") : part.label(Labels.CLUSTER);
        return cluster.isEmpty() ? Set.of() : Set.of(new ResourceKey(part.meta.namespace(), cluster));
    }

    boolean hasNameIn(Meta cluster) {
        boolean labelled = !clusterUid().isEmpty();
        return switch (type) {
            case SERVICE ->
                labelled && (name().equals(cluster.name()) || name().equals(Addresses.clientService(cluster)));
            case BUDGET -> labelled && name().equals(cluster.name());
            case RECORD -> labelled && name().equals(BootstrapRecord.configMapName(cluster.name()));
            case SECRET ->
                labelled
                        && (name().equals(label(Labels.MEMBER))
                                || SecretNames.shared(cluster).contains(name()));
            case SNAPSHOT_REQUEST -> true;
            case CLAIM, POD -> (labelled || restores()) && name().equals(label(Labels.MEMBER));
        };
    }

    String name() {
        return meta.name();
    }

    private String label(String key) {
        return meta.labels().getOrDefault(key, "");
    }

    String annotation(String key) {
        return meta.annotations().getOrDefault(key, "");
    }

    /** The UID of the EtcdCluster whose label it has; empty for a request, and for a pod that restores data. */
    String clusterUid() {
        return label(Labels.CLUSTER_UID);
    }

    /** Tells whether it is the pod or the volume claim of a member. */
    boolean isOfMember() {
        return type == Type.CLAIM || type == Type.POD;
    }

    /** Tells whether it is not being deleted, and its volume is not lost. */
    boolean mayHaveData() {
        return !meta.deleting() && !(named instanceof V1PersistentVolumeClaim claim && MemberVolume.lost(claim));
    }

    boolean isRetired() {
        return meta.labels().containsKey(Labels.RETIRED);
    }

    /** Tells whether it is one of the {@link DeclinedClaims}. */
    boolean isDeclined() {
        return meta.annotations().containsKey(Annotations.DECLINED);
    }

    /** Tells whether no member uses it again. A declined claim is retired too, but its cluster can be taken back. */
    boolean isOfFormerMember() {
        return isRetired() && !isDeclined();
    }

    private boolean restores() {
        return meta.annotations().containsKey(Annotations.RESTORE);
    }

    /** Tells whether it belongs to the observed EtcdCluster. A claim does by its label, because a retained one has no owner. */
    boolean isOwn(Observed<?, ?> seen) {
        return type == Type.CLAIM ? clusterUid().equals(seen.meta().uid()) : Ownership.isOwn(meta, seen);
    }

    /** Tells whether it stays unless somebody deletes it. */
    boolean lasts(Observed<?, ?> seen) {
        return !meta.deleting() && !Ownership.isGarbage(meta, seen);
    }

    /** Tells whether nobody else has it. A terminating pod is adopted too, because it may use a volume for long. */
    boolean isFree(Observed<?, ?> seen) {
        return !isOwn(seen) && Ownership.otherOwner(meta, seen).isEmpty() && (type == Type.POD || !meta.deleting());
    }

    /**
     * Makes it an object of the observed cluster, with one write.
     *
     * @param annotations further changes; a null value removes one
     */
    Plan<ClusterStatus> adopted(
            Plan<ClusterStatus> plan, Observed<ClusterSpec, ?> seen, Map<String, String> annotations) {
        boolean kept = type == Type.CLAIM && (MemberVolume.outlivesCluster(seen.spec()) || isOfFormerMember());
        var metadata = Ownership.change(meta, seen, !kept);
        var changes = new TreeMap<>(annotations);
        if (kept) {
            changes.put(MemberVolume.keptAnnotation(seen.spec()), "true");
        }
        var labels = new TreeMap<String, String>();
        if (isDeclined()) {
            labels.put(Labels.RETIRED, null);
            labels.put(Labels.RETIRED_BY, null);
            changes.put(Labels.RETIRED, null);
            changes.put(Annotations.DECLINED, null);
        }
        if (!changes.isEmpty()) {
            metadata.put("annotations", changes);
        }
        var patch = new TreeMap<String, Object>(Map.of("metadata", metadata));
        if (!clusterUid().isEmpty() && !clusterUid().equals(seen.meta().uid())) {
            labels.put(Labels.CLUSTER_UID, seen.meta().uid());
            metadata.put("labels", labels);
            // until all pods have the new label, select those with either: no member loses its DNS name or its clients
            var anyUid = Collections.singletonMap(Labels.CLUSTER_UID, null);
            if (type == Type.SERVICE || type == Type.BUDGET) {
                patch.put("spec", Map.of("selector", type == Type.SERVICE ? anyUid : Map.of("matchLabels", anyUid)));
            }
        }
        return plan.patch(named, patch);
    }
}
