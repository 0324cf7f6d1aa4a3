package io.operatorlib.etcd.internal.takeback;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records on the volume claims of earlier clusters that a user has chosen other data. The answer itself is on the EtcdCluster, and
 * goes with it.
 *
 * <p><b>Guarantees.</b> A declined claim is retired, so no release takes it without a question. It has no time of expiry, and keeps
 * the UID of its own EtcdCluster, so no release deletes it. Only {@link Choices#TAKE_BACK} with its cluster ID brings it back.
 */
final class DeclinedClaims {
    private DeclinedClaims() {}

    /** The patches of the claims that the user has passed over; none without an answer. Call it when nothing is left to adopt. */
    static Plan<ClusterStatus> plan(ClusterView view) {
        var seen = view.seen();
        var claims = seen.watched(V1PersistentVolumeClaim.class).stream()
                .map(Part::of)
                .filter(claim -> claim.hasNameIn(view.meta()) && claim.isFree(seen) && claim.lasts(seen))
                .toList();
        var plan = Plan.<ClusterStatus>withoutStatus();
        if (view.spec().isPaused() || !isAnswered(view, claims)) {
            return plan;
        }
        for (var claim : claims) {
            if (!claim.isRetired()) {
                plan = plan.patch(claim.named(), decline(view));
            } else if (!claim.annotation(Annotations.KEEP_UNTIL).isEmpty()) {
                plan = plan.patch(claim.named(), BootstrapRecord.removeAnnotation(Annotations.KEEP_UNTIL));
            }
        }
        return plan;
    }

    /** The user has said to start anew, has named the cluster that now runs, or has started it from a copy of one of these claims. */
    private static boolean isAnswered(ClusterView view, List<Part> claims) {
        var annotations = view.meta().annotations();
        var source = Optional.ofNullable(view.spec().restoreFrom())
                .map(RestoreSource::volume)
                .map(SnapshotVolume::claimName);
        return view.meta().uid().equals(annotations.get(Choices.START_ANEW))
                || (view.hasFormed()
                        && (Long.toHexString(view.clusterId()).equals(annotations.get(Choices.TAKE_BACK))
                                || claims.stream().anyMatch(claim -> source.equals(Optional.of(claim.name())))));
    }

    /** A lost label is put back from its copy among the annotations. */
    private static Map<String, ?> decline(ClusterView view) {
        String now = view.now().truncatedTo(ChronoUnit.SECONDS).toString();
        var labels = new TreeMap<>(Map.of(Labels.RETIRED, "true", Labels.RETIRED_BY, "answer"));
        var annotations = new TreeMap<>(Map.of(Labels.RETIRED, "true", Annotations.DECLINED, now));
        return Map.of("metadata", new TreeMap<>(Map.of("labels", labels, "annotations", annotations)));
    }
}
