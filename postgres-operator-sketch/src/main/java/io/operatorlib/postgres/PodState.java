package io.operatorlib.postgres;

import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.PodProblem;
import io.operatorlib.Pods;
import io.operatorlib.postgres.PodTemplate.Change;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The parts of an instance's pod on which decisions depend.
 *
 * @param template from which the pod was made
 * @param change what differs from the template that the spec gives today
 * @param restarting whether its container has got another image, and the one with the former image is not replaced yet
 * @param ready whether the pod is ready. An answer of the instance may be older than its container; this is not
 * @param trouble why the pod does not run; empty if nothing is wrong
 */
record PodState(
        PodTemplate template, Change change, boolean deleting, boolean restarting, boolean ready, String trouble) {
    static final String CONTAINER = "postgres";

    /** The annotation with the ID of the container that ran the former image. */
    static final String REPLACED = PostgresCluster.GROUP + "/replaced-container";

    /** Time for a user who has deleted the claim of an instance to delete its pod, too. Then a new instance replaces it. */
    static final Duration CLAIM_GRACE = Duration.ofSeconds(30);

    /** @param claimDeletedFor since how long its volume claim has been terminating; empty if the claim stays */
    static PodState of(V1Pod pod, PodTemplate desired, Optional<Duration> claimDeletedFor) {
        var meta = Objects.requireNonNull(pod.getMetadata());
        // what an earlier release has created counts as up to date: an update of the operator restarts nothing
        var template = PodTemplate.read(pod).orElse(desired);
        var change = template.changeTo(desired);
        boolean deleting = meta.getDeletionTimestamp() != null;
        String replaced =
                meta.getAnnotations() == null ? null : meta.getAnnotations().get(REPLACED);
        boolean restarting = replaced != null && container(pod).orElse(replaced).equals(replaced);
        boolean ready = Pods.isReady(pod);
        // another image keeps the pod, and may be what the only copy needs in order to run
        boolean mayBeRepaired = change == Change.IMAGE && !ready;
        boolean leaves = change == Change.POD
                ? !hasVolume(pod) || claimDeletedFor.isPresent()
                : claimDeletedFor
                        .filter(time -> time.compareTo(CLAIM_GRACE) >= 0 && !mayBeRepaired)
                        .isPresent();
        return new PodState(
                template,
                leaves ? Change.INSTANCE : change,
                deleting,
                restarting,
                ready && !deleting && !restarting,
                PodProblem.of(pod).orElse(""));
    }

    static boolean hasVolume(V1Pod pod) {
        var volumes = Objects.requireNonNull(pod.getSpec()).getVolumes();
        return volumes != null && volumes.stream().anyMatch(volume -> volume.getPersistentVolumeClaim() != null);
    }

    /** The ID of the container that the pod runs, or ran last. */
    static Optional<String> container(V1Pod pod) {
        return Pods.containerStatus(pod, CONTAINER).map(V1ContainerStatus::getContainerID);
    }
}
