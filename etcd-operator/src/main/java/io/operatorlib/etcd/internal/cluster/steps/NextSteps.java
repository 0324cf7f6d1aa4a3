package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.MemberNames;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The outcome of one decision: the steps to take now, and the reason why there are no more. The status is added by
 * the reconciler.
 *
 * @param reason why the cluster is not in its desired state, or {@link Reason#ALL_SERVING}
 * @param blocked whether the cluster stays in this state until a user acts
 * @param record the cluster's bootstrap record; empty before there is one
 * @param members the state of each member; empty while etcd does not answer
 * @param target what the members should become; empty before there are members
 * @param rollout how they do; empty before there are members
 */
public record NextSteps(
        Plan<ClusterStatus> plan,
        Reason reason,
        String message,
        boolean blocked,
        Optional<BootstrapRecord> record,
        List<Member> members,
        Optional<RolloutTarget> target,
        Optional<Rollout> rollout) {

    /** In these states, nothing that the members need is missing. */
    private static final Set<Reason> AT_REST =
            EnumSet.of(Reason.ALL_SERVING, Reason.POD_LEAVING, Reason.PAUSED, Reason.HIBERNATED, Reason.ASKING);

    /** The cluster changes, or will change by itself. */
    public static NextSteps waiting(Plan<ClusterStatus> plan, Reason reason, String message) {
        return new NextSteps(
                plan, reason, message, false, Optional.empty(), List.of(), Optional.empty(), Optional.empty());
    }

    /** The cluster stays in this state until a user acts. */
    public static NextSteps blocked(Plan<ClusterStatus> plan, Reason reason, String message) {
        return new NextSteps(
                plan, reason, message, true, Optional.empty(), List.of(), Optional.empty(), Optional.empty());
    }

    /**
     * The same steps. If the API server refused one of the last plan, that is the reason why the cluster is not in its desired
     * state.
     */
    public NextSteps after(Observed<?, ?> seen) {
        boolean refused = seen.lastOutcome() instanceof Outcome.Failed failed && failed.refused();
        if (!refused || blocked || AT_REST.contains(reason)) {
            return this;
        }
        var failed = (Outcome.Failed) seen.lastOutcome();
        String text = MemberNames.masked(seen.meta().name(), failed.step() + ": " + failed.message());
        return new NextSteps(
                plan, Reason.OBJECT_REFUSED, "the API server refuses " + text, false, record, members, target, rollout);
    }

    /** The same steps of a cluster that is not ready, even if all members serve. */
    public NextSteps unfinished(String why) {
        return reason == Reason.ALL_SERVING
                ? new NextSteps(plan, Reason.CHANGING, why, false, record, members, target, rollout)
                : this;
    }

    public NextSteps with(Plan<ClusterStatus> other) {
        return new NextSteps(other, reason, message, blocked, record, members, target, rollout);
    }

    public NextSteps with(BootstrapRecord of) {
        return new NextSteps(plan, reason, message, blocked, Optional.of(of), members, target, rollout);
    }

    public NextSteps with(List<Member> states) {
        return new NextSteps(plan, reason, message, blocked, record, states, target, rollout);
    }

    public NextSteps with(RolloutTarget what) {
        return new NextSteps(plan, reason, message, blocked, record, members, Optional.of(what), rollout);
    }

    public NextSteps with(Rollout how) {
        return new NextSteps(plan, reason, message, blocked, record, members, target, Optional.of(how));
    }

    /** One plan after the other. */
    public static Plan<ClusterStatus> joined(Plan<ClusterStatus> one, Plan<ClusterStatus> other) {
        return new Plan<>(
                other.status(),
                joined(one.steps(), other.steps()),
                joined(one.conditions(), other.conditions()),
                joined(one.events(), other.events()),
                joined(one.finalizers(), other.finalizers()),
                one.requeueAfter().or(other::requeueAfter));
    }

    private static <T> List<T> joined(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }
}
