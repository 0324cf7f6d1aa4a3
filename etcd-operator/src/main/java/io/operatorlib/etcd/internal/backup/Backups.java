package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.Controller;
import io.operatorlib.Selection;
import io.operatorlib.crd.Crd;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;

/** The kind {@code EtcdBackup}: its definition, and what its controller observes. */
public final class Backups {
    /** The CRD with the stored version only. */
    public static final Crd CRD = Crd.hub(BackupSpec.KIND)
            .description("An on-demand or scheduled backup of an etcd cluster.")
            .printerColumn("Cluster", ".spec.cluster")
            .printerColumn("Schedule", ".status.cron")
            .printerColumn("Ready", ".status.conditions[?(@.type==\"Ready\")].status")
            .printerColumn("Status", ".status.conditions[?(@.type==\"Ready\")].reason")
            .printerColumn("Last verified", ".status.lastVerified", "date");

    private Backups() {}

    /** A controller that observes what {@link BackupReconciler} and {@link KeyReport} read. It has no reconciler yet. */
    public static Controller<BackupSpec, BackupStatus> observe(OperatorImage image) {
        return image.watchedBy(Controller.of(BackupSpec.KIND)
                .owns(Selection.of(V1CronJob.class).withLabel(BackupNames.APP, BackupNames.BACKUPS))
                .owns(Selection.of(V1ServiceAccount.class).withLabel(BackupNames.APP, BackupNames.BACKUPS))
                .owns(Selection.of(V1ConfigMap.class).withLabel(BackupNames.APP, BackupNames.BACKUPS))
                .watches(BackupJob.SELECTION, BackupJob::backup)
                .watches(BackupPod.SELECTION, BackupPod::backup)
                .referencesLocal(ClusterCopy.SELECTION, SnapshotSource::cluster)
                .watches(MemberEncryption.SELECTION, SnapshotSource::hasMember)
                .watches(SnapshotRequest.SELECTION, SnapshotRequest::target)
                .watches(
                        BackupSpec.KIND,
                        (backup, other) -> backup.spec().schedule() != null
                                && backup.spec().schedule().maxAgeDays() != null
                                && backup.meta()
                                        .namespace()
                                        .equals(other.getMetadata().getNamespace())
                                && !backup.meta()
                                        .name()
                                        .equals(other.getMetadata().getName()))
                .looksUp(V1Secret.class, KeyReport::nameSecret)
                .gauges(BackupGauges::of));
    }
}
