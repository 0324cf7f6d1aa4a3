package io.operatorlib.etcd.internal.takeback;

import io.operatorlib.Condition;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.membership.MemberInventory;
import io.operatorlib.etcd.internal.cluster.membership.TerminatingClaims;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.Map;

/**
 * Carries out {@code spec.deletionProtection}, and writes the {@link ClusterNote}.
 *
 * <p><b>Flow.</b> A protected cluster has a finalizer → it is deleted nevertheless → all its objects lose their owner → the finalizer
 * is removed. The members serve on, and the next EtcdCluster of that name takes them back.
 *
 * <p><b>Limits.</b> Only an admission policy can refuse the deletion. A foreground deletion does not wait for finalizers: it takes
 * the pods, and only the volumes stay, because {@link ClaimUpkeep} has removed their owner before.
 */
public final class DeletionProtection {
    public static final String FINALIZER = EtcdCluster.GROUP + "/deletion-protection";

    private DeletionProtection() {}

    /** The cleanup of a protected cluster. It needs the watches of {@link TakeBack}. */
    public static Plan<ClusterStatus> cleanUp(Observed<ClusterSpec, ClusterStatus> seen) {
        if (!seen.spec().isProtected()) {
            return Plan.withoutStatus(); // the user has lifted the protection since the last reconcile
        }
        var repairs = new LostLabels(seen).plan();
        return repairs.isPresent()
                ? repairs.get().waitUntil(false, "the operator's watches show all objects of the cluster")
                : orphan(seen);
    }

    private static Plan<ClusterStatus> orphan(Observed<ClusterSpec, ClusterStatus> seen) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        for (var part : Part.all(seen)) {
            if (Ownership.isOwn(part.meta(), seen) && !part.meta().deleting()) {
                plan = plan.patch(part.named(), Map.of("metadata", Ownership.orphan(part.meta(), seen)));
            }
        }
        return plan.warningEvent(
                "DeletionProtected",
                "the cluster has deletion protection, so the members and their volumes are kept. To take them back, create the"
                        + " EtcdCluster again. To delete them, run: kubectl -n "
                        + seen.meta().namespace()
                        + " delete pod,pvc,service,pdb,secret,configmap -l " + Labels.APP + "=etcd," + Labels.CLUSTER
                        + "="
                        + seen.meta().name());
    }

    /** Adds the changes of the {@link ClusterNote}, and the conditions that tell what a deletion would keep. */
    public static Plan<ClusterStatus> addNoteAndConditions(
            Observed<ClusterSpec, ClusterStatus> seen, MemberInventory inventory, Plan<ClusterStatus> plan) {
        var found = BootstrapRecord.find(seen).map(BootstrapRecord::read);
        var whole = found.filter(_ -> !seen.spec().isPaused())
                .filter(BootstrapRecord::hasFormed)
                .map(record -> ClusterNote.findChanges(seen, record))
                .filter(changes -> !changes.isEmpty())
                .map(changes ->
                        plan.patch(Ownership.toObject(seen.meta()), Map.of("metadata", Map.of("annotations", changes))))
                .orElse(plan);
        if (plan.status() != null && seen.spec().persistent() && ClaimUpkeep.areKept(seen.spec(), found, inventory)) {
            whole = whole.condition(ClaimUpkeep.reportRetention(seen, TerminatingClaims.of(seen, inventory)));
        }
        return plan.status() != null && seen.spec().isProtected() ? whole.condition(advice(seen.meta())) : whole;
    }

    /** It is written in advance, because nobody can write it when the operator is gone. */
    private static Condition advice(Meta cluster) {
        return Condition.of(
                "DeletionProtected",
                true,
                "DataOutlivesDeletion",
                "to delete the cluster with its data, set spec.deletionProtection to false first. A deletion waits for the"
                        + " operator; if that is gone for good, and the members may go too, run: kubectl -n "
                        + cluster.namespace() + " patch etcdcluster " + cluster.name()
                        + " --type=merge -p '{\"metadata\":{\"finalizers\":null}}'");
    }
}
