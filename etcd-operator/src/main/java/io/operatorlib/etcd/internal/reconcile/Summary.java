package io.operatorlib.etcd.internal.reconcile;

import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.ApiRefusals;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.steps.Disruption;
import io.operatorlib.etcd.internal.cluster.steps.MemberHolds;
import io.operatorlib.etcd.internal.cluster.steps.Refusals;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.cluster.view.Diagnosis;
import io.operatorlib.etcd.internal.restore.RetiredClaims;
import io.operatorlib.etcd.internal.security.UserSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses what the conditions {@code Ready} and {@code Progressing} say.
 *
 * <p><b>Flow.</b> The first of these: a granted change, a wait of a feature, a change that was not granted, what a client would miss,
 * routine work.
 *
 * <p><b>Guarantees.</b> A cluster is not ready just because no feature objects: {@link #findShortfall} compares what it offers to its
 * clients with the spec.
 */
final class Summary {
    private static final Set<Diagnosis.Cause> OF_NODES =
            Set.of(Diagnosis.Cause.NODE_UNREACHABLE, Diagnosis.Cause.NODE_DRAINED, Diagnosis.Cause.UNREACHABLE);

    private final ClusterView view;
    private final Report report;
    private final boolean ready;

    /** @param lacksOnlyReserve whether the last plan has failed at a Secret without which the cluster works */
    Summary(
            ClusterView view,
            List<Contribution> contributions,
            Arbiter arbiter,
            Disruption disruption,
            boolean lacksOnlyReserve) {
        this.view = view;
        var reports = new ArrayList<Report>();
        arbiter.granted()
                .forEach(proposal ->
                        proposal.report().ifPresent(own -> reports.add(describeStep(proposal, own, disruption))));
        contributions.forEach(one -> reports.addAll(one.waits()));
        contributions.stream()
                .flatMap(one -> one.proposals().stream())
                .forEach(proposal -> arbiter.findCause(proposal)
                        .ifPresent(cause -> proposal.report().ifPresent(own -> reports.add(describeWait(own, cause)))));
        var outstanding = reports.stream()
                .filter(any -> any.level() != Report.Level.ROUTINE)
                .findFirst();
        var problem = outstanding
                .or(this::findShortfall)
                .or(() -> findFullQuota().filter(_ -> reports.isEmpty() && !lacksOnlyReserve));
        this.ready = problem.isEmpty();
        // a pause, or the defragmentation of the only member, is the cause of what clients miss
        boolean explained = view.spec().isPaused()
                || (view.requested().stalled().isPresent() && view.endpoints().isEmpty())
                || view.findMembership().isEmpty();
        var chosen = (explained ? outstanding : problem)
                .or(() -> reports.stream().findFirst())
                .or(() -> problem)
                .orElseGet(this::describeRest);
        this.report = lacksOnlyReserve ? chosen : addRefusal(chosen);
    }

    /** The report on a lost quorum ends with a manifest, so only the EtcdRestore names the retired claims then. */
    Report report(MemberReport members) {
        var whole = addMembers(members);
        return RetiredClaims.advise(view)
                .filter(_ -> view.findMembership().isPresent() || !view.hasFormed())
                .map(advice -> whole.withMessage(whole.message() + ". " + advice))
                .orElse(whole);
    }

    /** Another cause, such as an alarm, must not hide a pod that does not run, or its node. */
    private Report addMembers(MemberReport members) {
        if (ready || view.findMembership().isEmpty()) {
            return report;
        }
        var plain = describeRestart().orElse(report);
        String trouble = view.describeTrouble();
        String nodes = members.describeAll(OF_NODES);
        boolean explained = view.members().stream()
                .filter(member -> member.state() != MemberState.VOTER_SERVING
                        || !view.inventory().isReady(member.name()))
                .allMatch(member -> Diagnosis.of(view, member.name())
                        .filter(found -> OF_NODES.contains(found.cause()))
                        .isPresent());
        if (isSilence(plain)
                && explained
                && !nodes.isEmpty()
                && !view.rollout().isUnderWay()
                && view.voters().size() == view.size()) {
            return plain.withMessage(nodes);
        }
        return plain.withMessage(plain.message()
                + (plain.message().contains(trouble) ? "" : ". Also, " + trouble)
                + (nodes.isEmpty() ? "" : ". " + nodes));
    }

    private static boolean isSilence(Report report) {
        return report.reason() == Reason.MEMBER_SILENT || report.reason() == Reason.NOT_OBSERVED;
    }

    /** A member is silent for some seconds of each planned start, and after its promotion. */
    private Optional<Report> describeRestart() {
        var down = view.voters().stream()
                .filter(voter -> voter.state() != MemberState.VOTER_SERVING)
                .toList();
        return (isSilence(report) || report.reason() == Reason.TOO_FEW_HEALTHY)
                        && !down.isEmpty()
                        && down.stream()
                                .allMatch(voter -> voter.state() == MemberState.VOTER_SILENT
                                        && Diagnosis.isRestarting(view, view.pod(voter.name())))
                ? Optional.of(Report.waiting(
                                Reason.CHANGING,
                                "waiting for the start of "
                                        + down.stream().map(Member::name).collect(Collectors.joining(", ")))
                        .withSince(report.since()))
                : Optional.empty();
    }

    boolean isReady() {
        return ready;
    }

    private static Report describeStep(Proposal proposal, Report own, Disruption disruption) {
        if (proposal.impact() == Impact.STALL) {
            return own;
        }
        if (disruption.awaitsBudget(proposal)) {
            return own.withMessage("protecting the other members from node drains before " + own.message());
        }
        return proposal.successor()
                .map(to -> own.withMessage("moving leadership to " + to.name() + " before " + own.message()))
                .orElse(own);
    }

    private static Report describeWait(Report own, Report cause) {
        String message = cause.message() + ". Next: " + own.message();
        return own.level() == Report.Level.ROUTINE
                        || cause.level() == Report.Level.ROUTINE
                        || cause.reason() == Reason.CHANGING
                ? own.withMessage(message).withSince(cause.since())
                : cause.withMessage(message);
    }

    /** What clients miss, compared with the spec; empty if nothing. */
    private Optional<Report> findShortfall() {
        if (view.voters().isEmpty()) {
            return Optional.of(Report.waiting(Reason.ETCD_UNREACHABLE, "etcd does not answer"));
        }
        if (!view.describeErrors().isEmpty()) {
            return Optional.of(Report.blocked(Reason.MEMBER_COMPLAINS, view.describeErrors()));
        }
        var insecure = UserSteps.notInForce(view);
        if (insecure.isPresent()) {
            boolean refused = UserSteps.of(view).state() == UserSteps.State.REFUSED
                    || view.target().state() == RolloutTarget.State.REFUSED;
            return insecure.map(why -> refused
                    ? Report.blocked(hasInvalidSecret() ? Reason.SECRET_INVALID : Reason.SPEC_INVALID, why)
                    : Report.waiting(Reason.CHANGING, why));
        }
        var reached = view.serving().stream().filter(view.endpoints()::contains).toList();
        var missing = view.voters().stream()
                .map(Member::name)
                .filter(name -> !reached.contains(name)
                        && (reached.isEmpty() || !view.requested().stalled().equals(Optional.of(name))))
                .toList();
        int voters = view.voters().size();
        if (!missing.isEmpty() && (voters - missing.size() < view.size() || view.size() == 0)) {
            return Optional.of(MemberHolds.describeUnready(view, missing));
        }
        return voters < view.size() || (view.spec().isPaused() && voters > view.size())
                ? Optional.of(
                        Report.waiting(
                                Reason.CHANGING,
                                voters + " of " + view.size()
                                        + " members vote, and no new one can get a certificate: see the condition SecretsValid"))
                : view.rollout().findWrongRelease().map(Rollout.Wait::report);
    }

    /** The library lets no resource be ready while one of its steps fails, and knows no remedy. */
    private Optional<Report> findFullQuota() {
        return ApiRefusals.isByQuotaOnSecrets(view.lastOutcome())
                ? Optional.of(Report.blocked(Reason.OBJECT_REFUSED, "all members serve: raise the quota on Secrets"))
                : Optional.empty();
    }

    private boolean hasInvalidSecret() {
        return !view.tls().problems().isEmpty()
                || view.namedSecrets()
                        .known()
                        .filter(named -> !named.passwords().problems().isEmpty())
                        .isPresent();
    }

    private Report describeRest() {
        String leaving = view.inventory().pods().values().stream()
                .filter(PodView::terminating)
                .map(PodView::name)
                .collect(Collectors.joining(", "));
        return leaving.isEmpty()
                ? Report.routine(Reason.ALL_SERVING, "all " + view.voters().size() + " members serve")
                : Report.routine(
                        Reason.POD_LEAVING,
                        "all members serve. The pods of former members are still terminating: " + leaving
                                + ". If their node is gone for good, delete it");
    }

    /** A write that keeps being refused is why a change does not go on. Other reports keep their reason. */
    private Report addRefusal(Report other) {
        return Refusals.describeLasting(view.seen())
                .filter(_ -> !view.spec().isPaused())
                .map(refusal -> other.level() == Report.Level.WAITING && other.reason() != Reason.HIBERNATED
                        ? Report.waiting(Reason.OBJECT_REFUSED, refusal)
                        : other.withMessage(refusal + ". Apart from that, " + other.message()))
                .orElse(other);
    }
}
