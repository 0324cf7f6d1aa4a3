package io.operatorlib.etcd.sim.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.CrashSample;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.FaultReport;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.ShortCase;

/** Declared users on the model of etcd, which refuses an operator without a valid user. */
@LargeOnly
class EtcdUsersTest {
    static final String SECRETS = "/api/v1/namespaces/default/secrets";
    static final String SHOP = """
            {"enabled": true, "users": [
              {"name": "shop", "secret": "shop", "permissions": [{"prefix": "/shop/", "access": "ReadWrite"}]}]}""";

    private static final CrashSample CRASHES = new CrashSample(17, 7);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    /** Creates or changes the Secret of a user, which is named after it. */
    static void password(TestCluster cluster, String user, String password) {
        String secret = """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "%s"},
                 "stringData": {"username": "%s", "password": "%s"}}""".formatted(user, user, password);
        if (!cluster.kubernetes().patchIfThere(SECRETS + "/" + user, secret)) {
            cluster.kubernetes().create(SECRETS, secret);
        }
    }

    static void reports(TestCluster cluster, String text) {
        cluster.eventually(
                TestCluster.CONVERGED,
                text,
                () -> cluster.state().condition("Authenticated").contains(text));
    }

    static void accepts(TestCluster cluster, String user, String password) {
        cluster.eventually(
                TestCluster.CONVERGED,
                user + " can log in",
                () -> cluster.model().auth().accepts(user, password));
        reports(cluster, "True UsersRequired");
    }

    private TestCluster declared(Sim sim) {
        var cluster = new TestCluster(sim, role).withBudgets();
        password(cluster, "root", "r1");
        password(cluster, "shop", "s1");
        cluster.editSpec("userSecret", "\"root\"");
        return cluster;
    }

    private static Set<String> users(TestCluster cluster) {
        return cluster.model().auth().read(_ -> false, _ -> false).users().keySet();
    }

    private void crashAtEachWrite(String name, Consumer<TestCluster> story) {
        var runs = CRASHES.run(name, 1, sim -> {
            var cluster = declared(sim);
            cluster.create(1);
            cluster.converges(1);
            cluster.injectFaultsFromHere();
            story.accept(cluster);
            cluster.isStable();
        });
        System.out.println(FaultReport.summary(List.of(runs)));
        assertThat(runs.orThrow().failures()).isEmpty();
    }

    @Test
    @Sampled
    void usersAreAddedChangedAndRemovedAfterACrashAtEachWrite() {
        crashAtEachWrite("users", cluster -> {
            cluster.editSpec("authentication", SHOP);
            accepts(cluster, "shop", "s1");
            password(cluster, "root", "r2");
            accepts(cluster, "root", "r2");
            cluster.editSpec("authentication", "{\"enabled\": false, \"users\": null}");
            reports(cluster, "AnonymousAccepted");
            assertThat(cluster.model().auth().read(_ -> true, _ -> true).toString())
                    .contains("enabled=false")
                    .doesNotContain("shop");
        });
    }

    @Test
    @Sampled
    void authenticationThatWasTurnedOnByHandIsTakenOverAfterACrashAtEachWrite() {
        crashAtEachWrite("users by hand", cluster -> {
            List.of(
                            new EtcdAuth.AddUser("root", "r1"),
                            new EtcdAuth.GrantRole("root", "root"),
                            new EtcdAuth.AddUser("by-hand", "h"),
                            new EtcdAuth.Enable(true))
                    .forEach(change -> cluster.model().auth().change(change, Duration.ZERO));
            cluster.editSpec("authentication", "{\"enabled\": true}");
            accepts(cluster, "root", "r1");
            assertThat(users(cluster)).containsExactly("by-hand", "etcd-operator", "root");
        });
    }

    @Test
    void aNewClusterIsReadyOnlyWithAuthenticationAndRepairsWhatIsLost() {
        try (var sim = Sim.seeded(1)) {
            var cluster = declared(sim);
            var auth = cluster.model().auth();
            cluster.editSpec("authentication", SHOP);
            cluster.create(3);
            cluster.converges(3);
            assertThat(auth.isEnabled()).isTrue();

            auth.change(new EtcdAuth.DeleteUser("shop"), Duration.ZERO);
            auth.change(new EtcdAuth.Enable(false), Duration.ZERO);
            cluster.eventually(Duration.ofMinutes(2), "it is on again", auth::isEnabled);
            accepts(cluster, "shop", "s1");

            cluster.kubernetes().delete(SECRETS + "/db-operator-user");
            sim.pass(Duration.ofMinutes(1));
            cluster.kubernetes().delete(SECRETS + "/root");
            cluster.kubernetes().delete(SECRETS + "/shop");
            reports(cluster, "the Secret shop does not exist. Authentication stays on");
            cluster.faults().losePod(true);
            cluster.version("3.7.5").converges(3);

            cluster.editSpec("authentication", "null");
            cluster.isStable();
            assertThat(auth.isEnabled() && auth.accepts("shop", "s1")).isTrue();
        }
    }

    @Test
    void aRevertThatLeavesAuthenticationOnIsNamedAndItsAdviceTurnsItOff() {
        try (var sim = Sim.seeded(1)) {
            var cluster = declared(sim);
            cluster.editSpec("authentication", SHOP);
            cluster.create(1);
            accepts(cluster, "shop", "s1");

            cluster.editSpec("authentication", "null");
            sim.pass(Duration.ofSeconds(10));
            assertThat(cluster.state().condition("SpecAccepted"))
                    .as("with spec.userSecret, the users may be managed with etcdctl")
                    .startsWith("True");
            cluster.editSpec("userSecret", "null");
            sim.pass(Duration.ofSeconds(10));
            assertThat(cluster.state().condition("SpecAccepted"))
                    .startsWith("False EditRefused")
                    .contains("spec.userSecret", "with all its users", "spec.authentication.enabled to false");
            assertThat(cluster.model().auth().isEnabled()).isTrue();

            cluster.editSpec("userSecret", "\"root\"");
            cluster.editSpec("authentication", SHOP.replace("true", "false"));
            reports(cluster, "AnonymousAccepted");
            assertThat(cluster.model().auth().accepts("shop", "s1")).isTrue();
            cluster.editSpec("authentication", "null");
            cluster.editSpec("userSecret", "null");
            cluster.isStable();
            assertThat(cluster.state().condition("SpecAccepted")).startsWith("True");
        }
    }

    @ShortCase
    @Test
    void mistakesAreNamedAndLockNoApplicationOut() {
        try (var sim = Sim.seeded(1)) {
            var cluster = declared(sim).version("3.4.23");
            cluster.create(1);
            cluster.converges(1);
            cluster.editSpec("authentication", SHOP);
            reports(cluster, "needs etcd 3.5");
            cluster.editSpec("authentication", SHOP.replace("shop", "root"));
            reports(cluster, "the reserved name root");
            assertThat(cluster.state().condition("Ready")).startsWith("False").contains("the reserved name root");
            cluster.editSpec("authentication", "null");
            cluster.version("3.5.37").converges(1);
            cluster.editSpec(
                    "authentication", "{\"enabled\": true, \"users\": [{\"name\": \"a\"}, {\"name\": \"a\"}]}");
            reports(cluster, "has a twice");
            assertThat(users(cluster)).isEmpty();

            password(cluster, "shop", "");
            cluster.editSpec("authentication", SHOP);
            reports(cluster, "the Secret shop has no text in the key password. Authentication stays off");
            password(cluster, "shop", "x".repeat(73));
            reports(cluster, "at most 72 bytes");
            cluster.editSpec("userSecret", "\"shop\"");
            password(cluster, "shop", "s1");
            reports(cluster, "needs root in the key username");
            assertThat(cluster.state().condition("SecretsValid")).startsWith("False SecretInvalid: the Secret shop");
            assertThat(cluster.model().auth().isEnabled()).isFalse();
        }
    }
}
