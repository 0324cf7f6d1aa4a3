package io.operatorlib.etcd.internal.restore;

import io.operatorlib.etcd.Scheduling;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.steps.MembershipSteps;
import java.util.Optional;

/**
 * Ends the access to the store of a restoring member that no rollout replaces. It has no volume, and its affinity may leave no node
 * for a further member. So it leaves first, and the cluster then grows to its size again.
 */
final class SeedRemoval {
    /** Two copies of the data remain meanwhile. */
    private static final int SMALLEST_CLUSTER = 3;

    private SeedRemoval() {}

    /** Empty if there is no such member, or if the cluster cannot do without it now. */
    static Optional<Proposal> propose(RestoreTarget target) {
        var view = target.view();
        return target.inventory().pods().values().stream()
                .filter(pod -> pod.annotations().containsKey(Annotations.HAS_SOURCE))
                .filter(pod ->
                        pod.template().filter(made -> !isLeftToRollout(made)).isPresent())
                .findFirst()
                .filter(_ -> canSpareMember(target))
                .flatMap(pod -> view.findMember(pod.name()))
                .map(seed -> new MembershipSteps(view, Arbiter.Priority.ROLLOUT, Optional.empty())
                        .remove(seed)
                        .withSuccessor(view.voters().stream()
                                .filter(other -> seed.leader() && !other.equals(seed))
                                .findFirst()));
    }

    static boolean isLeftToRollout(MemberTemplate made) {
        return made.persistent() != null
                || (made.schedule().affinity() == null
                        && made.schedule().antiAffinity() != Scheduling.AntiAffinity.REQUIRED);
    }

    private static boolean canSpareMember(RestoreTarget target) {
        var view = target.view();
        return target.isComplete()
                && view.size() >= SMALLEST_CLUSTER
                && view.isAtRest()
                && view.target().isActive()
                && view.target().allowsNewMembers(view.seen());
    }
}
