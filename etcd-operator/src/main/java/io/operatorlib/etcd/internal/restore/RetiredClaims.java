package io.operatorlib.etcd.internal.restore;

import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.Meta;
import io.operatorlib.Outcome;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.cluster.spec.SnapshotVolume;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Names the retired claims when a new member gets no volume. They count against quotas and hold static volumes, and those of a restore
 * expire only when the cluster has its size again. The operator does not delete them to make room, because that would end the undo.
 * Declined claims are not named, because they hold the only data of another cluster.
 */
public final class RetiredClaims {
    /** As many as the largest usual cluster needs, and few enough for the 1,024 characters of an Event. */
    private static final int MOST_NAMED = 7;

    private RetiredClaims() {}

    /** A sentence that ends with a command; empty if no member lacks a volume, or if no retired claim could make room. */
    public static Optional<String> advise(ClusterView view) {
        if (!lacksVolume(view)) {
            return Optional.empty();
        }
        var source = findSource(view);
        String names = view.seen().watched(V1PersistentVolumeClaim.class).stream()
                .map(RestoreTarget::meta)
                .filter(claim -> claim.labels().containsKey(Labels.RETIRED) && !claim.deleting())
                .filter(claim -> !claim.annotations().containsKey(Annotations.DECLINED))
                .map(Meta::name)
                .filter(name -> !source.equals(Optional.of(name)))
                .sorted()
                .limit(MOST_NAMED)
                .collect(Collectors.joining(" "));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "If a quota or the number of volumes is the limit, raise it, or delete retired claims. That"
                                + " loses their data, which the undo of a restore needs: kubectl -n "
                                + view.meta().namespace() + " delete pvc " + names);
    }

    /** Each claim is pending for a moment, so its pod must be stuck too. */
    private static boolean lacksVolume(ClusterView view) {
        if (view.lastOutcome() instanceof Outcome.Failed failed
                && failed.refused()
                && failed.creates(Ownership.CLAIM)) {
            return true;
        }
        var pending = view.allClaims().stream()
                .filter(claim -> claim.getStatus() != null
                        && "Pending".equals(claim.getStatus().getPhase()))
                .map(claim -> RestoreTarget.meta(claim).name())
                .toList();
        return view.allPods().stream()
                .anyMatch(pod -> pending.contains(pod.name())
                        && pod.findObstacle(view.now()).isPresent());
    }

    /** The claim from which data is being restored. */
    private static Optional<String> findSource(ClusterView view) {
        var source = view.hasFormed()
                ? Restoration.find(view.map())
                        .filter(restoration -> !restoration.isReplaced())
                        .map(restoration -> SeedRestore.parse(restoration.how()).source())
                : Optional.ofNullable(view.spec().restoreFrom());
        return source.map(RestoreSource::volume).map(SnapshotVolume::claimName);
    }
}
