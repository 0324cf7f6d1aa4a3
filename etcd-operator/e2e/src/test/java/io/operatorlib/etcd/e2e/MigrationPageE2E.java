package io.operatorlib.etcd.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.operatorlib.etcd.e2e.plugin.PluginUser;
import io.operatorlib.quickstart.MemberAccess;
import io.operatorlib.testing.internal.local.Kubectl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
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

/**
 * Runs the commands of the page on migrating from the Bitnami chart. The source is a StatefulSet of real etcd with the
 * chart's defaults: one member, a root password and JWT tokens.
 */
@ExtendWith(SharedCluster.Resolver.class)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class MigrationPageE2E {
    private static final Path PAGE = BuildOutput.file("docs/etcd-operator/migrate-with-manifests.md");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```$");

    /** It has the characters that a shell, the kubelet or etcdctl would interpret. */
    private static final String PASSWORD = "a:b $(HOME) \"c\"";

    private static final ByteSequence ROOT = bytes("root");
    private static final ByteSequence USER = bytes("shop");
    private static final ByteSequence KEY = bytes("/shop/cart");

    private static final String SOURCE = """
            apiVersion: v1
            kind: Secret
            metadata: {name: shop-etcd}
            stringData:
              etcd-root-password: '%s'
              jwt-token.pem: "%s"
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: shop-etcd}
            spec:
              selector: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: shop}
              ports: [{name: client, port: 2379}]
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: shop-etcd}
            spec:
              serviceName: shop-etcd-headless
              selector:
                matchLabels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: shop}
              template:
                metadata:
                  labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: shop}
                spec:
                  containers:
                    - name: etcd
                      image: quay.io/coreos/etcd:v%s
                      command:
                        - etcd
                        - --name=shop-etcd-0
                        - --data-dir=/var/lib/etcd/data
                        - --listen-client-urls=http://$(POD_IP):2379
                        - --listen-peer-urls=http://$(POD_IP):2380
                        - --advertise-client-urls=http://shop-etcd:2379
                        - --auth-token=jwt,priv-key=/etc/token/jwt-token.pem,sign-method=RS256,ttl=10m
                      env:
                        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
                        - {name: ETCD_ROOT_PASSWORD_FILE, value: /etc/token/etcd-root-password}
                        - {name: ETCD_QUOTA_BACKEND_BYTES, value: "3000000000"}
                        - {name: ETCD_AUTO_COMPACTION_RETENTION, value: 1h}
                      volumeMounts: [{name: data, mountPath: /var/lib/etcd}, {name: token, mountPath: /etc/token}]
                  volumes: [{name: data, emptyDir: {}}, {name: token, secret: {secretName: shop-etcd}}]
            """;

    private final SharedCluster shared;

    MigrationPageE2E(SharedCluster shared) {
        this.shared = shared;
    }

    @Test
    @Slow
    void thePluginMovesDataAndSettingsDespiteCtrlCAndNoticesALateWrite(@TempDir Path home) throws Exception {
        var admin = shared.namespace("migration-plugin");
        var user = new PluginUser(
                List.of(Programs.kubectl().resolveSibling("")), shared.kubeconfig(), "migration-plugin", home);
        String migrate = "migrate shop-etcd --to db";
        admin.apply(SOURCE.formatted(PASSWORD, signingKey(), shared.newestEtcd()));
        Await.until("the old etcd serves", () -> admin.serves("shop-etcd-0"));
        String oldUrl = user.kubectl(
                        "get pod shop-etcd-0 -n migration-plugin -o jsonpath=http://{.status.podIP}:2379", "")
                .expect(0)
                .out();
        long lease = fill(oldUrl);
        admin.apply(
                "{apiVersion: v1, kind: Secret, metadata: {name: wrong}, stringData: {username: root, password: x}}");
        assertThat(user.start(migrate + " --user-secret wrong").expect(1).err())
                .contains("invalid user ID or password", "the Secret wrong");

        var interrupted = user.start(migrate);
        Await.until(
                "the cluster is created",
                () -> admin.cluster("db").isPresent()
                        || !interrupted.child().process().isAlive());
        Command.signal("INT", interrupted.child().process().pid());
        assertThat(interrupted.expect(130).err()).contains("run the command again to continue");
        user.run(migrate);

        assertMigrated(admin.endpoints("db").get(0), lease);
        assertThat(admin.pods("db").toString())
                .contains("--quota-backend-bytes=3000000000", "--auto-compaction-retention=1h", "--auth-token=jwt");
        try (var old = Client.builder()
                .endpoints(oldUrl)
                .user(ROOT)
                .password(bytes(PASSWORD))
                .build()) {
            assertThat(old.getKVClient().get(KEY).get().getHeader().getRevision())
                    .isEqualTo(2);
            old.getLeaseClient().revoke(lease).get();
            user.run(migrate + " --check");
            old.getKVClient().put(bytes("/shop/late"), bytes("plums")).get();
        }
        assertThat(user.start(migrate + " --check").expect(1).err())
                .contains("from 2 to 4, with writes to /shop/late.");
        user.kubectl("delete statefulset shop-etcd -n migration-plugin", "").expect(0);
        admin.delete("db");
    }

    @Test
    void keysLeasesUsersAndPermissionsArriveOnEveryMember(@TempDir Path folder) throws Exception {
        var admin = shared.namespace("migration");
        var kubectl =
                new Kubectl(Programs.kubectl(), Files.copy(shared.kubeconfig(), folder.resolve("config")), folder);
        run(kubectl, "kubectl config set-context --current --namespace=migration");
        admin.apply(SOURCE.formatted(PASSWORD, signingKey(), shared.etcdVersion()));
        Await.until("the old etcd serves", () -> admin.serves("shop-etcd-0"));
        long lease = fill(run(kubectl, "kubectl get pod shop-etcd-0 -o jsonpath='http://{.status.podIP}:2379'"));

        var commands = BLOCK.matcher(Files.readString(PAGE).replace("3.6.18", shared.newestEtcd()))
                .results()
                .flatMap(block -> List.of(block.group(1).split("(?m)^(?=kubectl)", -1)).stream())
                .toList();
        for (String command : commands) {
            if (command.startsWith("kubectl wait")) {
                Await.until( // Kubectl ends a command long before the page's timeout
                        command,
                        () -> kubectl.run(command.replace("=10m", "=30s")).exitCode() == 0,
                        () -> run(kubectl, "kubectl describe etcdbackups,etcdclusters"));
            } else if (command.startsWith("kubectl get etcdbackup")) {
                assertThat(run(kubectl, command)).as("the two revisions").isEqualTo("2 2");
            } else {
                run(kubectl, command);
            }
        }
        run(kubectl, "kubectl delete statefulset,service,secret shop-etcd");

        Await.until("the new cluster serves", () -> admin.healthy("db", 3), () -> admin.members("db"));
        assertThat(admin.endpoints("db")).hasSize(3);
        for (String url : admin.endpoints("db")) {
            assertMigrated(url, lease);
        }
        admin.delete("db");
    }

    /** Writes a key with a lease, adds a user who may use only its prefix, and enables authentication. */
    private static long fill(String url) throws Exception {
        try (var client = MemberAccess.client(url)) {
            long lease = client.getLeaseClient().grant(3600).get().getID();
            var leased = PutOption.builder().withLeaseId(lease).build();
            client.getKVClient().put(KEY, bytes("apples"), leased).get();
            var auth = client.getAuthClient();
            for (var name : List.of(ROOT, USER)) {
                auth.userAdd(name, bytes(PASSWORD)).get();
                auth.roleAdd(name).get();
                auth.userGrantRole(name, name).get();
            }
            auth.roleGrantPermission(USER, bytes("/shop/"), bytes("/shop0"), Permission.Type.READWRITE)
                    .get();
            auth.authEnable().get();
            return lease;
        }
    }

    private static void assertMigrated(String url, long lease) throws Exception {
        var login = Client.builder().endpoints(url).user(USER).password(bytes(PASSWORD));
        try (var client = login.build()) {
            var keys = client.getKVClient();
            assertThat(keys.get(KEY).get().getKvs().get(0).getValue()).isEqualTo(bytes("apples"));
            var attached = LeaseOption.builder().withAttachedKeys().build();
            assertThat(client.getLeaseClient().timeToLive(lease, attached).get().getKeys())
                    .containsExactly(KEY);
            keys.put(bytes("/shop/order"), bytes("pears")).get();
            assertThatThrownBy(() -> keys.get(bytes("/billing")).get()).hasMessageContaining("permission denied");
        }
    }

    /** A new RSA key in PEM, with its line breaks escaped for YAML. */
    private static String signingKey() throws GeneralSecurityException {
        var key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate();
        return "-----BEGIN PRIVATE KEY-----\\n" + Base64.getEncoder().encodeToString(key.getEncoded())
                + "\\n-----END PRIVATE KEY-----\\n";
    }

    private static String run(Kubectl kubectl, String command) {
        var outcome = kubectl.run(command);
        assertThat(outcome.exitCode()).as("%s%n%s", command, outcome.text()).isZero();
        return outcome.text();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
