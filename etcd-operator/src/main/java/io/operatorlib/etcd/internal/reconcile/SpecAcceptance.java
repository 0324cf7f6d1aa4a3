package io.operatorlib.etcd.internal.reconcile;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.operatorlib.Condition;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.pods.ClaimMetadata;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.rollout.RolloutTarget;
import io.operatorlib.etcd.internal.cluster.spec.ClientAccessCheck;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.DisruptionBudget;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import io.operatorlib.etcd.internal.cluster.steps.Bootstrap;
import io.operatorlib.etcd.internal.cluster.steps.Refusals;
import io.operatorlib.etcd.internal.cluster.steps.VolumeExpansion;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import io.operatorlib.etcd.internal.maintenance.MaintenanceSteps;
import io.operatorlib.etcd.internal.security.Users;
import java.util.Optional;

/** The condition {@code SpecAccepted}: whether the spec can be carried out, and how the members compare with it. */
public final class SpecAcceptance {
    private static final String TYPE = "SpecAccepted";

    private SpecAcceptance() {}

    static Condition of(ClusterView view, Lifecycle state, Report report) {
        if (report.reason() == Reason.SPEC_INVALID && !(state instanceof Lifecycle.Serving)) {
            return Condition.of(TYPE, false, Reason.SPEC_INVALID.code(), report.message());
        }
        return findRefusal(view)
                .or(() -> findProblem(view.spec()))
                .or(() -> Users.findLockout(view))
                .map(why -> Condition.of(TYPE, false, "EditRefused", why))
                .orElseGet(() -> Condition.of(TYPE, true, "Accepted", compare(view, state)));
    }

    /** Why the spec of a new cluster would not be accepted; empty if it would. The kubectl plugin asks before a migration. */
    public static Optional<String> findProblemOfNew(String name, ClusterSpec spec) {
        return SpecCheck.problem(Ownership.meta(new V1ObjectMeta().name(name)), spec)
                .or(() -> findProblem(spec));
    }

    private static Optional<String> findProblem(ClusterSpec spec) {
        return ClientAccessCheck.problem(spec)
                .or(() -> ClaimMetadata.problem(spec))
                .or(() -> DisruptionBudget.problem(spec))
                .or(() -> MaintenanceSteps.problem(spec));
    }

    private static Optional<String> findRefusal(ClusterView view) {
        if (!view.hasStarted()) {
            return Optional.empty();
        }
        return Optional.of(view.target())
                .filter(target -> target.state() == RolloutTarget.State.REFUSED)
                .map(RolloutTarget::message)
                .or(() -> Bootstrap.findRefusal(view))
                .or(() -> Refusals.ofEdit(view))
                .or(() -> new VolumeExpansion(view).refusal());
    }

    private static String compare(ClusterView view, Lifecycle state) {
        if (!view.hasFormed()) {
            return "the cluster has not formed yet";
        }
        var wrong = view.rollout().findWrongRelease();
        if (wrong.isEmpty() && match(view)) {
            return "the members match the spec";
        }
        if (view.gate().holds(view.target())) {
            return "the members will be changed after a snapshot";
        }
        return state instanceof Lifecycle.Serving
                        && wrong.filter(Rollout.Wait::blocked).isEmpty()
                ? "the members are being changed to match the spec"
                : "the members differ from the spec: the condition Ready says why they are not being changed";
    }

    private static boolean match(ClusterView view) {
        var declared = view.declared();
        var members = view.record().formed();
        return (view.size() == 0 ? view.inventory().pods().isEmpty() : members.size() == view.size())
                && !view.delaysHibernation()
                && !view.rollout().isUnderWay()
                && members.stream()
                        .allMatch(name -> (view.size() == 0
                                        ? view.inventory().keptOnVolume(name)
                                        : view.inventory().pods().containsKey(name))
                                && view.template(name).differingFields(declared).isEmpty());
    }
}
