package io.operatorlib.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import testsupport.Await;
import testsupport.ProxyQuestions;

/** Requests for the address of a pod. */
@Isolated("replaces the proxy selector of the JVM")
@Timeout(60)
class DirectRequestsTest {
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Duration DAY = Duration.ofDays(1);

    private static final AgentToken TOKEN = new AgentToken("a token of the agents");
    private static final String STATE = "{\"lag\":3}";

    record State(int lag) {}

    private static int start(HttpServer server) {
        server.createContext("/", exchange -> {
            try (exchange) {
                String request = String.valueOf(exchange.getRequestHeaders().getFirst(AgentToken.SIGNATURE));
                exchange.getResponseHeaders().set(AgentToken.SIGNATURE, TOKEN.signReply(request, STATE));
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(STATE.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        return server.getAddress().getPort();
    }

    @Test
    void anAgentIsAskedWithoutAProxy() throws Exception {
        HttpServer agent = HttpServer.create(LOOPBACK, 0);
        try (var questions = ProxyQuestions.record()) {
            int port = start(agent);
            var client = new AgentClient(port);
            var addresses = new TreeMap<>(Map.of("db-1", "127.0.0.1"));

            Await.within(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(client.ask(addresses, 1, State.class, TOKEN))
                            .containsEntry("db-1", new State(3)));

            assertThat(questions.about(port)).isEmpty();
        } finally {
            agent.stop(0);
        }
    }

    @Test
    void aWebhookIsAskedWithoutAProxyAndMustHaveTheNameAndTheAuthority() throws Exception {
        Instant now = Instant.now();
        var authority = Certificate.authority("ca", now, DAY);
        String trusted = authority.chain();
        HttpsServer webhook = HttpsServer.create(LOOPBACK, 0);
        webhook.setHttpsConfigurator(new HttpsConfigurator(
                authority.issue("web", List.of("web.default.svc"), now, DAY).clientContext(trusted)));
        try (var questions = ProxyQuestions.record()) {
            int port = start(webhook);
            String url = "https://127.0.0.1:" + port + "/convert";
            var client = new WebhookClient(Duration.ofSeconds(30));

            assertThat(client.post(url, "web.default.svc", trusted, "{}")).contains("lag");

            assertThat(questions.about(port)).isEmpty();
            assertThatThrownBy(() -> client.post(url, "other.default.svc", trusted, "{}"))
                    .isInstanceOf(SSLException.class);
            String foreign = Certificate.authority("ca", now, DAY).chain();
            assertThatThrownBy(() -> client.post(url, "web.default.svc", foreign, "{}"))
                    .isInstanceOf(IOException.class);
        } finally {
            webhook.stop(0);
        }
    }
}
