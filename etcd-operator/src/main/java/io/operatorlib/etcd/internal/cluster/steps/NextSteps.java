package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.annotation.processing.Generated;
import org.immutables.value.Value;

/**
 * The outcome of one decision: the steps to take now, and the reason why there are no more. The reconciler adds the status.
 * Immutables generates the implementation and the copy methods of {@code WithNextSteps}.
 */
@Value.Immutable
@Value.Style(
        visibility = Value.Style.ImplementationVisibility.PACKAGE,
        jdkOnly = true,
        allowedClasspathAnnotations = {Generated.class, SuppressWarnings.class})
public interface NextSteps extends WithNextSteps {
    Plan<ClusterStatus> plan();

    /** Why the cluster is not in its desired state, or {@link Reason#ALL_SERVING}. */
    Reason reason();

    String message();

    /** Whether the cluster stays in this state until a user acts. */
    boolean blocked();

    /** The cluster's bootstrap record; empty before there is one. */
    Optional<BootstrapRecord> record();

    /** The state of each member; empty while etcd does not answer. */
    List<Member> members();

    /** What the members should become; empty before there are members. */
    Optional<RolloutTarget> target();

    /** How the members reach the target; empty before there are members. */
    Optional<Rollout> rollout();

    /** The cluster changes, or will change by itself. */
    static NextSteps waiting(Plan<ClusterStatus> plan, Reason reason, String message) {
        return ImmutableNextSteps.builder()
                .plan(plan)
                .reason(reason)
                .message(message)
                .blocked(false)
                .build();
    }

    /** The cluster stays in this state until a user acts. */
    static NextSteps blocked(Plan<ClusterStatus> plan, Reason reason, String message) {
        return waiting(plan, reason, message).withBlocked(true);
    }

    /**
     * The same steps. If the API server keeps refusing one, that is the reason why the cluster is not in its desired state. A
     * cluster that serves, or that waits for a user, keeps its reason, and the message names the refusal.
     */
    default NextSteps after(Observed<?, ?> seen) {
        var refusal = Refusals.lasting(seen);
        if (refusal.isEmpty() || reason() == Reason.ASKING || reason() == Reason.PAUSED) {
            return this;
        }
        return blocked() || isAtRest()
                ? withMessage(refusal.get() + ". Apart from that, " + message())
                : withReason(Reason.OBJECT_REFUSED).withMessage(refusal.get());
    }

    /** The same plan, and another reconcile at a time, if that lies ahead. */
    static Plan<ClusterStatus> lookingAgain(Plan<ClusterStatus> plan, Instant now, Instant time) {
        return time.isAfter(now)
                ? plan.and(Plan.<ClusterStatus>withoutStatus()
                        .requeueAfter(Duration.between(now, time).plusSeconds(1)))
                : plan;
    }

    /** In these states, nothing that the members need is missing. */
    private boolean isAtRest() {
        return switch (reason()) {
            case ALL_SERVING, POD_LEAVING, SPREADING, DEFRAGMENTING, HIBERNATED -> true;
            default -> false;
        };
    }

    /** The same steps of a cluster that is not ready, even if all members serve. */
    default NextSteps unfinished(String why) {
        return reason() == Reason.ALL_SERVING
                ? withReason(Reason.CHANGING).withMessage(why).withBlocked(false)
                : this;
    }
}
