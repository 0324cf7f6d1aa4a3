package io.operatorlib.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.operatorlib.agent.Agent;
import io.operatorlib.agent.Agents;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AgentTokenTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    record State(String text) {}

    private static final class Fake implements Agent {
        @Override
        public void run() {}

        @Override
        public void stop() {}

        @Override
        public boolean alive() {
            return true;
        }

        @Override
        public Optional<?> state(long revision) {
            return Optional.of(new State("Grüße"));
        }

        @Override
        public boolean ready() {
            return true;
        }
    }

    private static Map<String, State> ask(Agents agents, String token) throws InterruptedException {
        return agents.ask(new TreeMap<>(Map.of("db-1", "127.0.0.1")), 7, State.class, token);
    }

    /** A busy machine loads the classes for longer than an operator waits. */
    private static Map<String, State> awaitAnswer(Agents agents) throws InterruptedException {
        Map<String, State> answers = ask(agents, TOKEN);
        while (answers.isEmpty()) {
            answers = ask(agents, TOKEN);
        }
        return answers;
    }

    private static int status(AgentServer server, String path) throws Exception {
        String url = "http://127.0.0.1:" + server.address().getPort() + path;
        return ((HttpURLConnection) URI.create(url).toURL().openConnection()).getResponseCode();
    }

    @Test
    void theStateNeedsTheTokenAndTheProbesDoNot() throws Exception {
        try (var server = AgentServer.start(new Fake(), "db-1", ANY_PORT, new AgentToken(TOKEN))) {
            var agents = new Agents(server.address().getPort());

            assertThat(awaitAnswer(agents)).containsEntry("db-1", new State("Grüße"));
            assertThat(ask(agents, TOKEN + "x")).isEmpty();
            assertThat(status(server, "/state?agent=db-1&revision=7")).isEqualTo(403);
            assertThat(status(server, "/ready")).isEqualTo(200);
        }
    }

    @Test
    void aReplyCountsOnlyIfItIsSignedForItsRequestAndItsBody() throws Exception {
        var token = new AgentToken(TOKEN);
        String body = "{\"text\":\"a\"}";
        var requests = new CopyOnWriteArrayList<String>();
        var signing = new AtomicReference<UnaryOperator<String>>(request -> token.signReply(request, body));
        var server = HttpServer.create(ANY_PORT, 0);
        server.createContext("/state", exchange -> {
            try (exchange) {
                String request = String.valueOf(exchange.getRequestHeaders().getFirst(AgentToken.SIGNATURE));
                requests.add(request);
                exchange.getResponseHeaders()
                        .set(
                                AgentToken.SIGNATURE,
                                Objects.requireNonNull(signing.get()).apply(request));
                Replies.reply(exchange, 200, "application/json", body);
            }
        });
        server.start();
        try {
            var agents = new Agents(server.getAddress().getPort());
            assertThat(awaitAnswer(agents)).hasSize(1);

            for (var wrong : List.<UnaryOperator<String>>of(
                    _ -> "", _ -> token.signReply(requests.get(0), body), request -> token.signReply(request, "{}"))) {
                signing.set(wrong);
                assertThat(ask(agents, TOKEN)).isEmpty();
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aMissingOrShortTokenIsRefused() {
        assertThatThrownBy(() -> new AgentToken(null)).hasMessageContaining("GeneratedSecret");
        assertThatThrownBy(() -> new AgentToken("secret")).hasMessageContaining("16 characters");
    }
}
