package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Condition;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Hold;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.time.Duration;
import java.util.HashSet;

/**
 * Protects the data of members whose volume claims somebody has deleted.
 *
 * <p><b>Flow.</b> A condition and an Event name the claims → a grace passes → {@link ServingCluster} adds a member with a new claim,
 * and removes an old one, until none is left.
 *
 * <p><b>Guarantees.</b> In every state of the cluster, no restart and no hibernation deletes the pod of such a member while the
 * others are too few for a quorum.
 *
 * <p><b>Limits.</b> A claim that is deleted after the last observation cannot stop the plan that is being carried out. A restore
 * replaces these members like any others.
 */
public final class ClaimProtection {
    private static final String CONDITION = "ClaimsIntact";
    private static final Reason REASON = Reason.CLAIM_TERMINATING;

    /** etcd refuses to add or remove a member until its peers have been connected for five seconds. A failed step ends readiness. */
    private static final Duration CONNECTED = Duration.ofSeconds(6);

    private ClaimProtection() {}

    public static Contribution of(ClusterView view) {
        var claims = view.terminatingClaims();
        if (!claims.exist()) {
            return Contribution.NONE;
        }
        String deleted =
                "these volume claims were deleted, and go with their pods: " + String.join(", ", claims.members());
        String message = deleted + ". To keep their data, do not delete or evict the pods"
                + (view.spec().isPaused()
                        ? ", and set spec.paused to false, so that the operator moves the members to new claims"
                        : " until the operator has moved the members to new claims. The condition Ready shows the progress");
        var all = Contribution.of(view.requeueAt(claims.moveAt())
                .condition(Condition.of(CONDITION, false, REASON.code(), message))
                .warningEvent(REASON.code(), message));
        for (String voter : view.serving()) {
            all = all.with(Hold.of(Hold.Kind.UNCHECKED, Report.routine(REASON, voter + " has just started"))
                    .until(view.pod(voter).changedAt().plus(CONNECTED)));
        }
        if (!claims.areIndispensable()) {
            return all;
        }
        var others = new HashSet<>(view.inventory().names());
        claims.members().forEach(others::remove);
        return all.with(
                Hold.of(Hold.Kind.LAST_COPY, Report.waiting(REASON, deleted)).except(others));
    }

    /** Reports the steps of a move. Unless another change waits for them, the cluster stays ready: it has all its members. */
    static Contribution describeMove(ClusterView view, Contribution steps) {
        if (view.delaysHibernation()) {
            String delay = "hibernates when its members have new volume claims";
            return steps.mapReports(next -> next.withMessage(next.message() + ". The cluster " + delay))
                    .with(Report.waiting(REASON, "the cluster " + delay));
        }
        // the last step deletes the pod of a member that votes no more
        boolean moves = view.inventory().names().stream().anyMatch(view.inventory()::runsOnTerminatingClaim);
        boolean whole = view.size() > 0
                && view.serving().size() >= view.size()
                && view.voters().size() <= view.size() + 1
                && !view.rollout().isUnderWay()
                && view.target().state() != RolloutTarget.State.WAITING;
        return steps.mapReports(next -> moves && whole && next.level() != Report.Level.BLOCKED
                ? Report.routine(REASON, next.message() + ". Members are moving to new volume claims")
                        .withSince(next.since())
                : next);
    }
}
