package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.Pods;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the scheduler, the kubelet and the node controller report of a member. It does not depend on the operator, so it also
 * covers times in which the operator was slow, or did not run.
 *
 * @param node empty if the pod has none
 * @param readyChangedAt when the pod last became ready or not ready; null before a kubelet has seen it
 * @param unschedulableSince null unless the scheduler finds no node for the pod
 * @param nodeAway whether the node does not answer
 * @param evicted whether the Eviction API has deleted the pod, as in a drain
 * @param lacksImage whether the image of one of its containers cannot be pulled
 * @param restartedForImage whether the last restart of etcd was that for another image
 * @param starting whether etcd's container is being created, or etcd has not been ready since its start
 * @param withoutData whether etcd does not run, and has exited because data is missing in its directory
 * @param unreadySinceDataLoss whether etcd has last exited for that, and has not been ready since. It may run at the moment
 * @param killedWithoutReadsAfter when the liveness probe ends a member that serves no reads; null if it never does
 */
public record PodHealth(
        String node,
        @Nullable Instant readyChangedAt,
        @Nullable Instant unschedulableSince,
        boolean nodeAway,
        boolean evicted,
        boolean lacksImage,
        boolean restartedForImage,
        boolean starting,
        boolean withoutData,
        boolean unreadySinceDataLoss,
        @Nullable Duration killedWithoutReadsAfter) {

    /** A process that has failed within this time is expected to fail again. */
    static final Duration FAILED_AT_ONCE = Duration.ofSeconds(10);

    private static final Set<String> NO_IMAGE =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");

    static PodHealth of(V1Pod pod) {
        var etcd = Pods.containerStatus(pod, Containers.ETCD);
        var ready = Pods.condition(pod, "Ready");
        boolean joining = JoinFlags.nameOtherMembers(pod);
        // a learner is promoted before it is first ready, and its last exit is then still the one from before it joined
        boolean justJoined = PodStart.of(pod).neverReady()
                && JoinFlags.namedOtherMembersAtFirst(pod)
                && etcd.map(container -> state(container).getRunning()).isPresent();
        // the node controller changes Ready only; the kubelet would have changed both
        boolean nodeAway = (ready.filter(any -> "False".equals(any.getStatus()))
                                .filter(any -> !"ReadinessGatesNotReady".equals(any.getReason()))
                                .isPresent()
                        && Pods.condition(pod, "ContainersReady")
                                .filter(any -> "True".equals(any.getStatus()))
                                .isPresent())
                || Pods.condition(pod, "DisruptionTarget")
                        .filter(any -> "DeletionByTaintManager".equals(any.getReason()))
                        .isPresent();
        boolean evicted = Pods.condition(pod, "DisruptionTarget")
                .filter(any -> "EvictionByEvictionAPI".equals(any.getReason()))
                .isPresent();
        boolean lacksImage = lacksImage(pod);
        boolean restartedForImage =
                etcd.filter(container -> isRestartedForImage(pod, container)).isPresent();
        boolean starting =
                etcd.filter(container -> isStarting(container, time(ready))).isPresent();
        boolean withoutData = etcd.filter(container -> state(container).getRunning() == null)
                .flatMap(PodHealth::lastExit)
                .filter(exit -> TerminationCause.isMissingData(exit, joining))
                .isPresent();
        boolean unreadySinceDataLoss = etcd.filter(container -> !hasBeenReady(container, time(ready)))
                .flatMap(PodHealth::lastExit)
                .filter(exit -> TerminationCause.isMissingData(exit, joining || justJoined))
                .isPresent();
        return new PodHealth(
                Optional.ofNullable(pod.getSpec()).map(V1PodSpec::getNodeName).orElse(""),
                time(ready),
                time(Pods.condition(pod, "PodScheduled").filter(any -> "Unschedulable".equals(any.getReason()))),
                nodeAway,
                evicted,
                lacksImage,
                restartedForImage,
                starting,
                withoutData,
                unreadySinceDataLoss,
                MemberProbes.killsWithoutReadsAfter(pod).orElse(null));
    }

    private static boolean lacksImage(V1Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.concat(
                        Stream.ofNullable(status.getInitContainerStatuses()),
                        Stream.ofNullable(status.getContainerStatuses())))
                .flatMap(List::stream)
                .flatMap(container ->
                        Optional.ofNullable(state(container).getWaiting())
                                .map(V1ContainerStateWaiting::getReason)
                                .stream())
                .anyMatch(NO_IMAGE::contains);
    }

    private static boolean isRestartedForImage(V1Pod pod, V1ContainerStatus etcd) {
        return Optional.ofNullable(pod.getMetadata())
                .map(V1ObjectMeta::getAnnotations)
                .map(annotations -> annotations.get(Annotations.RESTARTS_BEFORE_IMAGE))
                .filter(String.valueOf(Objects.requireNonNullElse(etcd.getRestartCount(), 0) - 1)::equals)
                .isPresent();
    }

    private static boolean hasBeenReady(V1ContainerStatus container, @Nullable Instant readyChangedAt) {
        return Optional.ofNullable(state(container).getRunning())
                .filter(running -> Boolean.TRUE.equals(container.getReady())
                        || (readyChangedAt != null
                                && running.getStartedAt() != null
                                && running.getStartedAt().toInstant().isBefore(readyChangedAt)))
                .isPresent();
    }

    private static boolean isStarting(V1ContainerStatus container, @Nullable Instant readyChangedAt) {
        var state = state(container);
        if (state.getWaiting() != null) {
            String reason = state.getWaiting().getReason();
            return "ContainerCreating".equals(reason) || "PodInitializing".equals(reason);
        }
        boolean notReadyYet = Optional.ofNullable(state.getRunning())
                .map(running -> running.getStartedAt())
                .filter(start -> readyChangedAt != null && !start.toInstant().isBefore(readyChangedAt))
                .isPresent();
        return state.getRunning() != null
                && (notReadyYet || !Boolean.TRUE.equals(container.getStarted()))
                && lastExit(container).filter(PodHealth::failedAtOnce).isEmpty();
    }

    static boolean failedAtOnce(V1ContainerStateTerminated exit) {
        return exit.getStartedAt() != null
                && exit.getFinishedAt() != null
                && exit.getFinishedAt().isBefore(exit.getStartedAt().plus(FAILED_AT_ONCE));
    }

    static V1ContainerState state(V1ContainerStatus container) {
        return Objects.requireNonNullElseGet(container.getState(), V1ContainerState::new);
    }

    static Optional<V1ContainerStateTerminated> lastExit(V1ContainerStatus container) {
        return Optional.ofNullable(state(container).getTerminated())
                .or(() -> Optional.ofNullable(container.getLastState()).map(V1ContainerState::getTerminated));
    }

    private static @Nullable Instant time(Optional<V1PodCondition> condition) {
        return condition
                .map(V1PodCondition::getLastTransitionTime)
                .map(OffsetDateTime::toInstant)
                .orElse(null);
    }
}
