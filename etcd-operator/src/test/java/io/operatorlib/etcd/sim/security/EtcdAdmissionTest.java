package io.operatorlib.etcd.sim.security;

import static io.operatorlib.etcd.sim.security.EtcdUsersTest.SHOP;
import static io.operatorlib.etcd.sim.security.EtcdUsersTest.password;
import static io.operatorlib.etcd.sim.security.EtcdUsersTest.reports;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.ShortCase;
import testsupport.Slow;

/** What a client behind the Service meets while declared authentication is not on yet. */
@LargeOnly
class EtcdAdmissionTest {
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String GROUP = "/apis/etcd.database.coreos.com/v1/namespaces/default/";
    private static final String STORE = "\"store\": {\"type\": \"S3\", \"path\": \"backups/etcd\"}";
    private static final String TYPO = SHOP.replace("\"secret\": \"shop\"", "\"secret\": \"shpo\"");
    private static final CrashSample CRASHES = new CrashSample(29, 7);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    private static TestCluster withSecrets(TestCluster cluster) {
        password(cluster, "root", "r1");
        password(cluster, "shop", "s1");
        cluster.editSpec("userSecret", "\"root\"");
        cluster.kubernetes().collectGarbage();
        return cluster.withStorage();
    }

    /** The pods that the client Service selects. */
    private static List<String> selected(TestCluster cluster) {
        return cluster.kubernetes().get(CORE + "services/db-client").stream()
                .map(service -> Json.object(service, "spec", "selector").entrySet())
                .flatMap(selector -> cluster.kubernetes().list(TestCluster.PODS).stream()
                        .filter(pod -> Json.object(pod, "metadata", "labels")
                                .entrySet()
                                .containsAll(selector)))
                .map(TestCluster::name)
                .toList();
    }

    /** Holds for all pods that the Service does not select yet. */
    private static void forbidAnonymousClients(TestCluster cluster) {
        var earlier = selected(cluster);
        cluster.sim().always("clients need a user", () -> {
            if (!cluster.model().auth().isEnabled()) {
                assertThat(selected(cluster)).isSubsetOf(earlier);
            }
        });
    }

    private static void serves(TestCluster cluster, int pods) {
        cluster.eventually(
                TestCluster.CONVERGED,
                pods + " pods get clients",
                () -> selected(cluster).size() == pods);
    }

    private static void declare(TestCluster cluster, String kind) {
        cluster.kubernetes().create(GROUP + kind.toLowerCase(Locale.ROOT) + "s", """
                {"apiVersion": "etcd.database.coreos.com/v1", "kind": "%s", "metadata": {"name": "once"},
                 "spec": {"cluster": "db", %s}}""".formatted(
                        kind, kind.equals("EtcdRestore") ? RestoreFields.complete(cluster, STORE) : STORE));
    }

    private TestCluster backedUp(Sim sim) {
        var cluster = withSecrets(TestCluster.converting(sim, role).withJobs());
        cluster.createOnVolumes(1);
        cluster.converges(1);
        declare(cluster, "EtcdBackup");
        cluster.eventually(
                TestCluster.CONVERGED,
                "there is a snapshot",
                () -> !cluster.runtime().snapshots().stored().isEmpty());
        cluster.kubernetes().delete(GROUP + "etcdbackups/once");
        return cluster;
    }

    /** Enables authentication, and goes back to the snapshot that was taken before. */
    private static void restore(TestCluster cluster) {
        cluster.editSpec("authentication", SHOP);
        reports(cluster, "True UsersRequired");
        forbidAnonymousClients(cluster);
        cluster.injectFaultsFromHere();
        declare(cluster, "EtcdRestore");
        cluster.eventually(
                TestCluster.CONVERGED,
                "the members are replaced",
                () -> cluster.kubernetes()
                        .get(CORE + "configmaps/db-latch")
                        .toString()
                        .contains("/restored-data"));
        cluster.model().auth().clear();
    }

    private static void delete(TestCluster cluster) {
        cluster.kubernetes().delete(GROUP + "etcdclusters/db");
        cluster.eventually(
                TestCluster.CONVERGED,
                "the pods are gone",
                () -> cluster.kubernetes().list(TestCluster.PODS).isEmpty());
    }

    @Test
    @Sampled
    void aNewClusterAdmitsNoAnonymousClientAfterACrashAtEachWrite() {
        var runs = CRASHES.run("admission", 1, sim -> {
            var cluster = withSecrets(new TestCluster(sim, role));
            forbidAnonymousClients(cluster);
            cluster.editSpec("authentication", SHOP);
            cluster.create(1);
            cluster.injectFaultsFromHere();
            cluster.converges(1);
            serves(cluster, 1);
        });
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    @Slow
    void aRestoredClusterAdmitsNoAnonymousClientAfterACrashAtEachWrite() {
        var runs = CRASHES.run("admission after a restore", 1, sim -> {
            var cluster = backedUp(sim);
            restore(cluster);
            cluster.eventually(
                    TestCluster.CONVERGED,
                    "authentication is on",
                    cluster.model().auth()::isEnabled);
            cluster.converges(1);
            serves(cluster, 1);
        });
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    void aRestoredMemberGetsUsersAndClientsAlthoughNoOtherCanJoin() {
        try (var sim = Sim.seeded(1)) {
            var cluster = backedUp(sim);
            restore(cluster);
            cluster.model().slowStarts(Duration.ofHours(1));
            cluster.resize(3);

            sim.pass(Duration.ofSeconds(40));

            assertThat(cluster.model().auth().isEnabled()).isTrue();
            assertThat(selected(cluster)).hasSize(1);
        }
    }

    @Test
    void aRestoreThatNeedsAFormerPasswordAsksForItAndThenGoesOn() {
        try (var sim = Sim.seeded(1)) {
            var cluster = backedUp(sim);
            declare(cluster, "EtcdRestore");
            restoreSays(cluster, "restores the data");
            List.of(
                            new EtcdAuth.AddUser("root", "former"),
                            new EtcdAuth.GrantRole("root", "root"),
                            new EtcdAuth.Enable(true))
                    .forEach(change -> cluster.model().auth().change(change, Duration.ZERO));

            restoreSays(cluster, "put the password that root had then into");

            password(cluster, "root", "former");
            restoreSays(cluster, "the cluster db has the data of");
        }
    }

    private static void restoreSays(TestCluster cluster, String text) {
        cluster.eventually(
                TestCluster.CONVERGED,
                text,
                () -> cluster.kubernetes()
                        .get(GROUP + "etcdrestores/once")
                        .toString()
                        .contains(text));
    }

    @Test
    void aClusterThatStartsFromASnapshotAdmitsNoAnonymousClient() {
        try (var sim = Sim.seeded(1)) {
            var cluster = backedUp(sim);
            delete(cluster);
            forbidAnonymousClients(cluster);
            cluster.editSpec("restoreFrom", "{\"snapshot\": \"snapshot-0.db\", " + STORE + "}");
            cluster.editSpec("authentication", SHOP);
            cluster.createOnVolumes(1);
            serves(cluster, 1);
        }
    }

    @Test
    void aClusterThatIsTakenBackFromItsVolumesAdmitsNoAnonymousClient() {
        try (var sim = Sim.seeded(1)) {
            var cluster = withSecrets(new TestCluster(sim, role));
            cluster.editSpec("storage", "{\"persistent\": {\"size\": \"1Gi\", \"retention\": \"Retain\"}}");
            cluster.create(1);
            serves(cluster, 1);
            sim.pass(Duration.ofSeconds(20));
            delete(cluster);
            forbidAnonymousClients(cluster);
            cluster.editSpec("authentication", SHOP);
            cluster.create(1);
            serves(cluster, 1);
            assertThat(cluster.model().clusters()).hasSize(1);
        }
    }

    @ShortCase
    @Test
    void aNewClusterWithAMissingSecretIsClosedAndSafeFromDrainsUntilTheEditIsReverted() {
        try (var sim = Sim.seeded(1)) {
            var cluster = withSecrets(new TestCluster(sim, role).withBudgets());
            cluster.editSpec("authentication", TYPO);
            cluster.create(1);
            reports(cluster, "Authentication stays off");
            cluster.isStable();
            assertThat(selected(cluster)).isEmpty();
            assertThat(cluster.state().condition("Ready")).startsWith("False").contains("shpo", "db-client");
            assertThat(cluster.kubernetes()
                            .evict(TestCluster.PODS + "/"
                                    + cluster.state().listed().iterator().next()))
                    .isFalse();

            cluster.editSpec("authentication", "null");

            cluster.converges(1);
            serves(cluster, 1);
        }
    }

    @Test
    void aRunningClusterWithAMissingSecretIsNotReadyAndServesAlsoWithANewPod() {
        try (var sim = Sim.seeded(1)) {
            var cluster = withSecrets(new TestCluster(sim, role));
            cluster.createOnVolumes(1);
            cluster.converges(1);
            cluster.editSpec("authentication", TYPO);
            reports(cluster, "Authentication stays off");
            assertThat(cluster.state().condition("Ready")).startsWith("False").contains("shpo");

            cluster.kubernetes()
                    .delete(TestCluster.PODS + "/" + selected(cluster).get(0));
            serves(cluster, 0);
            serves(cluster, 1);

            cluster.editSpec("authentication", SHOP);
            cluster.converges(1);
            assertThat(cluster.model().auth().isEnabled()).isTrue();
        }
    }

    @Test
    void aClusterWhoseTlsSecretsAreMissingIsNotReadyAndGetsNoPasswordInPlainText() {
        try (var sim = Sim.seeded(1)) {
            var cluster = withSecrets(new TestCluster(sim, role));
            cluster.create(1);
            cluster.converges(1);
            cluster.editSpec(
                    "tls", "{\"clients\": \"Required\", \"secrets\": {\"server\": \"typo\", \"client\": \"typo\"}}");
            sim.pass(Duration.ofSeconds(20));
            assertThat(cluster.state().condition("Ready")).startsWith("False").contains("spec.tls", "typo");

            cluster.editSpec("authentication", SHOP);
            reports(cluster, "waiting for TLS");
            assertThat(cluster.model().auth().accepts("root", "r1")).isFalse();
            assertThat(selected(cluster)).hasSize(1);

            cluster.editSpec("tls", "{\"clients\":\"Disabled\"}");
            cluster.converges(1);
        }
    }
}
