package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Upgrades that wait for a snapshot, on the model of etcd. */
@LargeOnly
class EtcdUpgradeSnapshotTest {
    private static final String BACKUPS = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdbackups";
    private static final String JOBS = "/apis/batch/v1/namespaces/default/jobs";
    private static final String OLD = "3.5.37";
    private static final String NEW = "3.6.18";

    private static final CrashSample CRASHES = new CrashSample(17, 7);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    private TestCluster running(Sim sim, int size) {
        var cluster =
                TestCluster.converting(sim, role).withBudgets().withStorage().withJobs();
        cluster.editSpec("upgradeBackup", "\"yearly\"");
        cluster.version(OLD).create(size);
        cluster.converges(size);
        return cluster;
    }

    /** It is suspended, so that all its snapshots are those that upgrades have requested. */
    private static void createBackup(TestCluster cluster) {
        cluster.kubernetes().create(BACKUPS, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "yearly"},
                 "spec": {"cluster": "db", "store": {"type": "S3", "path": "b/etcd"}, "schedule": {"cron": "0 0 31 12 *", "suspend": true}}}""");
    }

    private static int snapshots(TestCluster cluster) {
        return cluster.runtime().snapshots().stored().size();
    }

    private static void staysOldUntil(Sim sim, TestCluster cluster, int snapshots) {
        sim.always("no member is upgraded before the snapshot", () -> {
            if (snapshots(cluster) < snapshots) {
                assertThat(cluster.model().running(process -> process.release.minor() > 5))
                        .isEmpty();
            }
        });
    }

    private static void waits(TestCluster cluster, String why) {
        cluster.eventually(TestCluster.CONVERGED, "the upgrade waits: " + why, () -> {
            String ready = cluster.state().condition("Ready");
            return ready.startsWith("False SnapshotPending") && ready.contains(why);
        });
    }

    @Test
    @Slow
    void oneSnapshotPrecedesTheUpgradeAfterACrashAtEachWrite() {
        var runs = CRASHES.run("snapshot before an upgrade", 1, sim -> {
            var cluster = running(sim, 1);
            createBackup(cluster);
            sim.pass(Duration.ofSeconds(5));
            staysOldUntil(sim, cluster, 1);
            cluster.injectFaultsFromHere();
            cluster.version(NEW).converges(1);
            assertThat(snapshots(cluster)).isOne();
            cluster.eventually(
                    TestCluster.CONVERGED,
                    "the Job is gone",
                    () -> cluster.kubernetes().list(JOBS).isEmpty());
        });
        System.out.println(FaultReport.summary(List.of(runs)));
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    @Slow
    void anUpgradeThroughSeveralVersionsHasOneSnapshotAndADowngradeHasAnother() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            createBackup(cluster);
            cluster.editSpec("options", "{\"maxTxnOps\":256}");
            cluster.isChanged("--max-txn-ops=256");
            assertThat(snapshots(cluster)).isZero();
            cluster.version("3.7.5").converges(3);
            assertThat(cluster.state().condition("UpgradeSnapshot"))
                    .startsWith("True")
                    .endsWith("snapshot-0.db before the change from 3.5.37 to 3.7.5");
            cluster.version(NEW).converges(3);
            assertThat(snapshots(cluster)).isEqualTo(2);
            cluster.isStable();
        }
    }

    @Test
    void theClusterHealsWithItsOldVersionWhileTheConditionNamesEachObstacle() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3);
            var store = cluster.runtime().snapshots();
            staysOldUntil(sim, cluster, 2);
            waits(cluster.version(NEW), "create that EtcdBackup");
            var members = cluster.state().listed();
            cluster.faults().losePod(true);
            store.available(false);
            createBackup(cluster);
            sim.pass(Duration.ofMinutes(3));
            waits(cluster, "the store refuses. To go on");
            assertThat(cluster.state().listed()).hasSize(3).isNotEqualTo(members);

            cluster.kubernetes().patch(BACKUPS + "/yearly", "{\"spec\":{\"cluster\":\"other\"}}");
            waits(cluster, "there is no EtcdCluster other");
            cluster.kubernetes().patch(BACKUPS + "/yearly", "{\"spec\":{\"endpoints\":[\"http://other:2379\"]}}");
            waits(cluster, "it is a backup of other");
            cluster.kubernetes().patch(BACKUPS + "/yearly", "{\"spec\":{\"cluster\":\"db\",\"endpoints\":null}}");
            waits(cluster, "the store refuses. To go on");

            store.verifies(false);
            store.available(true);
            waits(cluster, "snapshot-0.db is not verified");
            store.verifies(true);
            cluster.kubernetes()
                    .list(JOBS)
                    .forEach(job -> cluster.kubernetes().delete(JOBS + "/" + TestCluster.name(job)));
            cluster.converges(3);
        }
    }

    @Test
    @Slow
    void aSnapshotFromBeforeALongPauseIsTakenAgain() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1);
            createBackup(cluster);
            staysOldUntil(sim, cluster, 2);
            waits(cluster.version(NEW), "takes a snapshot");
            cluster.editSpec("paused", "true");
            sim.pass(Duration.ofMinutes(61));
            cluster.editSpec("paused", "false");
            cluster.converges(1);
        }
    }

    @Test
    void anUpgradeThatHasStoppedTheOnlyMemberIsSetBackWithoutAnotherSnapshot() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1);
            createBackup(cluster);
            cluster.kubernetes()
                    .patch(
                            TestCluster.CLUSTERS + "/db",
                            "{\"spec\":{\"version\":\"3.6.18\",\"image\":\"nonexistent/etcd:v3.6.18\"}}");
            cluster.eventually(
                    TestCluster.CONVERGED,
                    "a pod cannot run",
                    () -> cluster.state().condition("Ready").contains("ImagePull"));
            cluster.runtime().snapshots().available(false);
            cluster.version(OLD).correctImage();
            cluster.converges(1);
            assertThat(snapshots(cluster)).isOne();
        }
    }

    @Slow
    @Test
    void withAnEmptyNameTheUpgradeGoesOn() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1);
            waits(cluster.version(NEW), "set spec.upgradeBackup to");
            cluster.editSpec("upgradeBackup", "\"\"");
            cluster.converges(1);
            assertThat(cluster.state().condition("UpgradeSnapshot")).isEmpty();
        }
    }
}
