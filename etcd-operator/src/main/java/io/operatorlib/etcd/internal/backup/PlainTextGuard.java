package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import java.util.Optional;

/**
 * Keeps a backup with {@code spec.encryption} from storing plain text when that spec is not carried out.
 *
 * <p>Releases before 0.2.0 ignore the field, and would rewrite the CronJob after a rollback. They first write the EtcdCluster into
 * the ConfigMap of the backup, and stop if that fails. So an encrypted backup makes that ConfigMap immutable, and keeps the
 * EtcdCluster in another one.
 */
final class PlainTextGuard {
    private PlainTextGuard() {}

    /** The ConfigMap that earlier releases cannot write. Its data must never change. */
    static V1ConfigMap configMap(Observed<?, ?> seen) {
        return new V1ConfigMap()
                .metadata(seen.ownedMeta(BackupNames.common(seen.meta())).labels(BackupNames.labels()))
                .immutable(true)
                .putDataItem("purpose", "Stops operators that cannot encrypt from changing this encrypted backup.");
    }

    /** Deletes that ConfigMap once the encryption has ended; empty if there is none to delete. */
    static Optional<Plan<BackupStatus>> lift(Observed<BackupSpec, BackupStatus> seen) {
        return seen.owned(V1ConfigMap.class, BackupNames.common(seen.meta()))
                .filter(map -> seen.spec().encryption() == null && Boolean.TRUE.equals(map.getImmutable()))
                .map(map -> Plan.<BackupStatus>withoutStatus().delete(map));
    }

    /**
     * Deletes a CronJob without encryption, and with it its Jobs; empty if there is none to delete. An update would leave it
     * running if the same edit has a mistake.
     */
    static Optional<Plan<BackupStatus>> endPlainSchedule(Observed<BackupSpec, BackupStatus> seen) {
        return seen.owned(V1CronJob.class).stream()
                .filter(cronJob -> seen.spec().encryption() != null && !encrypts(cronJob))
                .findFirst()
                .map(cronJob -> Plan.<BackupStatus>withoutStatus().delete(cronJob));
    }

    private static boolean encrypts(V1CronJob cronJob) {
        return BackupResources.readArguments(cronJob).contains(SnapshotAccess.KEYS_OPTION);
    }
}
