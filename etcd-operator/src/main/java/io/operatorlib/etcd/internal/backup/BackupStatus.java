package io.operatorlib.etcd.internal.backup;

import io.operatorlib.crd.Description;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The observed state of the backups of a cluster, for users. The operator never bases a decision on it. */
@Description("The observed state of the backups.")
public record BackupStatus(
        @Description("The most recent snapshot, if any.") @Nullable
        Snapshot snapshot,

        @Description("When the last verified snapshot was taken.") @Nullable
        Instant lastVerified,

        @Description("The CronJob's schedule. Absent for an on-demand backup.") @Nullable
        String cron,

        @Description("Name of the most recent Job.") @Nullable
        String job,

        @Description("One of Working, Waiting, Suspended or Failing. See the Ready condition for details.") @Nullable
        String phase,

        @Description("The public keys of the encrypted files.") @Nullable
        Keys encryption,

        @Description("The state of the continuous backup.") @Nullable
        Continuous continuous) {

    BackupStatus withKeys(Keys next) {
        return new BackupStatus(snapshot, lastVerified, cron, job, phase, next, continuous);
    }

    BackupStatus verifiedAt(Instant next) {
        return new BackupStatus(snapshot, next, cron, job, phase, encryption, continuous);
    }

    BackupStatus inPhase(String next) {
        return new BackupStatus(snapshot, lastVerified, cron, job, next, encryption, continuous);
    }

    public BackupStatus with(@Nullable Continuous next) {
        return new BackupStatus(snapshot, lastVerified, cron, job, phase, encryption, next);
    }

    /** Public keys of age. */
    public record Keys(
            @Description("The keys that decrypt the most recent snapshot.")
            List<String> keys,

            @Description("The keys that the kept snapshots need. Keep them in the Secret.")
            List<String> neededKeys,

            @Description("The needed keys that the Secret lacks.")
            List<String> missingKeys) {}

    /** What the uploader has reported. */
    public record Continuous(
            @Description("The periods to which the cluster can be restored, oldest first.")
            List<Period> periods,

            @Description("Seconds since the store last had all changes, rounded down to minutes. Absent if unknown.")
            @Nullable
            Long lagSeconds) {}

    /** A snapshot, and all changes after it up to a revision. */
    public record Period(
            @Description("The earliest time. Absent if only revisions can be named.") @Nullable
            Instant from,

            @Description("The latest time. It is not updated while no client writes.") @Nullable
            Instant until,

            @Description("The earliest revision.") long fromRevision,
            @Description("The latest revision.") long toRevision) {}

    /** A stored snapshot. */
    public record Snapshot(
            @Description("Name of the object in the bucket, or of the file on the volume.")
            String key,

            @Description("Size in bytes.") @Nullable Long sizeBytes,

            @Description("Revision of etcd's data in the snapshot.") @Nullable
            Long revision,

            @Description("SHA-256 of the snapshot, in hexadecimal.") @Nullable
            String sha256,

            @Description("Version of etcd that the snapshot is from.") @Nullable
            String version,

            @Description("When the snapshot was taken.") @Nullable
            Instant takenAt,

            @Description(
                    "Whether the snapshot was read back from the store, and has the same content as the cluster at its"
                            + " revision.")
            boolean verified,

            @Description("How the snapshot was verified, or why it was not.") @Nullable
            String verification) {}
}
