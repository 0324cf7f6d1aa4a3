package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.internal.kube.SecureServer.Seen;
import io.operatorlib.internal.tls.Credential;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a server sees of a client that a kubeconfig describes. */
@Timeout(60)
class KubeconfigConnectionIT {
    private static final ApiRequest REQUEST = ApiRequest.of(Method.GET, "/api/v1/namespaces");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    @SuppressWarnings("NullAway.Init") // each test starts its own
    private SecureServer server;

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private ClientJavaKubeApi client(String cluster, String user) throws IOException {
        return ClientJavaKubeApi.fromKubeconfig(
                Files.writeString(folder.resolve("config"), """
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", %s}}]
                users: [{name: u, user: {%s}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(server.port(), cluster, user)));
    }

    private String trusted() {
        return "certificate-authority-data: " + base64(server.authority.certificatePem());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private void write(Credential credential) throws IOException {
        Files.writeString(folder.resolve("tls.crt"), credential.certificatePem());
        Files.writeString(folder.resolve("tls.key"), credential.keyPem());
    }

    private static int status(KubeApi api) {
        try (var response = api.send(REQUEST)) {
            return response.status();
        }
    }

    @Test
    void requestsAndWatchesActAsTheUserThatTheFileNames() throws Exception {
        server = new SecureServer("127.0.0.1", _ -> true);
        var api = client(trusted(), "token: t, as: jane, as-groups: [dev, ops]");
        status(api);
        api.watch(REQUEST).close();

        for (int i = 0; i < 2; i++) {
            Seen request = server.seen.take();
            assertThat(request.headers().get("Authorization")).containsExactly("Bearer t");
            assertThat(request.headers().get("Impersonate-User")).containsExactly("jane");
            assertThat(request.headers().get("Impersonate-Group")).containsExactly("dev", "ops");
        }
    }

    @Test
    void theClientPrefersTheCipherThatIsFastWithoutTheOptimizingCompiler() throws Exception {
        server = new SecureServer("127.0.0.1", _ -> true);
        status(client(trusted(), "token: t"));

        assertThat(server.seen.take().cipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
    }

    @Test
    void aRenewedClientCertificateIsShownAfterTheOldOneWasRefused() throws Exception {
        server = new SecureServer("127.0.0.1", request -> request.certificate().equals("new"));
        write(server.client("old"));
        var api = client(trusted(), "client-certificate: tls.crt, client-key: tls.key");
        assertThat(server.seen).isEmpty();
        write(server.client("new"));

        assertThat(status(api)).isEqualTo(200);
        assertThat(server.seen).extracting(Seen::certificate).containsExactly("old", "new");
    }

    @Test
    void aRenewedTokenFileIsReadAfterTheOldTokenWasRefused() throws Exception {
        server = new SecureServer(
                "127.0.0.1", request -> "Bearer new".equals(request.headers().getFirst("Authorization")));
        Files.writeString(folder.resolve("token"), "old\n");
        var api = client(trusted(), "tokenFile: token");
        Files.writeString(folder.resolve("token"), "new\r\n");

        assertThat(api.watch(REQUEST).status()).isEqualTo(200);
        assertThat(server.seen).hasSize(2);
    }

    @Test
    void aPluginGivesAClientCertificateAndIsToldTheCluster() throws Exception {
        server = new SecureServer("127.0.0.1", request -> request.certificate().equals("plugin"));
        Credential credential = server.client("plugin");
        Path plugin = Files.writeString(folder.resolve("plugin"), """
                #!/bin/sh
                echo "$KUBERNETES_EXEC_INFO $1 $MORE" > "$(dirname "$0")/asked"
                echo '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{
                  "clientCertificateData":"%s","clientKeyData":"%s"}}'
                """.formatted(
                        credential.certificatePem().replace("\n", "\\n"),
                        credential.keyPem().replace("\n", "\\n")));
        assertThat(plugin.toFile().setExecutable(true)).isTrue();
        var api = client(
                trusted() + ", extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: me}}]",
                "exec: {apiVersion: client.authentication.k8s.io/v1, command: ./plugin, args: [first], "
                        + "env: [{name: MORE, value: more}], interactiveMode: Never, provideClusterInfo: true}");

        assertThat(status(api)).isEqualTo(200);
        assertThat(Files.readString(folder.resolve("asked")))
                .contains("\"server\":\"https://127.0.0.1:" + server.port() + "\"", "\"config\":{\"audience\":\"me\"}")
                .endsWith(" first more\n");
    }

    @Test
    void anIdTokenThatIsValidIsSentWithTheClientCertificate() throws Exception {
        server = new SecureServer("127.0.0.1", _ -> true);
        write(server.client("me"));
        String token = url("{\"alg\":\"RS256\"}") + "." + url("{\"exp\":4102444800}") + "." + url("signature");
        var api = client(
                trusted(),
                "client-certificate: tls.crt, client-key: tls.key, auth-provider: {name: oidc, config: {id-token: "
                        + token + ", client-id: c, idp-issuer-url: 'https://127.0.0.1:1'}}");

        assertThat(status(api)).isEqualTo(200);
        assertThat(server.seen.take()).satisfies(request -> {
            assertThat(request.certificate()).isEqualTo("me");
            assertThat(request.headers().getFirst("Authorization")).isEqualTo("Bearer " + token);
        });
    }

    private static String url(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aPluginThatFailsOrHangsIsNoReplyThatNamesIt() throws Exception {
        server = new SecureServer("127.0.0.1", _ -> true);
        String exec =
                "exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never, installHint: install it, "
                        + "command: ";
        assertThatThrownBy(() -> status(client(trusted(), exec + "./missing}")))
                .isInstanceOf(KubeApi.NoReplyException.class)
                .hasMessageContaining("users[u].user.exec.command: ")
                .hasMessageContaining("install it");
        assertThatThrownBy(() -> status(client(trusted(), exec + "sh, args: [-c, exit 3]}")))
                .hasMessageContaining("ended with the exit code 3");
        var hanging = client(trusted(), exec + "sleep, args: ['5']}");
        assertThatThrownBy(() -> hanging.send(REQUEST.within(Duration.ofMillis(50))))
                .isInstanceOf(KubeApi.NoReplyException.class)
                .hasMessageContaining("have not arrived within");
        assertThat(server.seen).isEmpty();
    }

    @Test
    void theNameInTheCertificateIsThatOfTheFileOrThatOfTheAddress() throws Exception {
        server = new SecureServer("kubernetes", _ -> true);
        assertThat(status(client(trusted() + ", tls-server-name: kubernetes", "")))
                .isEqualTo(200);
        assertThat(status(client("insecure-skip-tls-verify: true", ""))).isEqualTo(200);
        assertThatThrownBy(() -> status(client(trusted(), ""))).isInstanceOf(KubeApi.NoReplyException.class);
        assertThatThrownBy(() -> status(client("tls-server-name: kubernetes", "")))
                .as("an authority that the JVM does not know")
                .isInstanceOf(KubeApi.NoReplyException.class);
        assertThat(server.seen).hasSize(2);
    }

    @Test
    void allRequestsGoThroughTheProxyOfTheFile() throws Exception {
        server = new SecureServer("127.0.0.1", _ -> true);
        var api = client(trusted() + ", proxy-url: 'http://127.0.0.1:" + server.proxyPort() + "'", "token: t");

        assertThat(status(api)).isEqualTo(200);
        assertThat(server.tunnels).containsExactly("CONNECT 127.0.0.1:" + server.port() + " HTTP/1.1");
        assertThat(server.seen.take().headers().get("Proxy-Authorization")).isNull();
    }

    @Test
    void aMissingFileIsReportedAtTheStartByItsField() throws Exception {
        server = new SecureServer("127.0.0.1", _ -> true);
        assertThatThrownBy(() -> client("certificate-authority: none.crt", ""))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("clusters[c].cluster.certificate-authority: ")
                .hasMessageContaining("none.crt");
        assertThatThrownBy(() -> client(trusted(), "tokenFile: none"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("users[u].user.tokenFile: ");
    }
}
