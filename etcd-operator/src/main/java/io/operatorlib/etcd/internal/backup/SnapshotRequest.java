package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The request for a snapshot before an upgrade. The controller of EtcdClusters creates it as an immutable ConfigMap, and the
 * controller of EtcdBackups answers in its annotations. Another request has another UID, so it never gets an earlier answer.
 *
 * @param backup name of the EtcdBackup whose settings are used
 * @param from the version that all members ran at the time of the request
 * @param to the version in the spec at that time
 */
public record SnapshotRequest(
        String namespace,
        String name,
        String uid,
        String cluster,
        String backup,
        String from,
        String to,
        Map<String, String> annotations,
        Meta meta) {
    public static final String APP = "etcd-snapshot-request";
    public static final String SUFFIX = "upgrade-snapshot";
    private static final String SNAPSHOT = EtcdCluster.GROUP + "/snapshot";
    private static final String VERIFIED_AT = EtcdCluster.GROUP + "/verified-at";
    private static final String PROGRESS = EtcdCluster.GROUP + "/progress";
    private static final String PROBLEM = EtcdCluster.GROUP + "/problem";
    private static final String CLOSED = EtcdCluster.GROUP + "/closed";

    public static final Selection<V1ConfigMap, SnapshotRequest> SELECTION = Selection.of(V1ConfigMap.class)
            .withLabel(Labels.APP, APP)
            .transform(SnapshotRequest.class, SnapshotRequest::of);

    static SnapshotRequest of(V1ConfigMap map) {
        var meta = Objects.requireNonNullElseGet(map.getMetadata(), V1ObjectMeta::new);
        var data = BackupNames.map(map.getData());
        return new SnapshotRequest(
                Objects.requireNonNullElse(meta.getNamespace(), ""),
                Objects.requireNonNullElse(meta.getName(), ""),
                Objects.requireNonNullElse(meta.getUid(), ""),
                data.getOrDefault("cluster", ""),
                data.getOrDefault("backup", ""),
                data.getOrDefault("from", ""),
                data.getOrDefault("to", ""),
                BackupNames.map(meta.getAnnotations()),
                Ownership.meta(meta));
    }

    /** The last request of a cluster. */
    public static Optional<SnapshotRequest> find(Observed<?, ?> cluster) {
        String name = cluster.meta().name() + "-" + SUFFIX;
        return cluster.owned(SnapshotRequest.class).stream()
                .filter(request -> request.name().equals(name))
                .findFirst();
    }

    /** The ConfigMap to create for a cluster. */
    public static V1ConfigMap configMap(Observed<?, ?> cluster, String backup, String from, String to) {
        return new V1ConfigMap()
                .metadata(cluster.childMeta(SUFFIX).labels(Map.of(Labels.APP, APP)))
                .immutable(true)
                .data(new TreeMap<>(
                        Map.of("cluster", cluster.meta().name(), "backup", backup, "from", from, "to", to)));
    }

    /** The backup that has to answer, for the controller's watch. */
    Set<ResourceKey> target() {
        return backup.isEmpty() ? Set.of() : Set.of(new ResourceKey(namespace, backup));
    }

    /** The key of the verified snapshot; empty until there is one. */
    public Optional<String> snapshot() {
        return Optional.ofNullable(annotations.get(SNAPSHOT));
    }

    /** Tells whether there is a snapshot from before this time. */
    public boolean isOlderThan(Instant time) {
        return annotations.containsKey(VERIFIED_AT)
                && Instant.parse(annotations.get(VERIFIED_AT)).isBefore(time);
    }

    /** What the backup is doing; empty before its first answer. */
    public Optional<String> progress() {
        return Optional.ofNullable(annotations.get(PROGRESS));
    }

    /** Why there is no verified snapshot, with what to do. */
    public Optional<String> problem() {
        return Optional.ofNullable(annotations.get(PROBLEM));
    }

    /** Tells whether its upgrade has ended or was called off, so that the next one needs another snapshot. */
    public boolean isClosed() {
        return annotations.containsKey(CLOSED);
    }

    public <S> Plan<S> close(Plan<S> plan) {
        return answer(plan, Map.of(CLOSED, "true"));
    }

    <S> Plan<S> recordSnapshot(Plan<S> plan, String key, Instant time) {
        return answer(plan, Map.of(SNAPSHOT, key, VERIFIED_AT, time.toString()));
    }

    <S> Plan<S> recordProgress(Plan<S> plan, String text) {
        return answer(plan, Map.of(PROGRESS, text));
    }

    <S> Plan<S> recordProblem(Plan<S> plan, String text) {
        return answer(plan, Map.of(PROBLEM, text));
    }

    private <S> Plan<S> answer(Plan<S> plan, Map<String, String> answer) {
        if (annotations.entrySet().containsAll(answer.entrySet())) {
            return plan;
        }
        var changes = new TreeMap<String, Object>();
        changes.put(PROGRESS, null);
        changes.put(PROBLEM, null);
        changes.putAll(answer);
        return plan.patch(named(), Map.of("metadata", Map.of("annotations", changes)));
    }

    /** The ConfigMap with the metadata that the steps of a plan need. */
    public V1ConfigMap named() {
        return new V1ConfigMap()
                .metadata(new V1ObjectMeta().namespace(namespace).name(name).uid(uid));
    }
}
