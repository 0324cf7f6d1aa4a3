package io.operatorlib.etcd.internal.cluster.membership;

import io.operatorlib.ActionContext;
import io.operatorlib.ActionHandler;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.Observed;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdAct;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdException.Reason;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Changes the membership of a cluster in etcd. Right before the request it reads the member list again: a change that has
 * been made already succeeds, and one is refused if the list has changed since the decision, or if the quorum rules do not
 * allow it any more.
 */
public final class MembershipActionHandler implements ActionHandler<EtcdAct, ClusterSpec, ClusterStatus> {
    private final Etcd etcd;

    public MembershipActionHandler(Etcd etcd) {
        this.etcd = etcd;
    }

    @Override
    public void handle(EtcdAct act, Observed<ClusterSpec, ClusterStatus> seen, ActionContext context) {
        var inventory = MemberInventory.of(seen);
        new MembershipActionHandler(inventory.client(etcd)).handle(act, inventory.endpoints(), context);
    }

    private void handle(EtcdAct act, List<Etcd.Endpoint> ofPods, ActionContext context) {
        try {
            var fresh = etcd.observe(act.clusterId(), ofPods);
            var endpoints = ofPods.stream()
                    .filter(endpoint -> fresh.member(endpoint.peerUrl()).isPresent())
                    .toList();
            if (done(act, fresh, endpoints)) {
                return;
            }
            check(act, fresh);
            perform(act, fresh, endpoints, context);
        } catch (EtcdException e) {
            throw new ActionRejectedException(e.reason().code(), Objects.toString(e.getMessage(), ""), e);
        }
    }

    private boolean done(EtcdAct act, Membership fresh, List<Etcd.Endpoint> endpoints) {
        return switch (act) {
            case EtcdAct.AddLearner add -> fresh.member(add.peerUrl()).isPresent();
            case EtcdAct.Promote promote ->
                fresh.member(promote.id()).filter(member -> !member.learner()).isPresent();
            case EtcdAct.Remove remove -> fresh.member(remove.id()).isEmpty();
            case EtcdAct.MoveLeader move -> fresh.leader() != 0 && fresh.leader() != move.from();
            case EtcdAct.ChangePeerUrl change -> fresh.member(change.peerUrl()).isPresent();
            case EtcdAct.EnableDowngrade enable -> {
                var version = etcd.version(act.clusterId(), endpoints);
                yield version.downgrading() || enable.version().equals("3." + version.minor());
            }
            case EtcdAct.CancelDowngrade _ ->
                !etcd.version(act.clusterId(), endpoints).downgrading();
            case EtcdAct.ConfirmHealthy _, EtcdAct.PrepareUpgrade _ -> false;
        };
    }

    private static void check(EtcdAct act, Membership fresh) {
        if (!fresh.ids().equals(act.expected())) {
            throw new ActionRejectedException(
                    "MembershipChanged", "the member list has changed since " + act + " was planned");
        }
        int voters = fresh.voters().size();
        int healthy = healthy(fresh.voters());
        String health = healthy + " of " + voters + " voters are healthy";
        switch (act) {
            case EtcdAct.AddLearner _ -> {
                boolean alone = fresh.members().stream().allMatch(Membership.Member::started)
                        && fresh.members().size() == voters;
                must(alone, act, "another member has not started or has no vote yet");
                must(Quorum.mayAdd(voters, healthy), act, health);
            }
            case EtcdAct.Promote promote -> {
                var learner = member(fresh, promote.id());
                must(learner.serving(), act, "the learner does not answer, or has not caught up");
                must(Quorum.mayPromote(voters, healthy), act, health);
            }
            case EtcdAct.Remove remove -> checkRemoval(remove, fresh, voters, healthy);
            case EtcdAct.MoveLeader move -> {
                var successor = member(fresh, move.to());
                must(!successor.learner() && successor.serving(), act, "the new leader would not be healthy");
            }
            case EtcdAct.ConfirmHealthy confirm -> {
                must(healthy == voters, act, health);
                must(voters == 1 || fresh.leader() != confirm.id(), act, "it is the leader");
            }
            case EtcdAct.ChangePeerUrl _,
                    EtcdAct.EnableDowngrade _,
                    EtcdAct.CancelDowngrade _,
                    EtcdAct.PrepareUpgrade _ -> must(healthy == voters, act, health);
        }
    }

    private static void checkRemoval(EtcdAct.Remove remove, Membership fresh, int voters, int healthy) {
        var leaving = member(fresh, remove.id());
        if (leaving.learner()) {
            must(healthy >= Quorum.of(voters), remove, healthy + " of " + voters + " voters are healthy");
            return;
        }
        must(fresh.leader() != remove.id(), remove, "it is the leader");
        if (remove.lost() && !leaving.serving()) {
            must(Quorum.mayRemoveUnhealthy(voters, healthy), remove, healthy + " of the others are healthy");
        } else { // also a lost member that has recovered since the decision: the rules for healthy members apply
            must(leaving.serving(), remove, "it does not answer any more");
            must(fresh.leader() != 0, remove, "the leader is not known");
            must(Quorum.mayRemoveHealthy(voters, healthy), remove, healthy + " of " + voters + " voters are healthy");
        }
    }

    private void perform(EtcdAct act, Membership fresh, List<Etcd.Endpoint> endpoints, ActionContext context) {
        Duration atMost = context.timeout(Etcd.CHANGE_DEADLINE);
        switch (act) {
            case EtcdAct.AddLearner add -> etcd.addLearner(coordinator(fresh, endpoints, 0), add.peerUrl(), atMost);
            case EtcdAct.Promote promote -> etcd.promote(coordinator(fresh, endpoints, 0), promote.id(), atMost);
            case EtcdAct.Remove remove -> etcd.remove(coordinator(fresh, endpoints, remove.id()), remove.id(), atMost);
            case EtcdAct.MoveLeader move ->
                etcd.moveLeader(endpoint(member(fresh, move.from()), endpoints), move.to(), atMost);
            case EtcdAct.ChangePeerUrl change -> {
                long other = fresh.voters().size() == 1 ? 0 : change.id();
                etcd.updatePeerUrl(coordinator(fresh, endpoints, other), change.id(), change.peerUrl(), atMost);
            }
            case EtcdAct.EnableDowngrade enable ->
                etcd.enableDowngrade(coordinator(fresh, endpoints, 0), enable.version(), atMost);
            case EtcdAct.CancelDowngrade _ -> etcd.cancelDowngrade(coordinator(fresh, endpoints, 0), atMost);
            case EtcdAct.PrepareUpgrade prepare ->
                etcd.prepareUpgrade(
                        prepare.minor(),
                        coordinator(fresh, endpoints, 0),
                        endpoints,
                        () -> context.timeout(Etcd.CHANGE_DEADLINE));
            case EtcdAct.ConfirmHealthy _ -> {} // its check is all that it does
        }
    }

    /**
     * The member to which a change is sent: the leader if it answers, else another voting member.
     *
     * @param not the ID of the member that is to be changed: another one has to send that
     */
    private static Etcd.Endpoint coordinator(Membership fresh, List<Etcd.Endpoint> endpoints, long not) {
        var able = fresh.voters().stream()
                .filter(voter -> voter.serving() && voter.id() != not)
                .toList();
        var leader = able.stream().filter(voter -> voter.id() == fresh.leader()).findFirst();
        return endpoint(
                leader.or(() -> able.stream().findFirst())
                        .orElseThrow(() -> new ActionRejectedException(Reason.NO_QUORUM.code(), "no voter answers")),
                endpoints);
    }

    private static Etcd.Endpoint endpoint(Membership.Member member, List<Etcd.Endpoint> endpoints) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.peerUrl().equals(member.peerUrl()))
                .findFirst()
                .orElseThrow(
                        () -> new ActionRejectedException(Reason.NO_ANSWER.code(), member.name() + " has no address"));
    }

    private static Membership.Member member(Membership fresh, long id) {
        return fresh.member(id)
                .orElseThrow(() -> new ActionRejectedException(
                        Reason.NOT_FOUND.code(), Long.toHexString(id) + " is not in the member list"));
    }

    private static int healthy(List<Membership.Member> voters) {
        return (int) voters.stream().filter(Membership.Member::serving).count();
    }

    private static void must(boolean holds, EtcdAct act, String otherwise) {
        if (!holds) {
            throw new ActionRejectedException("PreconditionFailed", act + " is not allowed now: " + otherwise);
        }
    }
}
