package io.operatorlib.etcd.backup;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Description;
import io.operatorlib.etcd.EtcdCluster;

/**
 * The kinds {@code EtcdBackup} and {@code EtcdRestore} with some of their fields, and controllers that only report that they do
 * nothing. Their messages say that the operator takes no backups, which is true only of a program that runs these controllers.
 *
 * @deprecated Use {@link io.operatorlib.etcd.EtcdOperator#create}, whose controllers take backups and restore them.
 */
@Deprecated(since = "0.1.0")
public final class Unserved {
    public static final Kind<EtcdBackupSpec, Status> BACKUP =
            Kind.of(EtcdCluster.GROUP, "v1", "EtcdBackup", EtcdBackupSpec.class, Status.class);

    public static final Kind<EtcdRestoreSpec, Status> RESTORE =
            Kind.of(EtcdCluster.GROUP, "v1", "EtcdRestore", EtcdRestoreSpec.class, Status.class);

    /** The CRD of backups with the stored version only. */
    public static final Crd BACKUPS = Crd.hub(BACKUP)
            .description("Snapshots of an etcd cluster. This release takes none, as the condition Ready says.")
            .printerColumn("Store", ".spec.store.type")
            .printerColumn("Ready", ".status.conditions[?(@.type==\"Ready\")].status");

    /** The CRD of restores with the stored version only. */
    public static final Crd RESTORES = Crd.hub(RESTORE)
            .description(
                    "The restore of an etcd cluster from a snapshot. This release restores none, as the condition Ready says.")
            .printerColumn("Cluster", ".spec.cluster")
            .printerColumn("Ready", ".status.conditions[?(@.type==\"Ready\")].status");

    /** The reason of the condition {@code Ready}. */
    public static final String NO_CONTROLLER = "NoController";

    private static final String NO_BACKUPS =
            "this release of the operator takes no backups: it stores this resource, and"
                    + " takes no snapshot. Use etcdctl snapshot save instead";
    private static final String NO_RESTORES =
            "this release of the operator restores no backups: it stores this resource, and"
                    + " changes no cluster. Create an EtcdCluster with spec.restoreFrom instead";

    private Unserved() {}

    /** The status has nothing but the conditions. */
    @Description("The observed state of this resource, which has nothing but the conditions.")
    public record Status() {}

    /** Reports for each backup that no snapshot is taken. */
    public static Controller<EtcdBackupSpec, Status> backups() {
        return Controller.of(BACKUP).reconcile(seen -> notServed(seen, NO_BACKUPS));
    }

    /** Reports for each restore that nothing is restored. */
    public static Controller<EtcdRestoreSpec, Status> restores() {
        return Controller.of(RESTORE).reconcile(seen -> notServed(seen, NO_RESTORES));
    }

    private static Plan<Status> notServed(Observed<?, Status> seen, String message) {
        return seen.deleting()
                ? Plan.withoutStatus()
                : Plan.of(new Status()).condition(Condition.ready(false, NO_CONTROLLER, message));
    }
}
