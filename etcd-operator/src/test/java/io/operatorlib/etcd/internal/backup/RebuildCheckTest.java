package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1CronJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RebuildCheckTest {
    private static final String HERE = "store: {type: S3, path: 'backups/etcd'}";
    private static final String ELSEWHERE = "store: {type: S3, path: 'backups/old'}";

    private static BackupFixture scheduleBeside(String restoreFrom) {
        return new BackupFixture("{cluster: db, schedule: {cron: '0 0 * * *'}, " + BackupFixture.S3 + "}")
                .cluster("{size: 3, restoreFrom: {" + restoreFrom + "}}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ELSEWHERE,
                ELSEWHERE + ", cluster: 'ns/db'",
                "store: {type: GCS, path: 'backups/etcd'}",
                "volume: {claimName: backups}"
            })
    void aScheduleThatARebuildWouldNotReadWarnsAndGoesOn(String location) {
        var backup = scheduleBeside("optional: true, " + location);

        assertThat(backup.condition("UsedForRebuild"))
                .startsWith("False RestoreFromDiffers: this backup writes to backups/etcd in S3");
        assertThat(backup.created(V1CronJob.class)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                HERE,
                HERE + ", to: {latest: true}, cluster: db",
                HERE + ", optional: true, snapshot: '', cluster: ''",
                "optional: true, store: {type: S3, path: 's3://backups/etcd/'}",
                "optional: true, store: {type: OfALaterRelease, path: other}"
            })
    void aSourceThatGivesTheLatestStateCausesNoWarning(String restoreFrom) {
        assertThat(scheduleBeside(restoreFrom).condition("UsedForRebuild")).isEqualTo("none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            S3  | endpoint: 'https://new.example.com'      | endpoint: 'https://old.example.com'               | true
            S3  | endpoint: 'https://s3.example.com:9001'  | endpoint: 'https://s3.example.com:9000'           | true
            S3  | endpoint: 'https://s3.example.com'       | region: 'us-east-1'                               | true
            OSS | endpoint: 'oss-eu-west-1.aliyuncs.com'   | secret: same                                      | true
            ABS | endpoint: 'https://example.com/new'      | endpoint: 'https://example.com/old'               | true
            ABS | secret: new                              | secret: old                                       | true
            S3  | endpoint: 'https://s3.example.com'       | endpoint: 'http://S3.example.com:80/'             | false
            S3  | endpoint: 'http://s3.ns.svc:9000'        | endpoint: 'http://s3.ns.svc.cluster.local:9000'   | false
            S3  | secret: writer                           | endpoint: 'https://s3.eu-central-1.amazonaws.com' | false
            OSS | endpoint: 'oss-cn-hangzhou.aliyuncs.com' | secret: same                                      | false
            """)
    void theSamePathOnAnotherServerWarns(String type, String written, String read, boolean warns) {
        String store = "store: {type: " + type + ", path: 'backups/etcd', %s}";
        var backup = scheduleBeside("optional: true, " + store.formatted(read))
                .edited("{cluster: db, schedule: {cron: '0 0 * * *'}, " + store.formatted(written) + "}");

        assertThat(backup.condition("UsedForRebuild")).startsWith(warns ? "False RestoreFromDiffers" : "none");
    }

    @Test
    void thePodSettingsOfTheRestoreDoNotMatter() {
        var backup = scheduleBeside("optional: true, pod: {resources: {limits: {memory: [much]}}}, " + ELSEWHERE);

        assertThat(backup.condition("UsedForRebuild")).contains("would read backups/old in S3");
    }

    @Test
    void aSingleSnapshotMayGoElsewhere() {
        var backup = scheduleBeside("optional: true, " + ELSEWHERE).edited("{cluster: db, " + BackupFixture.S3 + "}");

        assertThat(backup.condition("UsedForRebuild")).isEqualTo("none");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ELSEWHERE,
                HERE + ", optional: true, cluster: production",
                HERE + ", snapshot: 'a.db'",
                HERE + ", snapshot: 'a.db', to: {latest: true}",
                HERE + ", file: old",
                HERE + ", to: {revision: 7}",
                HERE + ", to: {time: '2030-12-24T14:07:30Z'}",
                HERE + ", to: {}"
            })
    void aSourceThatWasMeantForOneRestoreWarnsForAsLongAsItStays(String restoreFrom) {
        assertThat(scheduleBeside(restoreFrom).condition("UsedForRebuild")).startsWith("False RestoreFromDiffers");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "schedule: {cron: '0 0 * * *', continuous: true}",
                "schedule: {cron: '0 0 * * *'}, encryption: {secret: keys}"
            })
    void aRebuildThatWouldBeRefusedWarnsToo(String fields) {
        var backup = scheduleBeside(HERE).edited("{cluster: db, " + fields + ", " + BackupFixture.S3 + "}");

        assertThat(backup.condition("UsedForRebuild")).startsWith("False RestoreFromDiffers");
    }
}
