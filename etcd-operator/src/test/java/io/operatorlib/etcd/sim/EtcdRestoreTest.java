package io.operatorlib.etcd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.CrashSample;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.controllers.ClusterControllers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Slow;

/**
 * Restores of a running cluster, and the recovery of one that has lost its quorum, with crashes and lost replies at a sample of
 * the operator's crash points. {@link InvariantChecks} sees whether old data is deleted too early.
 */
@LargeOnly
class EtcdRestoreTest {
    private static final String RESTORES = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdrestores";
    private static final String BACKUPS = "/apis/etcd.database.coreos.com/v1/namespaces/default/etcdbackups";
    private static final String STORE = "{\"type\": \"S3\", \"path\": \"backups/etcd\"}";

    private final InstallManifestRbac role = TestCluster.shippedRole();

    private TestCluster running(Sim sim, int size, boolean persistent) {
        return running(sim, size, persistent, "null");
    }

    private TestCluster running(Sim sim, int size, boolean persistent, String tls) {
        var cluster = TestCluster.converting(sim, role).withStorage();
        cluster.editSpec("tls", tls);
        cluster.kubernetes().program("jobs", ports -> {
            var _ = ClusterControllers.ofJobs(ports.kubeApi(), ports.scheduler());
        });
        if (persistent) {
            cluster.createOnVolumes(size);
        } else {
            cluster.create(size);
        }
        cluster.converges(size);
        return cluster;
    }

    private static Map<String, String> backUp(Sim sim, TestCluster cluster) {
        cluster.kubernetes().create(BACKUPS, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "once"},
                 "spec": {"cluster": "%s", "store": %s}}""".formatted(TestCluster.NAME, STORE));
        sim.eventually(
                TestCluster.CONVERGED,
                "there is a snapshot",
                () -> !cluster.runtime().snapshots().stored().isEmpty());
        cluster.kubernetes().delete(BACKUPS + "/once");
        cluster.hasPods(cluster.size());
        return cluster.runtime().snapshots().stored().get(0).keys();
    }

    /** Declares a restore with the name of the cluster, as manifests of the CoreOS operator do. */
    private static void restore(TestCluster cluster, String source) {
        cluster.kubernetes().create(RESTORES, """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdRestore", "metadata": {"name": "%s"},
                 "spec": {"cluster": "%s", %s}}""".formatted(
                        TestCluster.NAME, TestCluster.NAME, RestoreFields.complete(cluster, source)));
    }

    private static JsonObject restore(TestCluster cluster) {
        return cluster.kubernetes().get(RESTORES + "/" + TestCluster.NAME).orElseThrow();
    }

    private static void isRestored(Sim sim, TestCluster cluster) {
        sim.eventually(
                TestCluster.CONVERGED, "the restore is reported", () -> SimCluster.holds(restore(cluster), "Ready"));
    }

    private static Map<String, String> keys(TestCluster cluster) {
        return new TreeMap<>(cluster.model().agreed(cluster.state().newest()).keys());
    }

    /** A cluster goes back to its snapshot, once: the clusters that ever existed are the old one and the restored one. */
    private void restoreARunningCluster(Sim sim, int size, boolean persistent) {
        restore(sim, size, running(sim, size, persistent));
    }

    private static void restore(Sim sim, int size, TestCluster cluster) {
        var saved = backUp(sim, cluster);
        long old = cluster.state().newest();
        cluster.injectFaultsFromHere();
        restore(cluster, "\"store\": " + STORE);
        isRestored(sim, cluster);
        cluster.converges(size);
        assertThat(cluster.state().newest()).isNotEqualTo(old);
        assertThat(keys(cluster)).isNotEmpty().containsAllEntriesOf(saved);
        sim.pass(Duration.ofMinutes(1));
        assertThat(cluster.model().clusters()).as("no restore runs twice").hasSize(2);
    }

    private void recoverFromASurvivor(Sim sim, boolean persistent) {
        var cluster = running(sim, 3, persistent);
        var members = cluster.model().running(cluster.state().newest());
        for (var lost : members.subList(0, 2)) {
            if (persistent) {
                cluster.faults().loseVolume(lost);
            } else {
                cluster.kubernetes().delete(TestCluster.PODS + "/" + lost.flags.name());
            }
        }
        sim.eventually(
                TestCluster.CONVERGED,
                "the loss is reported",
                () -> cluster.kubernetes()
                        .get(TestCluster.CLUSTERS + "/" + TestCluster.NAME)
                        .orElseThrow()
                        .toString()
                        .contains("QuorumLost"));
        var known = members.get(2).applied().keys();
        cluster.injectFaultsFromHere();
        restore(cluster, "\"member\": \"" + members.get(2).flags.name() + "\"");
        isRestored(sim, cluster);
        cluster.converges(3);
        assertThat(keys(cluster)).isNotEmpty().containsAllEntriesOf(known);
    }

    @Test
    @Sampled
    void aClusterGoesBackToItsSnapshotOnceAtEachCrashPoint() {
        var runs = new CrashSample(7, 1).run("restore in place", 1, sim -> restoreARunningCluster(sim, 1, true));
        System.out.println(FaultReport.summary(List.of(runs)));
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    void threeMembersInTheirPodsAreReplaced() {
        try (var sim = Sim.seeded(1)) {
            restoreARunningCluster(sim, 3, false);
        }
    }

    @Test
    @Slow
    void aClusterWithTlsGoesBackToItsSnapshot() {
        try (var sim = Sim.seeded(1)) {
            restore(sim, 3, running(sim, 3, true, "{\"clients\": \"Required\"}"));
        }
    }

    @Test
    @Slow
    void aClusterWithoutQuorumIsRecoveredFromItsSurvivorAtEachCrashPoint() {
        var runs = new CrashSample(17, 5).run("recovery", 1, sim -> recoverFromASurvivor(sim, true));
        System.out.println(FaultReport.summary(List.of(runs)));
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    void aSurvivorWithoutAVolumeIsSavedBeforeItsPodEnds() {
        try (var sim = Sim.seeded(1)) {
            recoverFromASurvivor(sim, false);
        }
    }

    @Test
    void aRestoreThatIsDeletedWhenItsMemberHasStartedLeavesTheClusterAsItWas() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3, true);
            var saved = backUp(sim, cluster);
            long old = cluster.state().newest();
            restore(cluster, "\"store\": " + STORE);
            sim.eventually(
                    TestCluster.CONVERGED,
                    "the member has started",
                    () -> cluster.model().clusters().size() == 2);
            cluster.kubernetes().delete(RESTORES + "/" + TestCluster.NAME);
            cluster.converges(3);
            assertThat(cluster.state().newest()).isEqualTo(old);
            assertThat(keys(cluster)).containsAllEntriesOf(saved);
        }
    }

    private static void reports(Sim sim, TestCluster cluster, String text) {
        sim.eventually(
                TestCluster.CONVERGED, text, () -> restore(cluster).toString().contains(text));
    }

    @Test
    void aRestoreThatIsCreatedAgainFromItsManifestDoesNotActAgain() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1, true);
            String fields = RestoreFields.complete(cluster, "store: " + STORE);
            restore(sim, 1, cluster);
            cluster.kubernetes().delete(RESTORES + "/" + TestCluster.NAME);
            sim.pass(Duration.ofSeconds(5));

            restore(cluster, fields);

            sim.pass(Duration.ofMinutes(1));
            assertThat(cluster.model().clusters()).hasSize(2);
            reports(sim, cluster, "AlreadyRestored");
        }
    }

    @Test
    void ofTwoRestoresAtOnceTheSecondWaitsAndThenNeedsTheNewId() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1, true);
            var saved = backUp(sim, cluster);
            restore(cluster, "\"store\": " + STORE);
            cluster.kubernetes().create(RESTORES, """
                    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdRestore", "metadata": {"name": "second"},
                     "spec": {"cluster": "db", %s}}""".formatted(RestoreFields.complete(cluster, "store: " + STORE)));
            Supplier<JsonObject> second =
                    () -> cluster.kubernetes().get(RESTORES + "/second").orElseThrow();

            isRestored(sim, cluster);
            sim.eventually(
                    TestCluster.CONVERGED,
                    "the second one is refused",
                    () -> second.get().toString().contains("ClusterIdMismatch"));
            assertThat(cluster.model().clusters()).hasSize(2);

            cluster.kubernetes()
                    .patch(
                            RESTORES + "/second",
                            "{\"spec\": {" + RestoreFields.complete(cluster, "store: " + STORE) + "}}");
            sim.eventually(
                    TestCluster.CONVERGED, "the second one is reported", () -> SimCluster.holds(second.get(), "Ready"));
            cluster.converges(1);
            assertThat(cluster.model().clusters()).hasSize(3);
            assertThat(keys(cluster)).containsAllEntriesOf(saved);
        }
    }

    @Test
    void aRefusedRestoreDoesNotActWhenItsCauseGoesAwayButWhenItIsEdited() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1, true);
            restore(cluster, "\"store\": " + STORE);
            reports(sim, cluster, "there is no snapshot");

            backUp(sim, cluster);

            sim.pass(Duration.ofMinutes(6));
            assertThat(cluster.model().clusters()).hasSize(1);
            reports(sim, cluster, "SnapshotMissing");

            cluster.kubernetes().patch(RESTORES + "/" + TestCluster.NAME, "{\"spec\": {\"snapshotOf\": \"db\"}}");
            isRestored(sim, cluster);
        }
    }

    @Test
    void aRestoreThatCouldNotBeginDoesNotActMuchLater() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1, true);
            backUp(sim, cluster);
            cluster.editSpec("paused", "true");
            restore(cluster, "\"store\": " + STORE);
            sim.pass(Duration.ofMinutes(17));

            cluster.editSpec("paused", "false");

            sim.pass(Duration.ofMinutes(1));
            assertThat(cluster.model().clusters()).hasSize(1);
            reports(sim, cluster, "Expired");
        }
    }

    @Test
    void aFailureOfEtcdutlIsReportedWithItsFirstCauseAndRepeatedOnAnEmptyFolder() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1, true);
            backUp(sim, cluster);
            cluster.runtime().snapshots().failNextRestore("no space left on device");

            restore(cluster, "\"store\": " + STORE);

            reports(sim, cluster, "no space left on device");
            sim.pass(Duration.ofSeconds(40));
            assertThat(restore(cluster).toString()).contains("no space left on device");
            isRestored(sim, cluster);
        }
    }

    @Test
    void aNewClusterRepeatsItsRestoreAfterAFailureOfEtcdutl() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 1, true);
            var saved = backUp(sim, cluster);
            cluster.deleteResource();
            cluster.isGone();
            cluster.runtime().snapshots().failNextRestore("no space left on device");
            cluster.editSpec("restoreFrom", "{\"snapshot\": \"snapshot-0.db\", \"store\": " + STORE + "}");

            cluster.createOnVolumes(1);

            sim.pass(Duration.ofSeconds(50));
            assertThat(cluster.state().condition("Ready")).contains("no space left on device");
            cluster.converges(1);
            assertThat(keys(cluster)).containsAllEntriesOf(saved);
            assertThat(cluster.kubernetes().list(TestCluster.PODS).toString()).doesNotContain("initContainers");
        }
    }

    @Test
    void noMemberKeepsTheAccessToTheStoreAndTheOldVolumesAreKeptForTheWayBack() {
        for (boolean persistent : List.of(true, false)) {
            try (var sim = Sim.seeded(1)) {
                var cluster = running(sim, 1, persistent);
                String old = cluster.state().listed().iterator().next();

                restore(sim, 1, cluster);

                assertThat(cluster.kubernetes().list(TestCluster.PODS).toString())
                        .doesNotContain("initContainers");
                if (persistent) {
                    assertThat(cluster.kubernetes().get(TestCluster.CLAIMS + "/" + old))
                            .isPresent();
                    assertThat(restore(cluster).get("status").toString()).contains("claimName: " + old);
                }
            }
        }
    }

    @Test
    void aDeletedRestoreLeavesTheClusterAsItWas() {
        try (var sim = Sim.seeded(1)) {
            var cluster = running(sim, 3, true);
            long old = cluster.state().newest();
            restore(cluster, "\"store\": " + STORE);
            sim.eventually(
                    TestCluster.CONVERGED,
                    "the missing snapshot is reported",
                    () -> restore(cluster).toString().contains("there is no snapshot"));
            cluster.kubernetes().delete(RESTORES + "/" + TestCluster.NAME);
            cluster.converges(3);
            assertThat(cluster.state().newest()).isEqualTo(old);
            assertThat(cluster.model().clusters()).hasSize(1);
        }
    }
}
