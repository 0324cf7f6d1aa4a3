package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1ContainerState;
import io.kubernetes.client.openapi.models.V1ContainerStateTerminated;
import io.kubernetes.client.openapi.models.V1ContainerStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.pods.Containers;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a Job's pod that are reported. The rest of it is not cached.
 *
 * @param job UID of the Job
 * @param started whether its container runs or has run
 * @param ended whether its container has terminated
 * @param message the termination message, which is the result of the snapshot
 * @param trouble why it does not run; empty if nothing is wrong
 * @param outlived null unless sidecars keep the pod from succeeding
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
        String trouble,
        String uid,
        @Nullable Outlived outlived) {

    /**
     * The program has ended in a pod with sidecars, and the pod has not succeeded.
     *
     * @param ending whether the pod has failed, or will without a further step
     */
    record Outlived(Instant since, boolean ending) {}

    static final Selection<V1Pod, BackupPod> SELECTION = Selection.of(V1Pod.class)
            .withLabel(BackupNames.APP, BackupNames.BACKUPS)
            .transform(BackupPod.class, BackupPod::of);

    static BackupPod of(V1Pod pod) {
        var meta = Objects.requireNonNullElseGet(pod.getMetadata(), V1ObjectMeta::new);
        OffsetDateTime made = meta.getCreationTimestamp();
        var containers = new Containers(pod, BackupResources.CONTAINER);
        var state = containers.own().map(V1ContainerStatus::getState);
        var end = state.map(V1ContainerState::getTerminated);
        return new BackupPod(
                Objects.requireNonNullElse(meta.getNamespace(), ""),
                Objects.requireNonNullElse(meta.getName(), ""),
                controller(meta),
                BackupNames.map(meta.getAnnotations()),
                made == null ? Instant.EPOCH : made.toInstant(),
                end.isPresent() || state.map(V1ContainerState::getRunning).isPresent(),
                end.isPresent(),
                end.map(ended -> ended.getMessage()).orElse(""),
                end.isPresent() ? "" : containers.problem(_ -> "").orElse(""),
                Objects.requireNonNullElse(meta.getUid(), ""),
                end.filter(_ -> containers.sidecars().findAny().isPresent())
                        .flatMap(ended -> findOutlived(pod, meta, ended))
                        .orElse(null));
    }

    private static Optional<Outlived> findOutlived(V1Pod pod, V1ObjectMeta meta, V1ContainerStateTerminated ended) {
        String phase = Objects.requireNonNull(pod.getStatus()).getPhase();
        Long deadline = pod.getSpec() == null ? null : pod.getSpec().getActiveDeadlineSeconds();
        OffsetDateTime finished = ended.getFinishedAt();
        return Optional.of(new Outlived(
                        finished == null ? Instant.EPOCH : finished.toInstant(),
                        "Failed".equals(phase) || meta.getDeletionTimestamp() != null || Objects.equals(deadline, 1L)))
                .filter(_ -> !"Succeeded".equals(phase));
    }

    /** A pod with the metadata that the steps of a plan need. */
    V1Pod named() {
        return new V1Pod()
                .metadata(new V1ObjectMeta().namespace(namespace).name(name).uid(uid));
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
