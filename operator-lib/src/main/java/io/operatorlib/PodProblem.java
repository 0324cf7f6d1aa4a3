package io.operatorlib;

import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStateWaiting;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells why a pod does not run, for a condition or an Event of the resource that owns it. */
public final class PodProblem {
    /** Waiting reasons of a normal start. */
    private static final Set<String> STARTING = Set.of("ContainerCreating", "PodInitializing");

    /** The reason of a pod that is not scheduled yet because its owner wants it so. */
    private static final String GATED = "SchedulingGated";

    private PodProblem() {}

    /**
     * Returns the reason and the message of a container that cannot start, or of a pod that no node takes, for example
     * {@code ErrImagePull: no such image}. Empty if nothing is wrong.
     */
    public static Optional<String> of(V1Pod pod) {
        return of(pod, _ -> "");
    }

    /**
     * The same, with the cause for which the container terminated last.
     *
     * @param cause returns the cause in a few words, or an empty text if it is not known
     */
    public static Optional<String> of(V1Pod pod, Function<V1ContainerStateTerminated, String> cause) {
        var status = Objects.requireNonNullElseGet(pod.getStatus(), V1PodStatus::new);
        return Stream.concat(
                        list(status.getContainerStatuses()).stream().flatMap(container -> waiting(container, cause)),
                        list(status.getConditions()).stream()
                                .filter(condition -> "PodScheduled".equals(condition.getType())
                                        && "False".equals(condition.getStatus())
                                        && !GATED.equals(condition.getReason()))
                                .map(condition -> described(condition.getReason(), condition.getMessage())))
                .findFirst();
    }

    private static Stream<String> waiting(
            V1ContainerStatus container, Function<V1ContainerStateTerminated, String> cause) {
        V1ContainerState state = container.getState();
        V1ContainerStateWaiting waiting = state == null ? null : state.getWaiting();
        if (waiting == null || waiting.getReason() == null || STARTING.contains(waiting.getReason())) {
            return Stream.empty();
        }
        String why = described(waiting.getReason(), waiting.getMessage());
        V1ContainerState last = container.getLastState();
        String ended = last == null || last.getTerminated() == null ? "" : cause.apply(last.getTerminated());
        return Stream.of(ended.isEmpty() ? why : why + " (" + ended + ")");
    }

    private static String described(@Nullable String reason, @Nullable String message) {
        String known = reason == null ? "" : reason;
        return message == null || message.isEmpty() ? known : known + ": " + message;
    }

    private static <T> List<T> list(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }
}
