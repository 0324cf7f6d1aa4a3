package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.maintenance.DatabaseReport;
import io.operatorlib.etcd.internal.maintenance.MaintenanceSteps;
import io.operatorlib.etcd.internal.restore.Restoration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Observes the membership of a cluster in etcd, more often while something is changing. */
public final class MembershipObserver implements ExternalStateSource<ClusterSpec, ClusterStatus, Membership> {
    /** While the operator changes something, the next step waits for this observation. */
    private static final Duration CHANGING = Duration.ofMillis(150);

    /** While members are unavailable for a reason that may pass by itself, such as a restart. */
    private static final Duration DEGRADED = Duration.ofSeconds(1);

    /** While a user has to act: the result of the action should show soon. Also near the quota, as should an alarm. */
    private static final Duration BLOCKED = Duration.ofSeconds(3);

    /**
     * While all members serve. Readiness probes report a failure within seconds; this interval is for what no pod shows,
     * such as an alarm or a change of leader.
     */
    private static final Duration STEADY = Duration.ofSeconds(15);

    private final Etcd etcd;

    public MembershipObserver(Etcd etcd) {
        this.etcd = etcd;
    }

    @Override
    public Membership poll(Observed<ClusterSpec, ClusterStatus> seen) {
        var map = BootstrapRecord.find(seen);
        if (map.isEmpty()) {
            throw new EtcdException(EtcdException.Reason.NO_QUORUM, "the cluster has not started");
        }
        if (ClusterTls.isPending(seen)) {
            throw new EtcdException(
                    EtcdException.Reason.NO_ANSWER, ClusterTls.NOT_READ, new ClusterTls.NotReadException());
        }
        var inventory = MemberInventory.of(seen);
        var endpoints = inventory.endpoints();
        if (endpoints.isEmpty()) {
            throw new EtcdException(EtcdException.Reason.NO_QUORUM, "no member's pod has an address");
        }
        return inventory.client(etcd).observe(BootstrapRecord.read(map.get()).clusterId(), endpoints);
    }

    /** The time until the next observation. It is short while a pod is not ready. */
    public static Duration interval(Observed<ClusterSpec, ClusterStatus> seen) {
        if (seen.deleting()) {
            return STEADY;
        }
        if (BootstrapRecord.find(seen)
                .flatMap(Restoration::find)
                .filter(Restoration::isReplaced)
                .isPresent()) {
            return CHANGING;
        }
        var inventory = MemberInventory.of(seen);
        var next = ClusterReconciler.nextSteps(seen, inventory, Optional.empty(), List.of());
        return switch (next.reason()) {
            case ALL_SERVING, PAUSED -> atRest(seen, inventory);
            case HIBERNATED, SPEC_INVALID, OLD_OPERATOR, OLD_MEMBERS -> STEADY;
            case DATA_LOST,
                    QUORUM_LOST,
                    FOREIGN_MEMBER,
                    MEMBER_COMPLAINS,
                    DATA_DIFFERS,
                    AUTHENTICATION_ENABLED,
                    SNAPSHOT_PENDING,
                    EARLIER_DATA,
                    WRONG_VERSION -> BLOCKED;
            case MEMBER_SILENT,
                    NOT_OBSERVED,
                    POD_LEAVING,
                    ETCD_UNREACHABLE,
                    POD_NOT_RUNNING,
                    TOO_FEW_HEALTHY,
                    BOOTSTRAP_BROKEN -> DEGRADED;
            default -> CHANGING;
        };
    }

    private static Duration atRest(Observed<ClusterSpec, ClusterStatus> seen, MemberInventory inventory) {
        if (!inventory.pods().values().stream().allMatch(PodView::ready)
                || MaintenanceSteps.changes(seen).busy()) {
            return DEGRADED;
        }
        return DatabaseReport.isNearlyFull(seen) ? BLOCKED : STEADY;
    }
}
