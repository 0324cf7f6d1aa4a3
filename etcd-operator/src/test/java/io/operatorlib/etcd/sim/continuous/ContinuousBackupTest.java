package io.operatorlib.etcd.sim.continuous;

import static io.operatorlib.etcd.sim.continuous.BackedUpCluster.CRON_JOBS;
import static io.operatorlib.etcd.sim.continuous.BackedUpCluster.DEPLOYMENTS;
import static io.operatorlib.etcd.sim.continuous.BackedUpCluster.RESOURCES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The uploader of an EtcdBackup, and what the status says about it. */
@LargeOnly
final class ContinuousBackupTest {
    @Test
    @Slow
    void theUploaderFollowsTheSpecAtEachCrashPoint() {
        var runs = new CrashSample(15, 1).run("continuous", 1, sim -> {
            var cluster = BackedUpCluster.start(sim);
            cluster.injectFaultsFromHere();
            var backup = BackedUpCluster.uploading(cluster, "all");
            backup.edit("{'encryption':{'secret':'keys'},'compression':'gzip'}");
            backup.reports("Ready", "True");
            assertThat(backup.uploaders()).singleElement().asString().contains("--keys", "gzip");
            assertThat(backup.list(CRON_JOBS)).singleElement().asString().contains("--keys", "gzip");
            backup.edit("{'encryption':null,'schedule':{'continuous':false}}");
            backup.losesItsUploader();
            backup.reports("Ready", "True");
            backup.eventually(
                    "the schedule is plain",
                    () -> !backup.list(CRON_JOBS).toString().contains("--keys"));
            assertThat(backup.resource().get("status").toString()).doesNotContainIgnoringCase("continuous");
        });
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    void theVerifiedSnapshotOfTheUploaderCountsAlsoAfterTheUploaderIsGone() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            backup.reports("Verified", "True SameContent");
            var verified = Json.at(backup.resource(), "status", "lastVerified");
            assertThat(verified).isNotNull();

            backup.edit("{'schedule':{'continuous':false}}");
            backup.losesItsUploader();
            backup.reports("Verified", "True SameContent");
            assertThat(Json.at(backup.resource(), "status", "lastVerified")).isEqualTo(verified);
        }
    }

    @Test
    void aBackupWithTheLongestNameKeepsItsUploaderWhileMembersChangeAndLosesItWhenDeleted() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(BackedUpCluster.start(sim), "a.".repeat(126) + "z");
            var before = backup.uploaders();
            backup.cluster().resize(2);
            backup.cluster().converges(2);
            assertThat(backup.uploaders()).isEqualTo(before);

            backup.cluster().kubernetes().delete(RESOURCES + "etcdbackups/" + backup.name());
            backup.losesItsUploader();
        }
    }

    @Test
    void theUploaderHasThePodSettingsOfTheClusterAndTheBackupExceptADeadline() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            backup.cluster().editSpec("pod", "{\"labels\": {\"team\": \"payments\"}}");
            backup.edit("{'pod':{'annotations':{'cost':'shared'},'template':{'spec':{'activeDeadlineSeconds':600}}}}");
            backup.reports("Ready", "True");

            assertThat(backup.list(DEPLOYMENTS).toString())
                    .contains("payments", "shared", "\"tolerationSeconds\":30")
                    .doesNotContain("activeDeadlineSeconds");
            assertThat(backup.cluster().unusedGrants())
                    .filteredOn(grant -> grant.contains("deployments"))
                    .as("an admission plugin of real servers requires it for a change of the owner")
                    .containsExactly("delete deployments.apps");
        }
    }

    @Test
    void aSuspendedOrHibernatedBackupHasNoUploaderAndKeepsItsPeriods() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            backup.edit("{'schedule':{'suspend':true}}");
            backup.losesItsUploader();
            backup.reports("Continuous", "False Suspended");
            backup.edit("{'schedule':{'suspend':false}}");
            backup.reports("Continuous", "True");

            backup.cluster().resize(0);
            backup.losesItsUploader();
            backup.reports("Continuous", "False Suspended");
            assertThat(backup.condition("Ready")).startsWith("True Suspended");
            assertThat(backup.gauge("continuous.current")).isEmpty();
            assertThat(backup.gauge("restorable.until.timestamp.seconds")).isPresent();
            backup.cluster().resize(1);
            backup.reports("Continuous", "True");
        }
    }

    @Test
    void readyIsFalseWhileTheUploaderFailsLagsOrDoesNotAnswer() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            var store = backup.cluster().runtime().snapshots();
            assertThat(backup.gauge("continuous.current")).contains(1.0);
            store.available(false);
            backup.reports("Ready", "False StoreUnavailable: the store refuses");
            store.available(true);

            store.uploaders().reads(false);
            backup.reports("Ready", "False Lagging");
            assertThat(backup.gauge("continuous.lag.seconds")).contains(60.0);
            store.uploaders().reads(true);

            store.uploaders().reachable(false);
            backup.reports("Ready", "False UploaderUnreachable");
            assertThat(backup.gauge("continuous.lag.seconds")).isEmpty();
            assertThat(backup.gauge("continuous.current")).contains(0.0);
            store.uploaders().reachable(true);
            backup.reports("Ready", "True");

            backup.cluster().runtime().pulls(false);
            backup.cluster().kubernetes().delete(DEPLOYMENTS + "/all-uploader");
            backup.reports("Ready", "False PodNotRunning: the pod all-uploader");
        }
    }

    @Test
    void theStatusOfAnIdleClusterIsNotWritten() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            backup.cluster().model().uploaders().idle();
            sim.pass(Duration.ofMinutes(1));
            var before = List.of(backup.resource(), backup.list(DEPLOYMENTS));

            sim.pass(Duration.ofMinutes(3));

            assertThat(List.of(backup.resource(), backup.list(DEPLOYMENTS))).isEqualTo(before);
            assertThat(backup.condition("Continuous")).startsWith("True");
        }
    }

    @Test
    void aVolumeForOneNodeGetsSnapshotsAndNoUploader() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            for (String mode : List.of("Once", "Many")) {
                backup.cluster().kubernetes().create(TestCluster.CLAIMS, """
    {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "%s", "labels": {}},
     "spec": {"accessModes": ["ReadWrite%s"], "resources": {"requests": {"storage": "1Gi"}}}}
    """.formatted(
                                mode.toLowerCase(Locale.ROOT), mode));
            }
            backup.edit("{'store':null,'volume':{'claimName':'once'}}");
            backup.reports("Ready", "False VolumeNotShared");
            backup.losesItsUploader();
            assertThat(backup.list(CRON_JOBS).toString()).contains("\"claimName\":\"once\"");

            backup.edit("{'volume':{'claimName':'many'}}");
            backup.reports("Continuous", "True");
        }
    }

    @Test
    void anEditWithEncryptionAndAMistakeLeavesNothingThatStoresPlainText() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            for (String empty : List.of("{}", "{'secret':''}", "{'secretName':'keys'}")) {
                assertThatThrownBy(() -> backup.edit("{'encryption':" + empty + "}"))
                        .hasMessageContaining("secret");
            }

            backup.edit("{'encryption':{'secret':'keys'},'schedule':{'intervalSeconds':60}}");

            backup.reports("Ready", "False SpecInvalid");
            backup.losesItsUploader();
            assertThat(backup.list(CRON_JOBS)).isEmpty();
        }
    }

    @Test
    void anEditInTheVersionOfTheCoreOsOperatorKeepsTheNewFields() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            backup.edit(
                    "{'encryption':{'secret':'keys'},'compression':'gzip','schedule':{'cron':null,'intervalSeconds':600}}");

            backup.cluster().kubernetes().patch(RESOURCES.replace("/v1/", "/v1beta2/") + "etcdbackups/all", """
    {"spec": {"s3": {"path": "other/etcd"}, "backupPolicy": {"maxBackups": 3}}}""");

            assertThat(backup.resource().get("spec").toString())
                    .contains("other/etcd", "\"keep\":3", "\"secret\":\"keys\"", "gzip", "\"continuous\":true");
        }
    }

    @Test
    void aRoleWithoutDeploymentsStopsOnlyTheUploader(@TempDir Path folder) throws IOException {
        var manifest = Files.writeString(
                folder.resolve("install.yaml"),
                Files.readString(Path.of("deploy/install.yaml")).replace("deployments", "daemonsets"));
        try (var sim = Sim.seeded(1)) {
            var cluster = TestCluster.converting(sim, InstallManifestRbac.read("etcd-operator", manifest))
                    .withJobs();
            cluster.expectRefusedDeployments();
            cluster.create(1);
            cluster.converges(1);
            var backup = BackedUpCluster.declare(cluster, "all");
            backup.reports("Ready", "False ObjectRefused");
            assertThat(backup.condition("Continuous")).contains("deployments");

            backup.edit("{'schedule':{'cron':'* * * * *'}}");
            backup.reports("Verified", "True");
            backup.edit("{'schedule':{'continuous':null}}");
            backup.reports("Ready", "True");
        }
    }

    @Test
    void continuousIsFalseAfterARestoreUntilTheUploaderHasTheRestoredData() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            var cluster = backup.cluster();
            long old = cluster.state().newest();
            cluster.kubernetes()
                    .create(RESOURCES + "etcdrestores", """
                    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdRestore", "metadata": {"name": "back"},
                     "spec": {"cluster": "db", %s}}""".formatted(RestoreFields.complete(cluster, "backup: all")));
            backup.eventually(
                    "the old member stops", () -> cluster.model().running(old).isEmpty());
            cluster.model().uploaders().reads(false);
            sim.pass(Duration.ofSeconds(2));

            assertThat(backup.condition("Continuous")).startsWith("False Pending");
            assertThat(backup.gauge("continuous.current")).contains(0.0);
            cluster.model().uploaders().reads(true);
            cluster.eventually(
                    Duration.ofSeconds(10),
                    "changes are stored again",
                    () -> backup.condition("Continuous").startsWith("True"));
        }
    }

    @Test
    void theAdviceAfterALossOfAllDataRestoresTheLatestStateOfAnEncryptedBackup() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            var cluster = backup.cluster();
            backup.edit("{'encryption':{'secret':'keys'}}");
            backup.reports("Ready", "True");
            cluster.model().running(_ -> true).forEach(cluster.faults()::emptyVolume);
            backup.eventually(
                    "the loss is reported",
                    () -> cluster.state().condition("Ready").startsWith("False DataLost"));

            cluster.applyAdvice(cluster.state().condition("Ready").replace("backup: NAME", "backup: all"));

            backup.eventually(
                    "the latest state is fetched with the keys",
                    () -> backup.list(TestCluster.PODS).stream()
                            .map(Object::toString)
                            .anyMatch(pod -> pod.contains("\"--to\",\"latest\"") && pod.contains("--keys")));
            backup.eventually(
                    "it is restored",
                    () -> SimCluster.holds(
                            backup.list(RESOURCES + "etcdrestores").get(0), "Ready"));
        }
    }

    @Test
    void keysAreUnavailableBeforeAnySnapshotWhileTheirSecretIsMissing() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.declare(BackedUpCluster.start(sim), "all");
            backup.edit("{'encryption':{'secret':'typo'},'schedule':{'continuous':false}}");
            backup.reports("KeysAvailable", "False KeyMissing: there is no Secret typo");

            backup.cluster().kubernetes().create("/api/v1/namespaces/default/secrets", """
                    {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "typo"}}""");
            backup.reports("KeysAvailable", "none");
        }
    }
}
