package io.operatorlib.etcd.internal.backup;

import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1CronJobSpec;
import io.kubernetes.client.openapi.models.V1CronJobStatus;
import io.operatorlib.CronSchedule;
import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The next Job that a CronJob has to create. A CronJob whose Jobs are refused tells that in Events only, so the operator computes
 * the time itself.
 *
 * @param cronJob its name
 * @param at when the Job is due, or was; empty if the schedule names no day that exists
 */
record DueJob(String cronJob, Optional<Instant> at) {
    /** On a CronJob: since when it has its schedule, and is not suspended. No Job is missing for an earlier time. */
    private static final String SINCE = EtcdCluster.GROUP + "/scheduled-since";

    /** Adds to the desired CronJob since when its times apply. */
    static V1CronJob addStartTime(V1CronJob desired, Observed<?, ?> seen) {
        var since = seen.owned(V1CronJob.class).stream()
                .filter(present -> times(present).equals(times(desired)))
                .findFirst()
                .flatMap(DueJob::since)
                .orElse(seen.now().truncatedTo(ChronoUnit.SECONDS));
        Objects.requireNonNull(desired.getMetadata()).putAnnotationsItem(SINCE, since.toString());
        return desired;
    }

    private static V1CronJobSpec times(V1CronJob cronJob) {
        var spec = Objects.requireNonNull(cronJob.getSpec());
        return new V1CronJobSpec()
                .schedule(spec.getSchedule())
                .timeZone(spec.getTimeZone())
                .suspend(spec.getSuspend());
    }

    private static Optional<Instant> since(V1CronJob cronJob) {
        try {
            var annotations = BackupNames.map(
                    Objects.requireNonNull(cronJob.getMetadata()).getAnnotations());
            return Optional.ofNullable(annotations.get(SINCE)).map(Instant::parse);
        } catch (DateTimeException _) {
            return Optional.empty(); // the next apply corrects it
        }
    }

    /** Empty if no Job is expected: the CronJob is suspended, a Job is under way, or only Kubernetes can read the schedule. */
    static Optional<DueJob> of(V1CronJob cronJob, List<BackupJob> jobs) {
        var spec = times(cronJob);
        var status = Objects.requireNonNullElseGet(cronJob.getStatus(), V1CronJobStatus::new);
        var since = since(cronJob);
        if (since.isEmpty()
                || Boolean.TRUE.equals(spec.getSuspend())
                || !jobs.stream().allMatch(BackupJob::finished)) {
            return Optional.empty();
        }
        // times that pass while a Job runs are left out on purpose
        var last = Stream.concat(
                        Stream.concat(since.stream(), jobs.stream().map(BackupJob::madeAt)),
                        Stream.of(status.getLastScheduleTime(), status.getLastSuccessfulTime())
                                .filter(Objects::nonNull)
                                .map(OffsetDateTime::toInstant))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        try {
            var zone = ZoneId.of(Objects.requireNonNullElse(spec.getTimeZone(), "UTC"));
            return Optional.of(new DueJob(
                    Objects.requireNonNull(
                            Objects.requireNonNull(cronJob.getMetadata()).getName()),
                    CronSchedule.parse(spec.getSchedule())
                            .next(last.atZone(zone))
                            .map(ZonedDateTime::toInstant)));
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }
}
