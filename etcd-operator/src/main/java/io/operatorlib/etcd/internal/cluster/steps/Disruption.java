package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdAct;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.DisruptionBudget;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.List;

/**
 * Carries out what the {@link Arbiter} has granted. It is the only class that deletes the pod of a member, or moves the leadership.
 *
 * <p><b>Flow.</b> The next pod is tried by a dry run → the disruption budget refuses evictions → leadership moves away → etcd
 * confirms that all members serve → the proposal's own steps → the pods that it names are deleted. Each of these can be observed, so
 * nothing is stored.
 *
 * <p><b>Guarantees.</b> The failure of one feature or proposal does not stop another. The pod of a serving member is deleted only for a
 * granted proposal that names the pod, and whose impact says so.
 */
public final class Disruption {
    private final ClusterView view;
    private final List<Contribution> contributions;
    private final Arbiter arbiter;

    public Disruption(ClusterView view, List<Contribution> contributions, Arbiter arbiter) {
        this.view = view;
        this.contributions = contributions;
        this.arbiter = arbiter;
    }

    /** The steps of all features, in their order. */
    public Plan<ClusterStatus> plan() {
        var plan = view.requeueAt(arbiter.nextDeadline());
        for (var contribution : contributions) {
            plan = plan.and(contribution.prerequisite());
        }
        for (var contribution : contributions) {
            var part = writeBudget(contribution.budget()).and(contribution.upkeep());
            for (var proposal : contribution.proposals()) {
                var cause = arbiter.findCause(proposal);
                part = part.independently(
                        cause.isEmpty()
                                ? carryOut(proposal)
                                : proposal.fallback()
                                        .map(instead ->
                                                instead.apply(cause.get().message()))
                                        .orElseGet(Plan::withoutStatus));
            }
            plan = plan.independently(part);
        }
        return plan;
    }

    private Plan<ClusterStatus> carryOut(Proposal proposal) {
        var empty = Plan.<ClusterStatus>withoutStatus();
        var plan = proposal.nextPod().map(empty::dryRun).orElse(empty);
        if (awaitsBudget(proposal)) {
            return plan;
        }
        if (proposal.successor().isPresent()) {
            var membership = view.membership();
            var to = proposal.successor().get();
            return plan.run(new EtcdAct.MoveLeader(
                    membership.clusterId(), membership.ids(), membership.leader(), to.id(), to.name()));
        }
        if (proposal.impact() == Impact.RESTART) {
            plan = confirmHealthy(
                    plan.and(proposal.preparation().orElse(empty)),
                    proposal.member().orElseThrow());
        }
        plan = plan.and(proposal.steps());
        for (var pod : proposal.deletedPods()) {
            plan = mayStop(proposal.impact(), pod) ? delete(plan, pod) : deleteIdlePod(plan, view, pod);
        }
        return plan;
    }

    private boolean mayStop(Impact impact, PodView pod) {
        return impact == Impact.RESTART
                || impact == Impact.SHUTDOWN
                || (impact == Impact.SILENT_RESTART && !view.serving().contains(pod.name()));
    }

    private Plan<ClusterStatus> confirmHealthy(Plan<ClusterStatus> plan, String member) {
        var membership = view.membership();
        return plan.run(new EtcdAct.ConfirmHealthy(
                membership.clusterId(),
                membership.ids(),
                view.findMember(member).orElseThrow().id(),
                member,
                view.pod(member).resourceVersion()));
    }

    /** Tells whether a granted proposal waits until node drains cannot take a second member down. */
    public boolean awaitsBudget(Proposal proposal) {
        return proposal.impact().takesMemberDown()
                && proposal.member().isPresent()
                && !ClusterResources.isEnforced(view.seen(), view.inventory(), countPods());
    }

    private Plan<ClusterStatus> writeBudget(Contribution.Budget wanted) {
        if (wanted == Contribution.Budget.UNCHANGED) {
            return Plan.withoutStatus();
        }
        int voters = view.voters().size();
        boolean all = wanted == Contribution.Budget.NO_EVICTIONS
                || countPods() > voters
                || arbiter.granted().stream()
                        .anyMatch(proposal -> proposal.impact().takesMemberDown());
        return ClusterResources.budgetKeeping(
                view.seen(), all ? countPods() : DisruptionBudget.minAvailable(view.spec(), voters));
    }

    /** The pod of a removed member counts as healthy for the budget until it is deleted. */
    private int countPods() {
        return (int) view.members().stream()
                .filter(member -> member.state().voter() || member.state() == MemberState.UNLISTED_RUNNING)
                .count();
    }

    /**
     * Deletes a pod in which no member of this cluster serves, so that the arbiter need not be asked.
     *
     * @throws IllegalStateException if one may serve. That is a bug of the caller, whose other steps must not run either
     */
    public static <S> Plan<S> deleteIdlePod(Plan<S> plan, ClusterView view, PodView pod) {
        if (mayServe(view, pod)) {
            throw new IllegalStateException(
                    "the member " + pod.name() + " may be serving: name its pod in a proposal with the impact RESTART");
        }
        return delete(plan, pod);
    }

    /** While the operator gets no answer from a member, its probes tell whether clients do. */
    private static boolean mayServe(ClusterView view, PodView pod) {
        if (!view.inventory().stays(pod.name()) || !view.pod(pod.name()).uid().equals(pod.uid()) || pod.ended()) {
            return false;
        }
        boolean ready = pod.ready() || pod.start().etcdReady();
        return view.findMember(pod.name())
                .map(Member::state)
                .map(state -> state == MemberState.VOTER_SERVING || (state.voter() && ready))
                .orElse(ready);
    }

    private static <S> Plan<S> delete(Plan<S> plan, PodView pod) {
        return pod.terminating() ? plan : plan.delete(pod.named());
    }

    /** Deletes a pod in which etcd has not served, unless its status has changed since. */
    static <S> Plan<S> deleteUnstartedPod(Plan<S> plan, PodView pod) {
        return pod.terminating() ? plan : plan.deleteUnchanged(pod.named());
    }
}
