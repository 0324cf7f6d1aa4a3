package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1CronJob;
import io.operatorlib.Condition;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import io.operatorlib.etcd.internal.cluster.naming.Ownership;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a backup encrypted when its spec omits the encryption, for example after a revert. The <em>record</em> is an annotation of the
 * EtcdBackup with the last {@link Encryption} that has worked. Restores and the kubectl plugin read it too.
 *
 * <ol>
 *   <li>What the spec states applies.
 *   <li>Otherwise the record applies. A user ends the encryption by setting it to {@code None}.
 *   <li>Without a record, the encryption of the CronJob or of the Job applies. That is the case after {@code kubectl replace}, and for
 *       the backups of a release that wrote no record.
 * </ol>
 *
 * <p><b>Guarantees.</b> A Secret is recorded once it has a key, and the encryption of a store once the backup is ready with it. So the
 * revert of a typo leads back to what has worked before.
 */
public final class KeptEncryption {
    private static final String RECORD = EtcdCluster.GROUP + "/kept-encryption";
    private static final String CONDITION = "EncryptionKept";

    private KeptEncryption() {}

    /** The spec that applies to an EtcdBackup, for the controller of another kind. */
    public static BackupSpec complete(BackupSpec stated, Meta backup) {
        return readRecord(backup).orElse(Encryption.NONE).complete(stated);
    }

    /** The observation with the spec that applies. */
    public static Observed<BackupSpec, BackupStatus> apply(Observed<BackupSpec, BackupStatus> stated) {
        return stated.withSpec(findKept(stated).complete(stated.spec()));
    }

    private static Optional<Encryption> readRecord(Meta backup) {
        return Encryption.parse(backup.annotations().get(RECORD));
    }

    private static Encryption findKept(Observed<BackupSpec, BackupStatus> seen) {
        return readRecord(seen.meta())
                .or(() -> findInCronJob(seen))
                .or(() -> findInJob(seen))
                .orElse(Encryption.NONE);
    }

    /** Also in a CronJob without an owner, which this backup is about to adopt. */
    private static Optional<Encryption> findInCronJob(Observed<BackupSpec, BackupStatus> seen) {
        return Stream.concat(seen.owned(V1CronJob.class).stream(), seen.watched(V1CronJob.class).stream())
                .filter(cronJob -> Ownership.meta(cronJob.getMetadata()).name().equals(BackupNames.common(seen.meta())))
                .findFirst()
                .flatMap(BackupResources::readPod)
                .map(Encryption::of);
    }

    private static Optional<Encryption> findInJob(Observed<BackupSpec, BackupStatus> seen) {
        return seen.watched(BackupJob.class).stream()
                .filter(job -> job.owner().equals(seen.meta().uid()))
                .max(Comparator.comparing(BackupJob::madeAt))
                .map(BackupJob::encryption);
    }

    /**
     * Writes the record before the steps of a plan, and reports the encryption that the spec omits.
     *
     * @param stated with the spec as the user wrote it
     */
    public static Plan<BackupStatus> addRecordAndCondition(
            Observed<BackupSpec, BackupStatus> stated, Plan<BackupStatus> plan) {
        var kept = findKept(stated);
        var spec = kept.complete(stated.spec());
        var applied = Encryption.of(spec);
        var next = new Encryption(
                KeyReport.readKeys(stated).isEmpty() ? kept.secret() : applied.secret(),
                hasStored(plan) ? applied.serverSide() : kept.serverSide());
        // a backup that has never been encrypted needs no record
        boolean needed = stated.meta().annotations().containsKey(RECORD) || !applied.equals(Encryption.NONE);
        var none = Plan.<BackupStatus>withoutStatus();
        var whole = needed && !next.format().equals(stated.meta().annotations().get(RECORD))
                ? none.independently(none.patch(
                                Ownership.toObject(stated.meta()),
                                Map.of("metadata", Map.of("annotations", Map.of(RECORD, next.format())))))
                        .and(plan)
                : plan;
        if (spec.equals(stated.spec()) || plan.status() == null) {
            return whole;
        }
        String message = describe(stated, applied);
        return whole.condition(Condition.of(CONDITION, true, "FieldOmitted", message))
                .warningEvent(CONDITION, message);
    }

    /** After an edit of the store, a backup is ready only when it has stored a snapshot there, or when it is suspended. */
    private static boolean hasStored(Plan<BackupStatus> plan) {
        return plan.conditions().stream()
                .anyMatch(condition -> condition.type().equals(Condition.READY)
                        && condition.status() == Condition.Status.TRUE
                        && !condition.reason().equals(BackupReport.SUSPENDED));
    }

    private static String describe(Observed<BackupSpec, BackupStatus> stated, Encryption applied) {
        var own = Encryption.of(stated.spec());
        var parts = new ArrayList<String>();
        if (own.secret() == null && applied.secret() != null) {
            parts.add("with the keys of the Secret " + applied.secret() + ", also without spec.encryption");
        }
        if (own.serverSide() == null && applied.serverSide() != null) {
            parts.add("by the store as before, also without spec.store.serverSideEncryption and kmsKeyId");
        }
        return "the backups are still encrypted " + String.join(", and ", parts)
                + ". Put that back into the manifest, or end this encryption with: kubectl -n "
                + stated.meta().namespace() + " annotate etcdbackup "
                + stated.meta().name()
                + " --overwrite " + RECORD + "=" + Encryption.NONE_TEXT;
    }
}
