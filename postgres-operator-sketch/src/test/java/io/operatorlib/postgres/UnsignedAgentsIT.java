package io.operatorlib.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.agent.AgentConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import testsupport.Await;

class UnsignedAgentsIT {
    private static final byte[] STATE = String.join(
                    "",
                    Objects.requireNonNull(AgentConfig.write(new V1ConfigMap(), InstanceState.SILENT)
                                    .getData())
                            .values())
            .getBytes(StandardCharsets.UTF_8);

    @Test
    void onlyTheAgentWithTheNameAnswers() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/state", exchange -> {
            try (exchange) {
                boolean meant =
                        "agent=db-1&revision=7".equals(exchange.getRequestURI().getQuery());
                exchange.sendResponseHeaders(meant ? 200 : 404, STATE.length);
                exchange.getResponseBody().write(STATE);
            }
        });
        server.start();
        try {
            var agents = new UnsignedAgents(server.getAddress().getPort());
            var addresses = new TreeMap<>(Map.of("db-1", "127.0.0.1", "db-2", "127.0.0.1"));

            Await.within(Duration.ofSeconds(10))
                    .untilAsserted(
                            () -> assertThat(agents.ask(addresses, 7).answers()).containsOnlyKeys("db-1"));
        } finally {
            server.stop(0);
        }
    }
}
