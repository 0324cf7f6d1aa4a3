package io.operatorlib.etcd.internal.cluster.steps;

import io.operatorlib.Observed;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.pods.InitialData;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;

/**
 * Hibernates a cluster, and resumes it: deletes all pods, keeps the volumes, and recreates the pods on them later. It relies
 * on the bootstrap record, because etcd does not answer meanwhile.
 */
public final class Hibernation {
    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final MemberInventory inventory;
    private final BootstrapRecord record;
    private final InitialData initialData;

    public Hibernation(
            Observed<ClusterSpec, ClusterStatus> seen,
            MemberInventory inventory,
            BootstrapRecord record,
            InitialData initialData) {
        this.seen = seen;
        this.inventory = inventory;
        this.record = record;
        this.initialData = initialData;
    }

    public NextSteps nextSteps() {
        return (SpecCheck.size(seen.spec()) == 0 ? hibernate() : resume()).withRecord(record);
    }

    private NextSteps hibernate() {
        var plan = ClusterResources.plan(seen, record.formed().size());
        for (var pod : inventory.pods().values()) {
            plan = pod.terminating() ? plan : plan.delete(pod.named());
        }
        int pods = inventory.pods().size();
        return NextSteps.waiting(
                plan,
                Reason.HIBERNATED,
                pods == 0
                        ? "hibernated: " + inventory.claims().size() + " volumes are kept"
                        : "hibernating: " + pods + " pods are terminating");
    }

    private NextSteps resume() {
        var plan = ClusterResources.plan(seen, record.formed().size());
        for (String name : inventory.claims().keySet()) {
            plan = UnreachableCluster.restore(plan, name, inventory, seen, record, initialData);
        }
        String trouble = UnreachableCluster.trouble(inventory.pods().values());
        return trouble.isEmpty()
                ? NextSteps.waiting(plan, Reason.WAKING, "resuming: pods start on the volumes that were kept")
                : NextSteps.waiting(plan, Reason.POD_NOT_RUNNING, trouble);
    }
}
