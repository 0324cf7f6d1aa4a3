package com.example.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.Schedulers;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;
import testsupport.Slow;

/** The examples on two real kube-apiservers. kubectl writes the kubeconfigs, and is the oracle. */
@Slow
class SecondClusterIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration DAY = Duration.ofDays(1);
    private static final String PAGE = "{.data.index\\.html}";
    private static final String CONDITIONS = "{.status.conditions}";
    private static final String READY = "{.status.conditions[?(@.type=='Ready')].status}";

    @TempDir
    private Path folder;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private Cluster hub;
    private Cluster other;

    private record Cluster(KubeApiServerProcess server, Path admin) {
        String run(String words, Object... more) {
            return kubectl(admin)
                    .with((Object[]) words.split(" "))
                    .with(more)
                    .run()
                    .successful()
                    .strip();
        }

        void apply(String manifest) {
            kubectl(admin)
                    .with("apply", "--server-side", "--validate=false", "-f", "-")
                    .input(manifest)
                    .run()
                    .successful();
        }

        String read(String object, String path) {
            return run("get --ignore-not-found " + object, "-o", "jsonpath=" + path);
        }

        boolean has(String object) {
            return !read(object, "{.metadata.name}").isEmpty();
        }
    }

    private static Command kubectl(Path kubeconfig) {
        return Command.of(Programs.kubectl(), "--kubeconfig", kubeconfig, "--cache-dir", kubeconfig + "-cache")
                .separateErrors();
    }

    private static void await(Await.Assertion assertion) {
        Await.within(PATIENCE).every(Duration.ofSeconds(2)).untilAsserted(assertion);
    }

    @BeforeEach
    void startClusters() throws Exception {
        var authority = Certificate.authority("test", Instant.now(), DAY);
        var serving = authority.issue("server", List.of("127.0.0.1"), Instant.now(), DAY);
        Files.writeString(folder.resolve("ca.crt"), authority.chain());
        Files.writeString(folder.resolve("tls.crt"), serving.chain());
        Files.writeString(folder.resolve("tls.key"), serving.key());
        hub = start("hub");
        other = start("other");
    }

    private Cluster start(String name) throws Exception {
        var server = new KubeApiServerProcess(
                Programs.kubernetes(),
                "--tls-cert-file=" + folder.resolve("tls.crt"),
                "--tls-private-key-file=" + folder.resolve("tls.key"));
        started.push(server);
        return new Cluster(server, Files.writeString(folder.resolve(name), server.kubeconfig()));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    private void stopLater(RunningOperator running) {
        started.push(() -> running.stop(Duration.ofSeconds(10)));
        await(() -> assertThat(running.ready()).as("%s", running.problems()).isTrue());
    }

    /** The kubeconfig of a new account, which has only the verbs that the manual names. */
    private String createAccount(Cluster cluster, String account) throws IOException {
        cluster.apply("""
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: %1$s}}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: %1$s}
                rules:
                - {apiGroups: ["", apps], resources: [configmaps, deployments], verbs: [get, list, create, patch, delete]}
                - {apiGroups: [""], resources: [secrets], verbs: [get]}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %1$s}
                subjects: [{kind: ServiceAccount, name: %1$s}]
                """.formatted(account));
        Path file = Files.writeString(folder.resolve(account), """
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", certificate-authority: ca.crt}}]
                users: [{name: u, user: {token: %s}}, {name: cloud, user: {tokenFile: elsewhere}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(
                        cluster.server().port(), cluster.run("create token " + account)));
        return kubectl(file)
                .with("config", "view", "--flatten", "--minify")
                .run()
                .successful();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String secret(String name, String key, String value) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: %s}, data: {%s: '%s'}}"
                .formatted(name, key, base64(value));
    }

    private void applySite(String name, String cluster, String text, int replicas) {
        hub.apply("""
                apiVersion: example.com/v1
                kind: RemoteSite
                metadata: {name: %s}
                spec: {cluster: %s, targetNamespace: default, text: %s, image: "web:1", replicas: %d}
                """.formatted(name, cluster, text, replicas));
    }

    @Test
    void aSiteLivesInTheOtherClusterAndEachClusterOfAFleetPullsFromTheOther() throws Exception {
        var connect = Clusters.connections();
        Operator operator =
                RemoteSiteOperator.operator(RemoteSiteOperator.pages(connect), RemoteSiteOperator.webs(connect));
        stopLater(operator.start(OperatorEnvironment.of(KubeApis.fromKubeconfig(hub.admin()), Schedulers.system())
                .clusterName("hub")));
        hub.apply(secret("east", "kubeconfig", createAccount(other, "first")));

        converges();
        repairsAtTheNextListing();
        sparesTheObjectOfAStranger();
        refusesAKubeconfigThatRunsAProgram();
        usesARotatedTokenAndPrunes();
        pullsInAFleet();
        cleansUpAfterItsSecretWasDeleted();
        waitsForALostClusterUntilTheUserGivesItUp();
    }

    private void converges() {
        applySite("shop", "east", "hello", 2);
        await(() -> assertThat(hub.read("remotesite/shop", CONDITIONS)).contains("not all replicas are ready"));
        assertThat(hub.read("remotesite/shop", READY)).isNotEqualTo("True");
        assertThat(other.read("configmap/shop", PAGE)).isEqualTo("hello");
        World.reportReady(other.server().api(), new ResourceKey("default", "shop"));
        await(() -> assertThat(hub.read("remotesite/shop", READY + "{.status.readyReplicas}"))
                .isEqualTo("True2"));
        assertThat(kubectl(hub.admin())
                        .with("patch", "remotesite/shop", "--type=merge", "-p", "{\"spec\":{\"cluster\":\"west\"}}")
                        .run()
                        .errors())
                .contains("a site cannot move");
    }

    private void repairsAtTheNextListing() {
        other.run("label deployment/shop team=web");
        String version = other.read("deployment/shop", "{.metadata.resourceVersion}");
        other.run("patch configmap/shop -p", "{\"data\":{\"index.html\":\"by hand\"}}");
        await(() -> assertThat(other.read("configmap/shop", PAGE)).isEqualTo("hello"));
        assertThat(other.read("deployment/shop", "{.metadata.resourceVersion}")).isEqualTo(version);
    }

    private void sparesTheObjectOfAStranger() {
        other.run("create configmap taken --from-literal=theirs=yes");
        String before = other.read("configmap/taken", "{.metadata}{.data}");
        applySite("taken", "east", "ours", 0);
        await(() -> assertThat(hub.read("remotesite/taken", CONDITIONS)).contains("NameTaken"));
        hub.run("delete remotesite/taken --timeout=2m");
        assertThat(other.read("configmap/taken", "{.metadata}{.data}")).isEqualTo(before);
    }

    private void refusesAKubeconfigThatRunsAProgram() throws IOException {
        Path ran = folder.resolve("ran");
        String plugin =
                "exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: touch, args: ['" + ran + "']}";
        hub.apply(secret("cloud", "kubeconfig", createAccount(other, "cloud").replaceFirst("token: .*", plugin)));
        applySite("cloud", "cloud", "hello", 0);
        await(() -> assertThat(hub.read("remotesite/cloud", CONDITIONS))
                .contains("the kubeconfig cannot be used: user.exec: runs a program"));
        hub.run("delete remotesite/cloud --timeout=2m");
        assertThat(ran).doesNotExist();
    }

    private void usesARotatedTokenAndPrunes() throws IOException {
        other.run("delete rolebinding/first serviceaccount/first");
        hub.apply(secret("east", "kubeconfig", createAccount(other, "second")));
        applySite("shop", "east", "bye", 0);
        await(() -> assertThat(other.has("deployment/shop")).isFalse());
        assertThat(other.read("configmap/shop", PAGE)).isEqualTo("bye");
    }

    private void pullsInAFleet() throws IOException {
        other.apply(secret("east", "kubeconfig", createAccount(hub, "reader")));
        Clusters.serveFleet(
                        () -> RemoteLoginOperator.operator(Clusters.connections()), List.of(hub.admin(), other.admin()))
                .forEach(this::stopLater);
        hub.apply(secret("db", "password", "of the hub"));
        other.apply(secret("db", "password", "of the other"));
        for (Cluster cluster : List.of(hub, other)) {
            cluster.apply("""
                    apiVersion: example.com/v1
                    kind: RemoteLogin
                    metadata: {name: app}
                    spec: {cluster: east, sourceNamespace: default, sourceSecret: db}
                    """);
        }
        await(() -> assertThat(hub.read("secret/app-login", "{.data.password}")).isEqualTo(base64("of the other")));
        await(() ->
                assertThat(other.read("secret/app-login", "{.data.password}")).isEqualTo(base64("of the hub")));
    }

    private void cleansUpAfterItsSecretWasDeleted() {
        hub.run("delete secret/east --wait=false");
        hub.run("delete remotesite/shop --timeout=2m");
        assertThat(other.has("configmap/shop")).isFalse();
        await(() -> assertThat(hub.has("secret/east")).isFalse());
    }

    private void waitsForALostClusterUntilTheUserGivesItUp() throws IOException {
        hub.apply(secret("lost", "kubeconfig", createAccount(other, "last")));
        applySite("lost", "lost", "hello", 0);
        await(() -> assertThat(hub.read("remotesite/lost", READY)).isEqualTo("True"));
        started.remove(other.server());
        other.server().close();

        hub.run("delete remotesite/lost --wait=false");
        await(() -> assertThat(hub.read("remotesite/lost", CONDITIONS)).contains("example.com/remote"));
        hub.run("annotate remotesite/lost example.com/cluster-is-gone=true");
        await(() -> assertThat(hub.has("remotesite/lost")).isFalse());
    }
}
