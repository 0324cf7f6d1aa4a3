package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ControllerRevision;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.kubernetes.client.openapi.models.V1StatefulSetStatus;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Keeps the numbered pods of a StatefulSet, each with its own claims.
 *
 * <p><b>Flow.</b> Missing pods are created in the order of their numbers, surplus ones are deleted from the highest number
 * down, and then, with {@code RollingUpdate}, outdated ones are deleted from the highest number down to the partition.
 * Unless {@code podManagementPolicy} is {@code Parallel}, each step waits until all pods before it are available.
 *
 * <p><b>Limits.</b> {@code persistentVolumeClaimRetentionPolicy} and {@code maxUnavailable} are not followed: claims stay.
 */
final class StatefulSets {
    private final Revisions revisions = new Revisions();

    Controller<V1StatefulSetSpec, V1StatefulSetStatus> controller() {
        Kind<V1StatefulSetSpec, V1StatefulSetStatus> kind = Kind.builtIn(V1StatefulSet.class);
        return Controller.of(kind)
                .owns(V1Pod.class)
                .owns(V1ControllerRevision.class)
                .watches(
                        V1Pod.class,
                        (set, pod) -> isOrphanOf(set.meta(), pod)
                                && Pods.selected(set.spec().getSelector(), pod)
                                && StatefulPods.ordinal(set.meta().name(), pod) >= 0)
                .watches(
                        V1ControllerRevision.class,
                        (set, revision) -> isOrphanOf(set.meta(), revision)
                                && Objects.toString(revision.getMetadata().getName())
                                        .matches(Pattern.quote(set.meta().name()) + "-\\w+"))
                .watches(
                        V1PersistentVolumeClaim.class,
                        (set, claim) -> set.meta()
                                        .namespace()
                                        .equals(claim.getMetadata().getNamespace())
                                && StatefulPods.isClaimOf(set.meta().name(), set.spec(), claim))
                .whileDeleted(this::reconcile)
                .reconcile(this::reconcile);
    }

    Plan<V1StatefulSetStatus> reconcile(Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen) {
        List<V1Pod> pods = seen.owned(V1Pod.class);
        Revisions.Known known = revisions.of(seen, pods);
        var plan = Plan.of(status(seen, pods, known));
        if (seen.deleting()) {
            return plan;
        }
        List<KubernetesObject> orphans = new ArrayList<>(seen.watched(V1Pod.class));
        orphans.addAll(seen.watched(V1ControllerRevision.class));
        if (!orphans.isEmpty()) {
            return adopt(plan, seen, orphans);
        }
        for (V1ControllerRevision missing : known.missing()) {
            plan = plan.create(missing);
        }
        Optional<Duration> next = pods.stream()
                .flatMap(pod -> untilAvailable(seen, pod).stream())
                .filter(left -> !left.isZero())
                .min(Comparator.naturalOrder());
        return next.isPresent() ? act(plan, seen, pods, known).requeueAfter(next.get()) : act(plan, seen, pods, known);
    }

    private Plan<V1StatefulSetStatus> act(
            Plan<V1StatefulSetStatus> plan,
            Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen,
            List<V1Pod> pods,
            Revisions.Known known) {
        boolean ordered = !"Parallel".equals(seen.spec().getPodManagementPolicy());
        int first = StatefulPods.first(seen.spec());
        int end = first + replicas(seen);
        boolean settled = true;
        boolean refused = false; // Kubernetes tries to add a missing volume to the pod, which is immutable
        for (int ordinal = first; ordinal < end; ordinal++) {
            Optional<V1Pod> pod = StatefulPods.find(pods, seen.meta().name(), ordinal);
            if (pod.isEmpty()) {
                plan = created(plan, seen, ordinal, known);
            } else if (ended(pod.get()) && !Pods.deleting(pod.get())) {
                plan = plan.delete(pod.get());
            }
            boolean available = pod.filter(found -> available(seen, found)).isPresent();
            settled &= available;
            refused |= pod.filter(found -> !StatefulPods.hasClaims(seen.spec(), found))
                    .isPresent();
            if ((!available || refused) && ordered) {
                return plan;
            }
        }
        if (refused) {
            return plan;
        }
        List<V1Pod> surplus = pods.stream()
                .filter(pod -> isOutside(seen.meta().name(), pod, first, end))
                .sorted(Comparator.comparing(
                                (V1Pod pod) -> StatefulPods.ordinal(seen.meta().name(), pod))
                        .reversed())
                .toList();
        for (V1Pod pod : surplus) {
            if (!Pods.deleting(pod)) {
                plan = plan.delete(pod);
            }
            if (ordered) {
                return plan;
            }
        }
        return settled || !ordered ? update(plan, seen, pods, known, first, end) : plan;
    }

    private static boolean isOrphanOf(Meta set, KubernetesObject object) {
        var meta = object.getMetadata();
        return set.namespace().equals(meta.getNamespace())
                && meta.getDeletionTimestamp() == null
                && (meta.getOwnerReferences() == null
                        || meta.getOwnerReferences().stream()
                                .noneMatch(owner -> Boolean.TRUE.equals(owner.getController())));
    }

    /** Takes over what a former StatefulSet of this name has left, which was deleted with the policy {@code Orphan}. */
    private static Plan<V1StatefulSetStatus> adopt(
            Plan<V1StatefulSetStatus> plan, Observed<?, ?> seen, List<KubernetesObject> orphans) {
        for (KubernetesObject orphan : orphans) {
            var owners = new ArrayList<>(List.of(seen.ownerReference()));
            Optional.ofNullable(orphan.getMetadata().getOwnerReferences()).ifPresent(owners::addAll);
            plan = plan.patch(orphan, Map.of("metadata", Map.of("ownerReferences", owners)));
        }
        return plan;
    }

    private static boolean isOutside(String set, V1Pod pod, int first, int end) {
        int ordinal = StatefulPods.ordinal(set, pod);
        return ordinal >= end || (ordinal >= 0 && ordinal < first);
    }

    private static Plan<V1StatefulSetStatus> update(
            Plan<V1StatefulSetStatus> plan,
            Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen,
            List<V1Pod> pods,
            Revisions.Known known,
            int first,
            int end) {
        var strategy = seen.spec().getUpdateStrategy();
        if (strategy != null && "OnDelete".equals(strategy.getType())) {
            return plan;
        }
        for (int ordinal = end - 1; ordinal >= first + partition(seen); ordinal--) {
            Optional<V1Pod> pod = StatefulPods.find(pods, seen.meta().name(), ordinal);
            boolean outdated = pod.filter(found -> !known.updated().equals(Revisions.of(found)))
                    .isPresent();
            if (outdated && !Pods.deleting(pod.get())) {
                return plan.delete(pod.get());
            }
            if (pod.filter(found -> available(seen, found)).isEmpty()) {
                return plan;
            }
        }
        return plan;
    }

    private Plan<V1StatefulSetStatus> created(
            Plan<V1StatefulSetStatus> plan,
            Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen,
            int ordinal,
            Revisions.Known known) {
        boolean old = ordinal < StatefulPods.first(seen.spec()) + partition(seen);
        List<V1PersistentVolumeClaim> there = seen.watched(V1PersistentVolumeClaim.class);
        for (V1PersistentVolumeClaim claim : StatefulPods.claims(seen, ordinal)) {
            boolean missing = there.stream()
                    .noneMatch(other -> Objects.equals(
                            other.getMetadata().getName(), claim.getMetadata().getName()));
            plan = missing ? plan.create(claim) : plan;
        }
        return plan.create(StatefulPods.pod(
                seen,
                ordinal,
                revisions.template(old ? known.currentTemplate() : known.updatedTemplate()),
                old ? known.current() : known.updated()));
    }

    private static V1StatefulSetStatus status(
            Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen, List<V1Pod> pods, Revisions.Known known) {
        return new V1StatefulSetStatus()
                .observedGeneration(seen.meta().generation())
                .replicas(pods.size())
                .readyReplicas((int) pods.stream().filter(Pods::ready).count())
                .availableReplicas(
                        (int) pods.stream().filter(pod -> available(seen, pod)).count())
                .currentRevision(known.current())
                .updateRevision(known.updated())
                .currentReplicas(count(pods, known.current()))
                .updatedReplicas(count(pods, known.updated()))
                .collisionCount(0);
    }

    private static int count(List<V1Pod> pods, String revision) {
        return (int) pods.stream()
                .filter(pod -> revision.equals(Revisions.of(pod)) && !Pods.deleting(pod))
                .count();
    }

    private static boolean ended(V1Pod pod) {
        return Pods.phase(pod).equals("Failed") || Pods.phase(pod).equals("Succeeded");
    }

    private static boolean available(Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen, V1Pod pod) {
        return !Pods.deleting(pod) && untilAvailable(seen, pod).equals(Optional.of(Duration.ZERO));
    }

    private static Optional<Duration> untilAvailable(Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen, V1Pod pod) {
        return Pods.untilAvailable(pod, seen.spec().getMinReadySeconds(), seen.now());
    }

    private static int replicas(Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen) {
        return Optional.ofNullable(seen.spec().getReplicas()).orElse(1);
    }

    private static int partition(Observed<V1StatefulSetSpec, V1StatefulSetStatus> seen) {
        return Optional.ofNullable(seen.spec().getUpdateStrategy())
                .map(strategy -> strategy.getRollingUpdate())
                .map(rolling -> rolling.getPartition())
                .orElse(0);
    }
}
