package io.operatorlib.etcd.internal.integrity;

import io.operatorlib.Condition;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.CorruptMembers;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.CorruptionCheck;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.integrity.Comparison.Verdict;
import java.util.List;
import java.util.Optional;

/**
 * Turns a {@link Comparison} into the record of {@link CorruptMembers},  and reports it.
 *
 * <p><b>Flow.</b> A finding is recorded → {@link CorruptionRules} removes the corrupt members → the others are compared again, and the alarm is
 * cleared → new members join, and are compared → the record is deleted.
 *
 * <p><b>Guarantees.</b> The alarm is cleared only after a member has been removed, and all others have the same hash. The member
 * that an alarm names is not believed: etcd's periodic check blames a follower when the leader is corrupt.
 */
public final class IntegritySteps {
    private static final String CONDITION = "DataConsistent";

    private final CorruptMembers recorded;
    private final boolean enabled;

    private final ClusterView view;

    private IntegritySteps(ClusterView view) {
        this.view = view;
        this.recorded = view.corrupt();
        this.enabled = CorruptionCheck.of(view.spec()).isEnabled();
    }

    public static Contribution of(ClusterView view) {
        if (!view.hasFormed()) {
            return Contribution.NONE;
        }
        var steps = new IntegritySteps(view);
        var voters = Voters.of(view.seen());
        var condition =
                steps.condition(voters.map(Voters::names).orElse(view.record().formed()), voters);
        var all = Contribution.of(
                        voters.map(steps::plan).orElseGet(Plan::withoutStatus).condition(condition))
                .and(CorruptionRules.of(view));
        var checking = Report.waiting(Reason.CHANGING, "checking the data of the members first");
        if (ComparisonObserver.isAwaited(view.seen())) {
            all = all.with(Hold.of(Hold.Kind.UNCHECKED, checking));
        }
        return ComparisonObserver.findHashing(view.seen())
                .map(since -> Hold.of(Hold.Kind.HASHING, checking.withSince(Optional.of(since)))
                        .until(since.plus(ComparisonObserver.DEADLINE)))
                .map(all::with)
                .orElse(all);
    }

    /** The last comparison, if it is of these members. */
    private Optional<Comparison> current(Voters voters) {
        return view.seen()
                .externalState(Comparison.class)
                .known()
                .filter(last -> last.voters().equals(voters.names()));
    }

    private Plan<ClusterStatus> plan(Voters voters) {
        if (!enabled) {
            return store(CorruptMembers.NONE);
        }
        var comparison = current(voters).orElse(Comparison.NONE);
        if (comparison.differs()) {
            return recordDifference(comparison);
        }
        return comparison.verdict() == Verdict.SAME ? recordAgreement(voters, comparison) : Plan.withoutStatus();
    }

    private Plan<ClusterStatus> recordDifference(Comparison comparison) {
        boolean repeated = !recorded.names().isEmpty() && !recorded.names().containsAll(comparison.differing());
        var found = new CorruptMembers(
                comparison.differing(),
                comparison.verdict() == Verdict.MINORITY_DIFFERS,
                recorded.repeats() + (repeated ? 1 : 0));
        return store(found).warningEvent("CorruptionFound", found.describe(view.spec(), comparison.voters()));
    }

    private Plan<ClusterStatus> recordAgreement(Voters voters, Comparison comparison) {
        var removed = recorded.names().stream()
                .filter(name -> !voters.names().contains(name))
                .toList();
        if (!voters.alarmed() && voters.names().size() >= view.size()) {
            return store(CorruptMembers.NONE);
        }
        var plan = store(
                removed.isEmpty()
                        ? CorruptMembers.NONE
                        : new CorruptMembers(removed, recorded.majority(), recorded.repeats()));
        return mayDisarm(voters) && comparison.alarmed()
                ? plan.run(new DisarmCorrupt(voters.membership().clusterId(), voters.names()))
                        .event(
                                "AlarmCleared",
                                "cleared the alarm CORRUPT: a member was removed, and the others have the same data")
                : plan;
    }

    private boolean mayDisarm(Voters voters) {
        return voters.alarmed() && (!voters.names().containsAll(recorded.names()) || voters.alarmsNameFormerMembers());
    }

    private Plan<ClusterStatus> store(CorruptMembers corrupt) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        return corrupt.equals(recorded) ? plan : plan.patch(view.map(), corrupt.stored());
    }

    private Condition condition(List<String> members, Optional<Voters> voters) {
        if (!enabled) {
            return Condition.unknown(CONDITION, "NotCompared", "spec.maintenance.corruptionCheck.enabled is false");
        }
        if (!recorded.among(members).isEmpty()) {
            return Condition.of(
                    CONDITION,
                    false,
                    recorded.majority() ? "MemberCorrupt" : "NoMajority",
                    recorded.describe(view.spec(), members));
        }
        if (!recorded.names().isEmpty()) {
            return Condition.of(
                    CONDITION,
                    false,
                    "Replacing",
                    "removed " + String.join(", ", recorded.names())
                            + ", whose data differed; new members join, and are compared");
        }
        if (members.size() == 1) {
            return Condition.unknown(CONDITION, "NotCompared", "a single member cannot be compared with another one");
        }
        if (voters.filter(Voters::alarmed).isPresent()) {
            boolean same = voters.flatMap(this::current)
                    .filter(last -> last.verdict() == Verdict.SAME && last.alarmed())
                    .isPresent();
            return Condition.of(
                    CONDITION,
                    false,
                    "AlarmRaised",
                    "etcd has raised the alarm CORRUPT, and refuses writes. "
                            + (same
                                    ? "All members have the same keys now, so none is replaced. See the leader's log for the"
                                            + " cause, then run etcdctl alarm disarm"
                                    : "The members have not been compared yet"));
        }
        return view.seen()
                .externalState(Comparison.class)
                .known()
                .map(Comparison::problem)
                .filter(problem -> !problem.isEmpty())
                .map(problem ->
                        Condition.unknown(CONDITION, "NotCompared", "the last comparisons have failed: " + problem))
                .orElseGet(() ->
                        Condition.of(CONDITION, true, "NoDifferenceFound", "no comparison has found a difference"));
    }
}
