package io.operatorlib.etcd.internal.operator;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.SnapshotRequest;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.internal.restore.Restoration;
import io.operatorlib.etcd.internal.restore.RestoreRequest;
import io.operatorlib.etcd.internal.restore.RestoreSpec;
import io.operatorlib.etcd.internal.restore.RestoreStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Puts back the label of the ConfigMaps through which the controllers ask each other for restores and snapshots. Without it, a request
 * would count as withdrawn, and could not be created again.
 */
final class RequestLabels {
    /** No watch reports the deletion of a request without its label. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    private RequestLabels() {}

    /** For the lookup that {@link #repairBegunRestore} reads. */
    static Set<String> nameBegunRestore(Observed<ClusterSpec, ClusterStatus> seen) {
        return name(findBegunRestore(seen));
    }

    /** The repair of the request for the restore that a cluster has begun; empty if none is needed. */
    static Optional<Plan<ClusterStatus>> repairBegunRestore(Observed<ClusterSpec, ClusterStatus> seen) {
        return repair(seen, RestoreRequest.APP, RequestLabels::findBegunRestore);
    }

    private static Optional<Missing> findBegunRestore(Observed<ClusterSpec, ClusterStatus> seen) {
        return BootstrapRecord.find(seen)
                .flatMap(Restoration::find)
                .filter(begun -> seen.watched(RestoreRequest.class).stream()
                        .noneMatch(request -> request.uid().equals(begun.request())))
                .map(begun -> new Missing(RestoreRequest.name(begun.restore()), begun.request()));
    }

    /** For the lookup that {@link #repairUpgradeSnapshot} reads. */
    static Set<String> nameUpgradeSnapshot(Observed<ClusterSpec, ClusterStatus> seen) {
        return name(findUpgradeSnapshot(KeptFields.apply(seen)));
    }

    /** The repair of the request for the snapshot before an upgrade; empty if none is needed. */
    static Optional<Plan<ClusterStatus>> repairUpgradeSnapshot(Observed<ClusterSpec, ClusterStatus> seen) {
        return repair(seen, SnapshotRequest.APP, RequestLabels::findUpgradeSnapshot);
    }

    private static Optional<Missing> findUpgradeSnapshot(Observed<ClusterSpec, ClusterStatus> seen) {
        return seen.spec().upgradeBackup() != null && SnapshotRequest.find(seen).isEmpty() && changesVersion(seen)
                ? Optional.of(new Missing(
                        seen.meta().name() + "-" + SnapshotRequest.SUFFIX,
                        seen.meta().uid()))
                : Optional.empty();
    }

    /** For the lookup that {@link #repairOwnRequest} reads. */
    static Set<String> nameOwnRequest(Observed<RestoreSpec, RestoreStatus> seen) {
        return name(findOwnRequest(seen));
    }

    /** The repair of the request that an EtcdRestore owns; empty if none is needed. */
    static Optional<Plan<RestoreStatus>> repairOwnRequest(Observed<RestoreSpec, RestoreStatus> seen) {
        return repair(seen, RestoreRequest.APP, RequestLabels::findOwnRequest);
    }

    private static Optional<Missing> findOwnRequest(Observed<RestoreSpec, RestoreStatus> seen) {
        return seen.owned(RestoreRequest.class).isEmpty()
                ? Optional.of(new Missing(
                        RestoreRequest.name(seen.meta().name()), seen.meta().uid()))
                : Optional.empty();
    }

    private static boolean changesVersion(Observed<ClusterSpec, ClusterStatus> seen) {
        return seen.owned(PodView.class).stream()
                .flatMap(pod -> pod.template().stream())
                .anyMatch(template ->
                        !template.release().equals(EtcdRelease.parse(seen.spec().version())));
    }

    /**
     * A request that the watches do not show.
     *
     * @param uid its own, or that of its owner
     */
    private record Missing(String name, String uid) {
        boolean matches(V1ConfigMap map) {
            var meta = Ownership.meta(map.getMetadata());
            return meta.name().equals(name)
                    && (meta.uid().equals(uid)
                            || meta.owners().stream()
                                    .anyMatch(owner -> owner.uid().equals(uid)));
        }
    }

    private static Set<String> name(Optional<Missing> request) {
        return request.map(missing -> Set.of(missing.name())).orElse(Set.of());
    }

    private static <S, T> Optional<Plan<T>> repair(
            Observed<S, T> seen, String app, Function<Observed<S, T>, Optional<Missing>> find) {
        return seen.lookedUp(V1ConfigMap.class).stream()
                .filter(map ->
                        find.apply(seen).filter(missing -> missing.matches(map)).isPresent())
                .findFirst()
                .map(map -> Plan.<T>withoutStatus().label(map, Labels.APP, app).requeueAfter(LOOK_AGAIN));
    }
}
