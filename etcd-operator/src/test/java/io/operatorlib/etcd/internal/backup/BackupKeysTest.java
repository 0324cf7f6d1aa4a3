package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Condition;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Jobs of an encrypted backup, and the report about its keys. */
final class BackupKeysTest {
    private static BackupFixture backup(String fields) {
        return new BackupFixture("{'cluster':'db'," + BackupFixture.S3 + fields + "}");
    }

    private static BackupFixture encrypted() {
        return backup(",'encryption':{'secret':'age'},'compression':'gzip'");
    }

    private static Condition keysAvailable(BackupFixture backup) {
        return KeyReport.addCondition(backup.plan()).conditions().stream()
                .filter(any -> any.type().equals("KeysAvailable"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void singleScheduledAndRequestedSnapshotsGetTheKeys() {
        var seen = encrypted().seen();
        var resources = new BackupResources(seen, SnapshotSource.of(seen), BackupFixture.IMAGE);

        assertThat(List.of(
                        resources.job("a").getSpec(),
                        resources.requestedJob("b").getSpec(),
                        resources
                                .cronJob("0 0 * * *", "Etc/UTC", false)
                                .getSpec()
                                .getJobTemplate()
                                .getSpec()))
                .map(job -> job.getTemplate().getSpec())
                .allSatisfy(pod -> {
                    var program = pod.getContainers().get(0);
                    assertThat(String.join(" ", program.getArgs()))
                            .contains("--keys /etc/encryption-keys --compression gzip");
                    assertThat(program.getVolumeMounts())
                            .anyMatch(mount -> mount.getMountPath().equals("/etc/encryption-keys"));
                    assertThat(pod.getVolumes().toString()).contains("secretName: age", "nightly-backup-cluster");
                });
    }

    @Test
    void aSpecWithoutTheNewFieldsKeepsTheNameOfItsJob() {
        String hashed = ("{'cluster':'db'," + BackupFixture.S3 + "}").replace('\'', '"');

        assertThat(backup(",'compression':''").created().getMetadata().getName())
                .isEqualTo("nightly-" + BackupNames.hash(hashed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'secret':''}", "{'secret':' '}", "{'secretName':'age'}"})
    void anEncryptionWithoutASecretTakesNoSnapshot(String encryption) {
        var backup = backup(",'encryption':" + encryption);

        assertThat(backup.ready()).startsWith("False SpecInvalid: spec.encryption.secret");
        assertThat(Planned.steps(backup.plan())).isEmpty();
    }

    @Test
    void aMissingKeyIsNamedAlsoAfterThePodIsGone() {
        var backup = encrypted()
                .job("Complete")
                .ended(BackupFixture.STORED.replace(
                        "}", ",'keys':['age1new'],'neededKeys':['age1new','age1old'],'missingKeys':['age1old']}"))
                .reported();
        backup.pods.clear();

        assertThat(backup.plan().status()).extracting("encryption.neededKeys").isEqualTo(List.of("age1new", "age1old"));
        assertThat(keysAvailable(backup).status()).isEqualTo(Condition.Status.FALSE);
        assertThat(keysAvailable(backup).message()).contains("age1old").doesNotContain("age1new");
    }

    @Test
    void keysAreNoLongerAvailableOnceAJobFindsNone() {
        var backup = encrypted()
                .job("Complete")
                .ended(BackupFixture.STORED.replace("}", ",'keys':['age1a'],'neededKeys':['age1a']}"))
                .reported();
        assertThat(keysAvailable(backup).status()).isEqualTo(Condition.Status.TRUE);

        backup.edited("{'cluster':'db'," + BackupFixture.S3 + ",'encryption':{'secret':'typo'}}")
                .job("Failed")
                .ended("{'reason':'KeyMissing','message':'no key'}");

        assertThat(keysAvailable(backup).status()).isEqualTo(Condition.Status.FALSE);
    }

    @Test
    void theKeysOfAnUploaderAreAddedToThoseOfTheSnapshots() {
        var backup = encrypted()
                .job("Complete")
                .ended(BackupFixture.STORED.replace(
                        "}", ",'neededKeys':['returned','upgrade'],'missingKeys':['returned','upgrade']}"));

        assertThat(KeyReport.add(backup.plan(), List.of("returned", "segment"), List.of())
                        .status())
                .extracting("encryption")
                .isEqualTo(new BackupStatus.Keys(
                        List.of(), List.of("returned", "segment", "upgrade"), List.of("upgrade")));
    }

    @Test
    void otherEndpointsCannotBeBackedUpContinuously() {
        assertThat(backup(
                                ",'endpoints':['http://etcd.invalid:2379'],'schedule':{'intervalSeconds':60,'continuous':true}")
                        .ready())
                .startsWith("False SpecInvalid: spec.schedule.continuous needs an EtcdCluster");
    }
}
