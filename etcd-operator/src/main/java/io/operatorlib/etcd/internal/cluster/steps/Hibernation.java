package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Plan;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.arbiter.Impact;
import io.operatorlib.etcd.internal.cluster.arbiter.Proposal;
import io.operatorlib.etcd.internal.cluster.arbiter.Report;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;

/**
 * Hibernates a cluster: deletes all pods, and keeps the volumes. It relies on the bootstrap record, so etcd need not answer.
 * {@link Corrections} creates the pods again.
 */
public final class Hibernation {
    private Hibernation() {}

    /** Records the decision, before any pod is deleted. */
    static Proposal begin(ClusterView view) {
        var plan = Plan.<ClusterStatus>withoutStatus()
                .patch(view.map(), BootstrapRecord.annotate(BootstrapRecord.HIBERNATING, "true"))
                .event("Hibernating", "spec.size is 0");
        return Proposal.of(Priority.RESIZE, Impact.SHUTDOWN, plan)
                .withReport(Report.waiting(Reason.HIBERNATED, "hibernating"));
    }

    public static Contribution of(ClusterView view) {
        var pods = view.inventory().pods().values();
        String message = pods.isEmpty()
                ? "hibernated: " + view.inventory().claims().size() + " volumes are kept"
                : "hibernating: " + pods.size() + " pods are terminating";
        return Contribution.of(ClusterResources.plan(
                        view.seen(), view.record().formed().size()))
                .with(Proposal.of(Priority.RESIZE, Impact.SHUTDOWN, Plan.withoutStatus())
                        .withDeletedPods(pods)
                        .withReport(Report.waiting(Reason.HIBERNATED, message)));
    }
}
