package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Decision;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Move;
import io.operatorlib.etcd.Planner;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.membership.LostMembers;
import io.operatorlib.etcd.internal.cluster.placement.Placement;
import io.operatorlib.etcd.internal.cluster.pods.PodStart;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Proposes the next change of the members of a cluster whose etcd answers. The {@link Planner} decides on its membership; if that
 * has nothing to do, the {@link Rollout} changes members that do not match the spec.
 */
public final class ServingCluster {
    /** How long a new member may be silent before the copy of the data is repeated for another one. */
    private static final Duration SILENCE = Duration.ofMinutes(2);

    /** The same for one that has never been ready. It counts from the start of the pod, so it includes the copy. */
    private static final Duration FIRST_SILENCE = Duration.ofMinutes(15);

    private final ClusterView view;
    private final Spreading spreading;

    /** The rollout of the spec, or else the move of a member to another node. */
    private final Rollout rollout;

    /** The number of voting members for which the planner plans. */
    private final int size;

    private final MembershipSteps membershipSteps;
    private final RolloutSteps rolloutSteps;

    private ServingCluster(ClusterView view) {
        this.view = view;
        boolean canGrow = view.target().allowsNewMembers(view.seen());
        // a hold would only delay a move; these end it, so that its learner leaves
        boolean mayMove = view.target().isActive()
                && !view.rollout().isUnderWay()
                && !view.isCorrupt()
                && !view.terminatingClaims().exist()
                && canGrow
                && !view.requested().busy();
        this.spreading = new Spreading(view, mayMove ? view.size() : 0);
        var ofSpec = view.rolloutOf(spreading.members());
        this.rollout = spreading
                .active()
                .map(attempt -> ofSpec.moving(Objects.requireNonNull(attempt.leaving())))
                .orElse(ofSpec);
        // members restart to trust another CA first: one that waits for its certificate would prevent that
        this.size = canGrow
                ? Math.max(rollout.size(view.size()), sizeForNewClaims(view))
                : Math.min(view.size(), view.voters().size());
        var priority = spreading.active().isPresent() ? Priority.SPREADING : findPriority(view);
        this.membershipSteps = new MembershipSteps(view, priority, spreading.active());
        this.rolloutSteps = new RolloutSteps(view, priority);
    }

    /** One member more while one has to leave a terminating claim, also if the spec cannot be carried out. */
    private static int sizeForNewClaims(ClusterView view) {
        boolean due = view.terminatingClaims()
                .moveAt()
                .filter(time -> !view.now().isBefore(time))
                .isPresent();
        return due && view.voters().size() <= view.size() ? view.size() + 1 : view.size();
    }

    private static Priority findPriority(ClusterView view) {
        if (view.voters().size() != view.size() && view.rollout().leaving().isEmpty()) {
            return Priority.RESIZE;
        }
        return view.requested().replaced().isPresent()
                        || !view.requested().restarted().isEmpty()
                ? Priority.REQUEST
                : Priority.ROLLOUT;
    }

    public static Contribution of(ClusterView view) {
        var cluster = new ServingCluster(view);
        var steps = cluster.decide().and(cluster.correctDuringResize()).mapReports(cluster.spreading::describe);
        return cluster.upkeep().and(ClaimProtection.describeMove(view, steps));
    }

    /** The rollout waits for the planner, whose next move may wait for a pod that only the rollout can repair. */
    private Contribution correctDuringResize() {
        return size == 0 || view.voters().size() == size
                ? Contribution.NONE
                : rollout.findOverdueRestart(name -> view.pod(name).isUnreadyFor(PodStart.PATIENCE, view.now()))
                        .map(rolloutSteps::propose)
                        .orElse(Contribution.NONE);
    }

    /** What is done in any case: the disruption budget, the headless Service, the bootstrap record, and labels. */
    private Contribution upkeep() {
        var plan = spreading
                .recordEnd(Plan.<ClusterStatus>withoutStatus()
                        .apply(ClusterResources.peers(view.seen()))
                        .and(new FormedRecord(view).plan()))
                // no event tells that a pod has waited too long for a node, or for its end
                .and(view.requeueAt(new LostMembers(view.inventory(), view.record(), view.membership()).nextDeadline()))
                .and(view.requeueAt(view.inventory()
                        .nextOverdue(Duration.ofSeconds(
                                view.target().template().schedule().nodeGoneAfter()))));
        for (var pod : view.inventory().pods().values()) {
            plan = plan.and(view.requeueAt(Optional.ofNullable(pod.endsAt())));
        }
        return protect(
                Contribution.of(plan),
                view.requested().busy()
                        || view.terminatingClaims().areIndispensable()
                        || (size > 0 && size < view.voters().size()));
    }

    /** Between the steps of a change, the budget would allow an eviction beside the member that is taken down next. */
    private static Contribution protect(Contribution steps, boolean changes) {
        return steps.with(changes ? Contribution.Budget.NO_EVICTIONS : Contribution.Budget.DECLARED);
    }

    private Contribution decide() {
        var handOver = rollout.beforeRemoval(size);
        if (handOver.isPresent()) {
            return Contribution.of(membershipSteps
                    .remove(handOver.get().from())
                    .withSuccessor(handOver.get().to()));
        }
        var decision = Planner.plan(rollout.members(), size);
        boolean tidies = decision instanceof Decision.Do(var next) && !(next instanceof Move.RestorePod);
        if (view.shouldHibernate() && !tidies) {
            return Contribution.of(Hibernation.begin(view));
        }
        return switch (decision) {
            case Decision.Do(var move) -> move(move);
            case Decision.Wait wait ->
                protect(
                        rollout.findReplacement(new Corrections(view)::needsSpec)
                                .map(rolloutSteps::propose)
                                .orElseGet(() -> await(wait)),
                        rollout.isUnderWay());
            case Decision.Blocked blocked -> Contribution.of(Report.of(blocked));
            case Decision.Settled _ -> rollOut();
        };
    }

    private Contribution move(Move move) {
        return switch (move) {
            // unless the cluster should hibernate, the target is refused, and says why
            case Move.Hibernate _ -> view.shouldHibernate() ? propose(move) : Contribution.NONE;
            case Move.Promote(var learner) ->
                rollout.unfit(learner)
                        .or(() -> findBrokenSuccessor(learner))
                        .map(rolloutSteps::propose)
                        .orElseGet(() -> propose(move));
            case Move.Remove(var member) -> {
                var proposed = propose(move);
                yield holdForSuccessor(member).map(proposed::with).orElse(proposed);
            }
            case Move.CreateCandidate _,
                    Move.AddLearner _,
                    Move.OpenGate _,
                    Move.MoveLeader _,
                    Move.DeletePod _,
                    Move.RestorePod _,
                    Move.ReleaseVolume _ -> propose(move);
        };
    }

    private Contribution propose(Move move) {
        return Contribution.of(membershipSteps.propose(move));
    }

    /** The quorum should not depend on a further member that cannot take the clients of its predecessor. */
    private Optional<Rollout.Wait> findBrokenSuccessor(Member learner) {
        return view.pod(learner.name())
                .trouble()
                .filter(_ -> view.voters().size() >= view.size())
                .map(_ -> new Rollout.Wait(
                        Reason.POD_NOT_RUNNING, learner.name() + " gets no vote before its pod runs", false));
    }

    /** The planner removes a silent member first. In a replacement, that may be the one which was to stay. */
    private Optional<Hold> holdForSuccessor(Member member) {
        var leaving = rollout.leaving();
        if (member.state() != MemberState.VOTER_SILENT || leaving.isEmpty() || leaving.contains(member)) {
            return Optional.empty();
        }
        var pod = view.pod(member.name());
        var hold = Hold.of(
                Hold.Kind.SUCCESSOR,
                RolloutSteps.describeWait(
                        view,
                        Report.waiting(
                                Reason.MEMBER_SILENT, member.name() + " does not answer, and gets time for it")));
        return Optional.of(
                pod.ready()
                        ? hold
                        : hold.until(pod.changedAt()
                                .plus(pod.start().neverReady() && pod.trouble().isEmpty() ? FIRST_SILENCE : SILENCE)));
    }

    private Contribution await(Decision.Wait wait) {
        var down = view.voters().stream()
                .filter(voter -> voter.state() != MemberState.VOTER_SERVING)
                .toList();
        boolean resizes = view.voters().size() != size
                || view.members().stream().anyMatch(member -> member.state().learner());
        if (!resizes
                && !rollout.isUnderWay()
                && down.stream().allMatch(voter -> view.requested().stalled().equals(Optional.of(voter.name())))) {
            return Contribution.NONE; // a former member's pod is terminating, or a member is being defragmented
        }
        if (!resizes
                && !down.isEmpty()
                && down.stream()
                        .allMatch(voter -> voter.state() == MemberState.VOTER_SILENT
                                && view.inventory().isReady(voter.name()))) {
            return Contribution.of(Report.waiting(
                    Reason.NOT_OBSERVED,
                    "the operator gets no answer from "
                            + down.stream().map(Member::name).collect(Collectors.joining(", "))));
        }
        return Contribution.of(RolloutSteps.describeWait(
                view,
                !resizes && down.isEmpty() ? Report.waiting(Reason.ROLLING_OUT, wait.message()) : Report.of(wait)));
    }

    /** The membership is as it should be. */
    private Contribution rollOut() {
        var gate = view.gate();
        if (view.isCorrupt()) {
            // holds stop only proposals, not the snapshot before an upgrade or the budget that refuses drains
            return Contribution.NONE;
        }
        if (gate.holds(view.target())) {
            return Contribution.of(gate.requested(Plan.<ClusterStatus>withoutStatus()))
                    .with(gate.waiting());
        }
        var step = rolloutSteps.next(rollout);
        if (!(step instanceof Rollout.Done)) {
            return protect(
                    rolloutSteps.propose(step),
                    !(step instanceof Rollout.Wait wait && wait.blocked()) && !Refusals.isOfDryRun(view.seen()));
        }
        var ended = gate.ended(Plan.<ClusterStatus>withoutStatus());
        var voters = view.voters().stream().map(Member::name).toList();
        return Contribution.of(
                view.describeErrors().isEmpty()
                        ? spreading.beginIfDue(
                                ended,
                                new Placement(
                                        view.inventory(),
                                        voters,
                                        view.target().template().schedule(),
                                        view.nodes()))
                        : ended);
    }
}
