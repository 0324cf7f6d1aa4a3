package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1ContainerStateRunning;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Pods;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far the start of a member's pod has come. Kubernetes reports some failures only as Events, or not at all: a missing
 * ConfigMap looks like a slow start, and so does a sidecar whose probe fails.
 *
 * @param etcdPending whether the kubelet has not started etcd's container yet
 * @param etcdReady whether etcd's own readiness probe succeeds
 * @param neverReady whether the pod has not been ready since the kubelet accepted it
 * @param etcdFailsAtOnce whether etcd has ended right after its start without being stopped, and does not listen now
 * @param runningInit the container for which etcd waits; an empty text if there is none
 * @param waitsFor what keeps the pod from being ready, apart from a running etcd; an empty text if nothing does
 * @param steadyAt when a sidecar that has just failed has run for long enough to be trusted; null if there is none
 * @param restoreStepEndedAt when a step of a restore has last succeeded; null if none has
 */
public record PodStart(
        boolean etcdPending,
        boolean etcdReady,
        boolean neverReady,
        boolean etcdFailsAtOnce,
        String runningInit,
        String waitsFor,
        @Nullable Instant steadyAt,
        @Nullable Instant restoreStepEndedAt) {
    /** A start that takes longer is reported, and no longer awaited if the spec has changed. */
    public static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Higher exit codes tell of a signal. */
    private static final int LAST_OWN_EXIT_CODE = 128;

    static PodStart of(V1Pod pod) {
        var status = Objects.requireNonNullElseGet(pod.getStatus(), V1PodStatus::new);
        var etcd = Pods.containerStatus(pod, Containers.ETCD);
        var unready = Pods.condition(pod, "Ready").filter(ready -> !"True".equals(ready.getStatus()));
        boolean pending = etcd.filter(container -> PodHealth.state(container).getWaiting() != null
                        && PodHealth.lastExit(container).isEmpty())
                .isPresent();
        String init = findUnready(status)
                .filter(container -> pending && PodHealth.state(container).getRunning() != null)
                .map(V1ContainerStatus::getName)
                .findFirst()
                .orElse("");
        var accepted = status.getStartTime();
        return new PodStart(
                pending,
                etcd.filter(container -> Boolean.TRUE.equals(container.getReady()))
                        .isPresent(),
                unready.map(V1PodCondition::getLastTransitionTime)
                        .filter(since -> accepted != null && !since.isAfter(accepted.plusSeconds(1)))
                        .isPresent(),
                etcd.filter(container -> !Boolean.TRUE.equals(container.getStarted()))
                        .flatMap(PodHealth::lastExit)
                        .filter(PodStart::isOwnFailure)
                        .isPresent(),
                init,
                unready.map(ready -> pending ? describePending(pod, init) : describeRunning(status, ready))
                        .orElse(""),
                findSteadyTime(status).orElse(null),
                findEndOfRestoreStep(status).orElse(null));
    }

    /** Tells whether a step of a restore has just ended, so that the kubelet may still be starting the next container. */
    boolean followsRestoreStep(Instant now) {
        return restoreStepEndedAt != null && now.isBefore(restoreStepEndedAt.plus(PATIENCE));
    }

    private static Optional<Instant> findEndOfRestoreStep(V1PodStatus status) {
        return all(status.getInitContainerStatuses())
                .filter(init -> InitialData.STEPS.contains(init.getName()))
                .flatMap(init -> Stream.ofNullable(PodHealth.state(init).getTerminated()))
                .filter(exit -> exit.getExitCode() == 0)
                .flatMap(exit -> Stream.ofNullable(exit.getFinishedAt()))
                .map(OffsetDateTime::toInstant)
                .max(Comparator.naturalOrder());
    }

    private static Optional<Instant> findSteadyTime(V1PodStatus status) {
        return Stream.concat(all(status.getInitContainerStatuses()), all(status.getContainerStatuses()))
                .filter(container -> !Containers.ETCD.equals(container.getName())
                        && PodHealth.lastExit(container)
                                .filter(PodHealth::failedAtOnce)
                                .isPresent())
                .flatMap(container ->
                        Optional.ofNullable(PodHealth.state(container).getRunning())
                                .map(V1ContainerStateRunning::getStartedAt)
                                .stream())
                .map(start -> start.toInstant().plus(PodHealth.FAILED_AT_ONCE))
                .max(Comparator.naturalOrder());
    }

    private static boolean isOwnFailure(V1ContainerStateTerminated exit) {
        return "StartError".equals(exit.getReason())
                || (PodHealth.failedAtOnce(exit)
                        && ("OOMKilled".equals(exit.getReason())
                                || (exit.getExitCode() > 0 && exit.getExitCode() <= LAST_OWN_EXIT_CODE)));
    }

    private static String describePending(V1Pod pod, String init) {
        if (!init.isEmpty()) {
            return "etcd waits for the container " + init;
        }
        String mounts = Stream.ofNullable(pod.getSpec())
                .flatMap(spec -> all(spec.getVolumes()))
                .map(PodStart::describeVolume)
                .collect(Collectors.joining(", "));
        return "etcd has not been started: it waits for its image, or to mount " + mounts
                + " (see kubectl describe pod)";
    }

    private static String describeVolume(V1Volume volume) {
        if (volume.getConfigMap() != null) {
            return "the ConfigMap " + volume.getConfigMap().getName();
        }
        var projected = Stream.ofNullable(volume.getProjected())
                .flatMap(any -> all(any.getSources()))
                .flatMap(source -> Stream.ofNullable(source.getSecret()))
                .findFirst();
        if (projected.isPresent()) {
            return "the Secret " + projected.get().getName();
        }
        return volume.getSecret() == null
                ? "the volume " + volume.getName()
                : "the Secret " + volume.getSecret().getSecretName();
    }

    private static String describeRunning(V1PodStatus status, V1PodCondition ready) {
        return "ReadinessGatesNotReady".equals(ready.getReason())
                ? "a readiness gate is not met: " + ready.getMessage()
                : findUnready(status)
                        .map(container -> "container " + container.getName() + " is not ready")
                        .collect(Collectors.joining(", "));
    }

    private static Stream<V1ContainerStatus> findUnready(V1PodStatus status) {
        return Stream.concat(
                        all(status.getInitContainerStatuses())
                                .filter(init -> PodHealth.state(init).getTerminated() == null),
                        all(status.getContainerStatuses()))
                .filter(container ->
                        !Containers.ETCD.equals(container.getName()) && !Boolean.TRUE.equals(container.getReady()));
    }

    private static <T> Stream<T> all(@Nullable List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }
}
