package io.operatorlib.etcd.internal.integrity;

import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.steps.MembershipSteps;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.Comparator;
import java.util.Optional;

/**
 * Removes members whose data differs, and holds other changes back meanwhile.
 *
 * <p><b>Flow.</b> Repairs go on → a learner is removed → a corrupt leader hands over → the corrupt member is removed → the planner
 * adds a new one as always.
 *
 * <p><b>Guarantees.</b> No member joins while a corrupt one is listed: it would copy the data of the leader, which may be the
 * corrupt one, and make the wrong data that of a majority. No healthy voting member leaves meanwhile.
 */
final class CorruptionRules {
    private CorruptionRules() {}

    static Contribution of(ClusterView view) {
        var corrupt = view.corrupt();
        var differing = view.voters().stream()
                .filter(member -> corrupt.names().contains(member.name()))
                .toList();
        if (differing.isEmpty()) {
            return Contribution.NONE;
        }
        var finding = Report.blocked(
                Reason.DATA_DIFFERS,
                corrupt.describe(
                        view.spec(), view.voters().stream().map(Member::name).toList()));
        return differing.stream()
                .filter(member -> corrupt.areReplaced(view.spec())
                        || (corrupt.majority() && view.requested().replaced().equals(Optional.of(member.name()))))
                .filter(_ -> view.members().stream()
                        .noneMatch(member -> member.state().foreign()))
                .min(Comparator.comparing(Member::leader))
                .map(leaving -> remove(view, leaving))
                .orElseGet(() -> Contribution.of(finding))
                .with(Hold.of(Hold.Kind.CORRUPTION, finding));
    }

    private static Contribution remove(ClusterView view, Member leaving) {
        var steps = new MembershipSteps(view, Priority.CORRUPTION, Optional.empty());
        var learner = view.members().stream()
                .filter(member -> member.state().learner())
                .findFirst();
        if (learner.isPresent()) {
            return Contribution.of(steps.remove(learner.get()));
        }
        int voters = view.voters().size();
        var serving = view.voters().stream()
                .filter(member -> member.state() == MemberState.VOTER_SERVING)
                .toList();
        boolean allowed = serving.contains(leaving)
                ? Quorum.mayRemoveHealthy(voters, serving.size())
                : Quorum.mayRemoveUnhealthy(voters, serving.size());
        var heir = serving.stream()
                .filter(member -> !view.corrupt().names().contains(member.name()))
                .findFirst();
        if (!allowed || heir.isEmpty()) {
            return Contribution.of(Report.waiting(
                    Reason.TOO_FEW_HEALTHY,
                    serving.size() + " of " + voters + " voters answer: too few to remove " + leaving.name()
                            + ", whose data differs"));
        }
        return Contribution.of(steps.remove(leaving).withSuccessor(heir.filter(_ -> leaving.leader())));
    }
}
