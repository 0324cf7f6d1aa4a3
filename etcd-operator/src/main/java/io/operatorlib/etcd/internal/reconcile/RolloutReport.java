package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Optional;

/** Reports the progress of a rollout in the status. */
final class RolloutReport {
    private RolloutReport() {}

    /** The progress; empty if the members match the spec, or if the spec cannot be carried out. */
    static Optional<ClusterStatus.Rollout> of(ClusterView view, Lifecycle state, Report next) {
        boolean rollsOut = switch (state) {
            case Lifecycle.Serving _, Lifecycle.Unreachable _ -> true;
            case Lifecycle.Held _,
                    Lifecycle.Adopting _,
                    Lifecycle.Replacing _,
                    Lifecycle.Observing _,
                    Lifecycle.Bootstrapping _,
                    Lifecycle.Hibernating _ -> false;
        };
        if (!rollsOut) {
            return Optional.empty();
        }
        return Optional.of(view.target())
                .filter(target -> target.state() == RolloutTarget.State.WAITING
                        || view.rollout().isUnderWay())
                .map(target -> of(next, target, view.rollout()));
    }

    private static ClusterStatus.Rollout of(Report next, RolloutTarget target, Rollout rollout) {
        var path = target.path().stream().map(EtcdRelease::toString).toList();
        int updated = target.isActive() ? rollout.updated() : 0;
        return new ClusterStatus.Rollout(
                rollout.subject() + ": " + updated + "/" + rollout.voters(), path, updated, next.message());
    }
}
