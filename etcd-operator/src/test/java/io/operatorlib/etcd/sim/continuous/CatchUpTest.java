package io.operatorlib.etcd.sim.continuous;

import static io.operatorlib.etcd.sim.continuous.BackedUpCluster.RESOURCES;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.model.database.ModelDatabases;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The history of a cluster is deleted only after its uploader has read it, or has had the time for that. */
@LargeOnly
final class CatchUpTest {
    private static final String WAITING = "the continuous backup reads the last changes";

    /** Fills the database with history that the uploader does not read. */
    private static TestCluster fill(Sim sim) {
        var cluster = BackedUpCluster.uploading(sim).cluster();
        cluster.editSpec("maintenance", "{\"compactWhenFull\": true}");
        cluster.model().uploaders().reads(false);
        cluster.injectFaultsFromHere();
        cluster.model().databases().write(0, 10_000 * ModelDatabases.MIB);
        assertThat(cluster.model().databases().hasAlarm()).isTrue();
        return cluster;
    }

    private static void waitsFor(TestCluster cluster, Duration time) {
        cluster.eventually(
                TestCluster.CONVERGED,
                WAITING,
                () -> cluster.state().condition("Ready").contains(WAITING));
        cluster.sim().pass(time);
    }

    @Test
    void aCompactionWaitsUntilTheUploaderHasCaughtUp() {
        try (var sim = Sim.seeded(1)) {
            var cluster = fill(sim);
            var databases = cluster.model().databases();
            waitsFor(cluster, Duration.ofSeconds(5));
            assertThat(databases.compactions()).isZero();

            cluster.model().uploaders().reads(true);

            cluster.eventually(Duration.ofSeconds(8), "the history is deleted", () -> databases.compactions() == 1);
        }
    }

    @Test
    @Slow
    void anUploaderThatNeverCatchesUpDoesNotPreventTheRecoveryAtAnyCrashPoint() {
        var runs = new CrashSample(15, 1).run("catch-up", 1, sim -> {
            var cluster = fill(sim);
            cluster.eventually(
                    Duration.ofMinutes(5),
                    "the alarm is cleared",
                    () -> !cluster.model().databases().hasAlarm());
        });
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    void aRestoreWaitsTwentySecondsForASilentUploaderWhichThenFollowsTheNewCluster() {
        try (var sim = Sim.seeded(1)) {
            var backup = BackedUpCluster.uploading(sim);
            var cluster = backup.cluster();
            long old = cluster.state().newest();
            cluster.model().uploaders().reachable(false);
            cluster.kubernetes().create(RESOURCES + "etcdrestores", """
    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdRestore", "metadata": {"name": "back"},
     "spec": {"cluster": "db", %s}}""".formatted(
                            RestoreFields.complete(cluster, "store: {type: S3, path: 'backups/etcd'}")));

            waitsFor(cluster, Duration.ofSeconds(15));
            assertThat(cluster.model().leader(old)).isPresent();
            cluster.eventually(
                    Duration.ofSeconds(15),
                    "the old member stops",
                    () -> cluster.model().running(old).isEmpty());

            cluster.model().uploaders().reachable(true);
            backup.eventually(
                    "a second period",
                    () -> Json.objects(backup.resource(), "status", "continuous", "periods")
                                    .size()
                            == 2);
        }
    }
}
