package io.operatorlib.etcd.internal.maintenance;

import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Defragments one member at a time.
 *
 * <p><b>Flow.</b> A member is due → <em>preparing</em> is stored, which makes the disruption budget refuse evictions → if it is
 * the leader, leadership moves → the <em>attempt</em> is stored, and etcd is asked → the member is silent → it answers again, and
 * its size tells whether the attempt has succeeded.
 *
 * <p><b>Guarantees.</b> An attempt begins only while all voters serve. etcd is asked once for each attempt: it goes on when
 * its client gives up. After a failure, no member is defragmented for a pause that grows.
 *
 * <p><b>Limits.</b> The leader hands over first because it renews no leases while it defragments.
 */
final class DefragmentationSteps {
    private final MaintainedCluster cluster;
    private final DefragmentationRecord record;
    private final ClusterView view;

    DefragmentationSteps(MaintainedCluster cluster, DefragmentationRecord record) {
        this.cluster = cluster;
        this.view = cluster.view();
        this.record = record;
    }

    /** Tells whether the silence of a member is explained by its defragmentation. */
    static boolean goesOn(DefragmentationRecord.Attempt attempt, MemberInventory inventory) {
        return attempt.process().equals(process(attempt.member(), inventory))
                && inventory.now().getEpochSecond() < attempt.deadline();
    }

    /** The record with the error of a request that has just failed; empty if none has. */
    static Optional<DefragmentationRecord> findError(ClusterView view) {
        if (!(view.lastOutcome() instanceof Outcome.Failed failed)) {
            return Optional.empty();
        }
        var record = DefragmentationRecord.of(view.seen());
        return Optional.ofNullable(record.attempt())
                .filter(attempt -> failed.concerns(MaintenanceAction.Defragment.naming(attempt.member())))
                .map(attempt -> record.with(attempt.withError(failed.message())));
    }

    private static String process(String member, MemberInventory inventory) {
        var pod = inventory.pods().get(member);
        return pod == null || pod.terminating() || pod.trouble().isPresent() ? "" : pod.uid() + "/" + pod.restarts();
    }

    /** Holds other changes back while a member is silent, and explains its silence. */
    static Contribution hold(DefragmentationRecord.Attempt attempt) {
        var report = Report.routine(
                Reason.DEFRAGMENTING, attempt.member() + " is being defragmented, and does not answer meanwhile");
        return Contribution.of(report)
                .with(Hold.of(Hold.Kind.DEFRAGMENTATION, report).until(Instant.ofEpochSecond(attempt.deadline())));
    }

    /** Follows an attempt to its end. */
    Contribution follow(DefragmentationRecord.Attempt attempt) {
        var after = cluster.spaces().stream()
                .filter(space -> space.name().equals(attempt.member()))
                .findFirst();
        if (after.isPresent()) {
            return finish(attempt, after.get());
        }
        boolean sameProcess = attempt.process().equals(process(attempt.member(), view.inventory()));
        if (!sameProcess || !goesOn(attempt, view.inventory())) {
            return recordFailure(
                    attempt, sameProcess ? "it has not answered within the deadline" : "it was stopped meanwhile");
        }
        return hold(attempt);
    }

    private Contribution finish(DefragmentationRecord.Attempt attempt, Space after) {
        boolean sameProcess = attempt.process().equals(process(attempt.member(), view.inventory()));
        // a busy database may have grown again, and one without free space does not shrink
        boolean packed = attempt.sent() && sameProcess && after.free() < Math.max(attempt.free() / 2, Space.MIB);
        if (after.size() >= attempt.size() && !packed) {
            if (!sameProcess) {
                return recordFailure(attempt, "it was restarted meanwhile; see whether its memory suffices");
            }
            return recordFailure(
                    attempt,
                    attempt.sent()
                            ? "its database has not shrunk; see its log, and whether its disk is full"
                            : Objects.requireNonNullElse(
                                    attempt.error(), "etcd has refused the request, or has not got it"));
        }
        String what = "defragmented " + attempt.member() + " from " + Space.text(attempt.size()) + " to "
                + Space.text(after.size());
        var plan = store(record.succeeded(attempt, view.now(), cluster.names(), cluster.hasNoSpace()))
                .event("Defragmented", what);
        return Contribution.of(plan).with(Report.routine(Reason.DEFRAGMENTING, what));
    }

    private Contribution recordFailure(DefragmentationRecord.Attempt attempt, String why) {
        String what = "the defragmentation of " + attempt.member() + " has failed: " + why;
        return Contribution.of(store(record.failed(what, view.now(), view.meta().generation()))
                .warningEvent("DefragmentationFailed", what));
    }

    /** The failure because of which nothing begins now. */
    Optional<DefragmentationRecord.Failure> pause() {
        return Optional.ofNullable(record.failure())
                .filter(failure -> failure.generation() == view.meta().generation() && failure.pausesAt(view.now()));
    }

    /** Why none of these members can be defragmented; empty if one can, as soon as the cluster is at rest. */
    Optional<String> whyNot(List<Space> due) {
        if (!due.isEmpty()
                && due.stream().allMatch(space -> cluster.obstacle(space).isPresent())) {
            return cluster.obstacle(due.get(0));
        }
        return pause().map(failure ->
                failure.message() + ". The next attempt is at " + Instant.ofEpochSecond(failure.retryAt()));
    }

    /**
     * Proposes the defragmentation of one of these members, unless that would harm it.
     *
     * @param request the value of {@code defragmentAt} that is served; empty if there is none
     * @param waits reports that it has to wait, and for what
     */
    Contribution propose(
            List<Space> due, Priority priority, String request, Function<String, Plan<ClusterStatus>> waits) {
        var chosen = due.stream()
                .filter(space -> cluster.obstacle(space).isEmpty())
                .min(Comparator.comparing(space -> space.member().leader()));
        if (chosen.isEmpty() || pause().isPresent()) {
            return Contribution.of(idle(due));
        }
        var space = chosen.get();
        String why = priority == Priority.ROUTINE ? "much of its database is free" : "the alarm NOSPACE is raised";
        String what = "defragmenting " + space.name() + ", because " + (request.isEmpty() ? why : "it is requested");
        var successor = cluster.voters().stream()
                .filter(voter -> space.member().leader() && !voter.leader())
                .max(Comparator.comparing(voter -> record.finishedAt(voter.name(), view.now())));
        var proposal = record.preparing()
                ? Proposal.of(priority, Impact.STALL, begin(space, request).event("Defragmenting", what))
                        .withMember(space.name())
                        .withSuccessor(successor)
                : Proposal.of(priority, Impact.STALL, store(record.withPreparing(true)));
        return Contribution.of(proposal.withReport(Report.routine(Reason.DEFRAGMENTING, what))
                .withFallback(cause -> idle(due).and(waits.apply(cause))));
    }

    /** The steps while nothing begins. */
    Plan<ClusterStatus> idle(List<Space> due) {
        var plan = record.preparing() ? store(record.withPreparing(false)) : Plan.<ClusterStatus>withoutStatus();
        for (Space space : due) {
            var obstacle = cluster.obstacle(space);
            plan = obstacle.isPresent() ? plan.warningEvent("DefragmentationRefused", obstacle.get()) : plan;
        }
        return plan.and(view.requeueAt(pause().map(failure -> Instant.ofEpochSecond(failure.retryAt()))));
    }

    private Plan<ClusterStatus> begin(Space space, String request) {
        var attempt = new DefragmentationRecord.Attempt(
                space.name(),
                process(space.name(), view.inventory()),
                view.now().plus(space.deadline()).getEpochSecond(),
                space.size(),
                space.free(),
                request,
                false,
                null);
        var membership = view.membership();
        return store(record.with(attempt))
                .run(new MaintenanceAction.Defragment(
                        membership.clusterId(),
                        membership.ids(),
                        space.member().id(),
                        space.name(),
                        attempt.deadline()))
                .patch(view.map(), record.with(attempt.asSent()).stored());
    }

    private Plan<ClusterStatus> store(DefragmentationRecord changed) {
        return Plan.<ClusterStatus>withoutStatus().patch(view.map(), changed.stored());
    }
}
