package io.operatorlib.etcd.internal.backup;

import io.operatorlib.CronSchedule;
import io.operatorlib.Measure;
import io.operatorlib.Resource;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The gauges of a backup. Times are in seconds since 1970, from which alerts compute ages with {@code time()}. */
public final class BackupGauges {
    static final String LAST_VERIFIED = "etcd.backup.last.verified.timestamp.seconds";
    static final String LAST_STORED = "etcd.backup.last.stored.timestamp.seconds";
    static final String SIZE = "etcd.backup.last.size.bytes";
    static final String SCHEDULED = "etcd.backup.scheduled";
    static final String ACTIVE = "etcd.backup.schedule.active";
    static final String PHASE = "etcd.backup.phase";
    static final String OVERDUE = "etcd.backup.overdue.timestamp.seconds";

    static final String KEYS_MISSING = "etcd.backup.keys.missing";
    static final String CURRENT = "etcd.backup.continuous.current";
    static final String LAG = "etcd.backup.continuous.lag.seconds";
    static final String FROM = "etcd.backup.restorable.from.timestamp.seconds";
    static final String UNTIL = "etcd.backup.restorable.until.timestamp.seconds";

    private BackupGauges() {}

    /** Before the first backup its age is that of the resource, so that an alert also finds one that never succeeded. */
    public static List<Measure> of(Resource<BackupSpec, BackupStatus> backup) {
        var measures = new ArrayList<Measure>();
        var status = backup.status();
        var made = backup.meta().creationTimestamp();
        var verified = status == null || status.lastVerified() == null ? made : status.lastVerified();
        if (verified != null) {
            measures.add(Measure.of(LAST_VERIFIED, seconds(verified)));
            overdue(backup, verified).ifPresent(time -> measures.add(Measure.of(OVERDUE, seconds(time))));
        }
        measures.add(Measure.of(SCHEDULED, backup.spec().schedule() != null));
        var schedule = backup.spec().schedule();
        boolean active = schedule != null && !Boolean.TRUE.equals(schedule.suspend());
        // not "cluster", which many installations of Prometheus give to the Kubernetes cluster
        SnapshotSource.cluster(backup)
                .forEach(name -> measures.add(Measure.of(ACTIVE, active).tag("etcd_cluster", name)));
        if (status != null && status.phase() != null) {
            measures.add(Measure.of(PHASE, true).tag("phase", status.phase()));
        }
        var snapshot = status == null ? null : status.snapshot();
        if (snapshot != null && snapshot.takenAt() != null) {
            measures.add(Measure.of(LAST_STORED, seconds(snapshot.takenAt())));
        }
        if (snapshot != null && snapshot.sizeBytes() != null) {
            measures.add(Measure.of(SIZE, snapshot.sizeBytes()));
        }
        if (status != null && status.encryption() != null) {
            measures.add(
                    Measure.of(KEYS_MISSING, status.encryption().missingKeys().size()));
        }
        if (status != null && status.continuous() != null) {
            addContinuous(measures, status.continuous(), active && !BackupReport.SUSPENDED.equals(status.phase()));
        }
        return measures;
    }

    private static void addContinuous(List<Measure> measures, BackupStatus.Continuous continuous, boolean expected) {
        Long lag = continuous.lagSeconds();
        if (expected) {
            measures.add(Measure.of(CURRENT, lag != null && lag == 0));
        }
        if (lag != null) {
            measures.add(Measure.of(LAG, lag));
        }
        var newest = continuous.periods().stream()
                .filter(period -> period.from() != null)
                .reduce((_, newer) -> newer);
        newest.map(BackupStatus.Period::from).ifPresent(time -> measures.add(Measure.of(FROM, seconds(time))));
        newest.map(BackupStatus.Period::until).ifPresent(time -> measures.add(Measure.of(UNTIL, seconds(time))));
    }

    /** The second time of the schedule after the last verified snapshot. So one alert fits hourly and monthly backups. */
    private static Optional<Instant> overdue(Resource<BackupSpec, BackupStatus> backup, Instant verified) {
        var schedule = backup.spec().schedule();
        var status = backup.status();
        if (schedule == null
                || status == null
                || status.cron() == null
                || BackupReport.SUSPENDED.equals(status.phase())) {
            return Optional.empty();
        }
        try {
            var times = CronSchedule.parse(status.cron());
            var zone = ZoneId.of(Objects.requireNonNullElse(schedule.timeZone(), "UTC"));
            return times.next(verified.atZone(zone)).flatMap(times::next).map(ZonedDateTime::toInstant);
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty(); // only Kubernetes can read the schedule
        }
    }

    private static double seconds(Instant time) {
        return (double) time.getEpochSecond();
    }
}
