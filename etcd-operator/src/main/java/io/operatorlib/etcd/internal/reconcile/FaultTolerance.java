package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.Condition;
import io.operatorlib.etcd.Member;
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
        var claims = view.terminatingClaims();
        if (claims.exist() && countHealthy(view) <= Quorum.of(claims.voters().size())) {
            return Condition.of(
                    TYPE,
                    false,
                    Reason.CLAIM_TERMINATING.code(),
                    "these members lose their data with their pods, because their volume claims were deleted: "
                            + String.join(", ", claims.members()));
        }
        return placement
                .flatMap(known -> known.crowd()
                        .map(crowd -> Condition.of(
                                TYPE,
                                false,
                                crowd.zone() ? "SharedZone" : "SharedNode",
                                (even ? bySize + ". " : "") + describeCrowd(known, crowd))))
                .or(() -> describeHealth(view, size))
                .orElseGet(() -> Condition.of(TYPE, true, even ? "EvenSize" : "OddSize", bySize));
    }

    private static List<String> findRecorded(ClusterView view) {
        return view.findRecord().map(BootstrapRecord::formed).orElse(List.of());
    }

    /** The voting members that serve, unless their claims are terminating. Without an answer from etcd, the pods tell that. */
    private static long countHealthy(ClusterView view) {
        var serving = view.voters().isEmpty()
                ? findRecorded(view).stream().filter(view.inventory()::isReady)
                : view.voters().stream()
                        .filter(voter -> voter.state() == MemberState.VOTER_SERVING)
                        .map(Member::name);
        return serving.filter(name -> !view.inventory().runsOnTerminatingClaim(name))
                .count();
    }

    /** Empty if the cluster has all its members, and they are healthy. */
    private static Optional<Condition> describeHealth(ClusterView view, int size) {
        int voters = view.voters().isEmpty()
                ? findRecorded(view).size()
                : view.voters().size();
        long healthy = countHealthy(view);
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
