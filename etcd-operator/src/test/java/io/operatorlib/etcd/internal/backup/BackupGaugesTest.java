package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Measure;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gauges on which the alerts for backups rest. */
final class BackupGaugesTest {
    private static final String ONCE = "{'cluster':'db'," + BackupFixture.S3 + "}";
    private static final String HIBERNATED = "{'size':0,'version':'3.6.18'}";

    @Test
    void thePhaseFollowsTheLastJob() {
        assertThat(phase(new BackupFixture(ONCE))).isEqualTo("Waiting");
        assertThat(phase(new BackupFixture(ONCE).job("Complete").ended(BackupFixture.STORED)))
                .isEqualTo("Working");
        assertThat(phase(new BackupFixture(ONCE).job("Failed"))).isEqualTo("Failing");
        assertThat(phase(new BackupFixture("{'cluster':'db'}"))).isEqualTo("Failing");
    }

    @Test
    void aSuspendedBackupAndThatOfAHibernatedClusterNeitherFailNorAreOverdue() {
        for (var backup : new BackupFixture[] {
            new BackupFixture(ONCE).cluster(HIBERNATED),
            new BackupFixture(scheduled("'cron':'0 * * * *'")).cluster(HIBERNATED),
            new BackupFixture(scheduled("'cron':'0 * * * *','suspend':true"))
        }) {
            assertThat(phase(backup)).isEqualTo("Suspended");
            assertThat(gauge(backup, BackupGauges.OVERDUE)).isEmpty();
        }
    }

    /** The snapshot is from Tuesday, 2030-01-01, at 00:00 UTC. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'cron':'30 * * * *' | 2030-01-01T01:30:00Z",
                "'cron':'30 4 * * *','timeZone':'Europe/Berlin' | 2030-01-02T03:30:00Z",
                "'cron':'0 3 * * 0' | 2030-01-13T03:00:00Z",
                "'cron':'0 3 * * 1,2' | 2030-01-07T03:00:00Z"
            })
    void aBackupIsOverdueAtTheSecondTimeAfterItsLastVerifiedSnapshot(String schedule, Instant overdue) {
        var backup = new BackupFixture(ONCE).job("Complete").ended(BackupFixture.STORED);
        assertThat(gauge(backup, BackupGauges.OVERDUE)).isEmpty();
        assertThat(gauge(backup.edited(scheduled(schedule)), BackupGauges.OVERDUE)
                        .map(Measure::value))
                .contains((double) overdue.getEpochSecond());
    }

    @Test
    void aBackupThatNeverSucceedsBecomesOverdue() {
        var backup = new BackupFixture(scheduled("'cron':'0 * * * *'"));
        assertThat(gauge(backup, BackupGauges.OVERDUE).map(Measure::value))
                .contains((double) Instant.parse("2029-12-31T04:00:00Z").getEpochSecond());
    }

    @Test
    void onlyAScheduleThatIsNotSuspendedCountsForItsCluster() {
        String hourly = scheduled("'cron':'0 * * * *'");
        for (String spec : new String[] {hourly, ONCE, scheduled("'cron':'0 * * * *','suspend':true")}) {
            assertThat(gauge(new BackupFixture(spec), BackupGauges.ACTIVE))
                    .contains(
                            Measure.of(BackupGauges.ACTIVE, spec.equals(hourly)).tag("etcd_cluster", "db"));
        }
    }

    private static String scheduled(String schedule) {
        return ONCE.replace("}}", "},'schedule':{" + schedule + "}}");
    }

    private static String phase(BackupFixture backup) {
        return gauge(backup, BackupGauges.PHASE).orElseThrow().tags().getOrDefault("phase", "");
    }

    private static Optional<Measure> gauge(BackupFixture backup, String name) {
        return BackupGauges.of(backup.reported().seen().resource()).stream()
                .filter(measure -> measure.name().equals(name))
                .findFirst();
    }
}
