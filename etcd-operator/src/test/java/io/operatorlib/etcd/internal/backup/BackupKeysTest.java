package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.backup.shared.BackupNames;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Jobs of an encrypted backup, and the report about its keys. */
final class BackupKeysTest {
    // These keys protect nothing. The public ones are those that age-keygen -y prints.
    private static final String OLD_FILE = "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";
    private static final String OLD = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj";
    private static final String NEW_FILE = "AGE-SECRET-KEY-18JU97LD9Q7GK8HGCTRWRWU8YRA0ZP3TE2UC2T74T8X4XH5JX9SMSYT5VHU";
    private static final String NEW = "age13lge6cspg2hvzjvw2rwahn98chv79uuxd64devwq4t9jveml4smsk8sth2";

    private static BackupFixture backup(String fields) {
        return new BackupFixture("{'cluster':'db'," + BackupFixture.S3 + fields + "}");
    }

    private static BackupFixture encrypted() {
        var backup = backup(",'encryption':{'secret':'age'},'compression':'gzip'");
        backup.secret = secret(NEW_FILE);
        return backup;
    }

    private static V1Secret secret(String... files) {
        var secret = new V1Secret().metadata(new V1ObjectMeta().namespace("ns").name("age"));
        for (int i = 0; i < files.length; i++) {
            secret.putDataItem("key-" + i, files[i].getBytes(StandardCharsets.UTF_8));
        }
        return secret;
    }

    private static BackupFixture stored(String keys) {
        return encrypted()
                .job("Complete")
                .ended(BackupFixture.STORED.replace(
                        "}", "," + keys.replace("OLD", OLD).replace("NEW", NEW) + "}"))
                .reported();
    }

    private static Condition keysAvailable(BackupFixture backup) {
        return KeyReport.addCondition(backup.seen(), backup.plan()).conditions().stream()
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
    void aMissingKeyIsNamedAlsoAfterThePodIsGoneUntilItIsPutBack() {
        var backup = stored("'keys':['NEW'],'neededKeys':['NEW','OLD'],'missingKeys':['OLD']");
        backup.pods.clear();

        assertThat(backup.plan().status()).extracting("encryption.neededKeys").isEqualTo(List.of(NEW, OLD));
        assertThat(keysAvailable(backup).status()).isEqualTo(Condition.Status.FALSE);
        assertThat(keysAvailable(backup).message()).contains(OLD).doesNotContain(NEW);

        backup.secret = secret(OLD_FILE, NEW_FILE);
        assertThat(keysAvailable(backup).status()).isEqualTo(Condition.Status.TRUE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'keys':['OLD'],'neededKeys':['OLD']",
                "'keys':['NEW','OLD'],'neededKeys':['OLD']",
                "'keys':['age1gone','OLD'],'neededKeys':[]"
            })
    void aRemovedKeyIsMissingWithoutAnotherSnapshot(String keys) {
        var backup = stored(keys);
        backup.secret = secret(OLD_FILE, NEW_FILE);
        assertThat(keysAvailable(backup).status()).isEqualTo(Condition.Status.TRUE);
        assertThat(KeyReport.addCondition(backup.seen(), backup.plan()).requeueAfter())
                .contains(Duration.ofMinutes(1));

        backup.secret = secret(NEW_FILE, "# " + OLD_FILE);

        assertThat(keysAvailable(backup).status()).isEqualTo(Condition.Status.FALSE);
        assertThat(keysAvailable(backup).message()).contains(OLD);
        assertThat(KeyReport.addCondition(backup.seen(), backup.plan()).status())
                .as("the source of the alert")
                .extracting("encryption.missingKeys")
                .asString()
                .contains(OLD);
    }

    @Test
    void theOldKeyOfARotationCanGoOnceNoFileNeedsIt() {
        assertThat(keysAvailable(stored("'keys':['NEW','OLD'],'neededKeys':[]")).status())
                .isEqualTo(Condition.Status.TRUE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theOperatorReadsTheFilesThatAJobAccepts(String encoding) {
        String file = "\uFEFF" + OLD_FILE + "\r\n# public key: " + NEW + "\r\n\u00A0" + NEW_FILE + " ";

        var keys = PublicKeys.of(new V1Secret().putDataItem("both", file.getBytes(Charset.forName(encoding))));

        assertThat(List.of(OLD, NEW)).allMatch(keys::contains);
    }

    @Test
    void keysAreNoLongerAvailableOnceAJobFindsNone() {
        var backup = stored("'keys':['NEW'],'neededKeys':['NEW']");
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
