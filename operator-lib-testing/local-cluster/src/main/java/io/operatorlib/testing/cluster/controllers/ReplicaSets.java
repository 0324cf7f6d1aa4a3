package io.operatorlib.testing.cluster.controllers;

import com.google.common.base.Ascii;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1ReplicaSet;
import io.kubernetes.client.openapi.models.V1ReplicaSetSpec;
import io.kubernetes.client.openapi.models.V1ReplicaSetStatus;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.internal.formats.ChildNames;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Keeps as many pods of a template as a ReplicaSet wants. Pods that have no owner are not adopted. */
final class ReplicaSets {
    /** The letters of Kubernetes' generated names: none that makes a word. */
    private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";

    private static final int SUFFIX = 5;

    private ReplicaSets() {}

    static Controller<V1ReplicaSetSpec, V1ReplicaSetStatus> controller() {
        Kind<V1ReplicaSetSpec, V1ReplicaSetStatus> kind = Kind.builtIn(V1ReplicaSet.class);
        return Controller.of(kind)
                .owns(V1Pod.class)
                .whileDeleted(ReplicaSets::reconcile)
                .reconcile(ReplicaSets::reconcile);
    }

    static Plan<V1ReplicaSetStatus> reconcile(Observed<V1ReplicaSetSpec, V1ReplicaSetStatus> seen) {
        List<V1Pod> active =
                seen.owned(V1Pod.class).stream().filter(Pods::active).toList();
        int desired = Optional.ofNullable(seen.spec().getReplicas()).orElse(1);
        var plan = Plan.of(status(seen, active));
        Optional<Duration> next = nextAvailable(seen, active);
        if (next.isPresent()) {
            plan = plan.requeueAfter(next.get());
        }
        if (seen.deleting()) {
            return plan;
        }
        for (int i = active.size(); i < desired; i++) {
            plan = plan.create(pod(seen, i));
        }
        List<V1Pod> surplus = active.stream()
                .sorted(Comparator.comparing(Pods::ready)
                        .thenComparing(pod -> Pods.phase(pod).equals("Running"))
                        .thenComparing(pod -> Pods.meta(pod).getCreationTimestamp(), Comparator.reverseOrder()))
                .limit(Math.max(0, active.size() - desired))
                .toList();
        for (V1Pod pod : surplus) {
            plan = plan.delete(pod);
        }
        return plan;
    }

    private static V1ReplicaSetStatus status(Observed<V1ReplicaSetSpec, V1ReplicaSetStatus> seen, List<V1Pod> active) {
        return new V1ReplicaSetStatus()
                .observedGeneration(seen.meta().generation())
                .replicas(active.size())
                .fullyLabeledReplicas(active.size())
                .readyReplicas((int) active.stream().filter(Pods::ready).count())
                .availableReplicas((int) active.stream()
                        .filter(pod -> untilAvailable(seen, pod).equals(Optional.of(Duration.ZERO)))
                        .count());
    }

    private static Optional<Duration> untilAvailable(Observed<V1ReplicaSetSpec, V1ReplicaSetStatus> seen, V1Pod pod) {
        return Pods.untilAvailable(pod, seen.spec().getMinReadySeconds(), seen.now());
    }

    private static Optional<Duration> nextAvailable(
            Observed<V1ReplicaSetSpec, V1ReplicaSetStatus> seen, List<V1Pod> active) {
        return active.stream()
                .flatMap(pod -> untilAvailable(seen, pod).stream())
                .filter(left -> !left.isZero())
                .min(Comparator.naturalOrder());
    }

    private static V1Pod pod(Observed<V1ReplicaSetSpec, V1ReplicaSetStatus> seen, int index) {
        V1PodTemplateSpec template = seen.spec().getTemplate();
        V1ObjectMeta meta = template.getMetadata() == null ? new V1ObjectMeta() : template.getMetadata();
        return new V1Pod()
                .metadata(namePod(seen, seen.nonce() + index)
                        .labels(meta.getLabels())
                        .annotations(meta.getAnnotations()))
                .spec(template.getSpec());
    }

    /** The metadata of a new pod. As in Kubernetes, its name has at most 63 characters, however long its owner's is. */
    static V1ObjectMeta namePod(Observed<?, ?> owner, long number) {
        String prefix = Ascii.truncate(owner.meta().name() + "-", ChildNames.LONGEST, "");
        return owner.ownedMeta(Ascii.truncate(prefix, ChildNames.LONGEST_LABEL - SUFFIX, "") + suffix(number))
                .generateName(prefix);
    }

    /** A word from a number: numbers that are next to each other have unlike words. */
    static String suffix(long number) {
        long mixed = number * 0x9E3779B97F4A7C15L;
        var text = new StringBuilder();
        IntStream.range(0, SUFFIX)
                .forEach(i -> text.append(
                        LETTERS.charAt((int) Math.floorMod(mixed >>> (8 * i + 16), (long) LETTERS.length()))));
        return text.toString();
    }
}
