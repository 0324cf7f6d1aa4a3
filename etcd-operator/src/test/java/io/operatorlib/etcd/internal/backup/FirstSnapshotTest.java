package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1CronJobStatus;
import io.kubernetes.client.openapi.models.V1Job;
import io.operatorlib.etcd.Planned;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A schedule takes a snapshot at once, and is ready only when that is verified. */
final class FirstSnapshotTest {
    private static final String YEARLY = "{'cluster':'db'," + BackupFixture.S3 + ",'schedule':{'cron':'0 0 1 6 *'}}";
    private static final String ELSEWHERE = YEARLY.replace("backups/etcd", "other/etcd");
    private static final String NO_BUCKET = "{'reason':'BucketMissing','message':'create it'}".replace('\'', '"');
    private static final String UNVERIFIED = BackupFixture.STORED.replace("true", "false");

    private final BackupFixture backup = new BackupFixture(YEARLY);

    private List<Planned> deletions() {
        return Planned.steps(backup.plan()).stream()
                .filter(Planned.Delete.class::isInstance)
                .toList();
    }

    @Test
    void aNewScheduleIsReadyOnlyWhenItsFirstSnapshotIsVerified() {
        backup.applyCronJob();
        assertThat(backup.ready()).startsWith("False Running");
        var job = backup.created();

        assertThat(backup.job(job, "").ready())
                .startsWith("False Running")
                .contains(job.getMetadata().getName());
        assertThat(backup.created(V1Job.class)).isEmpty();

        assertThat(backup.job(job, "Complete").ended(BackupFixture.STORED).ready())
                .startsWith("True SnapshotStored");
        assertThat(backup.created(V1Job.class)).isEmpty();
        assertThat(deletions()).isEmpty();
    }

    @Test
    void neitherADeletedJobNorAnEditOfTheTimesRepeatsTheSnapshot() {
        backup.afterFirstSnapshot().edited(YEARLY.replace("1 6", "1 7"));

        assertThat(backup.ready()).startsWith("True");
        assertThat(backup.created(V1Job.class)).isEmpty();
    }

    @Test
    void aFailedJobIsReportedUntilItsSuccessorHasSucceeded() {
        backup.applyCronJob();
        assertThat(backup.job("Failed").ended(NO_BUCKET).ready()).startsWith("False BucketMissing");
        assertThat(backup.created(V1Job.class)).isEmpty();
        assertThat(backup.plan().requeueAfter()).contains(Duration.ofSeconds(280));

        backup.age = Duration.ofMinutes(5);
        var second = backup.created();
        backup.job(second, "").ended(BackupFixture.STORED);
        assertThat(backup.ready()).startsWith("False BucketMissing");
        assertThat(deletions()).isEmpty();

        assertThat(backup.job(second, "Complete").ready()).startsWith("True SnapshotStored");
        assertThat(deletions())
                .singleElement()
                .asString()
                .contains(backup.jobs.get(0).name());
    }

    @Test
    void anUnverifiedSnapshotIsNotReadyAndIsTakenAtMostThreeTimes() {
        backup.applyCronJob();
        backup.age = Duration.ofHours(1);
        for (int attempt = 1; attempt <= 3; attempt++) {
            assertThat(backup.job("Complete").ended(UNVERIFIED).ready()).startsWith("False NotVerified");
        }

        assertThat(backup.created(V1Job.class)).isEmpty();
        assertThat(backup.ready())
                .endsWith("delete the Job " + backup.jobs.get(2).name());
    }

    @Test
    void anotherStoreNeedsASnapshotOfItsOwnAndTheRevertNeedsNone() {
        backup.job("Complete").ended(BackupFixture.STORED).reported().applyCronJob();

        backup.edited(ELSEWHERE).applyCronJob();
        assertThat(backup.ready()).startsWith("False Running");
        assertThat(backup.created().toString()).contains("s3://other/etcd");
        assertThat(backup.job("Failed").ended(NO_BUCKET).ready()).startsWith("False BucketMissing");

        assertThat(backup.edited(YEARLY).ready()).startsWith("True");
        assertThat(backup.created(V1Job.class)).isEmpty();
    }

    @Test
    void aCorrectedSpecReplacesTheJobThatHangs() {
        var hanging = backup.created();
        backup.job(hanging, "").edited(YEARLY.replace("'schedule'", "'serviceAccountName':'uploader','schedule'"));

        assertThat(deletions())
                .singleElement()
                .asString()
                .contains(hanging.getMetadata().getName());
        assertThat(backup.created().toString()).contains("serviceAccountName: uploader");
    }

    @Test
    void theSnapshotWaitsForVotingMembersAndForTheEndOfASuspension() {
        assertThat(new BackupFixture(YEARLY.replace("'cron'", "'suspend':true,'cron'")).created(V1Job.class))
                .isEmpty();

        backup.members.clear();
        backup.applyCronJob();
        assertThat(backup.ready()).startsWith("False Pending");
        assertThat(backup.created(V1Job.class)).isEmpty();
    }

    @Test
    void aScheduleOfAnEarlierReleaseTakesASnapshotOnlyIfItHasNoneInItsStore() {
        V1CronJob cronJob = backup.applyCronJob();
        cronJob.getMetadata().getAnnotations().keySet().removeIf(key -> key.endsWith("/verified-store"));
        assertThat(backup.created(V1Job.class)).isPresent();

        cronJob.status(
                new V1CronJobStatus().lastSuccessfulTime(backup.seen().now().atOffset(ZoneOffset.UTC)));
        assertThat(backup.created(V1Job.class)).isEmpty();
        assertThat(backup.ready()).startsWith("True");

        assertThat(backup.edited(ELSEWHERE).created(V1Job.class)).isPresent();
    }
}
