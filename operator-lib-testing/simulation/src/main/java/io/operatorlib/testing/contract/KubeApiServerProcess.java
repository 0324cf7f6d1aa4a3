package io.operatorlib.testing.contract;

import com.google.common.base.Suppliers;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.credentials.AccessTokenAuthentication;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.kube.ClientJavaKubeApi;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/** A real kube-apiserver with its etcd, which listen on loopback until {@link #close}. For contract tests. */
public final class KubeApiServerProcess implements AutoCloseable {
    private static final Duration START = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String TOKEN = "contract";

    // below the range of ephemeral ports, so that no other program gets one before this one listens
    private static final int FIRST_PORT = 20_000;
    private static final int LAST_PORT = 32_000;

    /** Generating it takes about a second, so the servers of one JVM share it. */
    private static final Supplier<String> SERVICE_ACCOUNT_KEY =
            Suppliers.memoize(KubeApiServerProcess::generateServiceAccountKey);

    private final Path dir;
    private final List<Process> processes = new ArrayList<>();
    private final Scheduler scheduler = new RealScheduler();
    private final String url;
    private final KubeApi api;
    private final int port;

    /**
     * Starts etcd and kube-apiserver, and waits until the API server is ready.
     *
     * @param assets the folder with both programs, usually the value of {@code KUBEBUILDER_ASSETS}
     * @param further more command-line options of kube-apiserver
     */
    public KubeApiServerProcess(Path assets, String... further) throws IOException, InterruptedException {
        dir = Files.createTempDirectory("kube-apiserver");
        int client = freePort();
        int peer = freePort();
        port = freePort();
        var etcd = new Subprocess(
                assets.resolve("etcd"),
                "--data-dir=" + dir.resolve("etcd"),
                "--listen-client-urls=http://127.0.0.1:" + client,
                "--advertise-client-urls=http://127.0.0.1:" + client,
                "--listen-peer-urls=http://127.0.0.1:" + peer,
                "--initial-advertise-peer-urls=http://127.0.0.1:" + peer,
                "--initial-cluster=default=http://127.0.0.1:" + peer,
                "--unsafe-no-fsync");
        start("etcd", etcd);
        Path key = Files.writeString(dir.resolve("sa.key"), SERVICE_ACCOUNT_KEY.get());
        Path tokens = Files.writeString(dir.resolve("tokens.csv"), TOKEN + ",admin,1,system:masters\n");
        url = "https://127.0.0.1:" + port;
        var server = new Subprocess(
                assets.resolve("kube-apiserver"),
                "--etcd-servers=http://127.0.0.1:" + client,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=" + dir.resolve("certs"),
                "--authorization-mode=RBAC",
                "--token-auth-file=" + tokens,
                "--service-cluster-ip-range=10.96.0.0/16",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key,
                "--allow-privileged=true",
                "--disable-admission-plugins=ServiceAccount");
        start("kube-apiserver", server.with(List.of(further)));
        api = new ClientJavaKubeApi(new ClientBuilder()
                .setBasePath(url)
                .setVerifyingSsl(false)
                .setAuthentication(new AccessTokenAuthentication(TOKEN))
                .build());
        try {
            awaitReady();
        } catch (InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** A client with all permissions. */
    public KubeApi api() {
        return api;
    }

    /** A kubeconfig with all permissions. */
    public String kubeconfig() {
        return """
                apiVersion: v1
                kind: Config
                current-context: real
                contexts: [{name: real, context: {cluster: real, user: admin}}]
                clusters: [{name: real, cluster: {server: "%s", insecure-skip-tls-verify: true}}]
                users: [{name: admin, user: {token: %s}}]
                """.formatted(url, TOKEN);
    }

    /** The HTTPS port on loopback. */
    public int port() {
        return port;
    }

    private void start(String name, Subprocess program) throws IOException {
        try {
            processes.add(program.log(dir.resolve(name + ".log")).start());
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void awaitReady() throws IOException, InterruptedException {
        long end = scheduler.nanoTime() + START.toNanos();
        while (!ready()) {
            boolean alive = processes.stream().allMatch(Process::isAlive);
            if (!alive || scheduler.nanoTime() - end > 0) {
                String log = Subprocess.readLog(dir.resolve("kube-apiserver.log"));
                close();
                throw new IOException(
                        "kube-apiserver did not start: " + log.substring(Math.max(0, log.length() - 2000)));
            }
            scheduler.sleep(POLL);
        }
    }

    /** The default namespace is the last object that a new server creates. */
    private boolean ready() {
        try (ApiResponse ready = api.send(ApiRequest.of(ApiRequest.Method.GET, "/readyz"));
                ApiResponse namespace = api.send(ApiRequest.of(ApiRequest.Method.GET, "/api/v1/namespaces/default"))) {
            return ready.ok() && namespace.ok();
        } catch (KubeApi.NoReplyException _) {
            return false;
        }
    }

    private int freePort() throws IOException {
        while (true) {
            int candidate = scheduler.random().nextInt(FIRST_PORT, LAST_PORT);
            try (var socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), candidate));
                return candidate;
            } catch (BindException _) {
                // used by another program: try the next one
            }
        }
    }

    private static String generateServiceAccountKey() {
        try {
            var generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
            return "-----BEGIN PRIVATE KEY-----\n"
                    + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key)
                    + "\n-----END PRIVATE KEY-----\n";
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Kills both programs and deletes their data. */
    @Override
    public void close() throws IOException {
        processes.forEach(Subprocess::kill);
        MoreFiles.deleteRecursively(dir, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
