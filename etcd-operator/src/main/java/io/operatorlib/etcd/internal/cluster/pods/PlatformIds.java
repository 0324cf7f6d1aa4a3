package io.operatorlib.etcd.internal.cluster.pods;

import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.ApiRefusals;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.PodSettings;
import java.util.Objects;
import java.util.Optional;

/**
 * Leaves the user and the group of pods to OpenShift, if the spec has no {@code pod.ids} and OpenShift refuses the operator's.
 *
 * <p><b>Flow.</b> A security context constraint refuses a member's pod → the EtcdCluster remembers that → new pods of members and
 * backups have no IDs. Members' pods carry a mark, from which an EtcdCluster that adopts them learns the same.
 *
 * <p><b>Guarantees.</b> The template of the members stays, so none restarts. Where a constraint such as {@code anyuid} admits the
 * operator's IDs, they stay too: it would assign none, and etcd's image would not start as root.
 */
public final class PlatformIds {
    /** On a member's pod, and on its EtcdCluster. There the value is the UID, because a copy may be on another platform. */
    public static final String ANNOTATION = EtcdCluster.GROUP + "/platform-ids";

    private PlatformIds() {}

    /** The plan that annotates the EtcdCluster; empty if there is nothing new. */
    public static Optional<Plan<ClusterStatus>> detect(Observed<ClusterSpec, ?> seen) {
        if (!areDetected(seen)) {
            return Optional.empty();
        }
        return Optional.of(
                Plan.<ClusterStatus>withoutStatus()
                        .patch(
                                Ownership.toObject(seen.meta()),
                                BootstrapRecord.annotate(ANNOTATION, seen.meta().uid()))
                        .event(
                                "PlatformIds",
                                "a policy refuses the user " + PodOverrides.USER
                                        + ", so the IDs of new pods are left to the platform. If it assigns none, set spec.pod.ids to Fixed"));
    }

    private static boolean areDetected(Observed<ClusterSpec, ?> seen) {
        if (areNoted(seen.meta())
                || seen.spec().isPaused()
                || (seen.spec().pod() != null && seen.spec().pod().ids() != null)) {
            return false;
        }
        return seen.owned(PodView.class).stream()
                        .anyMatch(pod -> pod.annotations().containsKey(ANNOTATION))
                || ApiRefusals.isByConstraintOnId(seen.lastOutcome(), PodOverrides.USER)
                || (ApiRefusals.isByPolicyOnId(seen.lastOutcome(), PodOverrides.USER) && isNew(seen));
    }

    /** Another policy may assign no IDs. That is worth a try only for a cluster that has never run with the operator's. */
    private static boolean isNew(Observed<ClusterSpec, ?> seen) {
        return seen.owned(PodView.class).isEmpty()
                && BootstrapRecord.find(seen)
                        .map(BootstrapRecord::read)
                        .filter(BootstrapRecord::hasFormed)
                        .isEmpty();
    }

    static boolean areNoted(Meta cluster) {
        return cluster.uid().equals(cluster.annotations().get(ANNOTATION));
    }

    /** The same settings with the platform's IDs, unless the user has chosen. */
    static PodSettings addTo(PodSettings pod) {
        return new PodSettings(
                pod.labels(),
                pod.annotations(),
                pod.imagePullSecrets(),
                Objects.requireNonNullElse(pod.ids(), PodSettings.Ids.PLATFORM),
                pod.template());
    }
}
