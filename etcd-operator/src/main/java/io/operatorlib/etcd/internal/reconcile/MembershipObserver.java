package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.ExternalState;
import io.operatorlib.ExternalStateSource;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.EffectiveSpec;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.steps.MemberHolds;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.maintenance.DatabaseReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Observes the membership of a cluster in etcd, more often while something is changing. */
public final class MembershipObserver implements ExternalStateSource<ClusterSpec, ClusterStatus, Membership> {
    /** While the operator changes something, the next step waits for this observation. A change that is stuck does not count. */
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
        if (ClusterTls.isPending(EffectiveSpec.apply(seen))) {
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
        var view = ClusterReconciler.view(EffectiveSpec.apply(seen), Optional.empty(), List.of());
        if (!view.hasStarted() || view.inventory().pods().isEmpty()) {
            return STEADY; // the library repeats a failed poll when a pod or the record changes
        }
        if (seen.spec().isPaused()) {
            return view.unreadySince().isPresent() ? DEGRADED : STEADY;
        }
        boolean moves = view.describeTrouble().isEmpty()
                && !(seen.lastOutcome() instanceof Outcome.Failed failed && failed.refused())
                && !view.isCorrupt()
                && view.unreadySince()
                        .map(since -> since.plus(MemberHolds.TIME_TO_JOIN).isAfter(seen.now()))
                        .orElse(true);
        var changing = moves ? CHANGING : DEGRADED;
        return switch (seen.externalState(Membership.class)) {
            case ExternalState.Known<?> _ -> whileServing(view, changing);
            case ExternalState.Unknown<?> _ when view.failedWith(EtcdException.Reason.AUTHENTICATION) -> BLOCKED;
            case ExternalState.Unknown<?> unknown ->
                unknown.pending() || !view.hasFormed() || view.record().hibernating() ? changing : DEGRADED;
        };
    }

    private static Duration whileServing(ClusterView view, Duration changing) {
        if (view.voters().stream().anyMatch(voter -> voter.state() == MemberState.VOTER_SILENT)) {
            return DEGRADED;
        }
        var wrong = view.rollout().findWrongRelease();
        if (!view.isAtRest()
                || view.target().downgrade().isPresent()
                || wrong.filter(wait -> !wait.blocked()).isPresent()) {
            return changing;
        }
        if (view.serving().size() < view.inventory().pods().size()
                || view.requested().busy()) {
            return DEGRADED;
        }
        return view.isCorrupt()
                        || wrong.isPresent()
                        || !view.describeErrors().isEmpty()
                        || view.target().state() == RolloutTarget.State.WAITING
                        || DatabaseReport.isNearlyFull(view)
                ? BLOCKED
                : STEADY;
    }
}
