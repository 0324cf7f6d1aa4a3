package io.operatorlib.etcd.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.plugin.PluginUser;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.testing.apiserver.internal.http.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** Migrates real etcd from StatefulSets that are unlike Bitnami's. After a refusal, each test follows the printed advice. */
@ExtendWith(SharedCluster.Resolver.class)
@Slow
@Timeout(900)
@SuppressWarnings("InlineFormatString") // the long template would hide the tests
class MigrationSourcesE2E {
    private static final String MIGRATE = "migrate old --to db";

    private static final String SOURCE = """
            apiVersion: v1
            kind: Service
            metadata: {name: peers}
            spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: %1$s}, ports: [{port: 2379}]}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: old}
            spec:
              replicas: %2$d
              serviceName: peers
              podManagementPolicy: Parallel
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}, annotations: {service: peers}}
                spec:
                  containers:
                    - name: etcd
                      image: quay.io/coreos/etcd:v%3$s
                      command: %4$s
                      env:
                        - {name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                        - {name: SERVICE, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['service']"}}}
                        - {name: ETCD_DATA_DIR, value: /data/etcd}
                        - {name: ETCD_LISTEN_METRICS_URLS, value: "http://0.0.0.0:2381"}
                        - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
                        - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(ETCD_NAME).peers:2380"}
                        - {name: ETCD_INITIAL_CLUSTER, value: "%5$s"}
                      readinessProbe: {httpGet: {path: /health, port: 2381}, periodSeconds: 1, timeoutSeconds: 10}
                      volumeMounts: [{name: data, mountPath: /data}, {name: tls, mountPath: /tls}]
                  volumes: [{name: data, emptyDir: {}}, {name: tls, secret: {secretName: server, optional: true}}]
            """;

    private static final String PLAIN_FLAGS =
            "'--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(ETCD_NAME).$(SERVICE):2379'";

    private final SharedCluster shared;
    private final Path home;
    private final EtcdAdmin admin;
    private final PluginUser user;

    MigrationSourcesE2E(SharedCluster shared, @TempDir Path home) {
        String namespace = "migration-" + UUID.randomUUID().toString().substring(0, 8);
        this.shared = shared;
        this.home = home;
        this.admin = shared.namespace(namespace);
        this.user =
                new PluginUser(List.of(Programs.kubectl().resolveSibling("")), shared.kubeconfig(), namespace, home);
    }

    @AfterEach
    void stopBothClusters() {
        kubectl("delete statefulset/old etcdcluster/db --ignore-not-found --wait=false");
    }

    @Test
    void namesComeFromAnAnnotationAndTheServiceSelectsEachEtcd() {
        Command old = etcdctl("http://" + start("etcd", 3, "[etcd, " + PLAIN_FLAGS + "]"));
        List<String> content = fill(old);

        assertThat(user.start(MIGRATE + " --endpoint http://old-0.peers:2378")
                        .expect(1)
                        .err())
                .contains("http://old-0.peers:2378 cannot be read", "connection refused")
                .doesNotContain("login", "password");
        String refusal = user.start(MIGRATE + " --dry-run").expect(1).err();
        kubectl(refusal.substring(refusal.indexOf("patch service peers"))
                .strip()
                .replace("'", ""));
        user.run(MIGRATE);

        assertThat(admin.endpoints("db"))
                .hasSize(3)
                .allSatisfy(url -> assertThat(read(etcdctl(url))).isEqualTo(content));
        assertThat(read(old)).isEqualTo(content);
    }

    @Test
    void aScriptStartsEtcdWithTlsAndRootHasOnlyACertificate() throws IOException {
        var authority = CertificateAuthority.create("old", Instant.now());
        createSecret("server", authority, authority.serving(List.of("old-0.peers", "old-1.peers", "old-2.peers")));
        createSecret("root", authority, authority.client("root", List.of()));
        String address = start("old", 3, """
                [sh, -c, 'exec etcd --listen-client-urls=https://0.0.0.0:2379 --advertise-client-urls=https://peers:2379 --client-cert-auth \
                --cert-file=/tls/etcd-client.crt --key-file=/tls/etcd-client.key --trusted-ca-file=/tls/etcd-client-ca.crt']""");
        Command old = etcdctl("https://" + address)
                .with(
                        "--insecure-skip-tls-verify",
                        "--cert=" + home.resolve("root/etcd-client.crt"),
                        "--key=" + home.resolve("root/etcd-client.key"));
        fill(old);
        run(old, "user add root --no-password", "user grant-role root root", "auth enable");
        String migrate = MIGRATE + " --tls-secret root --spec {\"options\":{},\"size\":1,\"tls\":%s}";
        String ownCertificates = "{\"secrets\":{\"layout\":\"CoreOS\",\"server\":\"server\",\"client\":\"root\"}}";

        assertThat(user.start(migrate.formatted("{}") + " --dry-run").expect(1).err())
                .contains("lacks the root role", "--user-secret");
        assertThat(user.run(migrate.formatted(ownCertificates) + " --dry-run")).contains("https://old-0.peers:2379");
        assertThat(user.run(migrate.formatted(ownCertificates) + " --dry-run --endpoint https://old-1.peers:2379"))
                .contains("https://old-2.peers:2379");
        run(old, "user add admin:s3cret", "user grant-role admin root");
        kubectl("create secret generic admin --from-literal=username=admin --from-literal=password=s3cret");
        user.run(migrate.formatted("{\"clients\":\"Disabled\"}") + " --user-secret admin");

        assertThat(read(etcdctl(admin.endpoints("db").get(0)).with("--user=admin:s3cret")))
                .isEqualTo(read(old));
    }

    @Test
    void aFullDatabaseTakesWritesAgainWithALargerQuota() {
        Command old =
                etcdctl("http://" + start("old", 1, "[etcd, --quota-backend-bytes=16777216, " + PLAIN_FLAGS + "]"));
        fill(old);
        Await.until(
                "the database is full",
                () -> copy(old)
                        .with("put", "/blob")
                        .input("x".repeat(500_000))
                        .run()
                        .output()
                        .contains("space exceeded"));
        awaitReadyPods(0);

        assertThat(user.start(MIGRATE + " --dry-run").expect(0).err()).contains("may refuse all writes");
        user.run(MIGRATE + " --spec {\"options\":{\"quotaBackendBytes\":\"64Mi\"}}");

        Command fresh = etcdctl(admin.endpoints("db").get(0));
        assertThat(read(fresh)).isEqualTo(read(old));
        run(fresh, "put /shop/order pears");
    }

    /** Returns the host and the port of the first member. */
    private String start(String app, int size, String command) {
        String members = IntStream.range(0, size)
                .mapToObj(i -> "old-" + i + "=http://old-" + i + ".peers:2380")
                .collect(Collectors.joining(","));
        admin.apply(SOURCE.formatted(app, size, shared.newestEtcd(), command, members));
        awaitReadyPods(size);
        return kubectl("get pod old-0 -o jsonpath={.status.podIP}:2379");
    }

    private void awaitReadyPods(int count) {
        Await.until(
                count + " old pods are ready",
                () -> kubectl("get statefulset old -o jsonpath=0{.status.readyReplicas}")
                        .matches("0*" + count),
                () -> kubectl("logs old-0 --tail=5"));
    }

    private void createSecret(String name, CertificateAuthority authority, Credential credential) throws IOException {
        Path folder = Files.createDirectory(home.resolve(name));
        Files.writeString(folder.resolve("etcd-client.crt"), credential.certificatePem());
        Files.writeString(folder.resolve("etcd-client.key"), credential.keyPem());
        Files.writeString(folder.resolve("etcd-client-ca.crt"), authority.pem());
        kubectl("create secret generic " + name + " --from-file=" + name);
    }

    private String kubectl(String words) {
        return user.kubectl(words + " -n " + user.namespace(), "").expect(0).out();
    }

    private static Command etcdctl(String url) {
        return Command.of(Programs.etcdctl(), "--endpoints=" + url, "--dial-timeout=30s", "--command-timeout=30s");
    }

    /** Adds a key with a lease, and a user. */
    private static List<String> fill(Command etcdctl) {
        String lease = run(etcdctl, "lease grant 3600").get(0).split(" ", -1)[1];
        run(etcdctl, "put /shop/cart apples --lease=" + lease, "user add shop:pears");
        return read(etcdctl);
    }

    private static List<String> read(Command etcdctl) {
        return run(etcdctl, "get /shop/ --prefix", "lease list", "user list");
    }

    private static List<String> run(Command etcdctl, String... requests) {
        return Stream.of(requests)
                .map(request -> copy(etcdctl)
                        .with(List.of(request.split(" ", -1)))
                        .separateErrors()
                        .run()
                        .successful())
                .toList();
    }

    private static Command copy(Command command) {
        return Command.of(command.words());
    }
}
