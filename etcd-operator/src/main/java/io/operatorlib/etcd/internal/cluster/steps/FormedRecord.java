package io.operatorlib.etcd.internal.cluster.steps;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.Optional;

/** Keeps what etcd tells about the cluster in the bootstrap record, for the time when etcd does not answer. */
final class FormedRecord {
    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final V1ConfigMap map;
    private final BootstrapRecord record;
    private final Membership membership;

    FormedRecord(
            Observed<ClusterSpec, ClusterStatus> seen, V1ConfigMap map, BootstrapRecord record, Membership membership) {
        this.seen = seen;
        this.map = map;
        this.record = record;
        this.membership = membership;
    }

    Plan<ClusterStatus> recorded(Plan<ClusterStatus> before, RolloutTarget target) {
        var plan = version(voters(before), target);
        return record.hibernating()
                ? plan.patch(map, BootstrapRecord.removeAnnotation(BootstrapRecord.HIBERNATING))
                : plan;
    }

    /**
     * Records the names of the voting members. They prove that the cluster has formed, and tell how many members a quorum
     * needs.
     */
    private Plan<ClusterStatus> voters(Plan<ClusterStatus> before) {
        var plan = before;
        var voters = membership.voters().stream()
                .map(voter -> Addresses.memberName(seen.meta(), voter.peerUrl()))
                .sorted()
                .toList();
        if (!record.hasFormed() && !voters.isEmpty()) {
            plan = plan.event("Formed", "the cluster has formed: " + String.join(", ", voters));
            if (record.restore().isPresent()) {
                plan = plan.event("Restored", "the cluster has the data of " + snapshot());
            }
        }
        return voters.equals(record.formed())
                ? plan
                : plan.patch(map, BootstrapRecord.annotate(BootstrapRecord.FORMED, String.join(" ", voters)));
    }

    private String snapshot() {
        return seen.owned(PodView.class).stream()
                .flatMap(pod -> pod.restored().stream())
                .findFirst()
                .orElse("a snapshot");
    }

    /** Records the cluster version. It decides which releases can join, also while etcd does not answer. */
    private Plan<ClusterStatus> version(Plan<ClusterStatus> plan, RolloutTarget target) {
        var minor = seen.externalState(ClusterVersion.class).known().map(ClusterVersion::minor);
        if (minor.isEmpty() || minor.equals(record.rollouts().minor())) {
            return plan;
        }
        boolean refusedBefore = !record.rollouts().known() && !target.isActive();
        return plan.patch(
                map,
                BootstrapRecord.clusterVersion(
                        minor.get(), refusedBefore ? Optional.of(seen.meta().generation()) : Optional.empty()));
    }
}
