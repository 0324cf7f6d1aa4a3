package io.operatorlib.testing.cluster.controllers;

import com.google.common.hash.Hashing;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1DaemonSetSpec;
import io.kubernetes.client.openapi.models.V1DaemonSetStatus;
import io.kubernetes.client.openapi.models.V1Node;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.internal.json.Codec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Keeps one pod of a DaemonSet on each node that its template selects, and replaces outdated pods one at a time.
 *
 * <p><b>Limits.</b> Taints and node affinity are not followed; a surge is not supported.
 */
final class DaemonSets {
    private final Codec codec = Codec.SHARED;

    Controller<V1DaemonSetSpec, V1DaemonSetStatus> controller() {
        Kind<V1DaemonSetSpec, V1DaemonSetStatus> kind = Kind.builtIn(V1DaemonSet.class);
        return Controller.of(kind)
                .owns(V1Pod.class)
                .watches(V1Node.class, (_, _) -> true)
                .whileDeleted(this::reconcile)
                .reconcile(this::reconcile);
    }

    /** For a simulation, which has no nodes: each DaemonSet gets one pod, which is on no node. */
    Controller<V1DaemonSetSpec, V1DaemonSetStatus> controllerWithoutNodes() {
        Kind<V1DaemonSetSpec, V1DaemonSetStatus> kind = Kind.builtIn(V1DaemonSet.class);
        Reconciler<V1DaemonSetSpec, V1DaemonSetStatus> reconciler = seen -> placePods(seen, List.of(""));
        return Controller.of(kind).owns(V1Pod.class).whileDeleted(reconciler).reconcile(reconciler);
    }

    Plan<V1DaemonSetStatus> reconcile(Observed<V1DaemonSetSpec, V1DaemonSetStatus> seen) {
        List<String> nodes = seen.watched(V1Node.class).stream()
                .filter(node -> isSelected(seen.spec(), node))
                .map(node -> node.getMetadata().getName())
                .toList();
        return placePods(seen, nodes);
    }

    private Plan<V1DaemonSetStatus> placePods(Observed<V1DaemonSetSpec, V1DaemonSetStatus> seen, List<String> nodes) {
        String hash = hash(seen.spec());
        List<V1Pod> pods = seen.owned(V1Pod.class);
        var plan = Plan.of(status(seen, pods, nodes, hash));
        if (seen.deleting()) {
            return plan;
        }
        for (String node : nodes) {
            if (pods.stream().noneMatch(pod -> node.equals(nodeOf(pod)))) {
                plan = plan.create(pod(seen, node, hash));
            }
        }
        for (V1Pod pod : pods) {
            boolean ended = Pods.phase(pod).equals("Failed") || Pods.phase(pod).equals("Succeeded");
            if (!Pods.deleting(pod) && (ended || !nodes.contains(nodeOf(pod)))) {
                plan = plan.delete(pod);
            }
        }
        return update(plan, seen, pods, hash);
    }

    private static Plan<V1DaemonSetStatus> update(
            Plan<V1DaemonSetStatus> plan,
            Observed<V1DaemonSetSpec, V1DaemonSetStatus> seen,
            List<V1Pod> pods,
            String hash) {
        var strategy = seen.spec().getUpdateStrategy();
        boolean onDelete = strategy != null && "OnDelete".equals(strategy.getType());
        boolean allAvailable = pods.stream().allMatch(pod -> available(seen, pod));
        Optional<V1Pod> outdated = pods.stream()
                .filter(pod -> !hash.equals(Revisions.of(pod)) && !Pods.deleting(pod))
                .min((a, b) -> Boolean.compare(available(seen, a), available(seen, b)));
        // a pod that is not available costs nothing; of the others one at a time
        boolean may = outdated.isPresent() && (allAvailable || !available(seen, outdated.get()));
        return onDelete || !may ? plan : plan.delete(outdated.get());
    }

    private static boolean isSelected(V1DaemonSetSpec spec, V1Node node) {
        Map<String, String> wanted = spec.getTemplate().getSpec() == null
                ? null
                : spec.getTemplate().getSpec().getNodeSelector();
        Map<String, String> labels =
                Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of());
        return wanted == null || labels.entrySet().containsAll(wanted.entrySet());
    }

    private static String nodeOf(V1Pod pod) {
        String node = pod.getSpec() == null ? null : pod.getSpec().getNodeName();
        return Objects.requireNonNullElse(node, "");
    }

    private V1Pod pod(Observed<V1DaemonSetSpec, V1DaemonSetStatus> seen, String node, String hash) {
        var template = seen.spec().getTemplate();
        V1ObjectMeta meta = template.getMetadata() == null ? new V1ObjectMeta() : template.getMetadata();
        var labels = new LinkedHashMap<>(Optional.ofNullable(meta.getLabels()).orElse(Map.of()));
        labels.put(Revisions.LABEL, hash);
        return new V1Pod()
                .metadata(ReplicaSets.namePod(seen, seen.nonce() + node.hashCode())
                        .labels(labels)
                        .annotations(meta.getAnnotations()))
                .spec(codec.decode(
                                io.kubernetes.client.openapi.models.V1PodSpec.class, codec.encode(template.getSpec()))
                        .nodeName(node.isEmpty() ? null : node));
    }

    private V1DaemonSetStatus status(
            Observed<V1DaemonSetSpec, V1DaemonSetStatus> seen, List<V1Pod> pods, List<String> nodes, String hash) {
        List<V1Pod> placed =
                pods.stream().filter(pod -> nodes.contains(nodeOf(pod))).toList();
        int available =
                (int) placed.stream().filter(pod -> available(seen, pod)).count();
        return new V1DaemonSetStatus()
                .observedGeneration(seen.meta().generation())
                .desiredNumberScheduled(nodes.size())
                .currentNumberScheduled(
                        (int) placed.stream().map(DaemonSets::nodeOf).distinct().count())
                .numberMisscheduled(pods.size() - placed.size())
                .numberReady((int) placed.stream().filter(Pods::ready).count())
                .updatedNumberScheduled((int) placed.stream()
                        .filter(pod -> hash.equals(Revisions.of(pod)))
                        .count())
                .numberAvailable(available)
                .numberUnavailable(nodes.size() - available);
    }

    private static boolean available(Observed<V1DaemonSetSpec, V1DaemonSetStatus> seen, V1Pod pod) {
        return !Pods.deleting(pod)
                && Pods.untilAvailable(pod, seen.spec().getMinReadySeconds(), seen.now())
                        .equals(Optional.of(Duration.ZERO));
    }

    private String hash(V1DaemonSetSpec spec) {
        return Hashing.sha256()
                .hashString(codec.encode(spec.getTemplate()).toString(), StandardCharsets.UTF_8)
                .toString()
                .substring(0, 10);
    }
}
