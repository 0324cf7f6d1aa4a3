package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdAct;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Move;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.placement.Relocation;
import io.operatorlib.etcd.internal.cluster.pods.MemberPod;
import io.operatorlib.etcd.internal.cluster.pods.MemberVolume;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.HashSet;
import java.util.Optional;

/** Turns a move of the {@link io.operatorlib.etcd.Planner} into a proposal. */
public final class MembershipSteps {
    private static final Plan<ClusterStatus> EMPTY = Plan.withoutStatus();

    private final ClusterView view;
    private final Membership membership;
    private final Priority priority;
    private final Optional<Relocation> relocation;

    /**
     * @param priority of moves that are no repairs
     * @param relocation for which a new member is added
     */
    public MembershipSteps(ClusterView view, Priority priority, Optional<Relocation> relocation) {
        this.view = view;
        this.membership = view.membership();
        this.priority = priority;
        this.relocation = relocation;
    }

    Proposal propose(Move move) {
        return switch (move) {
            case Move.CreateCandidate _ -> createCandidate();
            case Move.AddLearner(var member) -> addLearner(member.name());
            case Move.OpenGate(var member) ->
                change(
                        member.state().voter() ? Impact.NONE : Impact.JOIN,
                        Bootstrap.openGate(EMPTY, view.pod(member.name())),
                        "starting " + member.name());
            case Move.Promote(var member) -> promote(member);
            case Move.MoveLeader(var from, var to) -> remove(from).withSuccessor(to);
            case Move.Remove(var member) -> remove(member);
            case Move.DeletePod(var member) -> deletePod(member);
            // Corrections does that, for all members at once
            case Move.RestorePod(var member) ->
                change(Impact.NONE, EMPTY, "recreating the pod of " + member.name() + " on its volume");
            case Move.ReleaseVolume(var member) ->
                change(
                        Impact.NONE,
                        releaseVolume(member.name()),
                        "releasing the volume of the former member " + member.name());
            case Move.Hibernate _ -> Hibernation.begin(view);
        };
    }

    private Proposal addLearner(String name) {
        var act = new EtcdAct.AddLearner(
                membership.clusterId(),
                membership.ids(),
                name,
                view.template(name).peerUrl(view.meta(), name));
        return change(
                Impact.JOIN,
                Bootstrap.openGate(withVolume(EMPTY, name).run(act), view.pod(name))
                        .event("MemberAdded", "added the learner " + name),
                "adding the learner " + name);
    }

    private Proposal promote(Member learner) {
        String name = learner.name();
        var act = new EtcdAct.Promote(membership.clusterId(), membership.ids(), learner.id(), name);
        return change(
                Impact.JOIN,
                EMPTY.run(act).event("MemberPromoted", name + " is a voting member now"),
                "promoting " + name + " to a voting member");
    }

    private Proposal deletePod(Member unlisted) {
        String name = unlisted.name();
        boolean former = unlisted.state() == MemberState.UNLISTED_RUNNING;
        return change(
                        Impact.NONE,
                        former ? releaseVolume(name) : EMPTY,
                        "deleting the pod " + name + ", which is not a member")
                .withDeletedPods(view.pod(name));
    }

    // the pod is created before the claim: a claim without a pod looks like that of a former member
    private Proposal createCandidate() {
        var seen = view.seen();
        var taken = new HashSet<>(view.inventory().names());
        view.members().forEach(member -> taken.add(member.name()));
        String name =
                MemberNames.draw(seen.meta().name(), seen.nonce(), 1, taken).get(0);
        var listed =
                membership.members().stream().map(Membership.Member::peerUrl).toList();
        var pod = new MemberPod(seen, view.record(), view.target().template(), view.initialData())
                .candidate(name, listed);
        // each reconcile draws another name, which must not change the status of a cluster that waits
        return change(
                Impact.JOIN,
                withVolume(EMPTY.create(relocation.map(move -> move.placed(pod)).orElse(pod)), name),
                "creating a pod for a new member");
    }

    /** Creates the volume claim of a new member, if members have volumes and it has none yet. */
    private Plan<ClusterStatus> withVolume(Plan<ClusterStatus> plan, String name) {
        var template = view.target().template();
        boolean lacks =
                template.persistent() != null && !view.inventory().claims().containsKey(name);
        return lacks ? plan.create(MemberVolume.claim(view.seen(), view.record(), template, name)) : plan;
    }

    /** Removes a member from the member list. */
    public Proposal remove(Member member) {
        boolean lost = member.state() == MemberState.VOTER_LOST || member.state() == MemberState.LEARNER_LOST;
        if (!lost && view.corrupt().isOutvoted(member.name())) {
            return remove(member, "its data is corrupt");
        }
        if (view.requested().replaced().equals(Optional.of(member.name()))) {
            return remove(member, "its replacement was requested");
        }
        if (!lost && view.inventory().runsOnTerminatingClaim(member.name())) {
            return remove(member, "its volume claim was deleted");
        }
        return remove(member, lost ? "its data is lost" : "it is not needed");
    }

    Proposal remove(Member member, String why) {
        boolean serves = member.state() == MemberState.VOTER_SERVING;
        boolean repair =
                member.state() == MemberState.VOTER_LOST || member.state().learner();
        var act = new EtcdAct.Remove(membership.clusterId(), membership.ids(), member.id(), member.name(), !serves);
        return change(
                        repair ? Impact.CLEANUP : serves ? Impact.REMOVAL : Impact.SILENT_REMOVAL,
                        EMPTY.run(act).event("MemberRemoved", "removed " + member.name() + ": " + why),
                        "removing " + member.name() + ": " + why)
                .withMember(member.name())
                .withPriority(repair ? Priority.REPAIR : priority);
    }

    // before the pod is deleted: while etcd does not answer, a volume without a pod gets one again
    private Plan<ClusterStatus> releaseVolume(String former) {
        var claim = view.inventory().claims().get(former);
        if (claim == null) {
            return EMPTY;
        }
        var pod = view.inventory().pods().get(former);
        boolean neverUsed = pod != null && !pod.bound() && pod.annotations().containsKey(Annotations.SPREADS);
        return MemberVolume.isRetained(view.spec()) && !neverUsed
                ? EMPTY.label(claim, Labels.RETIRED, "true")
                : EMPTY.delete(claim);
    }

    private Proposal change(Impact impact, Plan<ClusterStatus> plan, String message) {
        return Proposal.of(priority, impact, plan).withReport(Report.waiting(Reason.CHANGING, message));
    }
}
