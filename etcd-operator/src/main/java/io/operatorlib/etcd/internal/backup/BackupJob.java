package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobCondition;
import io.kubernetes.client.openapi.models.V1JobStatus;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a Job on which decisions and reports depend. The rest of it is not cached.
 *
 * @param owner UID of the object that manages it; empty if there is none
 * @param failure why it has failed; null if it has not
 * @param template that of its pods; null once it is complete, and while it has an active pod
 */
record BackupJob(
        String namespace,
        String name,
        String uid,
        String owner,
        Map<String, String> annotations,
        Instant madeAt,
        boolean terminating,
        boolean complete,
        @Nullable String failure,
        @Nullable V1PodTemplateSpec template,
        Encryption encryption) {

    /** On a Job that was ended after its snapshot: the termination message of its pod. */
    static final String RESULT = EtcdCluster.GROUP + "/result";

    static final Selection<V1Job, BackupJob> SELECTION = Selection.of(V1Job.class)
            .withLabel(BackupNames.APP, BackupNames.BACKUPS)
            .transform(BackupJob.class, BackupJob::of);

    static BackupJob of(V1Job job) {
        var meta = Objects.requireNonNullElseGet(job.getMetadata(), V1ObjectMeta::new);
        var status = Objects.requireNonNullElseGet(job.getStatus(), V1JobStatus::new);
        OffsetDateTime made = meta.getCreationTimestamp();
        boolean ended = BackupNames.map(meta.getAnnotations()).containsKey(RESULT);
        return new BackupJob(
                Objects.requireNonNullElse(meta.getNamespace(), ""),
                Objects.requireNonNullElse(meta.getName(), ""),
                Objects.requireNonNullElse(meta.getUid(), ""),
                BackupPod.controller(meta),
                BackupNames.map(meta.getAnnotations()),
                made == null ? Instant.EPOCH : made.toInstant(),
                meta.getDeletionTimestamp() != null,
                ended || condition(status, "Complete").isPresent(),
                condition(status, "Failed")
                        .filter(_ -> !ended)
                        .map(BackupJob::text)
                        .orElse(null),
                job.getSpec() == null
                                || status.getCompletionTime() != null
                                || Objects.requireNonNullElse(status.getActive(), 0) > 0
                        ? null
                        : job.getSpec().getTemplate(),
                Optional.ofNullable(job.getSpec())
                        .map(spec -> spec.getTemplate().getSpec())
                        .map(Encryption::of)
                        .orElse(Encryption.NONE));
    }

    private static Optional<V1JobCondition> condition(V1JobStatus status, String type) {
        List<V1JobCondition> all = Objects.requireNonNullElse(status.getConditions(), List.of());
        return all.stream()
                .filter(condition -> type.equals(condition.getType()) && "True".equals(condition.getStatus()))
                .findFirst();
    }

    private static String text(V1JobCondition condition) {
        return condition.getReason() + ": " + condition.getMessage();
    }

    Set<ResourceKey> backup() {
        return BackupNames.backup(namespace, annotations);
    }

    /** The result of a Job whose pod the operator has ended; empty if the pods have the results. */
    Optional<ProgramResult> result() {
        return Optional.ofNullable(annotations.get(RESULT)).map(ProgramResult::read);
    }

    boolean requested() {
        return annotations.containsKey(BackupNames.REQUESTED);
    }

    boolean first() {
        return annotations.containsKey(FirstSnapshot.ATTEMPT);
    }

    boolean trial() {
        return annotations.containsKey(BackupNames.TRIAL);
    }

    boolean finished() {
        return complete || failure != null;
    }

    /** A Job with the metadata that the steps of a plan need. */
    V1Job named() {
        return new V1Job()
                .metadata(new V1ObjectMeta().namespace(namespace).name(name).uid(uid));
    }
}
