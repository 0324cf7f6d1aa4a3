package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.etcd.FailedSteps;
import io.operatorlib.etcd.Planned;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The objects and reports that follow from what was observed of a backup. */
final class BackupReconcilerTest {
    private static final String ONCE = "{'cluster':'db'," + BackupFixture.S3 + "}";
    private static final String NIGHTLY = "{'cluster':'db'," + BackupFixture.S3
            + ",'schedule':{'cron':'30 2 * * *','timeZone':'Europe/Berlin','keep':7}}";

    private static V1PodSpec pod(V1Job job) {
        return job.getSpec().getTemplate().getSpec();
    }

    private static V1Container container(V1Job job) {
        return pod(job).getContainers().get(0);
    }

    @Test
    void aBackupIsOneJobOfTheOperatorsImage() {
        var job = new BackupFixture(ONCE).created();
        assertThat(container(job).getImage()).isEqualTo(BackupFixture.IMAGE);
        assertThat(container(job).getArgs())
                .containsExactly(
                        "snapshot",
                        "save",
                        "--cluster",
                        "ns/db",
                        "--endpoints",
                        "http://db-client.ns.svc:2379",
                        "--target",
                        "s3://backups/etcd",
                        "--owner",
                        "ns/nightly",
                        "--members",
                        "http://db-a.db.ns.svc:2379",
                        "--resource",
                        "/etc/etcd-cluster/etcdcluster.json",
                        "--cluster-uid",
                        "u");
    }

    @Test
    void theJobsPodsHaveNoRightsInTheApi() {
        var backup = new BackupFixture(ONCE);
        var account = backup.created(V1ServiceAccount.class).orElseThrow();
        var pod = pod(backup.created());
        assertThat(pod.getServiceAccountName()).isEqualTo(account.getMetadata().getName());
        assertThat(pod.getAutomountServiceAccountToken()).isFalse();
        assertThat(account.getAutomountServiceAccountToken()).isFalse();
    }

    @Test
    void aServiceAccountOfTheUserIsUsedAndNoneIsCreated() {
        var backup = new BackupFixture(ONCE.replace("}}", "},'serviceAccountName':'with-web-identity'}"));
        assertThat(pod(backup.created()).getServiceAccountName()).isEqualTo("with-web-identity");
        assertThat(backup.created(V1ServiceAccount.class)).isEmpty();
    }

    @Test
    void theClusterIsStoredBesideItsData() {
        var map = new BackupFixture(ONCE).created(V1ConfigMap.class).orElseThrow();
        assertThat(map.getData().get("etcdcluster.json"))
                .contains("\"spec\":{\"size\":3,\"version\":\"3.6.18\"}")
                .doesNotContain("uid");
    }

    @Test
    void theCredentialsAreKeysOrFiles() {
        var job = new BackupFixture(ONCE).created();
        assertThat(container(job).getEnv())
                .extracting(variable -> variable.getName())
                .contains("AWS_ACCESS_KEY_ID", "AWS_SHARED_CREDENTIALS_FILE", "AWS_CONFIG_FILE");
        assertThat(pod(job).getVolumes())
                .anyMatch(volume -> volume.getSecret() != null
                        && "s3".equals(volume.getSecret().getSecretName()));
    }

    private static Map<String, String> secretKeys(V1Job job) {
        return container(job).getEnv().stream()
                .filter(variable -> variable.getValueFrom() != null)
                .collect(Collectors.toMap(
                        V1EnvVar::getName,
                        variable -> variable.getValueFrom().getSecretKeyRef().getKey()));
    }

    @Test
    void alibabaCloudTakesS3RequestsWithTheCredentialsOfOldManifests() {
        var store = "{'cluster':'db','store':{'type':'OSS','path':'a/b','secret':'oss'%s}}";
        assertThat(container(new BackupFixture(store.formatted("")).created()).getArgs())
                .containsSequence("--s3-endpoint", "https://s3.oss-cn-hangzhou.aliyuncs.com");
        var job = new BackupFixture(store.formatted(",'endpoint':'http://oss-eu-central-1.aliyuncs.com'")).created();
        assertThat(container(job).getArgs())
                .containsSequence("--s3-endpoint", "https://s3.oss-eu-central-1.aliyuncs.com");
        assertThat(secretKeys(job))
                .containsEntry("AWS_ACCESS_KEY_ID", "accessKeyID")
                .containsEntry("AWS_SECRET_ACCESS_KEY", "accessKeySecret");
        for (String own : List.of("https://oss.example.com", "https://s3.oss-cn-beijing.aliyuncs.com")) {
            var other = new BackupFixture(store.formatted(",'endpoint':'" + own + "'")).created();
            assertThat(container(other).getArgs()).containsSequence("--s3-endpoint", own);
        }
    }

    @Test
    void theUserForEtcdComesFromASecret() {
        var job = new BackupFixture(ONCE.replace("}}", "},'userSecret':'etcd-root'}")).created();
        assertThat(secretKeys(job))
                .containsEntry("ETCDCTL_USER", "username")
                .containsEntry("ETCDCTL_PASSWORD", "password");
    }

    @Test
    void aVolumeClaimIsAFolderOfThePod() {
        var job = new BackupFixture("{'cluster':'db','volume':{'claimName':'backups','path':'etcd'}}").created();
        assertThat(container(job).getArgs()).contains("file:///snapshots/etcd");
        assertThat(pod(job).getVolumes()).anyMatch(volume -> volume.getPersistentVolumeClaim() != null);
    }

    @Test
    void aManifestOfTheCoreOsOperatorNamesTheClusterByItsService() {
        var backup = new BackupFixture("{'endpoints':['http://db-client:2379']," + BackupFixture.S3 + "}");
        assertThat(container(backup.created()).getArgs()).contains("ns/db", "http://db-client:2379", "--resource");
    }

    @Test
    void snapshotsOfAnotherEtcdAreNeverThoseOfACluster() {
        var backup = new BackupFixture("{'endpoints':['https://db-client.elsewhere:2379']," + BackupFixture.S3 + "}");
        assertThat(container(backup.created()).getArgs()).contains("ns/external.nightly");
    }

    @Test
    void theResultIsReported() {
        var backup = new BackupFixture(ONCE).job("");
        assertThat(backup.ready()).startsWith("False Running");
        backup.job(backupJob(ONCE), "Complete").ended(BackupFixture.STORED);
        assertThat(backup.ready())
                .isEqualTo("True SnapshotStored: the last snapshot is etcd/ns/db/20300101T000000Z.db");
        assertThat(backup.condition("Verified")).startsWith("True SameContent");
        var status = Objects.requireNonNull(backup.plan().status());
        assertThat(Objects.requireNonNull(status.snapshot()).revision()).isEqualTo(17);
        assertThat(status.lastVerified()).isEqualTo(Instant.parse("2030-01-01T00:00:00Z"));
        assertThat(Planned.steps(backup.plan())).isEmpty();
    }

    private static V1Job backupJob(String spec) {
        return new BackupFixture(spec).created();
    }

    @Test
    void theResultOutlivesItsPod() {
        var backup = new BackupFixture(ONCE)
                .job("Complete")
                .ended(BackupFixture.STORED)
                .reported();
        backup.pods.clear();
        var status = Objects.requireNonNull(backup.plan().status());
        assertThat(Objects.requireNonNull(status.snapshot()).revision()).isEqualTo(17);
        assertThat(backup.ready()).startsWith("True SnapshotStored");
    }

    @Test
    void aFailureHasTheReasonOfTheProgram() {
        var backup = new BackupFixture(ONCE)
                .job("Failed")
                .ended(
                        "{\"reason\":\"WrongCredentials\",\"message\":\"the store refuses the key: correct the Secret s3\"}");
        assertThat(backup.ready())
                .isEqualTo("False WrongCredentials: the store refuses the key: correct the Secret s3");
        assertThat(backup.plan().events())
                .anyMatch(event -> event.warning() && event.reason().equals("WrongCredentials"));
    }

    @Test
    void aProgramThatWasKilledLeavesTheEndOfItsLog() {
        assertThat(new BackupFixture(ONCE)
                        .job("Failed")
                        .ended("OutOfMemoryError\n")
                        .ready())
                .isEqualTo("False SnapshotFailed: OutOfMemoryError");
        assertThat(new BackupFixture(ONCE).job("Failed").ready())
                .startsWith("False SnapshotFailed")
                .contains("BackoffLimitExceeded");
    }

    @Test
    void aPodThatCannotStartIsReported() {
        assertThat(new BackupFixture(ONCE).job("").waits("ErrImagePull").ready())
                .startsWith("False PodNotRunning")
                .contains("ErrImagePull: no such image");
    }

    @Test
    void aCorrectedSpecGetsAnotherJobAndTheFormerOneIsDeleted() {
        var backup = new BackupFixture(ONCE).job("Failed").edited(ONCE.replace("backups/etcd", "backups/other"));
        assertThat(Planned.steps(backup.plan())).anyMatch(Planned.Delete.class::isInstance);
        assertThat(container(backup.created()).getArgs()).contains("s3://backups/other");
    }

    @Test
    void anotherImageOfTheOperatorDoesNotRepeatABackup() {
        var backup = new BackupFixture(ONCE).job("Complete");
        backup.image = "registry.example.com/etcd-operator:3";
        assertThat(Planned.steps(backup.plan())).isEmpty();
    }

    @Test
    void aScheduleIsACronJob() {
        var backup = new BackupFixture(NIGHTLY);
        var spec = backup.created(V1CronJob.class).orElseThrow().getSpec();
        assertThat(spec.getSchedule()).isEqualTo("30 2 * * *");
        assertThat(spec.getTimeZone()).isEqualTo("Europe/Berlin");
        assertThat(spec.getConcurrencyPolicy()).isEqualTo("Forbid");
        assertThat(container(new V1Job().spec(spec.getJobTemplate().getSpec())).getArgs())
                .containsSequence("--keep", "7");
        assertThat(backup.ready()).startsWith("False Running");
    }

    @Test
    void aHibernatedClusterSuspendsItsSchedule() {
        var backup = new BackupFixture(NIGHTLY).cluster("{'size':0}");
        assertThat(backup.created(V1CronJob.class).orElseThrow().getSpec().getSuspend())
                .isTrue();
        assertThat(new BackupFixture(ONCE).cluster("{'size':0}").ready()).startsWith("False ClusterHibernated");
    }

    @Test
    void theLastFinishedJobOfAScheduleCounts() {
        var backup = new BackupFixture(ONCE).job("Complete").ended(BackupFixture.STORED);
        var next = backupJob(ONCE);
        next.getMetadata().setName("next");
        backup.job(next, "").edited(NIGHTLY);
        assertThat(backup.ready()).startsWith("True SnapshotStored");
        backup.job(next, "Failed").ended("{\"reason\":\"StoreFull\",\"message\":\"free some space\"}");
        assertThat(backup.ready()).startsWith("False StoreFull");
        assertThat(Objects.requireNonNull(backup.plan().status()).lastVerified())
                .isNotNull();
    }

    @Test
    void whatCannotBeCarriedOutIsRefusedWithAdviceAndChangesNothing() {
        refused("{" + BackupFixture.S3 + "}", "spec.cluster is missing");
        refused("{'cluster':'other'," + BackupFixture.S3 + "}", "there is no EtcdCluster other");
        refused("{'cluster':'db'}", "spec.store and spec.volume are missing");
        refused("{'cluster':'db','store':{'type':'S3'}}", "spec.store.path is missing");
        refused("{'cluster':'db','store':{'type':'ABS','path':'a/b','kmsKeyId':'k'}}", "apply only to S3");
        refused(ONCE.replace("}}", "},'schedule':{'keep':2}}"), "neither");
        refused(ONCE.replace("}}", "},'schedule':{'cron':'* * * * *','intervalSeconds':60}}"), "both");
    }

    private static void refused(String spec, String advice) {
        var backup = new BackupFixture(spec);
        assertThat(backup.ready()).startsWith("False SpecInvalid").contains(advice);
        assertThat(Planned.steps(backup.plan())).isEmpty();
    }

    @Test
    void withoutItsImageTheOperatorSaysWhatToSet() {
        var backup = new BackupFixture(ONCE);
        backup.image = "";
        assertThat(backup.ready()).startsWith("False OperatorImageUnknown").contains("POD_NAME");
    }

    @Test
    void anObjectThatTheApiServerRefusesIsReported() {
        var backup = new BackupFixture(NIGHTLY.replace("30 2", "99 2"));
        backup.lastOutcome = FailedSteps.of(
                        plan -> plan.apply(new V1CronJob().metadata(FailedSteps.named("nightly-backup"))),
                        "Invalid",
                        "bad schedule")
                .repeated(1, Instant.EPOCH);
        assertThat(backup.ready()).startsWith("False ObjectRefused").contains("bad schedule");
    }

    @Test
    void aBackupOfAStartingClusterLearnsWhetherItsPodIsAdmittedAndUsesNoTry() {
        var backup = new BackupFixture(ONCE);
        backup.members.clear();
        assertThat(Planned.steps(backup.plan())).as("the members come first").isEmpty();

        backup.members.add(new MemberEncryption("ns", "db", "db-a", /* voter= */ false, null));
        var trial = backup.created();
        assertThat(trial.getSpec().getTemplate().getSpec().getSchedulingGates()).hasSize(1);
        backup.job("").age = Duration.ofMinutes(1);
        assertThat(backup.ready()).contains("quota");
        assertThat(backup.waits("").ready()).startsWith("False Pending").contains("voting members");

        backup.member("db-b", "null");
        assertThat(backup.created().getSpec().getTemplate().getSpec().getSchedulingGates())
                .isNullOrEmpty();
        assertThat(Planned.steps(backup.plan()))
                .filteredOn(Planned.Delete.class::isInstance)
                .hasSize(1);
        backup.edited(ONCE.replaceFirst("[{]", "{'schedule':{'cron':'0 4 * * *'},"));
        assertThat(Planned.steps(backup.plan()))
                .filteredOn(Planned.Delete.class::isInstance)
                .hasSize(1);
    }
}
