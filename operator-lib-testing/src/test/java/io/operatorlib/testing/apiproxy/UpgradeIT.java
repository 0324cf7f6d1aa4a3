package io.operatorlib.testing.apiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.KubeConfig;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import io.operatorlib.testing.apiserver.internal.http.CertificateAuthority;
import io.operatorlib.testing.apiserver.internal.http.HttpExchange;
import io.operatorlib.testing.apiserver.internal.http.HttpsEndpoint;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeIT {
    @ParameterizedTest
    @CsvSource({"POST, SPDY/3.1", "GET, websocket"})
    void anUpgradedConnectionCarriesBytesBothWays(String method, String protocol, @TempDir Path folder)
            throws IOException {
        var authority = CertificateAuthority.create("server", Instant.now());
        try (var server = HttpsEndpoint.start(authority, ApiServerHttps.Listen.loopback(), UpgradeIT::echo);
                var proxy = ApiProxy.before(Files.writeString(folder.resolve("config"), server.kubeconfig("token")))) {
            var client = ClientBuilder.kubeconfig(KubeConfig.loadKubeConfig(new StringReader(proxy.kubeconfig())))
                    .build();
            URI url = URI.create(client.getBasePath());
            try (Socket socket = client.getHttpClient().sslSocketFactory().createSocket(url.getHost(), url.getPort())) {
                socket.setSoTimeout(30_000);
                String request = method + " /api/v1/namespaces/default/pods/a/portforward HTTP/1.1\r\nHost: proxy\r\n"
                        + "Connection: Upgrade\r\nUpgrade: " + protocol + "\r\n\r\nping";
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

                assertThat(socket.getInputStream())
                        .asString(StandardCharsets.US_ASCII)
                        .startsWith("HTTP/1.1 101")
                        .contains(protocol)
                        .endsWith("ping");
            }
        }
    }

    private static void echo(HttpExchange exchange) {
        try {
            exchange.header("Upgrade", exchange.request().header("upgrade").orElseThrow());
            HttpExchange.Wire wire = exchange.upgrade();
            wire.out().write(wire.in().readNBytes(4));
            wire.out().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
