package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.etcd.Decision;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Move;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/**
 * Overrules the planner while the data of members differs.
 *
 * <p><b>Flow.</b> Repairs go on → a learner is removed → a corrupt leader hands over → the corrupt member is removed → the planner
 * adds a new one as always.
 *
 * <p><b>Guarantees.</b> No member joins while a corrupt one is listed: it would copy the data of the leader, which may be the
 * corrupt one, and make the wrong data that of a majority. No healthy voting member leaves meanwhile.
 *
 * @param requested the member whose replacement a user has requested
 */
record CorruptionRules(CorruptMembers corrupt, ClusterSpec spec, List<Member> members, Optional<String> requested) {
    private List<Member> voters() {
        return members.stream().filter(member -> member.state().voter()).toList();
    }

    private List<Member> differing() {
        return voters().stream()
                .filter(member -> corrupt.names().contains(member.name()))
                .toList();
    }

    /** Tells whether the data of any voting member is known to differ. */
    boolean applies() {
        return !differing().isEmpty();
    }

    /** Tells whether a voting member is about to be removed for that. */
    boolean removes() {
        return !leaving().isEmpty();
    }

    /** The corrupt members that the operator replaces by itself, or on request. */
    private List<Member> leaving() {
        return differing().stream()
                .filter(member -> corrupt.areReplaced(spec)
                        || (corrupt.majority() && requested.equals(Optional.of(member.name()))))
                .toList();
    }

    Decision instead(Decision planned) {
        if (!applies()
                || planned instanceof Decision.Blocked
                || (planned instanceof Decision.Do any && repairs(any.move()))) {
            return planned;
        }
        if (removes()) {
            return removal();
        }
        boolean harmless = planned instanceof Decision.Wait || planned.equals(new Decision.Do(new Move.Hibernate()));
        var names = voters().stream().map(Member::name).toList();
        return harmless ? planned : new Decision.Blocked(Reason.DATA_DIFFERS, corrupt.describe(spec, names));
    }

    private static boolean repairs(Move move) {
        return move instanceof Move.DeletePod
                || move instanceof Move.ReleaseVolume
                || move instanceof Move.RestorePod
                || (move instanceof Move.OpenGate open && open.member().state().voter())
                || (move instanceof Move.Remove remove
                        && (remove.member().state() == MemberState.VOTER_LOST
                                || remove.member().state().learner()));
    }

    private Decision removal() {
        var learner =
                members.stream().filter(member -> member.state().learner()).findFirst();
        if (learner.isPresent()) {
            return new Decision.Do(new Move.Remove(learner.get()));
        }
        var serving = voters().stream()
                .filter(member -> member.state() == MemberState.VOTER_SERVING)
                .toList();
        var leaving = leaving().stream()
                .filter(member -> !member.leader())
                .findFirst()
                .orElse(leaving().get(0));
        boolean allowed = serving.contains(leaving)
                ? Quorum.mayRemoveHealthy(voters().size(), serving.size())
                : Quorum.mayRemoveUnhealthy(voters().size(), serving.size());
        var heir = serving.stream()
                .filter(member -> !corrupt.names().contains(member.name()))
                .findFirst();
        if (!allowed || heir.isEmpty()) {
            return new Decision.Wait(
                    Reason.TOO_FEW_HEALTHY,
                    serving.size() + " of " + voters().size() + " voters answer: too few to remove " + leaving.name()
                            + ", whose data differs");
        }
        return new Decision.Do(leaving.leader() ? new Move.MoveLeader(leaving, heir.get()) : new Move.Remove(leaving));
    }
}
