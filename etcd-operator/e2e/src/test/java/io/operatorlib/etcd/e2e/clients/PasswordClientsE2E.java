package io.operatorlib.etcd.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.SharedCluster;
import io.operatorlib.etcd.e2e.plugin.PluginUser;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.MemberAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** Applications that log in with a password keep running through each way in which the data of real etcd is replaced. */
@ExtendWith(SharedCluster.Resolver.class)
@Timeout(900)
@Slow
class PasswordClientsE2E {

    private static final String PASSWORD = "0f-the-sh0p";

    /** The clients' own pauses between attempts to connect are a part of it. */
    private static final Duration UNTIL_THEY_WRITE = Duration.ofSeconds(30);

    private final SharedCluster shared;
    private final EtcdAdmin admin;

    PasswordClientsE2E(SharedCluster shared) {
        this.shared = shared;
        this.admin = shared.namespace("tokens");
    }

    @Test
    void withSignedTokensTheyNeedNoRestart(@TempDir Path home) throws IOException {
        var user = new PluginUser(List.of(Programs.kubectl().resolveSibling("")), shared.kubeconfig(), "tokens", home);
        admin.apply(PluginUser.securedCluster(shared.newestEtcd()).replace("clients: Required", "clients: Disabled"));
        user.awaitHealth(admin, "db", 3);
        String revision =
                Json.at(Json.parse(user.run("backup db -o json")), "revision").toString();
        var unsigned =
                user.start("restore db --yes --to latest --show-revision").expect(0);
        assertThat(unsigned.err()).containsIgnoringWhitespaces("revision " + revision + ", from the snapshot");
        assertThat(unsigned.out()).contains("writes after revision " + revision, "restart the clients", "shop, root");

        try (var service = new ServiceAddress(this::findEndpoints);
                var go = Command.of(Programs.goClient(), service.url(), "shop", PASSWORD, "/shop/go")
                        .separateErrors()
                        .start();
                var java = new JetcdApplication(service.url(), "shop", PASSWORD)) {
            assertBothWork("the start", go, java);

            admin.edit("db", "{\"options\": {\"signedTokens\": true}}");
            Await.until(
                    "all members sign",
                    () -> admin.pods("db").stream()
                                    .filter(pod -> pod.toString().contains("=jwt"))
                                    .count()
                            == 3);
            user.awaitHealth(admin, "db", 3);
            assertBothWork("the switch", go, java);

            user.run("backup db");
            assertThat(user.run("restore db --yes --to latest --again")).doesNotContain("restart the clients");
            assertBothWork("the restore", go, java);

            user.run("undo db --yes");
            assertBothWork("the undo", go, java);

            admin.members("db").stream().skip(1).map(EtcdAdmin.Member::name).forEach(admin::loseData);
            Await.until(
                    "a recovery is proposed",
                    () -> !Json.text(admin.cluster("db").orElseThrow(), "status", "recovery", "member")
                            .isEmpty());
            user.run("recover db --yes");
            assertBothWork("the recovery", go, java);
        }
        admin.delete("db");
    }

    private List<String> findEndpoints() {
        return admin.pods("db").stream()
                .filter(pod -> Json.text(pod, "metadata", "labels", "etcd.database.coreos.com/role")
                        .equals("voter"))
                .filter(pod -> EtcdAdmin.readiness(pod)
                        .filter(ready -> Json.text(ready, "status").equals("True"))
                        .isPresent())
                .flatMap(pod -> MemberAccess.DIRECT.clientUrl(pod).stream())
                .toList();
    }

    /** Each application writes with a lease, and its watch reports that write. */
    private static void assertBothWork(String after, ChildProcess go, JetcdApplication java) {
        long ready = System.currentTimeMillis();
        Await.until(
                "the Go client works after " + after,
                () -> go.lines().stream().anyMatch(line -> Long.parseLong(line) > ready),
                go::errors);
        Await.until("jetcd works after " + after, () -> java.watched() > ready, java::lastError);
        var waited = Duration.ofMillis(System.currentTimeMillis() - ready);
        System.out.println("both clients work " + waited.toMillis() + " ms after " + after);
        assertThat(waited).isLessThan(UNTIL_THEY_WRITE);
    }
}
