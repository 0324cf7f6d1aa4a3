package io.operatorlib.etcd.internal.jobs.snapshot.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import okhttp3.Response;
import org.junit.jupiter.api.Test;

final class StoreHttpTest {
    /** OkHttp closes surplus connections in the background, so one round might not show it. */
    private static final int ROUNDS = 10;

    @Test
    void theConnectionsOfAWholeWindowOfRequestsAreReused() throws IOException {
        var clients = ConcurrentHashMap.<InetSocketAddress>newKeySet();
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                clients.add(exchange.getRemoteAddress());
                exchange.sendResponseHeaders(200, 1);
                exchange.getResponseBody().write(1);
            }
        });
        server.start();
        var request = StoreHttp.request(
                "GET", "http://127.0.0.1:" + server.getAddress().getPort(), Map.of(), 0, null);
        var options = new StoreOptions(
                null, null, false, null, null, null, null, null, false, Map.of(), () -> Duration.ofMinutes(1));

        try (var http = new StoreHttp(options, null)) {
            for (int round = 0; round < ROUNDS; round++) {
                var unread = new ArrayList<Response>();
                while (unread.size() < ReadAhead.WINDOW) {
                    unread.add(http.send(request));
                }
                for (var response : unread) {
                    assertThat(response.body().bytes()).hasSize(1);
                }
            }
        } finally {
            server.stop(0);
        }

        assertThat(clients).hasSize(ReadAhead.WINDOW);
    }
}
