package io.operatorlib.etcd.internal.cluster.pods;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.PodProblem;
import io.operatorlib.Pods;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The containers of a pod, of which one is the operator's. Users and admission webhooks add others at any position, so it is
 * found by its name.
 */
public final class Containers {
    /** The name of a member's own container. */
    public static final String ETCD = "etcd";

    /** The annotation that names the container for {@code kubectl logs} and {@code kubectl exec}. */
    public static final String DEFAULT = "kubectl.kubernetes.io/default-container";

    private final V1Pod pod;
    private final V1PodStatus status;
    private final String name;

    /** @param name of the operator's container */
    public Containers(V1Pod pod, String name) {
        this.pod = pod;
        this.status = Objects.requireNonNullElseGet(pod.getStatus(), V1PodStatus::new);
        this.name = name;
    }

    static Optional<V1Container> findEtcd(V1PodSpec member) {
        return Objects.requireNonNullElse(member.getContainers(), List.<V1Container>of()).stream()
                .filter(any -> ETCD.equals(any.getName()))
                .findFirst();
    }

    /** Gives a container the security context and the pull policy that etcd has in a member's pod. */
    public static void likeEtcd(V1Container container, V1PodSpec member) {
        findEtcd(member)
                .ifPresent(etcd -> container
                        .securityContext(etcd.getSecurityContext())
                        .imagePullPolicy(etcd.getImagePullPolicy()));
    }

    /** The status of the operator's container; empty if the kubelet has not written it yet. */
    public Optional<V1ContainerStatus> own() {
        return Pods.containerStatus(pod, name);
    }

    /** The other containers that keep the pod from ending. The kubelet stops native sidecars, which are init containers. */
    public Stream<V1ContainerStatus> sidecars() {
        return all(status.getContainerStatuses()).filter(container -> !isOwn(container));
    }

    /** Tells whether an init container fails or cannot start, so that the operator's container waits. */
    boolean initFails() {
        return all(status.getInitContainerStatuses())
                .anyMatch(container -> ofOther(container).isPresent());
    }

    /**
     * Why the pod or one of its containers does not run; empty if nothing is wrong. Other containers are named.
     *
     * @param cause for which the operator's container has terminated, or an empty text
     */
    public Optional<String> problem(Function<V1ContainerStateTerminated, String> cause) {
        var own = new V1PodStatus()
                .conditions(status.getConditions())
                .containerStatuses(own().stream().toList());
        return PodProblem.of(new V1Pod().status(own), cause)
                .or(() -> Stream.concat(all(status.getInitContainerStatuses()), sidecars())
                        .flatMap(container -> ofOther(container).stream())
                        .findFirst());
    }

    private static Optional<String> ofOther(V1ContainerStatus container) {
        return PodProblem.of(new V1Pod().status(new V1PodStatus().addContainerStatusesItem(container)))
                .map(problem -> "container " + container.getName() + ": " + problem);
    }

    private boolean isOwn(V1ContainerStatus container) {
        return name.equals(container.getName());
    }

    private static Stream<V1ContainerStatus> all(@Nullable List<V1ContainerStatus> containers) {
        return containers == null ? Stream.empty() : containers.stream();
    }
}
