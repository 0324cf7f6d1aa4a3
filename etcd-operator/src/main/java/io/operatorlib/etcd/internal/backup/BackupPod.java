package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.operatorlib.PodProblem;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of a Job's pod that are reported. The rest of it is not cached.
 *
 * @param job UID of the Job
 * @param started whether its container runs or has run
 * @param ended whether its container has terminated
 * @param message the termination message, which is the result of the snapshot
 * @param trouble why it does not run; empty if nothing is wrong
 */
record BackupPod(
        String namespace,
        String name,
        String job,
        Map<String, String> annotations,
        Instant madeAt,
        boolean started,
        boolean ended,
        String message,
        String trouble) {

    static final Selection<V1Pod, BackupPod> SELECTION = Selection.of(V1Pod.class)
            .withLabel(BackupNames.APP, BackupNames.BACKUPS)
            .transform(BackupPod.class, BackupPod::of);

    static BackupPod of(V1Pod pod) {
        var meta = Objects.requireNonNullElseGet(pod.getMetadata(), V1ObjectMeta::new);
        var status = Objects.requireNonNullElseGet(pod.getStatus(), V1PodStatus::new);
        OffsetDateTime made = meta.getCreationTimestamp();
        List<V1ContainerStatus> containers = Objects.requireNonNullElse(status.getContainerStatuses(), List.of());
        var end = containers.stream()
                .flatMap(container -> Optional.ofNullable(container.getState()).stream())
                .flatMap(state -> Optional.ofNullable(state.getTerminated()).stream())
                .findFirst();
        return new BackupPod(
                Objects.requireNonNullElse(meta.getNamespace(), ""),
                Objects.requireNonNullElse(meta.getName(), ""),
                controller(meta),
                BackupNames.map(meta.getAnnotations()),
                made == null ? Instant.EPOCH : made.toInstant(),
                end.isPresent()
                        || containers.stream()
                                .anyMatch(any ->
                                        any.getState() != null && any.getState().getRunning() != null),
                end.isPresent(),
                end.map(state -> state.getMessage()).orElse(""),
                PodProblem.of(pod).orElse(""));
    }

    /** The UID of the object that manages another one; empty if there is none. */
    static String controller(V1ObjectMeta meta) {
        List<V1OwnerReference> owners = Objects.requireNonNullElse(meta.getOwnerReferences(), List.of());
        return owners.stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(V1OwnerReference::getUid)
                .findFirst()
                .orElse("");
    }

    Set<ResourceKey> backup() {
        return BackupNames.backup(namespace, annotations);
    }
}
