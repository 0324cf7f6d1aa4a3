package io.operatorlib.etcd.sim.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.internal.injection.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** Clusters that come back with another UID go on with their members and data. */
@LargeOnly
@Sampled
class EtcdTakeBackTest {
    private static final String STORE = "\"store\": {\"type\": \"S3\", \"path\": \"backups/etcd\"}";

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @Test
    void aClusterWithoutVolumesDoesNotReportThemAsRetained() {
        once(sim -> {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            cluster.create(1);
            cluster.converges(1);
            assertThat(cluster.state().condition("VolumesRetained")).isEmpty();
        });
    }

    @TestFactory
    List<DynamicTest> stories() {
        return Samples.everyNth(
                13,
                List.of(
                        DynamicTest.dynamicTest(
                                "orphaned members are not restarted and stay selected, with crashes",
                                this::orphanedMembersAreNotRestartedAndStaySelectedAfterACrashAtEachWrite),
                        DynamicTest.dynamicTest(
                                "retained volumes are taken back, with crashes",
                                this::retainedVolumesAreTakenBackAfterACrashAtEachWrite),
                        DynamicTest.dynamicTest(
                                "a restored namespace is taken back, with crashes",
                                this::aRestoredNamespaceIsTakenBackAfterACrashAtEachWrite),
                        DynamicTest.dynamicTest(
                                "a protected cluster serves on when it is deleted, with crashes",
                                this::aProtectedClusterServesOnWhenItIsDeletedAfterACrashAtEachWrite),
                        DynamicTest.dynamicTest(
                                "the objects of a namespace may arrive late in any order and without pods",
                                this::theObjectsOfANamespaceMayArriveLateInAnyOrderAndWithoutPods),
                        DynamicTest.dynamicTest(
                                "each way works after the others and after a resize",
                                this::eachWayWorksAfterTheOthersAndAfterAResize),
                        DynamicTest.dynamicTest(
                                "an EtcdCluster that arrives long before its volumes waits for them",
                                this::anEtcdClusterThatArrivesLongBeforeItsVolumesWaitsForThem),
                        DynamicTest.dynamicTest(
                                "a hibernated cluster comes back without pods and wakes",
                                this::aHibernatedClusterComesBackWithoutPodsAndWakes),
                        DynamicTest.dynamicTest(
                                "a finished restore does not run again and backups go on",
                                this::aFinishedRestoreDoesNotRunAgainAndBackupsGoOn),
                        DynamicTest.dynamicTest(
                                "a cluster that comes back without its data starts empty when it is told",
                                this::aClusterThatComesBackWithoutItsDataStartsEmptyWhenItIsTold),
                        DynamicTest.dynamicTest(
                                "a cluster from a snapshot keeps its later keys, and a restore that has replaced it ends",
                                this::aClusterFromASnapshotKeepsItsLaterKeysAndARestoreThatHasReplacedItEnds),
                        DynamicTest.dynamicTest(
                                "the retention changes in both directions without a restart",
                                this::theRetentionChangesInBothDirectionsWithoutARestart),
                        DynamicTest.dynamicTest(
                                "the volumes of a protected cluster survive a foreground deletion and the protection can be lifted",
                                this
                                        ::theVolumesOfAProtectedClusterSurviveAForegroundDeletionAndTheProtectionCanBeLifted)));
    }

    private Comeback onVolumes(Sim sim, int size) {
        var site = new Comeback(sim, new TestCluster(sim, role));
        site.cluster.createOnVolumes(size);
        site.settles();
        return site;
    }

    /** With TLS and users. */
    private Comeback secured(Sim sim, int size) {
        var site = new Comeback(sim, new TestCluster(sim, role));
        site.kubernetes.create(Comeback.CORE + "secrets", """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "root"},
                 "stringData": {"username": "root", "password": "r1"}}""");
        site.cluster.editSpec("userSecret", "\"root\"");
        site.cluster.editSpec("authentication", "{\"enabled\": true}");
        site.cluster.editSpec("tls", "{\"clients\": \"Required\"}");
        site.cluster.createOnVolumes(size);
        site.settles();
        return site;
    }

    private static void orphan(Comeback site) {
        var processes = site.processes();
        var manifest = site.delete("orphan");
        site.cluster.injectFaultsFromHere();
        site.kubernetes.create(manifest);
        site.isBack();
        assertThat(site.processes()).as("no member has restarted").isEqualTo(processes);
    }

    private static void reinstall(Comeback site) {
        site.retain();
        var manifest = site.loseAllButVolumes();
        site.cluster.injectFaultsFromHere();
        site.kubernetes.create(manifest);
        site.isBack();
    }

    private static void restore(Comeback site) {
        var saved = site.loseNamespace();
        site.cluster.injectFaultsFromHere();
        site.restore(saved, Duration.ZERO);
        site.isBack();
    }

    private static void crashAtEachWrite(String name, Scenario scenario) {
        var runs = new CrashSample(7, 11).run(name, 1, scenario);
        System.out.println(FaultReport.summary(List.of(runs)));
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    private static void once(Consumer<Sim> story) {
        try (var sim = Sim.seeded(1)) {
            story.accept(sim);
        }
    }

    private void orphanedMembersAreNotRestartedAndStaySelectedAfterACrashAtEachWrite() {
        crashAtEachWrite("orphaned", sim -> {
            var site = Samples.LARGE ? secured(sim, 2) : onVolumes(sim, 1);
            sim.always(
                    "the Services select all members",
                    () -> assertThat(unselected(site)).isEmpty());
            orphan(site);
        });
    }

    private static List<String> unselected(Comeback site) {
        var pods = site.kubernetes.list(TestCluster.PODS);
        return site.services().stream()
                .map(service -> Json.object(service, "spec", "selector").entrySet())
                .flatMap(selector -> pods.stream()
                        .filter(pod -> !Json.object(pod, "metadata", "labels")
                                .entrySet()
                                .containsAll(selector)))
                .map(TestCluster::name)
                .toList();
    }

    private void retainedVolumesAreTakenBackAfterACrashAtEachWrite() {
        crashAtEachWrite("retained", sim -> reinstall(onVolumes(sim, 2)));
        once(sim -> reinstall(secured(sim, 2)));
    }

    private void aRestoredNamespaceIsTakenBackAfterACrashAtEachWrite() {
        crashAtEachWrite("restored namespace", sim -> restore(onVolumes(sim, 3)));
    }

    private void aProtectedClusterServesOnWhenItIsDeletedAfterACrashAtEachWrite() {
        crashAtEachWrite("protected", sim -> {
            var site = new Comeback(sim, new TestCluster(sim, role));
            site.cluster.create(1);
            site.settles();
            var processes = site.processes();
            site.cluster.injectFaultsFromHere();
            site.edit("{\"deletionProtection\": true}");
            var manifest = site.delete();
            sim.pass(Duration.ofSeconds(20));
            site.kubernetes.create(manifest);
            site.isBack();
            assertThat(site.processes()).isEqualTo(processes);
        });
    }

    private void theObjectsOfANamespaceMayArriveLateInAnyOrderAndWithoutPods() {
        for (int seed = 1; seed <= Integer.getInteger("operatorlib.sim.seeds", 2); seed++) {
            try (var sim = Sim.seeded(seed)) {
                var site = secured(sim, 3);
                var saved = site.loseNamespace();
                boolean withPods = seed % 2 == 0;
                saved.removeIf(object -> !withPods && Comeback.kind(object).equals("Pod"));
                Collections.shuffle(saved, new Random(seed));
                site.restore(saved, Duration.ofSeconds(3));
                site.isBack();
            }
        }
    }

    private void anEtcdClusterThatArrivesLongBeforeItsVolumesWaitsForThem() {
        once(sim -> {
            var site = onVolumes(sim, 1);
            var saved = site.loseNamespace();
            site.restore(
                    saved.stream()
                            .filter(any -> Comeback.kind(any).equals("EtcdCluster"))
                            .toList(),
                    Duration.ofMinutes(2));
            assertThat(site.cluster.state().condition("Ready")).contains("EarlierData", "volume claims are missing");
            site.restore(saved, Duration.ZERO);
            site.isBack();
        });
    }

    private void eachWayWorksAfterTheOthersAndAfterAResize() {
        once(sim -> {
            var site = onVolumes(sim, 3);
            site.retain();
            site.cluster.resize(2);
            site.settles();
            for (int time = 0; time < 2; time++) {
                orphan(site);
                site.settles();
                restore(site);
                reinstall(site);
                // as Argo CD replaces it: the garbage collector has not begun
                site.kubernetes.create(site.delete());
                site.isBack();
            }
            assertThat(site.kubernetes.list(Comeback.CLAIMS)).hasSize(3);
        });
    }

    private void aHibernatedClusterComesBackWithoutPodsAndWakes() {
        once(sim -> {
            var site = onVolumes(sim, 1);
            site.retain();
            site.cluster.resize(0);
            site.await("it hibernates", site.cluster::isComplete);
            var manifest = site.delete();
            int pods = site.kubernetes.mutationsByOperator().size();
            site.kubernetes.create(manifest);
            site.await(
                    "it hibernates again",
                    () -> site.cluster.state().condition("Ready").contains("1 volumes are kept"));
            assertThat(site.kubernetes.mutationsByOperator().stream().skip(pods))
                    .noneMatch(request -> request.resource().equals("pods"));
            site.cluster.resize(1);
            site.isBack();
        });
    }

    private void aFinishedRestoreDoesNotRunAgainAndBackupsGoOn() {
        once(sim -> {
            var site = new Comeback(sim, TestCluster.converting(sim, role).withJobs());
            site.cluster.createOnVolumes(1);
            site.settles();
            site.kubernetes.create(Comeback.GROUP + "etcdbackups", """
                    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "often"},
                     "spec": {"cluster": "db", %s, "schedule": {"intervalSeconds": 60}}}""".formatted(STORE));
            site.await(
                    "a snapshot",
                    () -> !site.cluster.runtime().snapshots().stored().isEmpty());
            site.kubernetes.patch(Comeback.GROUP + "etcdbackups/often", "{\"spec\":{\"schedule\":{\"suspend\":true}}}");
            String declaration = """
                    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdRestore", "metadata": {"name": "back"},
                     "spec": {"cluster": "db", %s}}""".formatted(RestoreFields.complete(site.cluster, STORE));
            site.kubernetes.create(Comeback.GROUP + "etcdrestores", declaration);
            reports(site, "etcdrestores/back", "\"Restored\"");
            site.settles();

            var saved = site.loseNamespace();
            saved.removeIf(
                    object -> Json.text(object, "metadata", "labels", "app").equals("etcd-backup")
                            && Comeback.kind(object).equals("Pod"));
            site.restore(saved, Duration.ZERO);
            reports(site, "etcdrestores/back", "\"Restored\"");
            site.isBack();
            int snapshots = site.cluster.runtime().snapshots().stored().size();
            site.kubernetes.patch(Comeback.GROUP + "etcdbackups/often", "{\"spec\":{\"schedule\":{\"suspend\":null}}}");
            site.await(
                    "another snapshot",
                    () -> site.cluster.runtime().snapshots().stored().size() > snapshots);
            site.kubernetes.delete(Comeback.GROUP + "etcdbackups/often");

            // from git, with nothing left but the volumes
            site.kubernetes.delete(Comeback.GROUP + "etcdrestores/back");
            site.retain();
            var manifest = site.loseAllButVolumes();
            site.kubernetes.create(Comeback.GROUP + "etcdrestores", declaration);
            site.kubernetes.create(manifest);
            reports(site, "etcdrestores/back", "AlreadyRestored");
            sim.pass(Duration.ofSeconds(30));
            site.isBack();
        });
    }

    private void aClusterFromASnapshotKeepsItsLaterKeysAndARestoreThatHasReplacedItEnds() {
        once(sim -> {
            var site = new Comeback(sim, TestCluster.converting(sim, role).withJobs());
            site.cluster.create(1);
            site.settles();
            site.kubernetes.create(Comeback.GROUP + "etcdbackups", """
                    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdBackup", "metadata": {"name": "once"},
                     "spec": {"cluster": "db", %s}}""".formatted(STORE));
            site.await(
                    "a snapshot",
                    () -> !site.cluster.runtime().snapshots().stored().isEmpty());
            site.kubernetes.delete(Comeback.GROUP + "etcdbackups/once");
            site.loseAllButVolumes();
            site.cluster.editSpec("restoreFrom", "{\"snapshot\": \"snapshot-0.db\", " + STORE + "}");
            site.cluster.createOnVolumes(3);
            sim.pass(Duration.ofMinutes(1));
            site.settles();
            restore(site);
            site.retain();
            site.kubernetes.create(site.loseAllButVolumes());
            site.answer("To take back");
            site.isBack();

            site.kubernetes.create(
                    Comeback.GROUP + "etcdrestores", """
                    {"apiVersion": "etcd.database.coreos.com/v1", "kind": "EtcdRestore", "metadata": {"name": "back"},
                     "spec": {"cluster": "db", %s}}""".formatted(RestoreFields.complete(site.cluster, STORE)));
            reports(site, "etcdrestores/back", "MembersJoin");
            site.kubernetes.create(site.delete("orphan"));
            reports(site, "etcdrestores/back", "\"Restored\"");
            site.cluster.converges(3);
            assertThat(site.cluster.model().clusters()).hasSize(3);
        });
    }

    private static void reports(Comeback site, String path, String text) {
        site.await(
                text,
                () -> site.kubernetes
                        .get(Comeback.GROUP + path)
                        .filter(object -> SimCluster.holds(object, "Reconciled")
                                && Json.object(object, "status").toString().contains(text))
                        .isPresent());
    }

    private void aClusterThatComesBackWithoutItsDataStartsEmptyWhenItIsTold() {
        once(sim -> {
            var site = new Comeback(sim, new TestCluster(sim, role));
            site.cluster.create(1);
            site.settles();
            var saved = site.loseNamespace();
            saved.removeIf(object -> Comeback.kind(object).equals("Pod"));
            site.restore(saved, Duration.ZERO);
            site.answer("To start empty");
            site.cluster.converges(1);
            assertThat(site.cluster.model().clusters()).hasSize(2);
        });
    }

    private void theRetentionChangesInBothDirectionsWithoutARestart() {
        once(sim -> {
            var site = onVolumes(sim, 1);
            var processes = site.processes();
            site.retain();
            assertThat(Comeback.owners(site.kubernetes.list(Comeback.CLAIMS).get(0)))
                    .isEmpty();
            site.await(
                    "the retention is reported",
                    () -> site.cluster.state().condition("VolumesRetained").startsWith("True"));
            site.edit("{\"storage\":{\"persistent\":{\"retention\":\"Delete\"}}}");
            sim.pass(Duration.ofSeconds(20));
            assertThat(site.cluster.state().condition("VolumesRetained")).isEmpty();
            assertThat(site.cluster.state().condition("SpecAccepted")).startsWith("True");
            assertThat(site.processes()).isEqualTo(processes);
            site.delete();
            site.await(
                    "the volume is deleted",
                    () -> site.kubernetes.list(Comeback.CLAIMS).isEmpty());
        });
    }

    private void theVolumesOfAProtectedClusterSurviveAForegroundDeletionAndTheProtectionCanBeLifted() {
        once(sim -> {
            var site = onVolumes(sim, 1);
            site.edit("{\"deletionProtection\": true}");
            assertThat(site.cluster.state().condition("DeletionProtected")).contains("patch etcdcluster db");
            site.kubernetes.create(site.delete("foregroundDeletion"));
            site.isBack();
            site.edit("{\"deletionProtection\": false}");
            sim.pass(Duration.ofSeconds(20));
            assertThat(Json.list(site.resource(), "metadata", "finalizers")).isEmpty();
            assertThat(site.cluster.state().condition("DeletionProtected")).isEmpty();
            site.delete();
            site.await(
                    "the volume is deleted",
                    () -> site.kubernetes.list(Comeback.CLAIMS).isEmpty());
        });
    }
}
