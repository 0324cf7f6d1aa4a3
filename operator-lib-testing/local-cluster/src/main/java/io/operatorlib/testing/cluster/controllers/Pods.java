package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.selector.LabelSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What controllers ask of pods: pure functions. */
final class Pods {
    private Pods() {}

    static V1ObjectMeta meta(V1Pod pod) {
        return pod.getMetadata() == null ? new V1ObjectMeta() : pod.getMetadata();
    }

    static boolean deleting(V1Pod pod) {
        return meta(pod).getDeletionTimestamp() != null;
    }

    static String phase(V1Pod pod) {
        return pod.getStatus() == null || pod.getStatus().getPhase() == null
                ? ""
                : pod.getStatus().getPhase();
    }

    /** Tells whether it runs or will: it has neither come to an end nor is it being deleted. */
    static boolean active(V1Pod pod) {
        return !deleting(pod) && !phase(pod).equals("Failed") && !phase(pod).equals("Succeeded");
    }

    static Optional<V1PodCondition> readiness(V1Pod pod) {
        List<V1PodCondition> conditions =
                pod.getStatus() == null ? null : pod.getStatus().getConditions();
        return conditions == null
                ? Optional.empty()
                : conditions.stream().filter(c -> "Ready".equals(c.getType())).findFirst();
    }

    static boolean ready(V1Pod pod) {
        return readiness(pod).filter(c -> "True".equals(c.getStatus())).isPresent();
    }

    /**
     * How long until a pod counts as available, which is when it has been ready for that many seconds; empty while it is
     * not ready.
     */
    static Optional<Duration> untilAvailable(V1Pod pod, @Nullable Integer minReadySeconds, Instant now) {
        int seconds = minReadySeconds == null ? 0 : minReadySeconds;
        return readiness(pod).filter(c -> "True".equals(c.getStatus())).map(c -> {
            Instant since = c.getLastTransitionTime() == null
                    ? now
                    : c.getLastTransitionTime().toInstant();
            Duration left = Duration.between(now, since.plusSeconds(seconds));
            return seconds == 0 || left.isNegative() ? Duration.ZERO : left;
        });
    }

    static String address(V1Pod pod) {
        String ip = pod.getStatus() == null ? null : pod.getStatus().getPodIP();
        return ip == null ? "" : ip;
    }

    /** Tells whether all of a selector's labels are there. An empty selector selects nothing. */
    static boolean selected(@Nullable Map<String, String> selector, V1Pod pod) {
        Map<String, String> labels = meta(pod).getLabels();
        return selector != null
                && !selector.isEmpty()
                && labels != null
                && selector.entrySet().stream().allMatch(e -> e.getValue().equals(labels.get(e.getKey())));
    }

    /** Tells whether a selector of labels and expressions selects the pod. An empty one selects every pod. */
    static boolean selected(@Nullable V1LabelSelector selector, V1Pod pod) {
        return selector != null
                && LabelSelector.of(Codec.SHARED.encodeObject(selector))
                        .matches(Optional.ofNullable(meta(pod).getLabels()).orElse(Map.of())::get);
    }

    static String namespace(V1Pod pod) {
        String namespace = meta(pod).getNamespace();
        return namespace == null ? "" : namespace;
    }
}
