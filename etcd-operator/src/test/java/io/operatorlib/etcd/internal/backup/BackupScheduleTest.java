package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1CronJobStatus;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.Meta;
import io.operatorlib.etcd.FailedSteps;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is reported of a schedule as time passes. It is created at 02:35:20 UTC, and is due at 03:00. */
final class BackupScheduleTest {
    private static final String ONCE = "{'cluster':'db'," + BackupFixture.S3 + "}";
    private static final String HOURLY = ONCE.replace("}}", "},'schedule':{'cron':'0 * * * *'}}");
    private static final Duration DUE = Duration.ofMinutes(25);

    private final BackupFixture backup = new BackupFixture(HOURLY).afterFirstSnapshot();

    private String readyAt(Duration age) {
        backup.age = age;
        return backup.ready();
    }

    private static V1Job job(String name) {
        var job = new BackupFixture(ONCE).created();
        job.getMetadata().setName(name);
        return job;
    }

    @Test
    void aTimeThatPassesWithoutAJobIsReportedWithinAMinuteAlsoAfterASuccess() {
        backup.job(job("first"), "Complete").ended(BackupFixture.STORED);
        var cronJob = backup.applyCronJob();
        assertThat(backup.plan().requeueAfter()).contains(DUE.plusSeconds(45 - 20));
        assertThat(readyAt(DUE.plusSeconds(44))).startsWith("True SnapshotStored");
        assertThat(readyAt(DUE.plusSeconds(45)))
                .startsWith("False JobNotCreated")
                .contains("2029-12-31T03:00:00Z", "quota", "kubectl describe cronjob nightly-backup");
        assertThat(Planned.steps(backup.plan()).stream()
                        .flatMap(step ->
                                step instanceof Planned.DryRun trial ? Stream.of(trial.object()) : Stream.empty()))
                .singleElement()
                .matches(job -> "nightly-backup".equals(job.getMetadata().getName()));
        backup.lastOutcome = FailedSteps.of(
                        plan -> plan.dryRun(new V1Job().metadata(FailedSteps.named("nightly-backup"))),
                        "Forbidden",
                        "exceeded quota: jobs")
                .repeated(1, Instant.EPOCH);
        assertThat(backup.ready()).startsWith("False JobNotCreated").endsWith("exceeded quota: jobs");

        backup.member("db-b", "null");
        assertThat(backup.applyCronJob().getMetadata())
                .as("another member is no other schedule")
                .isEqualTo(cronJob.getMetadata());
        assertThat(readyAt(Duration.ofDays(9))).startsWith("False JobNotCreated");

        backup.cronJobs
                .get(0)
                .status(new V1CronJobStatus()
                        .lastScheduleTime(backup.seen().now().atOffset(ZoneOffset.UTC)));
        assertThat(backup.ready()).startsWith("True SnapshotStored");
    }

    @Test
    void theTimeIsThatOfTheZone() {
        backup.edited(HOURLY.replace("'0 * * * *'", "'0 5 * * *','timeZone':'Europe/Berlin'"));
        backup.applyCronJob();
        assertThat(readyAt(DUE.plusMinutes(59))).startsWith("True Scheduled");
        assertThat(readyAt(DUE.plusMinutes(61))).startsWith("False JobNotCreated");
    }

    @Test
    void timesBeforeAnEditOrDuringASuspensionAreNotMissed() {
        for (String before : List.of("'0 0 1 6 *'", "'0 * * * *','suspend':true")) {
            backup.age = Duration.ZERO;
            backup.edited(HOURLY.replace("'0 * * * *'", before));
            backup.applyCronJob();
            assertThat(readyAt(Duration.ofDays(2))).startsWith("True");
            backup.edited(HOURLY);
            assertThat(backup.ready()).startsWith("True Scheduled");
            backup.applyCronJob();
            assertThat(backup.ready()).startsWith("True Scheduled");
            assertThat(readyAt(Duration.ofDays(3))).startsWith("False JobNotCreated");
        }
    }

    @Test
    void timesDuringALongJobAreNotMissed() {
        var cronJob = backup.applyCronJob();
        backup.job(job("long"), "").ended(BackupFixture.STORED);
        assertThat(readyAt(DUE.plusMinutes(5))).startsWith("True");
        backup.job(job("long"), "Complete");
        cronJob.status(
                new V1CronJobStatus().lastSuccessfulTime(backup.seen().now().atOffset(ZoneOffset.UTC)));
        assertThat(backup.ready()).startsWith("True SnapshotStored");
    }

    @Test
    void aDayThatNeverComesIsReportedAndAnExpressionThatOnlyKubernetesKnowsIsLeftToIt() {
        backup.edited(HOURLY.replace("0 * * * *", "0 0 30 2 *"));
        backup.applyCronJob();
        assertThat(backup.ready()).startsWith("False JobNotCreated").contains("never", "spec.schedule.cron");

        backup.edited(HOURLY.replace("0 * * * *", "@every 1h"));
        backup.applyCronJob();
        assertThat(readyAt(Duration.ofDays(1))).startsWith("True Scheduled");
    }

    @Test
    void aSnapshotFromANodeWhoseClockWasAheadDoesNotStayTheLastOne() {
        backup.job(job("ahead"), "Complete")
                .ended(BackupFixture.STORED.replace("2030", "2099"))
                .reported();
        backup.age = Duration.ofDays(2);
        backup.job(job("later"), "Complete").ended(BackupFixture.STORED);

        var status = Objects.requireNonNull(backup.plan().status());
        assertThat(Objects.requireNonNull(status.snapshot()).key()).contains("2030");
        assertThat(status.lastVerified()).isEqualTo("2030-01-01T00:00:00Z");
    }

    @Test
    void everyNameOfABackupGivesACronJobOfItsOwnThatKubernetesAccepts() {
        var names = Stream.of("a".repeat(45), "a".repeat(46), "a".repeat(252) + "b", "a".repeat(253), "a.b", "a-b")
                .map(name -> new Meta(
                        "ns", name, "u", "1", 1, Map.of(), Map.of(), List.of(), List.of(), Instant.EPOCH, null))
                .map(BackupNames::common);
        assertThat(names).doesNotHaveDuplicates().allMatch(name -> name.matches("[-a-z0-9]{1,52}"));
    }
}
