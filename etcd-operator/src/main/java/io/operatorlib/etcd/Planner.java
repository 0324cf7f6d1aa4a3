package io.operatorlib.etcd;

import static io.operatorlib.etcd.MemberState.*;

import io.operatorlib.etcd.internal.cluster.membership.Quorum;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides on every membership change of a cluster. It is a pure function of the state of all members, with a member list from
 * a quorum read, and of the desired size.
 *
 * <p><b>Flow.</b> The first rule that applies decides:
 * <ol>
 *   <li>delete what is left of former members
 *   <li>recreate the pods of members whose data is on a volume
 *   <li>remove lost members
 *   <li>promote the learner, or remove it if the cluster is large enough
 *   <li>shrink by one voting member, unhealthy ones first and never the leader
 *   <li>grow by one learner
 *   <li>wait, or report that the cluster is in its desired state
 * </ol>
 *
 * <p><b>Guarantees.</b> It returns at most one move. No move breaks the quorum, or makes it depend on a member that has not
 * started. A lost member is replaced by a new one and never started with an empty directory. No pod or volume of a listed
 * member is deleted, except for hibernation, which keeps the volumes.
 *
 * <p><b>Limits.</b> It does not handle versions and bootstrap. It must not be called while etcd does not answer.
 */
public final class Planner {
    private static final Set<MemberState> UNHEALTHY =
            EnumSet.of(VOTER_SILENT, VOTER_UNSTARTED, VOTER_GATED, VOTER_STOPPING, VOTER_PODLESS);

    private final List<Member> members;
    private final int size;
    private final int voters;
    private final int healthy;
    private final int target;

    private Planner(List<Member> members, int size) {
        this.members = members;
        this.size = size;
        this.voters = countVoters(members);
        this.healthy = count(VOTER_SERVING);
        this.target = size == 0 ? voters : size;
    }

    /**
     * Returns the next step.
     *
     * @param members all members, in the order of their creation
     * @param size the desired number of voting members; 0 to hibernate
     */
    public static Decision plan(List<Member> members, int size) {
        return new Planner(members, size).decide();
    }

    private Decision decide() {
        if (voters == 0) {
            return waitFor(Reason.ETCD_UNREACHABLE, "the member list has no voting member: it is read again");
        }
        var unlisted = first(UNLISTED_RUNNING, CANDIDATE_STALE);
        if (unlisted != null) {
            return move(new Move.DeletePod(unlisted));
        }
        var volume = first(UNLISTED_VOLUME);
        if (volume != null) {
            return move(new Move.ReleaseVolume(volume));
        }
        var podless = first(VOTER_PODLESS, LEARNER_PODLESS);
        if (podless != null) {
            return move(new Move.RestorePod(podless));
        }
        var gated = first(VOTER_GATED);
        if (gated != null) {
            return move(new Move.OpenGate(gated));
        }
        var foreign = first(VOTER_FOREIGN, LEARNER_FOREIGN);
        if (foreign != null) {
            return blocked(
                    Reason.FOREIGN_MEMBER,
                    "member " + foreign.name()
                            + " was not created by this operator: remove it with etcdctl member remove "
                            + Long.toHexString(foreign.id()));
        }
        var lostLearner = first(LEARNER_LOST, LEARNER_STALE);
        if (lostLearner != null) {
            return agreed(new Move.Remove(lostLearner));
        }
        var lost = first(VOTER_LOST);
        if (lost != null) {
            return removeLost(lost);
        }
        var learner = first(LEARNER_GATED, LEARNER_STARTING, LEARNER_SERVING, LEARNER_LEAVING);
        if (learner != null) {
            return voters < target ? bringToVote(learner) : agreed(new Move.Remove(learner));
        }
        if (voters > target) {
            return shrink();
        }
        return voters < target ? grow() : rest();
    }

    private Decision removeLost(Member lost) {
        if (lost.leader()) {
            return waitFor(
                    Reason.LEADER_UNSETTLED,
                    lost.name() + " was the leader and is lost: another leader is being elected");
        }
        if (voters == 1) {
            return blocked(Reason.DATA_LOST, "the data of the only member, " + lost.name() + ", is lost");
        }
        if (voters == 2) {
            return blocked(Reason.QUORUM_LOST, lost.name() + ", one of two members, is lost");
        }
        return Quorum.mayRemoveUnhealthy(voters, healthy) ? move(new Move.Remove(lost)) : tooFew("remove", lost);
    }

    private Decision bringToVote(Member learner) {
        return switch (learner.state()) {
            case LEARNER_GATED -> move(new Move.OpenGate(learner));
            case LEARNER_SERVING ->
                Quorum.mayPromote(voters, healthy) ? agreed(new Move.Promote(learner)) : tooFew("promote", learner);
            case LEARNER_LEAVING -> waitFor(Reason.MEMBER_LEAVING, "the pod of " + learner.name() + " is terminating");
            default -> waitFor(Reason.LEARNER_STARTING, learner.name() + " was added and has not joined yet");
        };
    }

    private Decision shrink() {
        var surplus = first(CANDIDATE);
        if (surplus != null) {
            return move(new Move.DeletePod(surplus));
        }
        var unhealthy = last(UNHEALTHY);
        var victim = unhealthy != null ? unhealthy : last(EnumSet.of(VOTER_LEAVING));
        if (victim == null) {
            return removeHealthy();
        }
        if (!Quorum.mayRemoveUnhealthy(voters, healthy)) {
            return tooFew("remove", victim);
        }
        if (!victim.leader()) {
            return move(new Move.Remove(victim));
        }
        var successor = first(VOTER_SERVING);
        return victim.state() == VOTER_LEAVING && successor != null
                ? move(new Move.MoveLeader(victim, successor))
                : waitFor(
                        Reason.LEADER_UNSETTLED,
                        victim.name() + " is the leader and does not answer: another leader is being elected");
    }

    private Decision removeHealthy() {
        if (members.stream().noneMatch(Member::leader)) {
            return waitFor(Reason.LEADER_UNSETTLED, "the leader is not known, and must not be removed");
        }
        var victim = members.stream()
                .filter(member -> member.state() == VOTER_SERVING && !member.leader())
                .reduce((_, later) -> later)
                .orElseThrow();
        return Quorum.mayRemoveHealthy(voters, healthy) ? move(new Move.Remove(victim)) : tooFew("remove", victim);
    }

    private Decision grow() {
        var unstarted = first(VOTER_UNSTARTED);
        if (unstarted != null) {
            return waitFor(Reason.MEMBER_NOT_STARTED, unstarted.name() + " has not joined yet");
        }
        if (!Quorum.mayAdd(voters, healthy)) {
            return waitFor(
                    Reason.TOO_FEW_HEALTHY,
                    healthy + " of " + voters + " voters are healthy: too few to add a member. " + unhealthy());
        }
        var candidate = first(CANDIDATE);
        if (candidate == null) {
            return move(new Move.CreateCandidate());
        }
        return count(CANDIDATE) > 1 ? move(new Move.DeletePod(candidate)) : move(new Move.AddLearner(candidate));
    }

    private Decision rest() {
        var surplus = first(CANDIDATE);
        if (surplus != null) {
            return move(new Move.DeletePod(surplus));
        }
        if (healthy < voters) {
            return waitFor(waitingReason(), unhealthy());
        }
        var leaving = first(UNLISTED_LEAVING);
        if (leaving != null) {
            return waitFor(Reason.POD_LEAVING, "the pod of the former member " + leaving.name() + " is terminating");
        }
        return size == 0 ? move(new Move.Hibernate()) : new Decision.Settled();
    }

    private Reason waitingReason() {
        if (first(VOTER_SILENT) != null) {
            return Reason.MEMBER_SILENT;
        }
        return first(VOTER_UNSTARTED) != null ? Reason.MEMBER_NOT_STARTED : Reason.MEMBER_LEAVING;
    }

    /** A change that removes no healthy voting member, but needs a quorum to agree on it. */
    private Decision agreed(Move move) {
        return healthy >= Quorum.of(voters)
                ? move(move)
                : waitFor(
                        Reason.TOO_FEW_HEALTHY,
                        healthy + " of " + voters + " voters are healthy: too few to agree on a change. "
                                + unhealthy());
    }

    private Decision tooFew(String verb, Member member) {
        return waitFor(
                Reason.TOO_FEW_HEALTHY,
                healthy + " of " + voters + " voters are healthy: too few to " + verb + " " + member.name() + ". "
                        + unhealthy());
    }

    private String unhealthy() {
        return members.stream()
                .filter(member -> member.state().voter() && member.state() != VOTER_SERVING)
                .map(member -> member.name() + " " + word(member.state()))
                .collect(Collectors.joining(", "));
    }

    private static String word(MemberState state) {
        return switch (state) {
            case VOTER_SILENT -> "does not answer";
            case VOTER_UNSTARTED, VOTER_GATED -> "has not joined yet";
            case VOTER_LEAVING, VOTER_STOPPING -> "is terminating";
            case VOTER_PODLESS -> "has no pod";
            case VOTER_LOST -> "is lost";
            default -> "was not created by this operator";
        };
    }

    private static int countVoters(List<Member> members) {
        int number = 0;
        for (var member : members) {
            number += member.state().voter() ? 1 : 0;
        }
        return number;
    }

    private int count(MemberState state) {
        int number = 0;
        for (var member : members) {
            number += member.state() == state ? 1 : 0;
        }
        return number;
    }

    private @Nullable Member first(MemberState... wanted) {
        for (var member : members) {
            for (var state : wanted) {
                if (member.state() == state) {
                    return member;
                }
            }
        }
        return null;
    }

    private @Nullable Member last(Set<MemberState> wanted) {
        for (int i = members.size() - 1; i >= 0; i--) {
            if (wanted.contains(members.get(i).state())) {
                return members.get(i);
            }
        }
        return null;
    }

    private static Decision move(Move move) {
        return new Decision.Do(move);
    }

    private static Decision waitFor(Reason reason, String message) {
        return new Decision.Wait(reason, message.strip());
    }

    private static Decision blocked(Reason reason, String message) {
        return new Decision.Blocked(reason, message);
    }
}
