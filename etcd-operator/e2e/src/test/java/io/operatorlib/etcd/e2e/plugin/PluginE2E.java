package io.operatorlib.etcd.e2e.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.SharedCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.EtcdAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** {@code kubectl etcd} as it is shipped, with real kubectl and real etcd that requires TLS and users. */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class PluginE2E {
    private final SharedCluster shared;

    PluginE2E(SharedCluster shared) {
        this.shared = shared;
    }

    private PluginUser user(String namespace, Path home) {
        return new PluginUser(
                List.of(
                        Programs.kubectl().resolveSibling(""),
                        Programs.etcdctl().resolveSibling("")),
                shared.kubeconfig(),
                namespace,
                home);
    }

    @Test
    void oneCommandEachRecoversRestoresAndUndoesWithTheRightKeys(@TempDir Path home) throws IOException {
        var admin = shared.namespace("plugin");
        var user = user("plugin", home);
        admin.apply(PluginUser.securedCluster(shared.newestEtcd()));
        user.awaitHealth(admin, "db", 3);
        user.start("ctl -- put first", "piped").expect(0);
        assertThat(user.start("ctl --user-secret shop -- get first").expect(1).err())
                .contains("permission denied");
        String snapshot = Json.text(Json.parse(user.run("backup db -o json")), "name");
        user.run("ctl --local -- put second 2");
        assertReportHasNoSecret(user);

        admin.members("db").stream().skip(1).map(EtcdAdmin.Member::name).forEach(admin::loseData);
        Await.until(
                "a recovery is proposed",
                () -> !Json.text(admin.cluster("db").orElseThrow(), "status", "recovery", "member")
                        .isEmpty(),
                () -> admin.cluster("db"));
        assertThat(user.start("status").expect(4).out()).contains("kubectl etcd recover db -n plugin");
        user.run("recover db --yes");
        assertThat(contents(user)).containsExactly("first", "piped", "second", "2");

        user.run("ctl --local -- del first");
        var interrupted = user.start("restore db --yes --snapshot " + snapshot);
        Await.until(
                "the restore begins",
                () -> interrupted.err().contains("Created")
                        || !interrupted.child().process().isAlive());
        assertThat(interrupted.err()).contains("Created", snapshot);
        Command.signal("INT", interrupted.child().process().pid());
        assertThat(interrupted.expect(130).err()).contains("goes on", "kubectl delete etcdrestore db-restore-");
        assertThat(user.start("restore db --yes --snapshot " + snapshot)
                        .expect(0)
                        .err())
                .contains("already under way");
        assertThat(contents(user)).containsExactly("first", "piped");

        user.run("undo db --yes");
        assertThat(contents(user)).containsExactly("second", "2");
        assertThat(user.kubectl("get jobs -n plugin", "").expect(0).out()).doesNotContain("db-list", "db-ctl");
        admin.delete("db");
    }

    @Test
    @Slow
    void requestsEndOnlyWhenTheyAreCarriedOutAndMistakesAreExplained(@TempDir Path home) {
        var admin = shared.namespace("plugin-requests");
        var user = user("plugin-requests", home);
        admin.apply(EtcdAdmin.plainCluster("db", 1, shared.newestEtcd()) + "  storage: {persistent: {size: 1Gi}}\n");
        user.awaitHealth(admin, "db", 1);
        var pod = admin.pods("db").get(0);

        assertThat(user.kubectl("__complete etcd status -n plugin-requests d", "")
                        .expect(0)
                        .out())
                .isEqualTo("db\n:4\n");
        assertThat(user.start("restart db --as nobody").expect(1).err()).contains("not permitted", "nobody");
        assertThat(user.start("move-leader db").expect(1).err()).contains("no other member", "withdrawn");
        user.start("ctl -- put key", "piped").expect(0);
        user.run("restart db");
        assertThat(Json.text(admin.pods("db").get(0), "metadata", "uid"))
                .isNotEqualTo(Json.text(pod, "metadata", "uid"));
        user.run("replace db " + Json.key(pod).name());
        assertThat(admin.healthyVoters("db"))
                .extracting(EtcdAdmin.Member::name)
                .doesNotContain(Json.key(pod).name());
        assertThat(user.run("ctl -- get key")).isEqualTo("key\npiped\n");
        admin.delete("db");
    }

    private static List<String> contents(PluginUser user) {
        return user.run("ctl --local -- get a z").lines().toList();
    }

    private static void assertReportHasNoSecret(PluginUser user) throws IOException {
        user.run("report --file report.zip");
        var report = new StringBuilder();
        try (var zip = new ZipInputStream(Files.newInputStream(user.home().resolve("report.zip")))) {
            while (zip.getNextEntry() != null) {
                report.append(new String(zip.readAllBytes(), UTF_8));
            }
        }
        assertThat(report).contains("kind: EtcdCluster", "kind: Event", "elected leader");
        var listing = user.kubectl("get secrets -n plugin -o json", "");
        assertThat(listing.exitCode()).isZero();
        var secrets = Json.objects(Json.parse(listing.out()), "items");
        assertThat(secrets).hasSizeGreaterThan(6);
        for (var secret : secrets) {
            var data = Json.object(secret, "data");
            data.remove("username");
            data.asMap().values().removeIf(value -> value.getAsString().isEmpty());
            for (var value : data.asMap().values()) {
                assertThat(report).doesNotContain(value.getAsString());
                assertThat(new String(Base64.getDecoder().decode(value.getAsString()), UTF_8).lines())
                        .noneMatch(line -> line.length() > 8 && report.indexOf(line) >= 0);
            }
        }
    }
}
