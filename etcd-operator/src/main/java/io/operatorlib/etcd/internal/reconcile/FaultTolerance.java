package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.Condition;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.placement.Placement;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.DisruptionBudget;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The condition {@code FaultTolerant}: whether a cluster survives the failure of any one member, node or zone. */
final class FaultTolerance {
    private static final String TYPE = "FaultTolerant";

    private FaultTolerance() {}

    /** @param placement empty before there are members */
    static Condition of(ClusterView view, Optional<Placement> placement) {
        var spec = view.spec();
        Integer size = spec.size();
        if (size == null) {
            return Condition.unknown(TYPE, Reason.SPEC_INVALID.code(), "spec.size is missing");
        }
        boolean even = size > 0 && size % 2 == 0;
        String bySize = even
                ? size + " members tolerate no more failures than " + (size - 1) + ": choose an odd size"
                : size < 3
                        ? "fewer than 3 members tolerate no failure"
                        : size + " members tolerate the failure of " + (size / 2);
        if (size < 3) {
            return Condition.of(TYPE, false, even ? "EvenSize" : "TooSmall", bySize + drains(spec, size));
        }
        return placement
                .flatMap(known -> known.crowd()
                        .map(crowd -> Condition.of(
                                TYPE,
                                false,
                                crowd.zone() ? "SharedZone" : "SharedNode",
                                (even ? bySize + ". " : "") + describeCrowd(known, crowd))))
                .or(() -> countHealthy(view, size))
                .orElseGet(() -> Condition.of(TYPE, true, even ? "EvenSize" : "OddSize", bySize));
    }

    /** Empty if the cluster has all its members, and they are healthy. Without an answer from etcd, the pods tell that. */
    private static Optional<Condition> countHealthy(ClusterView view, int size) {
        var recorded = view.findRecord().map(BootstrapRecord::formed).orElse(List.of());
        int voters = view.voters().isEmpty() ? recorded.size() : view.voters().size();
        long healthy = view.voters().isEmpty()
                ? recorded.stream().filter(view.inventory()::isReady).count()
                : view.voters().stream()
                        .filter(voter -> voter.state() == MemberState.VOTER_SERVING)
                        .count();
        if (healthy == voters && voters >= size) {
            return Optional.empty();
        }
        long spare = healthy - Quorum.of(voters);
        String counted = healthy + " of " + voters + " voting members are healthy, which ";
        return Optional.of(
                spare > 0
                        ? Condition.of(
                                TYPE,
                                true,
                                size % 2 == 0 ? "EvenSize" : "OddSize",
                                counted + "tolerates the failure of " + spare)
                        : Condition.of(
                                TYPE,
                                false,
                                Reason.TOO_FEW_HEALTHY.code(),
                                counted + (spare == 0 ? "tolerates no failure" : "is no quorum")));
    }

    private static String drains(ClusterSpec spec, int size) {
        if (size <= 0 || !DisruptionBudget.isEnabled(spec) || DisruptionBudget.minAvailable(spec, size) < size) {
            return "";
        }
        return ". The disruption budget blocks the drain of a member's node: set spec.disruptionBudget."
                + (spec.persistent()
                        ? "maxUnavailable to 1 to accept the downtime"
                        : "enabled to false to accept the loss of the data");
    }

    private static String describeCrowd(Placement placement, Placement.Crowd crowd) {
        String kind = crowd.zone() ? "zone" : "node";
        String where = crowd.members().stream().map(PodView::name).collect(Collectors.joining(", "))
                + (crowd.zone() ? " run in the zone " : " run on the node ") + crowd.name()
                + ", whose failure would cost the quorum. ";
        if (!placement.isSpreadByOperator()) {
            return where + "spec.scheduling allows that, so no member is moved";
        }
        return crowd.movable().isEmpty()
                ? where
                        + "An earlier release of the operator has placed them: delete one of these pods to have it moved"
                : where + "A member is moved when another " + kind + " can take it";
    }
}
