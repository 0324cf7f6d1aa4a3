package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.sim.mistakes.cases.PodPolicy;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Slow;

/** Backups and restores on the model of etcd, with crashes and lost replies at a sample of the operator's crash points. */
@LargeOnly
class EtcdBackupTest {
    private static final String BACKUPS = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdbackups";
    private static final String JOBS = "/apis/batch/v1/namespaces/default/jobs";
    private static final String CRON_JOBS = "/apis/batch/v1/namespaces/default/cronjobs";
    private static final String STORE = "{\"type\": \"S3\", \"path\": \"backups/etcd\"}";

    private final InstallManifestRbac role = TestCluster.shippedRole();

    /** A cluster of one member that serves. */
    private TestCluster running(Sim sim) {
        var cluster = TestCluster.converting(sim, role).withStorage().withJobs();
        cluster.create(1);
        cluster.converges(1);
        return cluster;
    }

    private static void backUp(Sim sim, TestCluster cluster) {
        cluster.kubernetes().create(BACKUPS, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "once"},
                 "spec": {"cluster": "%s", "store": %s}}""".formatted(TestCluster.NAME, STORE));
        sim.eventually(TestCluster.CONVERGED, "the backup is reported", () -> backup(cluster));
    }

    private static boolean backup(TestCluster cluster) {
        return cluster.kubernetes()
                .get(BACKUPS + "/once")
                .filter(backup -> SimCluster.holds(backup, "Ready") && SimCluster.holds(backup, "Verified"))
                .isPresent();
    }

    private TestCluster takeOneSnapshotAndThenMoreOnASchedule(Sim sim) {
        var cluster = running(sim);
        cluster.injectFaultsFromHere();
        backUp(sim, cluster);
        assertThat(cluster.runtime().snapshots().stored())
                .as("a crash repeats no backup")
                .hasSize(1);
        cluster.kubernetes().patch(BACKUPS + "/once", "{\"spec\": {\"schedule\": {\"intervalSeconds\": 60}}}");
        sim.eventually(
                TestCluster.CONVERGED,
                "the schedule takes snapshots",
                () -> cluster.runtime().snapshots().stored().size() > 2);
        cluster.kubernetes()
                .patch(BACKUPS + "/once", "{\"spec\": {\"schedule\": null, \"store\": {\"path\": \"other/etcd\"}}}");
        sim.eventually(
                TestCluster.CONVERGED,
                "the schedule has ended",
                () -> cluster.kubernetes().list(CRON_JOBS).isEmpty()
                        && cluster.kubernetes().list(JOBS).size() == 1
                        && backup(cluster));
        return cluster;
    }

    private void restoreIntoANewCluster(Sim sim, int size) {
        var cluster = running(sim);
        backUp(sim, cluster);
        cluster.kubernetes().delete(BACKUPS + "/once");
        cluster.deleteResource();
        cluster.isGone();
        cluster.injectFaultsFromHere();
        cluster.editSpec("restoreFrom", "{\"snapshot\": \"snapshot-0.db\", \"store\": " + STORE + "}");
        cluster.create(size);
        cluster.converges(size);
        var snapshot = cluster.runtime().snapshots().stored().get(0);
        assertThat(cluster.model().agreed(cluster.state().newest()).keys())
                .as("the data of the snapshot")
                .isNotEmpty()
                .containsAllEntriesOf(snapshot.keys());
    }

    @Test
    @Sampled
    void eachBackupIsTakenOnceAndReportedAtEachCrashPoint() {
        var runs = new CrashSample(5, 1).run("backup", 1, this::takeOneSnapshotAndThenMoreOnASchedule);
        System.out.println(FaultReport.summary(List.of(runs)));
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    @Slow
    void aRestoredClusterHasTheDataOfTheSnapshotAtEachCrashPoint() {
        var runs = new CrashSample(5, 1).run("restore", 1, sim -> restoreIntoANewCluster(sim, 1));
        System.out.println(FaultReport.summary(List.of(runs)));
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    void theOtherMembersJoinTheOneThatRestoresTheSnapshot() {
        try (var sim = Sim.seeded(1)) {
            restoreIntoANewCluster(sim, 3);
        }
    }

    @Test
    void theRoleGrantsNothingForBackupsThatIsNotUsed() {
        try (var sim = Sim.seeded(1)) {
            var unused =
                    new TreeSet<>(takeOneSnapshotAndThenMoreOnASchedule(sim).unusedGrants());
            unused.removeIf(grant -> !grant.contains("jobs.") && !grant.contains("serviceaccounts"));
            unused.remove("delete serviceaccounts"); // an admission plugin of real servers requires it for an adoption
            unused.removeIf(grant -> grant.startsWith("list ")); // needed if a server cannot stream lists
            unused.remove("patch jobs.batch"); // ends a Job whose sidecar stays, as in PlatformE2E
            unused.remove("get jobs.batch"); // needed after a lost reply
            assertThat(unused).isEmpty();
        }
    }

    @Test
    void aJobFollowsTheMembersWhileTheSpecHasAnotherEncryption() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim);
            cluster.editSpec("paused", "true");
            cluster.editSpec("tls", "{\"clients\": \"Required\"}");
            sim.pass(Duration.ofSeconds(5));
            backUp(sim, cluster);
            assertThat(cluster.kubernetes().list(JOBS).toString()).contains("https://db-client", "http://db-client");
        }
    }

    @Test
    void aMaximumAgeSparesTheSnapshotsOfOtherBackupsWhileTheyExist() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim);
            schedule(cluster, "\"cron\": \"0 0 1 1 *\", \"maxAgeDays\": 30");
            backUp(sim, cluster);
            assertThat(cluster.kubernetes().list(CRON_JOBS).toString())
                    .contains("\"--max-age-days\",\"30\",\"--spare=default/once\",\"--created=20");

            cluster.kubernetes().delete(BACKUPS + "/once");
            sim.pass(Duration.ofSeconds(5));
            assertThat(cluster.kubernetes().list(CRON_JOBS).toString()).contains("\"--spare=\"");
        }
    }

    private static void schedule(TestCluster cluster, String schedule) {
        cluster.kubernetes().create(BACKUPS, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "often"},
                 "spec": {"cluster": "db", "store": %s, "schedule": {%s}}}""".formatted(STORE, schedule));
    }

    @Test
    void aRefusedPodIsQuotedUntilTheBackupIsCorrected() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim);
            PodPolicy.install(cluster.kubernetes().server());
            cluster.expectRefusedPods();
            cluster.kubernetes().create(BACKUPS, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "once"},
                 "spec": {"cluster": "db", "store": %s,
                  "pod": {"template": {"spec": {"priorityClassName": "system-node-critical"}}}}}""".formatted(STORE));
            for (int minute = 0; minute < 3; minute++) {
                sim.pass(Duration.ofMinutes(1));
                assertThat(cluster.kubernetes()
                                .get(BACKUPS + "/once")
                                .orElseThrow()
                                .toString())
                        .containsPattern("PodNotRunning[^}]*system-node-critical is reserved")
                        .doesNotContain("kubectl describe");
            }

            cluster.kubernetes().patch(BACKUPS + "/once", "{\"spec\": {\"pod\": null}}");
            sim.eventually(Duration.ofMinutes(1), "the backup is reported", () -> backup(cluster));
        }
    }
}
