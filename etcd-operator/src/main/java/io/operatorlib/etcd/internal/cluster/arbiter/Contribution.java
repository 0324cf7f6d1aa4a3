package io.operatorlib.etcd.internal.cluster.arbiter;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * All that one feature says about a cluster.
 *
 * @param prerequisite steps before those of all features. If one of these fails, nothing else is done
 * @param upkeep conditions, Events, and steps without an impact. If one of these fails, the proposals are not carried out
 * @param waits what the feature waits for. Unlike a hold, that delays no other feature
 */
public record Contribution(
        Plan<ClusterStatus> prerequisite,
        Plan<ClusterStatus> upkeep,
        List<Proposal> proposals,
        List<Hold> holds,
        List<Report> waits,
        Budget budget) {
    public static final Contribution NONE = of(Plan.withoutStatus());

    /** The disruption budget that has to be written before these steps. */
    public enum Budget {
        UNCHANGED,
        /** That of the spec, unless a member is taken down. */
        DECLARED,
        NO_EVICTIONS
    }

    public static Contribution of(Plan<ClusterStatus> upkeep) {
        return new Contribution(Plan.withoutStatus(), upkeep, List.of(), List.of(), List.of(), Budget.UNCHANGED);
    }

    public static Contribution of(Proposal proposal) {
        return NONE.with(proposal);
    }

    public static Contribution of(Report wait) {
        return NONE.with(wait);
    }

    public static Contribution requiring(Plan<ClusterStatus> prerequisite) {
        return new Contribution(prerequisite, Plan.withoutStatus(), List.of(), List.of(), List.of(), Budget.UNCHANGED);
    }

    public static Contribution waiting(Plan<ClusterStatus> upkeep, Reason reason, String message) {
        return of(upkeep).with(Report.waiting(reason, message));
    }

    public static Contribution blocked(Reason reason, String message) {
        return of(Report.blocked(reason, message));
    }

    public Contribution with(Plan<ClusterStatus> more) {
        return and(of(more));
    }

    public Contribution with(Proposal proposal) {
        return new Contribution(prerequisite, upkeep, join(proposals, List.of(proposal)), holds, waits, budget);
    }

    public Contribution with(Hold hold) {
        return new Contribution(prerequisite, upkeep, proposals, join(holds, List.of(hold)), waits, budget);
    }

    public Contribution with(Report wait) {
        return new Contribution(prerequisite, upkeep, proposals, holds, join(waits, List.of(wait)), budget);
    }

    public Contribution with(Budget other) {
        return new Contribution(prerequisite, upkeep, proposals, holds, waits, other);
    }

    public Contribution and(Contribution other) {
        return new Contribution(
                prerequisite.and(other.prerequisite),
                upkeep.and(other.upkeep),
                join(proposals, other.proposals),
                join(holds, other.holds),
                join(waits, other.waits),
                Collections.max(List.of(budget, other.budget)));
    }

    /** The same, in other words. */
    public Contribution mapReports(UnaryOperator<Report> change) {
        return new Contribution(
                prerequisite,
                upkeep,
                proposals.stream()
                        .map(one -> one.withReport(one.report().map(change)))
                        .toList(),
                holds,
                waits.stream().map(change).toList(),
                budget);
    }

    /** Its conditions and warnings, for a cluster that must not be changed. */
    public Contribution withoutSteps() {
        var reports = Plan.<ClusterStatus>withoutStatus();
        for (var condition : upkeep.conditions()) {
            reports = reports.condition(condition);
        }
        for (var event : upkeep.events()) {
            reports = event.warning() ? reports.warningEvent(event.reason(), event.message()) : reports;
        }
        return of(upkeep.requeueAfter().map(reports::requeueAfter).orElse(reports));
    }

    private static <T> List<T> join(List<T> first, List<T> second) {
        return second.isEmpty()
                ? first
                : Stream.concat(first.stream(), second.stream()).toList();
    }
}
