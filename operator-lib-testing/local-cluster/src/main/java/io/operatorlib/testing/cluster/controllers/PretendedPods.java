package io.operatorlib.testing.cluster.controllers;

import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateRunning;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.function.Predicate;

/** Reports pods that are on no node as ready, succeeded or failing, as if a kubelet ran them. */
final class PretendedPods {
    /** Long enough for an operator to see a rollout in progress. */
    private static final Duration START = Duration.ofSeconds(2);

    private PretendedPods() {}

    static Controller<V1PodSpec, V1PodStatus> controller(Predicate<V1PodSpec> fails) {
        Kind<V1PodSpec, V1PodStatus> kind = Kind.builtIn(V1Pod.class);
        return Controller.of(kind).reconcile(seen -> reconcile(seen, fails.test(seen.spec())));
    }

    private static Plan<V1PodStatus> reconcile(Observed<V1PodSpec, V1PodStatus> seen, boolean fails) {
        if (seen.spec().getNodeName() != null) {
            return Plan.withoutStatus();
        }
        Instant started =
                Objects.requireNonNull(seen.meta().creationTimestamp()).plus(START);
        if (seen.now().isBefore(started)) {
            return Plan.<V1PodStatus>withoutStatus().requeueAfter(Duration.between(seen.now(), started));
        }
        boolean runs = "Always".equals(seen.spec().getRestartPolicy());
        OffsetDateTime time = started.atOffset(ZoneOffset.UTC);
        var state = runs
                ? new V1ContainerState().running(new V1ContainerStateRunning().startedAt(time))
                : new V1ContainerState()
                        .terminated(new V1ContainerStateTerminated()
                                .exitCode(fails ? 1 : 0)
                                .reason(fails ? "Error" : "Completed")
                                .startedAt(time)
                                .finishedAt(time));
        // from the namespace too, because a stand-in finds its member by the address
        int address = Math.floorMod(seen.meta().key().toString().hashCode(), 1 << 24);
        var status = new V1PodStatus()
                .phase(runs ? "Running" : fails ? "Failed" : "Succeeded")
                .podIP("10." + (address >> 16) + "." + ((address >> 8) & 0xff) + "." + (address & 0xff))
                .containerStatuses(seen.spec().getContainers().stream()
                        .map(container -> new V1ContainerStatus()
                                .name(container.getName())
                                .image(container.getImage())
                                .imageID("")
                                .ready(runs && !fails)
                                .restartCount(0)
                                .state(state))
                        .toList());
        String reason = fails ? "ContainersNotReady" : runs ? "Started" : "PodCompleted";
        return Plan.of(status).condition(Condition.ready(runs && !fails, reason, ""));
    }
}
