package io.operatorlib.etcd.internal.restore;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.ProgramResult;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotEncryption;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The request to restore one cluster, which the controller of EtcdRestores makes and the controller of EtcdClusters carries out.
 * It is an immutable ConfigMap that the EtcdRestore owns: it names the cluster by its UID, so that an old EtcdRestore never
 * touches a later cluster of the same name, and it disappears together with the EtcdRestore.
 *
 * @param name of the ConfigMap
 * @param uid of the ConfigMap, which changes when the EtcdRestore is corrected
 * @param restore name of the EtcdRestore
 * @param restoreUid UID of the EtcdRestore
 * @param clusterUid empty while the restore cannot be carried out for any cluster
 * @param declaredAt when the user has decided on the restore
 * @param annotations those that tell how it has ended
 * @param ofBackup the source that {@code spec.backup} stood for when the request was made; null without that field
 * @param undoKeys those of a backup of the cluster, for the undo snapshot of a source without keys
 * @param annotatedId the cluster ID in the annotation of the EtcdRestore, see {@link Safeguards}
 */
public record RestoreRequest(
        String namespace,
        String name,
        String uid,
        String restore,
        String restoreUid,
        String cluster,
        String clusterUid,
        RestoreSpec spec,
        Instant declaredAt,
        boolean deleting,
        Map<String, String> annotations,
        @Nullable RestoreSource ofBackup,
        @Nullable SnapshotEncryption undoKeys,
        @Nullable String annotatedId) {
    private static final Gson GSON = new Gson();

    /** The value of the label {@code app} of requests, and of the pod of a member that restores. */
    public static final String APP = "etcd-restore";

    /** On a request: the cluster has the data, and the request must never be carried out again. */
    static final String OUTCOME = EtcdCluster.GROUP + "/outcome";

    /** On a request that has been carried out: how to go back. */
    private static final String UNDO = EtcdCluster.GROUP + "/undo";

    /** On a request that has stored a snapshot of the replaced data: its source, in JSON. */
    private static final String UNDO_SNAPSHOT = EtcdCluster.GROUP + "/undo-snapshot";

    /** On a request with a target that has been carried out: the restored state, in JSON. */
    private static final String REACHED = EtcdCluster.GROUP + "/restored-to";

    /** On a request that has been carried out: the clients that must be restarted. */
    private static final String CLIENTS = EtcdCluster.GROUP + "/restart-clients";

    /** On a request that has ended without a change of the cluster: the reason and the message, in JSON. */
    private static final String REFUSAL = EtcdCluster.GROUP + "/refusal";

    /** On a request that waits: for what. */
    private static final String HELD = EtcdCluster.GROUP + "/held";

    /** On a request that has replaced the data: the EtcdRestore that did not wait until all members had joined. */
    private static final String SUPERSEDED = EtcdCluster.GROUP + "/superseded-by";

    /** On the request of a {@link Recovery} that has begun: {@link #QUORUM}, or the latest revision that a member had then. */
    private static final String START = EtcdCluster.GROUP + "/recovery-start";

    /** Beside a revision in {@link #START}: the latest entry of the log that a member had committed then. */
    private static final String START_INDEX = EtcdCluster.GROUP + "/recovery-index";

    private static final String QUORUM = "quorum";

    /** Covers a clock that is set to the local time of a nearby zone. */
    private static final Duration LARGEST_CLOCK_ERROR = Duration.ofHours(3);

    /** No event tells that a clock was corrected. */
    static final Duration LOOK_AT_THE_CLOCK = Duration.ofMinutes(1);

    /** How long after its declaration a restore may begin, or be tried again. Later, the user no longer expects it. */
    static final Duration PATIENCE = Duration.ofMinutes(15);

    public static final Selection<V1ConfigMap, RestoreRequest> SELECTION = Selection.of(V1ConfigMap.class)
            .withLabel(Labels.APP, APP)
            .transform(RestoreRequest.class, RestoreRequest::of);

    private static final int LONGEST_NAME = 253;
    private static final String RESTORE = "restore";
    private static final String RESTORE_UID = "restore-uid";
    private static final String CLUSTER = "cluster";
    private static final String CLUSTER_UID = "cluster-uid";
    private static final String SPEC = "spec";
    private static final String DECLARED = "declared";
    private static final String SOURCE = "source";
    private static final String UNDO_KEYS = "undo-keys";
    private static final String ANNOTATED_ID = "annotated-cluster-id";

    /**
     * Has the cluster's UID in a request with a target or with keys. Earlier releases would restore only the snapshot, or store one
     * in plain text. They find no UID of any cluster in {@link #CLUSTER_UID}, so they neither carry the request out nor replace it.
     */
    private static final String CLUSTER_UID_V2 = "cluster-uid-v2";

    private static final RestoreSpec EMPTY = GSON.fromJson("{}", RestoreSpec.class);

    static RestoreRequest of(V1ConfigMap map) {
        var meta = Objects.requireNonNullElseGet(map.getMetadata(), V1ObjectMeta::new);
        Map<String, String> data = Objects.requireNonNullElse(map.getData(), Map.of());
        Map<String, String> annotations = Objects.requireNonNullElse(meta.getAnnotations(), Map.of());
        OffsetDateTime made = meta.getCreationTimestamp();
        return new RestoreRequest(
                text(meta.getNamespace()),
                text(meta.getName()),
                text(meta.getUid()),
                text(data.get(RESTORE)),
                text(data.get(RESTORE_UID)),
                text(data.get(CLUSTER)),
                text(data.getOrDefault(CLUSTER_UID_V2, data.get(CLUSTER_UID))),
                Objects.requireNonNullElse(GSON.fromJson(data.get(SPEC), RestoreSpec.class), EMPTY),
                data.containsKey(DECLARED)
                        ? Instant.parse(data.get(DECLARED))
                        : made == null ? Instant.EPOCH : made.toInstant(),
                meta.getDeletionTimestamp() != null,
                annotations,
                GSON.fromJson(data.get(SOURCE), RestoreSource.class),
                GSON.fromJson(data.get(UNDO_KEYS), SnapshotEncryption.class),
                data.get(ANNOTATED_ID));
    }

    private static String text(@Nullable String text) {
        return Objects.requireNonNullElse(text, "");
    }

    /** The ConfigMap to create for an EtcdRestore. */
    public static V1ConfigMap configMap(Observed<RestoreSpec, ?> seen, String clusterUid, Instant declaredAt) {
        var data = new TreeMap<String, String>();
        data.put(RESTORE, seen.meta().name());
        data.put(RESTORE_UID, seen.meta().uid());
        data.put(CLUSTER, text(seen.spec().cluster()));
        data.put(DECLARED, declaredAt.toString());
        data.put(CLUSTER_UID, clusterUid);
        data.put(SPEC, GSON.toJson(seen.spec()));
        var ofBackup = NamedBackup.findSource(seen);
        ofBackup.ifPresent(found -> data.put(SOURCE, GSON.toJson(found)));
        Optional.ofNullable(Safeguards.readAnnotatedId(seen.meta())).ifPresent(id -> data.put(ANNOTATED_ID, id));
        var source = ofBackup.orElseGet(seen.spec()::source);
        if (source.encryption() == null) {
            NamedBackup.findUndoKeys(seen).ifPresent(keys -> data.put(UNDO_KEYS, GSON.toJson(keys)));
        }
        if (source.to() != null || source.encryption() != null || data.containsKey(UNDO_KEYS)) {
            data.put(CLUSTER_UID, "see " + CLUSTER_UID_V2);
            data.put(CLUSTER_UID_V2, clusterUid);
        }
        return new V1ConfigMap()
                .metadata(seen.ownedMeta(name(seen.meta().name())).labels(Map.of(Labels.APP, APP)))
                .immutable(true)
                .data(data);
    }

    /** The name of an EtcdRestore may be as long as that of a ConfigMap. */
    public static String name(String restore) {
        String name = restore + "-restore";
        return name.length() <= LONGEST_NAME
                ? name
                : restore.substring(0, LONGEST_NAME / 2) + BackupNames.hash(restore) + "-restore";
    }

    /** The cluster to which this request belongs, for the controller's watch. */
    public Set<ResourceKey> target() {
        return clusterUid.isEmpty() ? Set.of() : Set.of(new ResourceKey(namespace, cluster));
    }

    /** The ConfigMap with the metadata that the steps of a plan need. */
    public V1ConfigMap named() {
        return new V1ConfigMap()
                .metadata(new V1ObjectMeta().namespace(namespace).name(name).uid(uid));
    }

    /** What was restored; empty until that has happened. */
    public Optional<String> done() {
        return Optional.ofNullable(annotations.get(OUTCOME));
    }

    Optional<String> clients() {
        return Optional.ofNullable(annotations.get(CLIENTS));
    }

    Optional<String> undo() {
        return Optional.ofNullable(annotations.get(UNDO));
    }

    Optional<RestoreSource> findUndoSnapshot() {
        return Optional.ofNullable(GSON.fromJson(annotations.get(UNDO_SNAPSHOT), RestoreSource.class))
                .or(() -> undo().flatMap(advice -> Undo.migrateAdvice(advice, source(), cluster)));
    }

    Optional<RestoreStatus.Reached> reached() {
        return Optional.ofNullable(annotations.get(REACHED))
                .map(json -> GSON.fromJson(json, RestoreStatus.Reached.class));
    }

    /** Why it has ended without a change of the cluster; empty if it has not. */
    Optional<ProgramResult.Failed> refusal() {
        return Optional.ofNullable(annotations.get(REFUSAL))
                .map(json -> GSON.fromJson(json, ProgramResult.Failed.class));
    }

    /** The place of the snapshot. No edit or deletion of an EtcdBackup changes it. */
    RestoreSource source() {
        return ofBackup == null ? spec.source() : ofBackup;
    }

    String decision() {
        return spec.decision(restore);
    }

    /** Tells whether the EtcdRestore still asks for what it did when this request was made. */
    boolean isMadeFor(Observed<RestoreSpec, ?> seen) {
        return decision().equals(seen.spec().decision(restore))
                && Objects.equals(annotatedId, Safeguards.readAnnotatedId(seen.meta()));
    }

    Instant expiresAt() {
        return declaredAt.plus(PATIENCE);
    }

    /** When a restore ends that is only overdue. */
    Instant suspendedUntil() {
        return expiresAt().plus(LARGEST_CLOCK_ERROR);
    }

    boolean isWithinClockError(Instant now) {
        return now.isBefore(suspendedUntil());
    }

    Optional<String> successor() {
        return Optional.ofNullable(annotations.get(SUPERSEDED));
    }

    /** What the controller of clusters waits for; empty if it has named nothing. */
    Optional<String> held() {
        return Optional.ofNullable(annotations.get(HELD));
    }

    boolean hadQuorumAtStart() {
        return QUORUM.equals(annotations.get(START));
    }

    Optional<Long> revisionAtStart() {
        return findNumber(START);
    }

    long indexAtStart() {
        return findNumber(START_INDEX).orElse(0L);
    }

    private Optional<Long> findNumber(String annotation) {
        return Optional.ofNullable(annotations.get(annotation))
                .filter(text -> text.matches("-?[0-9]{1,18}"))
                .map(Long::valueOf);
    }

    Plan<ClusterStatus> recordQuorumAtStart() {
        return Plan.<ClusterStatus>withoutStatus().patch(named(), BootstrapRecord.annotate(START, QUORUM));
    }

    Plan<ClusterStatus> recordProgressAtStart(long revision, long index) {
        var progress = new TreeMap<>(Map.of(START, Long.toString(revision), START_INDEX, Long.toString(index)));
        return Plan.<ClusterStatus>withoutStatus().patch(named(), Map.of("metadata", Map.of("annotations", progress)));
    }

    /** Records what the restore waits for. */
    Plan<ClusterStatus> hold(String why) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        return why.equals(annotations.get(HELD)) ? plan : plan.patch(named(), BootstrapRecord.annotate(HELD, why));
    }

    /** Records that the restore waits no longer. */
    Plan<ClusterStatus> release() {
        var plan = Plan.<ClusterStatus>withoutStatus();
        return held().isEmpty() ? plan : plan.patch(named(), BootstrapRecord.removeAnnotation(HELD));
    }

    /** A problem of the EtcdCluster, worded for the status of the EtcdRestore. */
    static String ofCluster(String problem) {
        return "the EtcdCluster reports: " + problem;
    }

    /** Records that the cluster has got the data. */
    <S> Plan<S> finish(Plan<S> plan, Restoration restoration, @Nullable String successor) {
        var ended = new TreeMap<>(Map.of(OUTCOME, Objects.requireNonNull(restoration.source())));
        Optional.ofNullable(restoration.undo()).ifPresent(undo -> ended.put(UNDO, undo.advice()));
        Optional.ofNullable(restoration.undo())
                .map(Undo::snapshot)
                .ifPresent(snapshot -> ended.put(UNDO_SNAPSHOT, GSON.toJson(snapshot)));
        Optional.ofNullable(restoration.reached()).ifPresent(reached -> ended.put(REACHED, GSON.toJson(reached)));
        Optional.ofNullable(restoration.clients()).ifPresent(clients -> ended.put(CLIENTS, clients));
        Optional.ofNullable(successor).ifPresent(name -> ended.put(SUPERSEDED, name));
        return plan.patch(named(), Map.of("metadata", Map.of("annotations", ended)));
    }

    /** Records that it must not be tried again. */
    <S> Plan<S> refuse(Plan<S> plan, ProgramResult.Failed why) {
        return plan.patch(named(), BootstrapRecord.annotate(REFUSAL, GSON.toJson(why)));
    }
}
