package io.operatorlib.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.tls.Certificates;
import io.operatorlib.internal.tls.ClientSslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import testsupport.Await;
import testsupport.Command;
import testsupport.Slow;

/** In a JVM of its own, because the JDK reads the settings of its servers only once. */
@Slow
class IdleConnectionsIT {
    /** As many as three API servers keep after a burst. */
    private static final int CONNECTIONS = 225;

    private static final byte[] REQUEST =
            "POST /convert HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.UTF_8);

    @Test
    void theWebhookKeepsIdleConnectionsForAsLongAsAnApiServerDoes() {
        assertThat(Command.java(Program.class).run().successful()).contains(CONNECTIONS + " connections were answered");
    }

    static final class Program {
        public static void main(String[] arguments) throws Exception {
            var authority = Certificates.authority("test", Instant.now(), Duration.ofDays(1));
            var serving =
                    Certificates.serving(authority, "server", List.of("127.0.0.1"), Instant.now(), Duration.ofDays(1));
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            try (var server = WebhookServer.start(
                    address, Map.of("/convert", ReviewHandler.of(_ -> "{}", body -> body.length)))) {
                server.serve(serving.key(), List.of(serving.certificate()));
                var tls = ClientSslContext.trusted(List.of(authority.certificate()))
                        .getSocketFactory();
                var connections = new ArrayList<Socket>();
                for (int i = 0; i < CONNECTIONS; i++) {
                    connections.add(
                            tls.createSocket("127.0.0.1", server.address().getPort()));
                    connections.get(i).setTcpNoDelay(true);
                    assertThat(isAnswered(connections.get(i))).isTrue();
                }
                assertThat(connections).allMatch(Program::isAnswered);
                Await.pause(Duration.ofSeconds(90));
                System.out.println(
                        connections.stream().filter(Program::isAnswered).count() + " connections were answered");
            }
        }

        private static boolean isAnswered(Socket connection) {
            try {
                connection.getOutputStream().write(REQUEST);
                int next;
                do {
                    next = connection.getInputStream().read();
                } while (next >= 0 && next != '}');
                return next >= 0;
            } catch (IOException _) {
                return false;
            }
        }
    }
}
