package io.operatorlib.internal.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.operatorlib.KubeApis;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiRequest.Method;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import testsupport.Slow;

/** A client from an untrusted kubeconfig, against a TLS server on loopback that is no API server. */
@Timeout(60)
class UntrustedServerIT {
    private static final Duration DAY = Duration.ofDays(1);
    private static final ApiRequest WRITE =
            ApiRequest.of(Method.POST, "/api/v1/namespaces").withBody("application/json", "{}");

    private final Certificate authority = Certificate.authority("test", Instant.now(), DAY);
    private final ServerSocket server;

    UntrustedServerIT() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                authority
                        .issue("server", List.of("127.0.0.1"), Instant.now(), DAY)
                        .keyManagers(),
                null,
                null);
        server = context.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private KubeApi connect(Certificate trusted, String reply) {
        new Thread(() -> {
                    try (Socket client = server.accept()) {
                        client.getOutputStream().write(reply.getBytes(UTF_8));
                        client.getInputStream().transferTo(OutputStream.nullOutputStream());
                    } catch (IOException _) {
                        // the client has closed the connection
                    }
                })
                .start();
        return KubeApis.fromUntrustedKubeconfig("""
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", certificate-authority-data: %s}}]
                users: [{name: u, user: {token: t}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(
                        server.getLocalPort(),
                        Base64.getEncoder().encodeToString(trusted.chain().getBytes(UTF_8))));
    }

    private static String respond(String body) {
        return "HTTP/1.1 201 Created\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    @Test
    void theReplyToAWriteArrives() {
        try (ApiResponse response = connect(authority, respond("{}")).send(WRITE)) {
            assertThat(response.status()).isEqualTo(201);
            assertThat(response.text()).isEqualTo("{}");
        }
    }

    @Test
    void aServerOfAnotherAuthorityIsRefused() {
        KubeApi api = connect(Certificate.authority("other", Instant.now(), DAY), respond("{}"));

        assertThatThrownBy(() -> api.send(WRITE)).hasMessageContaining("SSLHandshakeException");
    }

    @Test
    void aReplyInAnotherProtocolIsNotRepeated() {
        KubeApi api = connect(authority, "220 s3cret ready\r\n");

        assertThatThrownBy(() -> api.send(WRITE))
                .hasMessageEndingWith("the reply is not valid HTTP")
                .satisfies(e -> assertThat(Throwables.getStackTraceAsString(e)).doesNotContain("s3cret"));
    }

    @Test
    @Slow
    void theReplyToAWriteHasALimit() {
        KubeApi api = connect(authority, respond(" ".repeat(CheckedReplies.MOST_BYTES + 1)));

        assertThatThrownBy(() -> api.send(WRITE)).hasMessageEndingWith("more than 16 MiB");
    }
}
